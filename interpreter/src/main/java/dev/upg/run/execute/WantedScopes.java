package dev.upg.run.execute;

import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Statement;
import dev.upg.language.value.Value;
import dev.upg.run.effect.Failure;
import dev.upg.run.eval.Frame;
import dev.upg.run.eval.ScopeCall;
import dev.upg.run.journal.Step;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/** The scopes that one call of a {@code with} stands for in this process. */
record WantedScopes(Statement.With with, int index, Frame frame) {
  /** A scope whose arguments are evaluated once those before it are entered. */
  @FunctionalInterface
  interface Pending {
    /** Empty if it is not to be entered. */
    Optional<ActiveScope> prepare();
  }

  /** Those of earlier processes keep their order, and stay while they are in force. New items follow. */
  List<Pending> inOrder() {
    var history = frame.ledger().history();
    var listed = new LinkedHashMap<Step, ScopeCall>();
    ScopeCall.of(with, index, frame).forEach(call -> listed.put(call.step(), call));
    var pending = new ArrayList<Pending>();
    for (var place : history.scopesOf(frame.place())) {
      if (!(place.steps().getLast() instanceof Step.Scope step) || step.index() != index) {
        continue;
      }
      var call = listed.remove(step);
      if (call != null) {
        pending.add(() -> prepare(call));
      } else if (step.item().filter(item -> frame.ledger().isGivenUp(item.name())).isEmpty()) {
        pending.add(() -> history.scope(place)
            .flatMap(entered -> ActiveScope.kept(entered, (Expression.Call) with.scopes().get(index), frame)));
      }
    }
    if (!frame.ledger().isDone(frame.position().then(Step.Part.BODY))) {
      listed.values().forEach(call -> pending.add(() -> prepare(call)));
    }
    return pending;
  }

  /** As in a loop, a node that was given up is left out. {@link Undo} reports what is still set there. */
  private Optional<ActiveScope> prepare(ScopeCall call) {
    if (call.item().stream().flatMap(item -> item.nodes().stream()).map(Value.NodeRef::name)
        .anyMatch(frame.ledger()::isGivenUp)) {
      return Optional.empty();
    }
    try {
      var scope = ActiveScope.called(call);
      return scope.applies() ? Optional.of(scope) : Optional.empty();
    } catch (Failure failure) {
      throw failure.calledAt(call.call().span());
    }
  }
}
