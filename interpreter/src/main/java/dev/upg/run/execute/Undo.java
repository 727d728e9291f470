package dev.upg.run.execute;

import dev.upg.run.effect.Failure;
import dev.upg.run.effect.RunServices;
import dev.upg.run.eval.Frame;
import dev.upg.run.eval.NotKnown;
import dev.upg.run.event.RunEvent;
import dev.upg.run.history.OpenScope;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Place;
import dev.upg.run.journal.Step;
import dev.upg.run.state.Ledger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Restores what earlier processes have set and this one doesn't reach. It needs only the journal and the nodes that were changed. */
final class Undo {
  private final Frame top;
  private final RunServices run;
  private final Ledger ledger;
  private final Questions questions;
  private final RepeatPolicy repeats;
  private @Nullable Retrace retrace;

  Undo(Frame top, Questions questions, RepeatPolicy repeats) {
    this.top = top;
    this.run = top.context().run();
    this.ledger = run.ledger();
    this.questions = questions;
    this.repeats = repeats;
  }

  /**
   * The innermost first, then the latest first.
   *
   * @param withAlways whether the {@code always} of each interrupted {@code try} runs too
   * @throws Failure the first one, after everything was tried
   */
  void run(boolean withAlways) {
    var scopes = new LinkedHashMap<Place, Entry.ScopeEntered>();
    ledger.history().scopes().forEach(scope -> scopes.put(scope.place(), scope));
    scopes.keySet().retainAll(ledger.unreached());
    scopes.values().removeIf(entered -> ledger.instructions().keepsOpen()
        && scope(entered).filter(scope -> scope.declaration().staysOnFailure()).isPresent());
    var pending = new ArrayList<>(List.copyOf(scopes.keySet()).reversed());
    if (withAlways) {
      pending.addAll(retrace().always().keySet());
    } else {
      // A resume may enter them again.
      scopes.keySet().stream().filter(scope -> !ledger.state().isLeavingAfterSuccess(scope)).map(Place::parent)
          .distinct()
          .forEach(with -> retrace().checksIn(with).ifPresent(LapsedChecks::beforeLeaving));
    }
    var failures = new ArrayList<Failure>();
    while (!pending.isEmpty()) {
      var next = pending.stream().filter(outer -> pending.stream().noneMatch(inner -> isInside(inner, outer)))
          .findFirst().orElseThrow();
      pending.remove(next);
      failures.forEach(failure -> failure.reportBeforeRestoring(run.reporter(), Optional.empty()));
      var scope = scopes.get(next);
      (scope == null
          ? repeats.confinedTo(next.then(Step.Part.ALWAYS),
              () -> always(Objects.requireNonNull(retrace().always().get(next))))
          : repeats.confinedTo(next.then(Step.Part.LEAVE), () -> leave(scope)))
          .ifPresent(failures::add);
    }
    if (!failures.isEmpty()) {
      throw failures.getFirst();
    }
  }

  /**
   * Leaves the harmful scopes, with those inside them, before anything else is replayed or asked. A resume enters them again when it gets there.
   * One that can't be left now stays for that, or for {@link #run}.
   */
  void leaveHarmful(InterruptedChanges interrupted) {
    var all = ledger.history().scopes();
    var harmful = all.stream().filter(Entry.ScopeEntered::harmful).map(Entry.ScopeEntered::place).toList();
    // What the scope protects may still be running.
    harmful.forEach(scope -> interrupted.await(ledger.state().open(scope.parent())));
    for (var entered : all.reversed()) {
      var place = entered.place();
      if (harmful.stream().anyMatch(outer -> outer.equals(place) || isInside(place, outer))) {
        scope(entered).filter(scope -> !scope.declaration().staysOnFailure())
            .ifPresent(this::leaveEarly);
      }
    }
  }

  private void leaveEarly(ActiveScope scope) {
    var place = scope.place();
    boolean completed = ledger.state().isLeavingAfterSuccess(place);
    if (!completed && !ledger.history().confirmations(place.parent().then(Step.Part.BODY)).isEmpty()) {
      Retrace.towards(place.parent(), top).checksIn(place.parent()).ifPresent(LapsedChecks::beforeLeaving);
    }
    ledger.reach(place);
    repeats.confinedTo(place.then(Step.Part.LEAVE),
        () -> scope.leave(completed, completed && ledger.history().isDone(place.parent().then(Step.Part.BODY))));
    ledger.startOver();
  }

