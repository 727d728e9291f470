package dev.upg.run.journal;

import java.time.Instant;

/**
 * A run's line in {@code upg runs}.
 *
 * @param progress finished and total nodes, such as {@code 2/5}; may be empty
 * @param cluster empty for a run in a directory
 * @param rollout may be empty
 */
public record RunSummary(String state, Instant last, String progress, String cluster, String rollout, String title) {
  public static final String WAITING = "waiting";
  public static final String END_UNKNOWN = "unknown";

  /** For programs, of a run that has ended: one that waits for an answer has failed. */
  public String outcome() {
    return state.equals(WAITING) ? "failed" : state.equals(END_UNKNOWN) ? "died" : state;
  }
}
