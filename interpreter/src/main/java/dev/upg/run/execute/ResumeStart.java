package dev.upg.run.execute;

import dev.upg.run.effect.RunServices;
import dev.upg.run.eval.Context;
import dev.upg.run.eval.Frame;
import dev.upg.run.eval.Program;
import dev.upg.run.event.Reporter;
import dev.upg.run.event.RunEvent;
import dev.upg.run.history.NodeState;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Place;
import dev.upg.run.journal.Reason;
import dev.upg.run.state.Ledger;
import dev.upg.run.state.Recording;
import java.util.List;
import java.util.Optional;

/** The beginning of a resume or an abort: reports what earlier processes did, and settles what they left open. */
final class ResumeStart {
  private final Frame top;
  private final Program program;
  private final RunServices run;
  private final Ledger ledger;
  private final Reporter reporter;
  private final Recording recording;
  private final Questions questions;
  private final RepeatPolicy repeats;

  ResumeStart(Context context, Frame top, Recording recording, Questions questions, RepeatPolicy repeats) {
    this.top = top;
    this.program = context.program();
    this.run = context.run();
    this.ledger = run.ledger();
    this.reporter = run.reporter();
    this.recording = recording;
    this.questions = questions;
    this.repeats = repeats;
  }

  void run(InterruptedChanges interrupted, boolean predecessorMayBeAlive) {
    new Undo(top, questions, repeats).leaveHarmful(interrupted);
    var history = ledger.history();
    var asked = recording.aborting()
        ? Optional.<Place>empty()
        : history.lastHeld().filter(gate -> gate.itemNames().noneMatch(ledger::isGivenUp)).filter(this::mayBeTheLast)
            .filter(gate -> !hasNewChanges(gate));
    // Perhaps nothing comes after it that notices what has become of the cluster since.
    asked.ifPresent(gate -> ledger.settle(now -> new Entry.Dropped(now, gate, Reason.LAST_CHECK)));
    var nodes = ledger.state().loopNodes(false);
    var done = nodes.stream().filter(NodeState::isDone).map(NodeState::name).toList();
    var begun = nodes.stream().filter(NodeState::isUnfinished).map(NodeState::name).toList();
    reporter.report(now -> recording.instructions().keepsOpen()
        ? new RunEvent.Drifted(now, "Before the rollback: checking interrupted commands, and restoring settings")
        : new RunEvent.RunResumed(now, recording.aborting(), done, begun));
    // An abort reports only the versions that it finds at its end.
    if (!recording.aborting()) {
      recording.edits().forEach(text -> reporter.report(now -> new RunEvent.Drifted(now, text)));
      history.all(Entry.VersionSeen.class).forEach(
          seen -> reporter.report(now -> new RunEvent.VersionSeen(now, seen.node(), seen.before(), seen.after())));
    }
    history.all(Entry.Skipped.class)
        .forEach(skip -> skip.what().ifPresent(statement -> reporter.report(now -> new RunEvent.Decided(now,
            skip.key().itemName(), statement, RunEvent.Decision.SKIP, skip.why()))));

    if (!recording.aborting()) {
      new ReplacedMachines(run, program, questions).check();
    }
    interrupted.settle(predecessorMayBeAlive);
    if (recording.aborting()) {
      return;
    }
    if (history.isRevised()) {
      new EditReview(top, questions).run();
    }
    repeats.requireRoom(List.of(Place.ROOT), program.title());
  }

  /** Whether all nodes are done but the one that a check is for, or that one's work was cut right after the check. */
  private boolean mayBeTheLast(Place gate) {
    var history = ledger.history();
    return history.isLeftAfter(gate)
        ? ledger.state().isAllDoneBut(gate.itemName().orElse(""))
        : (gate.branch().isItem() && !history.isDone(gate.branch())) || ledger.state().isAllDoneBut("");
  }

  /** Whether an edit has added a change to a finished item around a check. The way back to the check would run it. */
  private boolean hasNewChanges(Place check) {
    var history = ledger.history();
    return history.isRevised() && check.items().stream().filter(history::isDone).findFirst()
        .filter(item -> new Retrace(top).changes().keySet().stream()
            .anyMatch(key -> key.isUnder(item) && history.intent(key).isEmpty()))
        .isPresent();
  }
}
