package dev.upg.run.execute;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** How the nodes of a loop differ from those that an earlier process of the run found. */
final class Drift {
  private Drift() {}

  /**
   * A sentence for each node that differs.
   *
   * @param before the nodes that were left then; empty when the loop hadn't begun
   * @param all the nodes there are now
   * @param wanted those of them that are to be done
   * @param skipped those that {@code where} leaves out
   */
  static List<String> of(Optional<List<String>> before, List<String> all, List<String> wanted, List<String> skipped,
      Predicate<String> isDone, Predicate<String> isStarted) {
    var told = new ArrayList<String>();
    for (var node : before.orElse(List.of())) {
      if (!isDone.test(node) && !all.contains(node)) {
        told.add(node + " was removed from its inventory group; it was " + (isStarted.test(node)
            ? "unfinished"
            : "not touched"));
      } else if (!isDone.test(node) && skipped.contains(node)) {
        told.add(node + " is now skipped: the loop's `where` excludes it");
      }
    }
    for (var node : wanted) {
      if (before.isPresent() && !before.get().contains(node) && !isStarted.test(node)) {
        told.add(node + " was added since the run started");
      }
    }
    return told;
  }
}
