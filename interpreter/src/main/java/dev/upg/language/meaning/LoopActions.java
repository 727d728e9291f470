package dev.upg.language.meaning;

import dev.upg.language.check.CheckedModule;
import dev.upg.language.check.ModuleCache;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Parameter;
import dev.upg.language.type.Signature;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** An action of a playbook that has a loop and is called in one place. It is analyzed as if its statements stood there. */
public final class LoopActions {
  private static final ModuleCache<Boolean, Map<Span, Expression.Call>> CALLS = new ModuleCache<>();

  private LoopActions() {}

  /** The call of the action that contains a place, if it is such an action. */
  public static Optional<Expression.Call> callOf(Span place, CheckedModule module) {
    return calls(module).entrySet().stream().filter(action -> action.getKey().contains(place)).map(Map.Entry::getValue)
        .findFirst();
  }

  /** By the action's declaration. An imported playbook has no statements, and its callers are unknown. */
  private static Map<Span, Expression.Call> calls(CheckedModule module) {
    return Bodies.statements(module.unit()).isEmpty() ? Map.of() : CALLS.get(module, true, () -> find(module));
  }

  private static Map<Span, Expression.Call> find(CheckedModule playbook) {
    var all = Children.all(playbook.unit(), Expression.Call.class);
    var found = new HashMap<Span, Expression.Call>();
    for (var function : playbook.functions().values()) {
      if (function.signature().kind() == Signature.Kind.ACTION && !playbook.passesOn(function)
          && Children.any(function.declaration(), Foreach.class::isInstance)) {
        var calls = all.stream().filter(call -> playbook.called(call).equals(Optional.of(function))).toList();
        if (calls.size() == 1) {
          found.put(function.declaration().span(), calls.getFirst());
        }
      }
    }
    return Map.copyOf(found);
  }

  /** What its call passes for a parameter. A literal doesn't count: a playbook that imports the action may pass another. */
  static Optional<Term> argument(Parameter parameter, CheckedModule module) {
    return callOf(parameter.span(), module).flatMap(call -> Term.of(call, module).argument(parameter.name().text()))
        .filter(given -> Children.any(given.node(), Expression.NameUse.class::isInstance));
  }
}
