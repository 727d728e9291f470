package dev.upg.run.history;

import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Place;
import java.time.Instant;
import java.util.Optional;

/**
 * An attempt of a change, and what is known about its end.
 *
 * @param at when it ended, or else began
 * @param why it failed or was skipped; may be empty
 * @param again the place to drop in order to repeat it: its own, or that of the {@code try} whose {@code rescue} had begun
 */
public record Change(Entry.Intent intent, Outcome outcome, Instant at, String why, Optional<Integer> exitStatus,
    Place again) {
  public enum Outcome { UNKNOWN, COMPLETED, FAILED, SKIPPED, NEVER_RAN }

  public Place key() {
    return intent.key();
  }
}
