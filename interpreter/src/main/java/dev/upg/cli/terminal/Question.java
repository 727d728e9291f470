package dev.upg.cli.terminal;

import dev.upg.run.execute.Confirmation;
import java.util.Locale;
import java.util.Optional;

/**
 * Asks the person at the terminal; anything but yes is no.
 *
 * @param yes every answer is yes
 * @param person empty when nobody is there
 */
public record Question(boolean yes, Optional<TypedLine> person) implements Confirmation {
  @Override
  public boolean confirm(String question) throws CannotAsk, InterruptedException {
    if (yes) {
      return true;
    }
    if (person.isEmpty()) {
      throw new CannotAsk("can't prompt: stdin is not a terminal");
    }
    return person.get().ask(question + " [y/N] ").orElse("").strip().toLowerCase(Locale.ROOT).matches("y|yes");
  }

  @Override
  public boolean prompts() {
    return !yes && person.isPresent();
  }
}
