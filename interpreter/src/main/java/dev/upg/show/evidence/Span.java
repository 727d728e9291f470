package dev.upg.show.evidence;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Work with a beginning and an end: a node's turn, a step, a wait, a setting or a guard.
 *
 * @param node empty outside a loop over nodes
 * @param title what the terminal calls it
 * @param source the condition or the call as written; empty for a turn or a step
 * @param outcome its result in words; reports show {@link Evidence#outcome}
 */
public record Span(Evidence.Time time, Optional<String> node, String title, String source, Result result,
    String outcome) {

  /** {@code WAITING}: it ended at a question that nobody could answer. {@code EARLY}: a wait neither held nor timed out, as after a {@code return}. */
  public enum Result {
    OK, FAILED, WAITING, EARLY, INTERRUPTED
  }

  public boolean isOk() {
    return result == Result.OK;
  }

  /** Empty if it was interrupted. */
  public Optional<Boolean> succeeded() {
    return result == Result.INTERRUPTED ? Optional.empty() : Optional.of(isOk());
  }

  Span titled(String text) {
    return new Span(time, node, text, source, result, outcome);
  }

  Span ended(Instant at, Duration took, Result how, String words) {
    return new Span(time.ended(at, took), node, title, source, how, words);
  }

  /** For work whose last event has no duration. */
  Span ended(Instant at, Result how, String words) {
    return ended(at, Duration.between(time.start(), at), how, words);
  }
}
