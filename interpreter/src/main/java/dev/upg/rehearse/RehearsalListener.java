package dev.upg.rehearse;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Follows a rehearsal. Only {@link #waiting} may be called while another thread is in a call. */
public interface RehearsalListener {
  /** The undisturbed run has passed. These disasters are tried next, as far as the time allows. */
  default void planned(String cluster, TrialResult undisturbed, List<Disaster> selected, int available) {}

  /** @param remaining an estimate for the rest of the rehearsal */
  default void finished(TrialResult trial, Duration remaining) {}

  /** @param what such as {@code kv-1: waiting until healthy(kv)}; empty if no run is waiting */
  default void waiting(Optional<String> what) {}
}
