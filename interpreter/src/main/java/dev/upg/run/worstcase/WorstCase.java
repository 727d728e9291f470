package dev.upg.run.worstcase;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.check.CheckedProgram;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Statement;
import dev.upg.language.value.Value;
import dev.upg.run.bind.Bound;
import dev.upg.run.eval.InnerLoops;
import dev.upg.run.eval.NativeFunction;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The longest time a program can take: see the package's rules. For a checked program its parameters and groups stay in
 * the result by name; for a bound one their values count.
 */
public final class WorstCase {
  private final Analysis analysis;
  private final TimeBound whole;

  private WorstCase(Analysis analysis) {
    this.analysis = analysis;
    var program = analysis.program;
    this.whole = analysis.statements.run(program.unit().statements(),
        Place.of(program.module(), analysis.globals, Place.Around.NOTHING));
  }

  public static WorstCase of(CheckedProgram program, Map<String, NativeFunction> natives) {
    return new WorstCase(
        new Analysis(program, natives, globals(program, parameter -> Optional.empty()), Optional.empty()));
  }

  /** For a checked program as it is usually run: a parameter that has a default counts with it. */
  public static WorstCase usual(CheckedProgram program, Map<String, NativeFunction> natives) {
    var unbound = new Analysis(program, natives, Map.of(), Optional.empty());
    return new WorstCase(
        new Analysis(program, natives, globals(program, parameter -> byDefault(parameter, unbound)), Optional.empty()));
  }

  public static WorstCase of(Bound bound, Map<String, NativeFunction> natives) {
    return new WorstCase(analysis(bound, natives));
  }

  /** All that the program may ask a person, in the order of their files and lines. */
  public static List<Statement.Confirm> questions(Bound bound, Map<String, NativeFunction> natives) {
    var analysis = analysis(bound, natives);
    analysis.findsOnlyQuestions = true;
    return new WorstCase(analysis).questions();
  }

  private static Analysis analysis(Bound bound, Map<String, NativeFunction> natives) {
    var program = bound.program();
    var unbound = new Analysis(program, natives, Map.of(), Optional.empty());
    var globals = globals(program,
        parameter -> Optional.ofNullable(bound.parameters().get(parameter.name())).map(AbstractValue::of)
            .or(() -> byDefault(parameter, unbound)));
    program.groups().values().forEach(group -> globals.put(group.name(), AbstractValue.of(new Value.Items(
        bound.groups().getOrDefault(group.name(), List.of()).stream()
            .<Value>map(node -> complete(node, group, unbound)).toList()))));
    return new Analysis(program, natives, globals, Optional.of(bound));
  }

  /** Refuses each loop in a node's turn or in a scope from which the limit takes a node that isn't given up. */
  public static List<Diagnostic> skippedByLimit(Bound bound, Map<String, NativeFunction> natives, Set<String> givenUp) {
    return bound.limit().isEmpty() || !InnerLoops.mayExist(bound.program())
        ? List.of()
        : of(bound, natives).analysis.limited.refusals(givenUp);
  }

  /** Of the program from its first statement to its last. */
  public TimeBound whole() {
    return whole;
  }

  private List<Statement.Confirm> questions() {
    return analysis.found.keySet().stream().filter(Statement.Confirm.class::isInstance)
        .map(Statement.Confirm.class::cast)
        .sorted(Comparator.comparing((Statement.Confirm question) -> question.span().file().name())
            .thenComparing(question -> question.span().start()))
        .toList();
  }

  /** Of a statement of the program or of a function that it calls, each time it is met; empty when it never is. */
  public Optional<TimeBound> of(Statement statement) {
    return Optional.ofNullable(analysis.found.get(statement));
  }

  /** Of one call of a function or scope, its parameters by name; what computing its arguments takes isn't in it. */
  public TimeBound of(CheckedFunction function) {
    return call(function, fresh());
  }

  /** The time of a statement in a function, in terms of the function's parameters. */
  public Optional<TimeBound> of(Statement statement, CheckedFunction function) {
    var alone = fresh();
    call(function, alone);
    return Optional.ofNullable(alone.found.get(statement));
  }

  private Analysis fresh() {
    return new Analysis(analysis.program, analysis.natives, analysis.globals, Optional.empty());
  }

  private static TimeBound call(CheckedFunction function, Analysis alone) {
    var arguments = function.signature().parameters().stream()
        .<AbstractValue>map(parameter -> new AbstractValue.Named(parameter.name())).toList();
    return function.declaration() instanceof Declaration.Scope scope
        ? alone.statements.scope(scope, alone.calls.inside(function, arguments, Place.Around.NOTHING)).time()
        : alone.calls.call(function, arguments, function.declaration().span(), Place.Around.NOTHING).time();
  }

  private static Optional<AbstractValue> byDefault(CheckedProgram.Parameter parameter, Analysis unbound) {
    var module = parameter.source().orElse(unbound.program.module());
    return parameter.defaultValue().map(value -> unbound.expressions.defaultValue(value, module).value());
  }

  /** Groups, and parameters without a known value, stand for themselves. */
  private static Map<String, AbstractValue> globals(CheckedProgram program,
      Function<CheckedProgram.Parameter, Optional<AbstractValue>> known) {
    var names = program.<AbstractValue>parameterVariables(
        parameter -> known.apply(parameter).orElseGet(() -> new AbstractValue.Named(parameter.name())),
        (type, fields) -> new AbstractValue.Fields(fields));
    program.groups().keySet().forEach(name -> names.put(name, new AbstractValue.Named(name)));
    return names;
  }

  /** A node with the defaults of the inventory block. A default is constant, so its value is known. */
  private static Value.NodeRef complete(Value.NodeRef node, CheckedProgram.Group group, Analysis analysis) {
    var variables = new LinkedHashMap<String, Value>();
    for (var name : group.type().variables().keySet()) {
      Optional.ofNullable(node.variables().get(name))
          .or(() -> group.defaultOf(name)
              .flatMap(value -> analysis.expressions.defaultValue(value, analysis.program.module()).value().only()))
          .ifPresent(value -> variables.put(name, value));
    }
    return new Value.NodeRef(node.name(), node.host(), node.become(), variables);
  }
}
