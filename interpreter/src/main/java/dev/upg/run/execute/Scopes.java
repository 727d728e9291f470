package dev.upg.run.execute;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Note;
import dev.upg.language.source.Lines;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Statement;
import dev.upg.language.value.Value;
import dev.upg.run.effect.Failure;
import dev.upg.run.effect.RunServices;
import dev.upg.run.effect.Stopped;
import dev.upg.run.effect.Stopping;
import dev.upg.run.eval.Calls;
import dev.upg.run.eval.Evaluator;
import dev.upg.run.eval.Frame;
import dev.upg.run.event.Reporter;
import dev.upg.run.event.RunEvent;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.OpenScope;
import dev.upg.run.state.Ledger;
import dev.upg.run.state.Place;
import dev.upg.run.state.Rerun;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** {@code with}: enters scopes, and leaves each one it began to enter, in reverse order, whatever happens. */
final class Scopes {
  /** The note that names a scope whose leaving failed. */
  static final String NOT_PUT_BACK = "NOT put back";

  private final Reporter reporter;
  private final Ledger ledger;
  private final Stopping stopping;

  Scopes(RunServices run) {
    this.reporter = run.reporter();
    this.ledger = run.ledger();
    this.stopping = run.stopping();
  }

  Optional<Value> run(Statement.With with, Frame frame) {
    return enter(with, 0, frame);
  }

  private Optional<Value> enter(Statement.With with, int index, Frame frame) {
    if (index == with.scopes().size()) {
      return frame.part("body").run(with.body());
    }
    var call = (Expression.Call) with.scopes().get(index);
    var scope = (Declaration.Scope) frame.module().resolution(call).function().orElseThrow().declaration();
    var shown = Lines.oneLine(call.span().text());
    Frame inside;
    boolean wasEntered;
    try {
      inside = Calls.insideScope(call, frame)
          .part("scope" + index);
      if (isPassed(inside, frame)) {
        return enter(with, index + 1, frame);
      }
      inside.run(scope.before());
      wasEntered = ledger.isEntered(inside.place());
      if (!wasEntered) {
        stopping.goesLive(inside);
      }
    } catch (Failure failure) {
      throw failure.calledAt(call.span());
    }
    // From here on something may have changed, so it is put back even if entering fails half-way.
    Optional<Value> returned;
    boolean began = false;
    try {
      enter(scope, call, shown, inside, wasEntered);
      began = true;
      returned = enter(with, index + 1, frame);
    } catch (RuntimeException first) {
      if (!began && !wasEntered && !ledger.mayHaveChanged(inside.place())) {
        // Its node couldn't be reached for the first change, say: there is nothing to put back, nor to tell of.
        ledger.keep(now -> new Entry.ScopeLeft(now, inside.place().path(),
            reporter.hideSecrets(shown), false, true));
        throw first;
      }
      if (stays(scope, inside, frame)) {
        stay(scope, shown, inside, first instanceof Rerun);
        throw first;
      }
      throw leaveAfter(first, scope, call, shown, inside);
    } catch (Error bug) {
      if (stays(scope, inside, frame)) {
        stay(scope, shown, inside, false);
      } else {
        // Even a bug of upg, or a lack of memory, doesn't excuse leaving the cluster as it is.
        leave(scope, call, shown, inside, false);
      }
      throw bug;
    }
    var failed = leave(scope, call, shown, inside, ledger.isComplete(frame.place()));
    if (failed.isPresent()) {
      throw failed.get();
    }
    return returned;
  }

  /** An abort comes through a scope that was left already, to one inside of it that wasn't. */
  private boolean isPassed(Frame inside, Frame with) {
    return ledger.isAborting() && !ledger.history().isEntered(inside.place().path())
        && stopping.abortGoesOnTo(with.place());
  }

  /** Whether a scope remains after its block failed: for {@code upg resume}, which goes on in it, or {@code upg abort}. */
  private boolean stays(Declaration.Scope scope, Frame inside, Frame with) {
    // One that an earlier process has left is only gone through, to see that all is well still.
    return scope.staysOnFailure() && !ledger.isAborting()
        && !ledger.history().isKnown(inside.part("leave").place().path())
        && isInDoubt(with.part("body").place());
  }

  /** Whether a block may have changed something that isn't known to be well. */
  private boolean isInDoubt(Place block) {
    return (ledger.mayHaveChanged(block) || ledger.history().mayHaveChanged(block.path()))
        && ledger.verdicts().isInDoubt(block);
  }

