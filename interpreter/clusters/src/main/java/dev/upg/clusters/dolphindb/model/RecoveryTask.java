package dev.upg.clusters.dolphindb.model;

import java.time.Instant;

/**
 * A replica that is updated to its chunk's version, or rebuilt on another node.
 *
 * @param since when it reached its stage
 */
public record RecoveryTask(String id, Chunk chunk, String source, String target, Instant created, Stage stage,
    Instant since) {
  private static final int MOST_ATTEMPTS = 5;

  /** An aborted task was given up after its last attempt. */
  public enum Stage {
    WAITING, RUNNING, FINISHED, ABORTED
  }

  RecoveryTask reached(Stage next, Instant now) {
    return new RecoveryTask(id, chunk, source, target, created, next, now);
  }

  public boolean isAborted() {
    return stage == Stage.ABORTED;
  }

  /** How often it was tried; five times at most. */
  public int attempts() {
    return isAborted() ? MOST_ATTEMPTS : isWaiting() ? 0 : 1;
  }

  public boolean isOpen() {
    return isWaiting() || stage == Stage.RUNNING;
  }

  public boolean isWaiting() {
    return stage == Stage.WAITING;
  }

  /** Before 2.00.10 a finished one is {@code Finish}, and one that was given up {@code Abort}. */
  public String status(boolean oldWords) {
    return switch (stage) {
      case WAITING -> "Waiting";
      case RUNNING -> "In-Progress";
      case FINISHED -> oldWords ? "Finish" : "Finished";
      case ABORTED -> oldWords ? "Abort" : "Aborted";
    };
  }
}
