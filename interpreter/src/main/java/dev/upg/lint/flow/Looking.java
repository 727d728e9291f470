package dev.upg.lint.flow;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.check.CheckedModule;
import dev.upg.language.check.Mark;
import dev.upg.language.meaning.Gate;
import dev.upg.language.meaning.Term;
import dev.upg.language.meaning.Vocabulary;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Node;
import dev.upg.language.tree.Statement;
import dev.upg.language.tree.WaitUntil;
import dev.upg.language.type.Effect;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Whether the cluster was looked at before anything goes down. */
public final class Looking implements Paths.Meaning<Boolean> {
  /** These steps check only their own result. */
  private static final Set<Mark.Step> UNRELATED = Set.of(Mark.Step.BACKUP, Mark.Step.HAND_OVER);

  private final FunctionFacts functions;
  private final CheckedModule module;
  private final Map<String, Expression> lets;
  private final List<Expression> unlooked = new ArrayList<>();

  public Looking(FunctionFacts functions, CheckedModule module, Map<String, Expression> lets) {
    this.functions = functions;
    this.module = module;
    this.lets = lets;
  }

  /** What takes something down before. */
  public List<Expression> unlooked() {
    return unlooked;
  }

  @Override
  public Boolean after(Node step, Boolean before) {
    boolean looked = before || isLook(step);
    for (var change : functions.changes(step, module)) {
      looked = effect(change, looked);
    }
    return looked;
  }

  @Override
  public Boolean join(Boolean one, Boolean other) {
    return one && other;
  }

  private boolean isLook(Node step) {
    return switch (step) {
      case WaitUntil wait -> looks(wait.condition());
      case Statement.Ensure ensure -> looks(ensure.condition());
      case Statement.Require require -> looks(require.condition());
      case Statement.If branch when !module.isLibrary() ->
        looks(branch.condition()) && Children.any(branch, Statement.Fail.class::isInstance);
      case Statement.Evaluate probe when !module.isLibrary() ->
        functions.effect(probe.expression(), module) == Effect.PROBE;
      case Statement.Confirm ignored -> true;
      case Node ignored -> false;
    };
  }

  private boolean looks(Expression condition) {
    var term = Term.of(condition, module);
    if (term.calls("any") && Nodes.of(term.arguments().getFirst()).isPresent()
        && Vocabulary.UP.names(term.arguments().getLast().lambdaBody().calledName())) {
      return false;
    }
    return functions.effect(condition, module) != Effect.PURE || Children.any(condition,
        part -> part instanceof Expression.NameUse use && lets.containsKey(use.name())
            && functions.effect(lets.get(use.name()), module) != Effect.PURE);
  }

  private boolean effect(Expression effect, boolean looked) {
    switch (effect) {
      case Expression.Call call -> {
        var summary = module.resolution(call).function().map(functions::summary).orElse(Summary.NOTHING);
        if (!looked && summary.disruptsUnlooked() && disrupts(call)) {
          unlooked.add(call);
        }
        var step = Term.of(call, module).marks().step();
        return looked || (!module.isLibrary() && step.equals(Optional.of(Mark.Step.PREFLIGHT)))
            || (summary.looks() && module.called(call).filter(this::checksOnlyItsSetting).isEmpty()
                && (module.isLibrary() || step.filter(UNRELATED::contains).isEmpty()));
      }
      case Expression.RemoteCommand command -> {
        if (!looked && disrupts(command)) {
          unlooked.add(command);
        }
        return looked;
      }
      case Expression ignored -> {
        return looked;
      }
    }
  }

  /** A library scope can't check the cluster's health if its module has no gate for it, as with a load balancer. */
  private boolean checksOnlyItsSetting(CheckedFunction function) {
    return !module.isLibrary() && function.module().isLibrary() && function.declaration() instanceof Declaration.Scope
        && functions.summary(function).gate() == Gate.NONE
        && function.module().functions().values().stream().noneMatch(other -> other.marks().isClusterGate());
  }

  private boolean disrupts(Expression change) {
    return !functions.commands().disruptions(Term.of(change, module)).isEmpty();
  }
}
