package dev.upg.run.execute;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.check.Mark;
import dev.upg.language.tree.Declaration;
import dev.upg.language.value.Value;
import dev.upg.run.eval.Frame;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The argument of a scope that is marked {@code @current}. If it is a set of parameters, later processes use their own values of that set. */
record CurrentArgument(CheckedFunction scope, Frame inside) {
  /** The hidden variable with the name of the set. */
  private static final String SET = "(set)";

  /** What the scope's record needs for that; may be empty. */
  Map<String, Value> toSave() {
    return parameter().map(inside.environment()::get)
        .flatMap(argument -> sets().filter(set -> valueOf(set).equals(argument)).findFirst())
        .map(set -> Map.<String, Value>of(SET, Value.text(set))).orElse(Map.of());
  }

  /** Replaces the saved argument, unless an edit has removed the set or changed its type. */
  void update() {
    var values = inside.environment();
    var parameter = parameter().filter(values::has);
    if (parameter.isPresent() && values.has(SET) && values.get(parameter.get()) instanceof Value.Fields saved) {
      sets().filter(values.get(SET).show()::equals).map(this::valueOf).filter(now -> now.type().equals(saved.type()))
          .forEach(now -> values.set(parameter.get(), now));
    }
  }

  private Optional<String> parameter() {
    return scope.marks().get(Mark.Kind.CURRENT).map(mark -> mark.words().getFirst());
  }

  private Stream<String> sets() {
    return inside.context().program().bound().program().unit().declarations().stream()
        .filter(Declaration.ParamSet.class::isInstance).map(set -> set.name().text());
  }

  private Value.Fields valueOf(String set) {
    return (Value.Fields) inside.context().program().globals().get(set);
  }
}
