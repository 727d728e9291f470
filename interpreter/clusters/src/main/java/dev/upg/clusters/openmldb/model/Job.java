package dev.upg.clusters.openmldb.model;

import java.time.Instant;

/**
 * A job of the taskmanager, which runs in its process: it dies with that.
 *
 * @param hasDied whether its taskmanager ended before it did
 */
public record Job(Instant start, Instant end, boolean hasDied) {
  /** The job after its taskmanager has ended. */
  Job killed(Instant now) {
    return end.isAfter(now) ? new Job(start, now, true) : this;
  }

  /** As the taskmanager tells it. */
  public String state(Instant now) {
    return end.isAfter(now) ? "RUNNING" : hasDied ? "LOST" : "FINISHED";
  }
}