  /** @param isRepeated whether its block begins again at once */
  private void stay(Declaration.Scope scope, String shown, Frame inside, boolean isRepeated) {
    ledger.unfinished(inside.place());
    var open = new OpenScope(shown, inside.node(), before(scope, inside));
    // The run may fail before it is here again.
    ledger.progress().stays(inside.place().path(), open.text());
    if (isRepeated) {
      return;
    }
    reporter
        .report(now -> new RunEvent.Said(now, inside.node(), "left in place because the block failed after a change: "
            + open.text()));
  }

  /** Whether a scope that an earlier process entered has to be entered once more: it may have ended by itself. */
  private boolean isEnteredAgain(Declaration.Scope scope, Frame inside) {
    return !ledger.isAborting() && scope.reentry().map(again -> again.unless()
        .map(held -> !Evaluator.truth(held, inside.unrecorded())).orElse(true)).orElse(false);
  }

  private void enter(Declaration.Scope scope, Expression.Call call, String shown, Frame inside, boolean wasEntered) {
    var entering = inside.part("enter");
    try {
      if (wasEntered && isEnteredAgain(scope, inside)) {
        ledger.forget(entering.place());
        // An earlier process may have left it, and died before it could say so.
        ledger.repeat(inside.part("leave").place());
      }
      ledger.keep(
          now -> new Entry.ScopeEntered(now, inside.place().path(), inside.node(), reporter.hideSecrets(shown),
              before(scope, inside)));
      // A change that was cut there needs nobody's word: it is made again anyway.
      (scope.reentry().isPresent()
          ? entering.at(entering.place().settling())
          : entering).run(scope.enter());
    } catch (Failure failure) {
      throw failure.calledAt(call.span());
    }
    reporter.report(now -> new RunEvent.ScopeEntered(now, inside.node(), shown));
  }

  /** The first failure is the one that counts; what couldn't be put back is told beside it. */
  private RuntimeException leaveAfter(RuntimeException first, Declaration.Scope scope, Expression.Call call,
      String shown, Frame inside) {
    var failed = leave(scope, call, shown, inside, false);
    return failed.<RuntimeException>map(second -> switch (first) {
      case Failure failure -> failure.with(failure.bare().with(new Note(NOT_PUT_BACK, shown + ": " + second
          .getMessage())));
      case Stopped stopped -> second;
      case RuntimeException bug -> bug;
    }).orElse(first);
  }

  /** @param completed whether the block came to its end with all that is in it, so that a resumed run needn't enter again */
  private Optional<Failure> leave(Declaration.Scope scope, Expression.Call call, String shown, Frame inside,
      boolean completed) {
    var place = inside.place().path();
    ledger.keep(now -> new Entry.ScopeLeaving(now, place, completed));
    // Of a bug, too, somebody must know what it left behind.
    var why = Optional.of("this is a bug in upg");
    try {
      stopping.undisturbed(() -> inside.part("leave").shield().run(scope.leave()));
      why = Optional.empty();
      return Optional.empty();
    } catch (Failure failure) {
      why = Optional.of(failure.getMessage());
      return Optional.of(failure.calledAt(call.span()));
    } catch (Stopped stopped) {
      why = Optional.of("Stopped while restoring settings");
      return Optional.of(Failure.of(Code.LEAVE_FAILED, why.get(), call.span(), "not restored"));
    } finally {
      boolean succeeded = why.isEmpty();
      if (succeeded) {
        ledger.undone(inside.place());
      } else {
        ledger.unfinished(inside.place());
      }
      ledger.keep(
          now -> new Entry.ScopeLeft(now, place, reporter.hideSecrets(shown), completed, succeeded));
      why.ifPresentOrElse(reason -> ledger.progress().notPutBack(place,
          new OpenScope(shown, inside.node(), before(scope, inside)).text() + ": " + reason),
          () -> ledger.progress().putBack(place, shown));
      reporter.report(now -> new RunEvent.ScopeLeft(now, inside.node(), shown, succeeded));
    }
  }

  /** What the scope knew when it was entered: whoever puts it back by hand needs the old values. */
  private Map<String, String> before(Declaration.Scope scope, Frame inside) {
    var values = new LinkedHashMap<String, String>();
    for (var statement : scope.before()) {
      if (statement instanceof Statement.Let let && inside.environment().has(let.name().text())) {
        values.put(let.name().text(), reporter.hideSecrets(inside.environment().get(let.name().text())
            .show()));
      }
    }
    return values;
  }
}
