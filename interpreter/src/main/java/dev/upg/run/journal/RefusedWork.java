package dev.upg.run.journal;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;

/**
 * The work in an item ended at a failed check, and an earlier check had held since the last change: the node was left in good order.
 *
 * @param probes the fingerprints of the probes on which the check failed
 * @param checks what has completed there since the last change, such as a pause
 */
public record RefusedWork(List<String> probes, List<Place> checks) {
  static Optional<RefusedWork> of(Place item, List<Entry> entries) {
    List<String> probes = List.of();
    var changed = new HashSet<Place>();
    var checks = new LinkedHashSet<Place>();
    boolean isConfirmed = false;
    boolean isRefused = false;
    for (var entry : withoutUnstarted(entries)) {
      switch (entry) {
        case Entry.Intent intent when intent.key().isUnder(item) -> {
          // Putting back the scopes around the check that refused it is no further work there.
          if (!isRefused || !intent.key().isIn(Step.Part.LEAVE)) {
            changed.add(intent.key());
            checks.clear();
            isConfirmed = false;
            isRefused = false;
          }
        }
        case Entry.Gate gate when gate.place().isUnder(item) && (gate.verdict() == Entry.Gate.Verdict.HELD || gate.verdict() == Entry.Gate.Verdict.FAILED) && !gate.place().isIn(Step.Part.LEAVE) -> {
          probes = gate.probes();
          isRefused = isConfirmed && gate.verdict() == Entry.Gate.Verdict.FAILED ;
          isConfirmed |= gate.verdict() == Entry.Gate.Verdict.HELD;
        }
        case Entry.Done done when !done.place().equals(item) && done.place().isUnder(item) && changed.stream()
            .noneMatch(key -> key.isUnder(done.place())) -> checks.add(done.place());
        case Entry.Dropped dropped -> checks.removeIf(check -> check.isUnder(dropped.place()));
        default -> {
        }
      }
    }
    return isRefused ? Optional.of(new RefusedWork(probes, List.copyOf(checks))) : Optional.empty();
  }

  private static List<Entry> withoutUnstarted(List<Entry> entries) {
    var unstarted = new HashSet<Place>();
    var left = new ArrayList<Entry>();
    for (var entry : entries.reversed()) {
      if (entry instanceof Entry.Dropped dropped
          && (dropped.is(Entry.Dropped.NEVER_STARTED) || dropped.is(Entry.Dropped.NEVER_TOLD))) {
        unstarted.add(dropped.place());
      } else if (!(entry instanceof Entry.Intent intent && unstarted.remove(intent.key()))) {
        left.add(entry);
      }
    }
    return left.reversed();
  }
}
