package dev.upg.run.execute;

import dev.upg.run.effect.RunServices;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Place;
import dev.upg.run.journal.Step;
import java.util.ArrayList;
import java.util.List;

/** How the nodes of a loop differ from those that an earlier process of the run found. */
final class Drift {
  private Drift() {}

  /**
   * A sentence for each node that differs.
   *
   * @param wanted the nodes that the loop takes now
   * @param skipped those that {@code where} leaves out
   */
  static List<String> of(RunServices run, Place loop, List<String> wanted, List<String> skipped) {
    var history = run.ledger().history();
    var before = history.planned(loop).orElse(List.of());
    var told = new ArrayList<String>();
    for (var node : before) {
      var item = loop.then(new Step.Item(node, 0));
      if (history.isDone(item) || run.ledger().isGivenUp(node) || wanted.contains(node)) {
        continue;
      }
      told.add(node + (skipped.contains(node)
          ? " is now skipped: the loop's `where` excludes it"
          : (run.hosts().addresses().containsKey(node)
              ? " is no longer in the loop's list"
              : " was removed from its inventory group") + "; it was "
              + (history.isStarted(item) ? "unfinished" : "not touched")));
    }
    wanted.stream()
        .filter(node -> history.planned(loop).isPresent() && !before.contains(node)
            && !history.isStarted(loop.then(new Step.Item(node, 0))))
        .forEach(node -> told.add(
            node + (history.all(Entry.Opened.class).anyMatch(opened -> opened.identity().containsKey("node " + node))
                ? " is now included in the loop"
                : " was added since the run started")));
    return told;
  }
}
