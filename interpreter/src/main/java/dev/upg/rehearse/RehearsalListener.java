package dev.upg.rehearse;

import java.time.Duration;
import java.util.List;

/** Follows a rehearsal. It is called by one thread at a time. */
public interface RehearsalListener {
  /** The undisturbed run has passed. These disasters are tried next, as far as the time allows. */
  default void planned(String cluster, TrialResult undisturbed, List<Disaster> selected, int available) {}

  /** @param remaining an estimate for the rest of the rehearsal */
  default void finished(TrialResult trial, Duration remaining) {}
}
