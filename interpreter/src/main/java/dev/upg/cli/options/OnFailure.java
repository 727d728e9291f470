package dev.upg.cli.options;

import dev.upg.run.execute.FailurePolicy;
import dev.upg.run.execute.Retrying;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * What becomes of a statement that fails, said before: {@code ask}, {@code stop}, {@code rollback} or {@code retry=N}. Nothing is skipped
 * unseen: that takes a person, and a reason.
 *
 * @param retries how often it is tried again by itself
 * @param asks whether somebody at the terminal decides then
 * @param rollsBack whether the run stops, and is rolled back
 */
public record OnFailure(int retries, boolean asks, boolean rollsBack) {
  static final OnFailure ASK = new OnFailure(0, true, false);

  private static final String RETRY = "retry=[1-9][0-9]?";

  /** @param person who can be asked; empty when nobody can */
  public Optional<FailurePolicy> failurePolicy(Supplier<Optional<FailurePolicy>> person) {
    var asked = asks ? person.get() : Optional.<FailurePolicy>empty();
    return retries > 0 ? Optional.of(new Retrying(retries, asked)) : asked;
  }

  @Override
  public String toString() {
    return retries > 0 ? "retry=" + retries : asks ? "ask" : rollsBack ? "rollback" : "stop";
  }

  static final class Converter implements ITypeConverter<OnFailure> {
    @Override
    public OnFailure convert(String text) {
      if (text.equals("ask")) {
        return ASK;
      }
      if (text.equals("stop") || text.equals("rollback")) {
        return new OnFailure(0, false, text.equals("rollback"));
      }
      if (!text.matches(RETRY)) {
        throw new TypeConversionException(
            "expects ask, stop, rollback or retry=N (N from 1 to 99), found `" + text + "`");
      }
      return new OnFailure(Integer.parseInt(text.substring("retry=".length())), true, false);
    }
  }
}