  /** A scope is around the later scopes of its {@code with}, and around the block. Those of one list go by when they were entered. */
  private static boolean isInside(Place inner, Place outer) {
    if (inner.isUnder(outer)) {
      return !inner.equals(outer);
    }
    return outer.steps().getLast() instanceof Step.Scope scope && inner.isUnder(outer.parent())
        && inner.depth() >= outer.depth()
        && !(inner.steps().get(outer.depth() - 1) instanceof Step.Scope other && other.index() <= scope.index());
  }

  private Retrace retrace() {
    if (retrace == null) {
      retrace = new Retrace(top);
    }
    return retrace;
  }

  /** What its record lacks, such as a token, comes from retracing the run. */
  private Optional<ActiveScope> scope(Entry.ScopeEntered entered) {
    var scope = ActiveScope.recorded(entered, top);
    if (scope.isEmpty()) {
      scope = retrace().scope(entered.place());
      scope.map(EnterValues::new).ifPresent(EnterValues::recall);
    }
    return scope;
  }

  private Optional<Failure> leave(Entry.ScopeEntered entered) {
    var scope = scope(entered);
    ledger.reach(entered.place());
    var failed = scope.flatMap(active -> active.leave());
    if (scope.isEmpty() || failed.flatMap(Failure::goneNode).isPresent()) {
      askOperator(entered);
      return Optional.empty();
    }
    if (failed.isEmpty()) {
      ledger.leftOutOfPlace(entered.place());
    }
    return failed;
  }

  private Optional<Failure> always(Retrace.Always always) {
    try {
      run.stopping().undisturbed(() -> always.frame().in(top.context()).shield().run(always.block()));
      return Optional.empty();
    } catch (Failure failure) {
      return failure.goneNode().isEmpty() ? Optional.of(failure) : Optional.empty();
    } catch (NotKnown unknown) {
      var at = always.block().span();
      run.reporter().report(now -> new RunEvent.Drifted(now, "The `always` block at " + at.file().name() + ":"
          + at.line() + " was not completed: it needs a value that the journal doesn't have"));
      return Optional.empty();
    }
  }

  /** Its node has left the inventory, its declaration the playbook, or its values can't be decrypted. */
  private void askOperator(Entry.ScopeEntered scope) {
    var where = OpenScope.of(scope).node().map(node -> " on " + node).orElse("");
    var name = scope.enterText().isEmpty() ? scope.shown() : scope.enterText();
    var givenUp = scope.node().filter(ledger::isGivenUp);
    givenUp.ifPresent(node -> ledger.notRestored(node, OpenScope.of(scope).whole()));
    if (givenUp.isEmpty() && !questions.answer("`" + name + "`" + where
        + " was set earlier in this run and can't be restored automatically.\nWas it restored manually, or is it no longer needed?")
        .orElse(false)) {
      ledger.keep(now -> new Entry.ScopeLeft(now, scope.place(), scope.shown(), false, false,
          "set earlier in this run and can't be restored automatically" + why(scope)
              + "; restore it manually, then run `upg abort"
              + ledger.recording().selector() + "` in a terminal to confirm"));
      return;
    }
    ledger.unfinished(scope.place(), false);
    ledger.keep(now -> new Entry.ScopeLeft(now, scope.place(), scope.shown(), false, true,
        "it was left to the operator"));
    if (givenUp.isEmpty()) {
      run.reporter().report(now -> new RunEvent.Drifted(now, name + where + ": restored manually"));
    }
  }

  private String why(Entry.ScopeEntered scope) {
    if (scope.saved().filter(saved -> ledger.results().value(saved).isEmpty()).isPresent()) {
      return " (its saved values can't be decrypted: pass the original secrets with `--accept-changes`)";
    }
    return scope.node().filter(node -> !run.hosts().addresses().containsKey(node))
        .map(node -> " (if " + node + " will never return, add `--give-up " + node + " --reason TEXT`)").orElse("");
  }
}
