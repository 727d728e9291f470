package dev.upg.run.execute;

import dev.upg.language.tree.WaitUntil;
import dev.upg.language.value.Value;
import dev.upg.run.effect.Failure;
import dev.upg.run.eval.Frame;
import dev.upg.run.eval.Polling;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Step;
import dev.upg.run.state.Ledger;
import dev.upg.run.state.Rerun;
import java.util.Optional;

/** {@code wait until}: a gate for the changes before it, with an {@code else} that may roll them back. */
record Waits(Ledger ledger, HealthGates gates, RepeatPolicy repeatPolicy) {
  Optional<Value> run(WaitUntil wait, Frame frame) {
    finishWayBack(frame);
    leaveInterrupted(frame);
    ledger.forget(frame.position());
    var first = new Polling(wait, frame);
    repeatPolicy.reconsider(frame, wait.condition(), first::begin);
    // Who was asked meanwhile has taken nothing of the wait's time.
    var polling = first.hasFailed() ? new Polling(wait, frame) : first;
    boolean held = poll(polling, wait, frame);
    gates.asked(wait, held, frame);
    if (polling.returned().isPresent()) {
      return polling.returned();
    }
    frame.verdict(wait.condition(), held ? Entry.Gate.Verdict.HELD : Entry.Gate.Verdict.FAILED);
    if (held) {
      return Optional.empty();
    }
    if (wait.otherwise().isEmpty()) {
      throw polling.timedOut();
    }
    var otherwise = frame.then(Step.Part.ELSE).with(frame.environment().handler()).in(polling.observation());
    try {
      return otherwise.run(wait.otherwise().get());
    } catch (Failure | Rerun ended) {
      ledger.rollbacks().ended(frame.position(), otherwise.position());
      throw ended;
    } finally {
      polling.observation().close();
    }
  }

  /** A wait starts over and may never reach the scopes that an earlier process left set in it, so they are left first. */
  private void leaveInterrupted(Frame frame) {
    if (ledger.unreached().stream().noneMatch(frame.position()::contains)) {
      return;
    }
    for (var entered : ledger.history().scopes().reversed()) {
      if (frame.position().contains(entered.place()) && ledger.unreached().contains(entered.place())) {
        ActiveScope.recorded(entered, frame).filter(scope -> !scope.declaration().staysOnFailure()).ifPresent(scope -> {
          ledger.reach(scope.place());
          scope.leave().ifPresent(failure -> {
            throw failure;
          });
          ledger.leftOutOfPlace(scope.place());
        });
      }
    }
  }

  /**
   * A condition that fails, as when its server has died, is a failed check just as a timeout is. A statement of the {@code repeating} block has
   * recorded its own failure, which is no judgement any more.
   */
  private boolean poll(Polling polling, WaitUntil wait, Frame frame) {
    try {
      return polling.run();
    } catch (Failure failure) {
      if (failure.isJudgement()) {
        frame.verdict(wait.condition(), Entry.Gate.Verdict.FAILED);
      }
      throw failure;
    }
  }

  /** A process that died in the {@code else} of the wait couldn't say what that had rolled back. */
  private void finishWayBack(Frame frame) {
    var otherwise = frame.position().then(Step.Part.ELSE);
    if (ledger.verdicts().hasFailed(frame.position()) && ledger.verdicts().isRollbackCut(otherwise)) {
      ledger.rollbacks().rolledBack(frame.position(), otherwise);
      ledger.rollbacks().before(frame.position());
    }
  }
}
