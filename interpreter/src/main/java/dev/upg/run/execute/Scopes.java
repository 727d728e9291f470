package dev.upg.run.execute;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.check.Mark;
import dev.upg.language.diagnostic.Note;
import dev.upg.language.meaning.Availability;
import dev.upg.language.tree.Statement;
import dev.upg.language.value.Value;
import dev.upg.run.clock.Clock;
import dev.upg.run.effect.Failure;
import dev.upg.run.effect.Stopped;
import dev.upg.run.eval.Evaluator;
import dev.upg.run.eval.Frame;
import dev.upg.run.eval.ScopeCall;
import dev.upg.run.event.Reporter;
import dev.upg.run.event.RunEvent;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Place;
import dev.upg.run.journal.Reason;
import dev.upg.run.journal.Step;
import dev.upg.run.state.Ledger;
import dev.upg.run.state.Rerun;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** {@code with}: enters scopes, and leaves each one that it began to enter, in reverse order, whatever happens. */
record Scopes(Ledger ledger, Reporter reporter, Clock clock, HarmfulScopes harmful) {
  /** The note that names a scope whose leaving failed. */
  static final String NOT_PUT_BACK = "NOT put back";

  Optional<Value> run(Statement.With with, Frame frame) {
    if (hasEndedAsPlainBlock(with, frame)) {
      return frame.then(Step.Part.BODY).run(with.body());
    }
    return holding(ScopeCall.unconditional(with, frame.module()), frame, () -> enter(with, 0, frame));
  }

  /** Whether it has completed without entering a scope. A resume replays its statements as if they stood alone. */
  boolean hasEndedAsPlainBlock(Statement.With with, Frame frame) {
    return ledger.isDone(frame.position()) && !ledger.state().hasEntered(frame.place())
        && ScopeCall.unconditional(with, frame.module()).isEmpty();
  }

  private Optional<Value> holding(List<CheckedFunction> scopes, Frame frame, Supplier<Optional<Value>> work) {
    boolean isHarmful = frame.position().recorded()
        && scopes.stream().anyMatch(scope -> scope.marks().has(Mark.Kind.HARMFUL));
    return isHarmful ? harmful.hold(frame.place(), work) : work.get();
  }

  private Optional<Value> enter(Statement.With with, int index, Frame frame) {
    if (index == with.scopes().size()) {
      if (ledger.isDone(frame.position().then(Step.Part.BODY))) {
        return Optional.empty();
      }
      new LapsedChecks(with, frame).afterEntering();
      return frame.then(Step.Part.BODY).run(with.body());
    }
    return enter(new WantedScopes(with, index, frame).inOrder(), with, frame, () -> enter(with, index + 1, frame));
  }

  private Optional<Value> enter(List<WantedScopes.Pending> pending, Statement.With with, Frame frame,
      Supplier<Optional<Value>> inner) {
    if (pending.isEmpty()) {
      return inner.get();
    }
    Supplier<Optional<Value>> rest = () -> enter(pending.subList(1, pending.size()), with, frame, inner);
    var scope = pending.getFirst().prepare();
    return scope.isEmpty()
        ? rest.get()
        : holding(List.of(scope.get().function()), frame, () -> within(scope.get(), with, frame, rest));
  }

