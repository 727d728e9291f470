package dev.upg.run.plan;

import dev.upg.language.check.EnterNames;
import dev.upg.language.source.Lines;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Statement;
import dev.upg.language.value.Value;
import dev.upg.run.effect.Failure;
import dev.upg.run.eval.Calls;
import dev.upg.run.eval.Evaluator;
import dev.upg.run.eval.Frame;
import dev.upg.run.eval.Interpreter.Traced;
import dev.upg.run.eval.NotKnown;
import dev.upg.run.eval.ScopeCall;
import dev.upg.run.eval.ScopeSecrets;
import dev.upg.run.journal.Step;
import dev.upg.run.plan.PlanItem.Block;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Plans a {@code with}: a block for each scope that would be entered, each inside the one before. */
record PlannedScopes(Foresight foresight, Statement.With with, Frame frame) {
  /** From the scope with this index on. */
  Optional<Value> foresee(int index) {
    if (index == with.scopes().size()) {
      return frame.then(Step.Part.BODY).run(with.body());
    }
    List<ScopeCall> calls;
    try {
      calls = ScopeCall.of(with, index, frame);
    } catch (NotKnown unknown) {
      var source = with.scopes().get(index).span().to(with.list(index).orElseThrow().span());
      return outline(frame.reporter().hideSecrets(Lines.oneLine(source.text())), unknown, () -> foresee(index + 1));
    }
    return nested(calls, () -> foresee(index + 1));
  }

  private Optional<Value> nested(List<ScopeCall> calls, Supplier<Optional<Value>> inner) {
    return calls.isEmpty() ? inner.get() : scope(calls.getFirst(), () -> nested(calls.subList(1, calls.size()), inner));
  }

  private Optional<Value> outline(String shown, NotKnown unknown, Supplier<Optional<Value>> inner) {
    return foresight.block(Block.Kind.SCOPE, shown, Planner.origin(frame), Optional.of(unknown.since()), inner);
  }

  private Optional<Value> scope(ScopeCall call, Supplier<Optional<Value>> inner) {
    var scope = declaration(call);
    Frame inside;
    try {
      inside = call.inside();
    } catch (NotKnown unknown) {
      boolean applies = scope.condition().isEmpty()
          || applies(call, Calls.insideScopeAsKnown(call.call(), call.caller())).value();
      return applies ? outline(call.shown(), unknown, inner) : inner.get();
    }
    if (scope.condition().isEmpty()) {
      return entered(call, scope.before(), inside, Optional.empty(), inner);
    }
    var applies = applies(call, inside);
    return applies.value() ? entered(call, List.of(), inside, applies.since(), inner) : inner.get();
  }

  /** Runs the code before {@code enter}, and evaluates {@code enter if} as of now. One that isn't known counts as true. */
  private Traced<Boolean> applies(ScopeCall call, Frame inside) {
    var scope = declaration(call);
    try {
      inside.run(scope.before());
      return foresight.traced(() -> Evaluator.holds(scope.condition().orElseThrow(), inside));
    } catch (NotKnown unknown) {
      return new Traced<>(true, Optional.of(unknown.since()));
    } catch (Failure failure) {
      throw failure.calledAt(call.call().span());
    }
  }

  /**
   * Lists {@code enter}, what is inside the scope, and {@code leave}.
   *
   * @param before the code before {@code enter}, unless it has run
   * @param since the change after which it is certain that the scope is entered
   */
  private Optional<Value> entered(ScopeCall call, List<Statement> before, Frame inside, Optional<String> since,
      Supplier<Optional<Value>> inner) {
    var scope = declaration(call);
    var facts = new LinkedHashMap<>(Planner.origin(inside));
    var entered = inside.inner();
    EnterNames.of(scope).forEach(name -> inside.environment().set(name, Value.NONE));
    return foresight.block(items -> new Block(Block.Kind.SCOPE, call.shown(), facts, items, since), () -> {
      try {
        inside.run(before);
        new ScopeSecrets(scope, inside).requireSaved();
        scope.enterText().ifPresent(text -> facts.put(Block.TEXT, ScopeCall.caption(scope.enterText(), inside)));
        scope.leaveText().ifPresent(text -> facts.put(Block.RESTORES, ScopeCall.caption(scope.leaveText(), inside)));
        foresight.block(Block.Kind.ENTER, "", reentry(scope), Optional.empty(),
            () -> entered.then(Step.Part.ENTER).inScope().run(scope.enter().statements()));
      } catch (Failure failure) {
        throw failure.calledAt(call.call().span());
      }
      var returned = inner.get();
      foresight.block(Block.Kind.LEAVE, "", scope.staysOnFailure() ? Map.of("on failure", "skip") : Map.of(),
          Optional.empty(), () -> entered.then(Step.Part.LEAVE).inScope().shield().run(scope.leave()));
      return returned;
    });
  }

  private static Declaration.Scope declaration(ScopeCall call) {
    return (Declaration.Scope) call.function().declaration();
  }

  private static Map<String, String> reentry(Declaration.Scope scope) {
    return scope.reentry().map(again -> Map.of("on resume",
        again.unless().map(held -> "ensure " + Lines.oneLine(held.span().text())).orElse("rerun"))).orElse(Map.of());
  }
}
