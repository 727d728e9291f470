package dev.upg.run.history;

import dev.upg.run.journal.Entry;
import java.util.List;
import java.util.Optional;

/** The versions that were reported for a node, or for one of its servers. */
final class SeenVersion {
  private Optional<String> first = Optional.empty();
  private Optional<String> last = Optional.empty();
  private int lastIndex = PlaceState.NEVER;

  void apply(Entry.VersionSeen seen, int index) {
    first = first.or(seen::before);
    // A resume reports the former version again, from the journal.
    if (seen.after().isPresent() || !seen.before().equals(last)) {
      last = seen.after().or(seen::before);
      lastIndex = index;
    }
  }

  /** The version before the run. */
  Optional<String> first() {
    return first;
  }

  Optional<String> last() {
    return last;
  }

  boolean isOutdatedBy(List<ChangeAttempt> changes) {
    return changes.stream()
        .anyMatch(change -> change.wasSent() && change.index > lastIndex && !change.intent.meaning().onlyPrepares());
  }
}