  private Optional<Value> within(ActiveScope scope, Statement.With with, Frame frame, Supplier<Optional<Value>> inner) {
    var values = new EnterValues(scope);
    values.requireReadable();
    values.recall();
    boolean wasEntered = ledger.reach(scope.place()) && !values.finishLeaving();
    // From here on something may have changed, so it is restored even if entering fails half-way.
    Optional<Value> returned;
    boolean began = false;
    try {
      enter(scope, wasEntered);
      began = true;
      returned = inner.get();
    } catch (RuntimeException first) {
      if (!began && !wasEntered && !ledger.mayHaveChanged(scope.inside().position())) {
        // Its node couldn't be reached for the first change, say: there is nothing to restore.
        ledger.keep(now -> new Entry.ScopeLeft(now, scope.place(), scope.shown(), false, true, ""));
        throw first;
      }
      if (stays(scope, frame, first instanceof Rerun)) {
        stay(scope, first instanceof Rerun);
        throw first;
      }
      if (!began && first instanceof Failure && isLeftDown(scope)) {
        // Leaving it would put that server into service.
        ledger.unfinished(scope.place(), true);
        throw first;
      }
      if (first instanceof Failure failure) {
        failure.reportBeforeRestoring(reporter, frame.node());
      }
      new LapsedChecks(with, frame).beforeLeaving();
      // The first failure is the one that counts; what couldn't be restored is reported beside it.
      throw scope.leave().<RuntimeException>map(second -> switch (first) {
        case Failure failure ->
          failure.beside(second, new Note(NOT_PUT_BACK, scope.title() + ": " + second.getMessage()));
        case Stopped stopped -> second;
        case RuntimeException bug -> bug;
      }).orElse(first);
    } catch (Error bug) {
      // Even a bug of upg, or a lack of memory, doesn't excuse leaving the cluster as it is.
      if (stays(scope, frame, false)) {
        stay(scope, false);
      } else {
        scope.leave();
      }
      throw bug;
    }
    boolean completed = ledger.isComplete(frame.position());
    if (!completed) {
      // A failure inside was handled, and a resume continues there.
      new LapsedChecks(with, frame).beforeLeaving();
    }
    var failed = scope.leave(completed, completed && returned.isEmpty());
    if (failed.isPresent()) {
      throw failed.get();
    }
    return returned;
  }

  /**
   * Whether a scope remains after its block failed: for {@code upg resume}, which continues in it, or {@code upg abort}.
   *
   * @param isRepeated whether its block begins again at once, which may require entering the scope again
   */
  private boolean stays(ActiveScope scope, Frame with, boolean isRepeated) {
    var body = with.position().then(Step.Part.BODY);
    // One that an earlier process has left is only passed through, to repeat a check.
    return scope.declaration().staysOnFailure() && with.node().filter(ledger::isGivenUp).isEmpty()
        && !ledger.history().isKnown(scope.place().then(Step.Part.LEAVE))
        && ledger.hasChanged(body)
        && (ledger.verdicts().isInDoubt(body) || (!isRepeated && keepsServerStopped(body.place())));
  }

  /** Whether a scope that stays on failure is for a node that the run which is rolled back has left down. */
  private static boolean isLeftDown(ActiveScope scope) {
    var undone = scope.inside().context().program().bound().undone();
    return scope.declaration().staysOnFailure() && scope.inside().node()
        .filter(node -> undone.filter(run -> run.down().contains(node)).isPresent()).isPresent();
  }

  /** A check of one server may have held while the block keeps others stopped. */
  private boolean keepsServerStopped(Place body) {
    return !ledger.state().down(outage -> outage.state() != Availability.STARTED && outage.cause().isUnder(body))
        .isEmpty();
  }

  /** @param isRepeated whether its block begins again at once */
  private void stay(ActiveScope scope, boolean isRepeated) {
    ledger.unfinished(scope.place(), true);
    if (!isRepeated && !scope.restoresNothing()) {
      reporter.report(now -> new RunEvent.Said(now, scope.inside().node(),
          "left in place because the block failed after a change: " + scope.open().inMessage(), true));
    }
  }

  private void enter(ActiveScope scope, boolean wasEntered) {
    var entering = scope.inside().then(Step.Part.ENTER).inScope();
    var reentry = scope.declaration().reentry();
    try {
      // It may have expired since an earlier process entered it.
      if (wasEntered && reentry
          .filter(again -> again.unless().filter(held -> Evaluator.holds(held, scope.inside().unrecorded())).isEmpty())
          .isPresent()) {
        ledger.forget(entering.position());
        // That process may have left it, and died before it could record that.
        ledger.repeat(scope.place().then(Step.Part.LEAVE), Reason.SCOPE_REENTERED);
        ledger.forget(scope.inside().position().then(Step.Part.LEAVE));
      }
      var entered = scope.entered(clock.now());
      ledger.keep(now -> entered);
      // An interrupted change there needs no decision: it is repeated anyway.
      new EnterValues(scope).enter(reentry.isPresent() ? entering.at(entering.position().settling()) : entering);
    } catch (Failure failure) {
      throw failure.calledAt(scope.at());
    } finally {
      if (ledger.mayHaveChanged(entering.position())) {
        ledger.forget(scope.inside().position().then(Step.Part.LEAVE));
      }
    }
    reporter.report(
        now -> new RunEvent.ScopeEntered(now, scope.inside().node(), scope.shown(), scope.caption(), scope.isDetail(),
            scope.worksInSteps()));
  }
}
