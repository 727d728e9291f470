package dev.upg.run.execute;

/** Asks the person at the terminal. */
@FunctionalInterface
public interface Confirmation {
  /**
   * Waits for the answer, for as long as it takes.
   *
   * @throws CannotAsk when nobody can answer
   */
  boolean confirm(String question) throws CannotAsk, InterruptedException;

  /** The same for a question where Enter means yes, because no does more harm. */
  default boolean offer(String question) throws CannotAsk, InterruptedException {
    return confirm(question);
  }

  /** Whether the operator has approved this one {@code confirm} in advance. */
  default boolean isApproved(String id) {
    return false;
  }

  /** False if {@link #confirm} returns or throws at once. */
  default boolean prompts() {
    return true;
  }

  /** Whether a person is there. */
  default boolean hasTerminal() {
    return false;
  }

  /** There is no terminal and no {@code --yes}. */
  final class CannotAsk extends Exception {
    public CannotAsk(String message) {
      super(message);
    }
  }
}
