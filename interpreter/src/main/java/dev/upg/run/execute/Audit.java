package dev.upg.run.execute;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Names;
import dev.upg.language.source.Span;
import dev.upg.run.bind.Bound;
import dev.upg.run.effect.Failure;
import dev.upg.run.effect.RunServices;
import dev.upg.run.event.RunEvent;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.History;
import dev.upg.run.journal.Place;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;

/** What the journal says at the end of a run about the work that is not as the playbook has it. */
record Audit(RunServices run, Bound bound, Questions questions) {
  /** @throws Failure if an item was begun and not finished, and the operator doesn't answer for it */
  void requireFinished(Span title) {
    var ledger = run.ledger();
    var history = ledger.now().filter(any -> ledger.isWhole()).orElseGet(History::none);
    var open = history.unfinished().stream()
        .filter(item -> !ledger.progress().isLeftOut(item)
            && item.itemNames().noneMatch(name -> ledger.isGivenUp(name) || isRemoved(name, history))
            && !(item.isRemoved() && (ledger.instructions().edited() == Entry.Edited.Choice.SKIP
                || history.nodes().get(item.itemName().orElse("")) == Entry.Node.State.DONE)))
        .toList();
    if (open.isEmpty()) {
      return;
    }
    var names = Names.of(open.stream().map(item -> item.itemName().orElse("an item of a loop")).distinct().toList());
    if (!questions
        .answer("Work on " + names + " was begun, and the playbook no longer reaches it.\nWas it finished manually?")
        .orElse(false)) {
      throw Failure.of(Diagnostic
          .failed(Code.DIVERGED, "Work on " + names + " was begun and not finished", title,
              "the playbook no longer reaches it")
          .help("Finish it manually, then confirm with `upg resume` in a terminal"
              + (open.stream().allMatch(Place::isRemoved) ? " or with `upg resume --edited skip`" : "")
              + ". Otherwise, run `upg abort`."));
    }
  }

  private boolean isRemoved(String node, History history) {
    return history.nodes().containsKey(node) && !bound.addresses().containsKey(node);
  }

  /** Names the nodes that were given up, and those that ran a command before it was edited. */
  void report(boolean isOver) {
    var history = run.ledger().history();
    var reporter = run.reporter();
    history.givenUp().values().forEach(node -> reporter
        .report(now -> new RunEvent.GivenUp(now, node.node(), node.by(), node.reason(), node.notRestored())));
    history.unfinished().stream().flatMap(Place::itemNames).distinct()
        .filter(node -> isOver && isRemoved(node, history) && !history.givenUp().containsKey(node))
        .forEach(node -> reporter.report(now -> new RunEvent.GivenUp(now, node, questions.operator(),
            "removed from the inventory while unfinished", List.of())));
    var edited = history.edited().isEmpty() ? history : run.ledger().now().orElse(history);
    edited.edited().values().stream()
        .collect(Collectors.groupingBy(edit -> edit.key().pattern(), LinkedHashMap::new, Collectors.toList())).values()
        .forEach(edits -> {
          var first = edits.getFirst();
          reporter.report(now -> new RunEvent.Edited(now, edits.stream().map(Entry.Edited::node).distinct().toList(),
              first.where(), first.was(), first.now()));
        });
  }
}
