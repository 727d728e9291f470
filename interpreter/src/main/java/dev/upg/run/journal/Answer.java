package dev.upg.run.journal;

import dev.upg.language.value.Value;
import java.util.Optional;

/** What an effect gave back. */
public sealed interface Answer {
  default Optional<Integer> exitStatus() {
    var shown = this instanceof Masked masked ? masked.shown() : this;
    return shown instanceof OfCommand command ? Optional.of(command.code()) : Optional.empty();
  }

  /** An accepted exit code and the output of a command. */
  record OfCommand(int code, String stdout, String stderr, boolean truncated) implements Answer {}

  /** Any value but a function. */
  record OfValue(Value value) implements Answer {}

  /**
   * An answer that contains a secret.
   *
   * @param shown for people; it never becomes data
   * @param encrypted the whole answer, see {@link RunKey}; empty if it wasn't saved
   */
  record Masked(Answer shown, Optional<String> encrypted) implements Answer {}
}
