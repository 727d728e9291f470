package dev.upg.run.execute;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Names;
import dev.upg.language.source.Span;
import dev.upg.run.bind.Bound;
import dev.upg.run.effect.Failure;
import dev.upg.run.effect.RunServices;
import dev.upg.run.event.RunEvent;
import dev.upg.run.history.Caveats;
import dev.upg.run.history.NodeState;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Place;
import java.util.List;
import java.util.Optional;

/** What the journal says at the end of a run about the work that is not as the playbook has it. */
record Audit(RunServices run, Bound bound, Questions questions) {
  /** @throws Failure if an item was begun and not finished, and the operator doesn't answer for it */
  void requireFinished(Span title) {
    var ledger = run.ledger();
    var nodes = ledger.state().loopNodes(false);
    var removed = removed();
    var open = ledger.state().unfinished().stream()
        .filter(item -> ledger.state().mayHaveChanged(item) && !ledger.isLeftOut(item)
            && item.itemNames().noneMatch(name -> ledger.isGivenUp(name) || removed.contains(name))
            && !(item.isRemoved() && (ledger.instructions().edited() == Entry.Edited.Choice.SKIP
                || nodes.stream().anyMatch(node -> item.itemName().equals(Optional.of(node.name()))
                    && node.lastTurn().equals(Optional.of(Entry.Node.State.DONE))))))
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

  /** The nodes of loops that have left the inventory without being given up. */
  private List<String> removed() {
    return run.ledger().state().loopNodes(false).stream().filter(node -> !node.isGivenUp()).map(NodeState::name)
        .filter(node -> !bound.addresses().containsKey(node)).toList();
  }

  /** Names the nodes that were given up, and those that ran a command before it was edited, and repeats the playbook's remarks. */
  void report(boolean isOver) {
    var state = run.ledger().state();
    var reporter = run.reporter();
    state.givenUp().forEach(node -> reporter
        .report(now -> new RunEvent.GivenUp(now, node.node(), node.by(), node.reason(), node.notRestored())));
    state.unfinished().stream().flatMap(Place::itemNames).distinct().filter(any -> isOver).filter(removed()::contains)
        .forEach(node -> reporter.report(now -> new RunEvent.GivenUp(now, node, questions.operator(),
            "removed from the inventory while unfinished", List.of())));
    Caveats.edits(state.edited()).forEach(
        edit -> reporter.report(now -> new RunEvent.Edited(now, edit.nodes(), edit.where(), edit.was(), edit.now())));
    state.remarks().forEach(one -> reporter.report(now -> new RunEvent.Remarked(now, one.title(), one.text())));
    var label = bound.undone().isPresent() ? " in this rollback" : "";
    state.longest().forEach(one -> reporter
        .report(now -> new RunEvent.Measured(now, one.name(), one.title() + label, one.total(), one.parts())));
  }
}
