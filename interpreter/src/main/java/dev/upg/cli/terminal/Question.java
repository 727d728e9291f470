package dev.upg.cli.terminal;

import dev.upg.run.execute.Confirmation;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Asks the person at the terminal; anything but yes is no, and so is the end of the input.
 *
 * @param yes every answer is yes
 * @param person empty when nobody is there
 * @param approved the names of the questions that are answered in advance
 * @param announce gets each question that {@code yes} does not answer
 */
public record Question(boolean yes, Optional<TypedLine> person, List<String> approved,
    Consumer<String> announce) implements Confirmation {
  public Question(boolean yes, Optional<TypedLine> person) {
    this(yes, person, List.of(), question -> {});
  }

  @Override
  public boolean isApproved(String id) {
    return !yes && approved.contains(id);
  }

  @Override
  public boolean confirm(String question) throws CannotAsk, InterruptedException {
    return ask(question, "[y/N]", "y|yes");
  }

  @Override
  public boolean offer(String question) throws CannotAsk, InterruptedException {
    return ask(question, "[Y/n]", "|y|yes");
  }

  private boolean ask(String question, String choices, String agreement) throws CannotAsk, InterruptedException {
    if (yes) {
      return true;
    }
    announce.accept(question);
    if (person.isEmpty()) {
      throw new CannotAsk("can't prompt: stdin is not a terminal");
    }
    return person.get().ask(question + " " + choices + " ")
        .filter(answer -> answer.strip().toLowerCase(Locale.ROOT).matches(agreement)).isPresent();
  }

  @Override
  public boolean hasTerminal() {
    return person.isPresent();
  }

  @Override
  public boolean prompts() {
    return !yes && person.isPresent();
  }
}
