package dev.upg.tests.library;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.check.CheckedModule;
import dev.upg.language.check.CheckedProgram;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Node;
import dev.upg.language.tree.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Follows a playbook's parameters through variables, calls and records, to see which of them anything consumes. A copy into a record that nobody
 * reads is no use. It ignores conditions, and loses a record that is put into a list.
 */
final class FieldFlow {
  private final Set<String> used = new HashSet<>();
  private final Map<Invocation, Set<Held>> results = new HashMap<>();

  /** A value has this parameter at this path of fields. With an empty path, it is the parameter. */
  private record Held(String parameter, List<String> path) {
    Held inside(String field) {
      return new Held(parameter, Stream.concat(Stream.of(field), path.stream()).toList());
    }

    boolean isIn(String field) {
      return !path.isEmpty() && path.getFirst().equals(field);
    }
  }

  private record Invocation(CheckedFunction function, List<Set<Held>> arguments) {}

  /** @param sets the fields to follow, by the name of their {@code param … from} */
  FieldFlow(CheckedProgram program, Map<String, List<String>> sets) {
    var frame = new Frame(program.module());
    sets.forEach((set, fields) -> fields.forEach(field -> {
      var held = new Held(field, List.of());
      frame.bind(set, Set.of(held.inside(field)));
      frame.bind(field, Set.of(held));
    }));
    program.unit().statements().forEach(frame::consume);
  }

  boolean uses(String parameter) {
    return used.contains(parameter);
  }

  /** Whether this step of {@code rolling} gets the parameter in any form. */
  boolean passes(String parameter, String step) {
    return results.keySet().stream().filter(call -> call.function().signature().name().equals(step)
        && call.function().module().name().startsWith("rolling"))
        .flatMap(call -> call.arguments().stream().flatMap(Set::stream))
        .anyMatch(held -> held.parameter().equals(parameter));
  }

  private Set<Held> invoke(CheckedFunction function, List<Set<Held>> arguments) {
    var call = new Invocation(function, arguments);
    if (arguments.stream().allMatch(Set::isEmpty) || results.putIfAbsent(call, Set.of()) != null) {
      return results.getOrDefault(call, Set.of());
    }
    var result = resultOf(function, arguments);
    results.put(call, result);
    return result;
  }

  private Set<Held> resultOf(CheckedFunction function, List<Set<Held>> arguments) {
    var supplied = function.module().supplied(function.signature().name());
    if (supplied.isPresent()) {
      return invoke(supplied.get().function(),
          supplied.get().sources().stream().map(at -> at < 0 ? Set.<Held>of() : arguments.get(at)).toList());
    }
    var frame = new Frame(function.module());
    for (int i = 0; i < arguments.size(); i++) {
      frame.bind(function.signature().parameters().get(i).name(), arguments.get(i));
    }
    switch (function.declaration()) {
      case Declaration.RecordDeclaration record -> frame.variables
          .forEach((field, value) -> value.forEach(held -> frame.returned.add(held.inside(field))));
      case Declaration.Function body when body.isNative() -> arguments.forEach(this::use);
      default -> Children.each(function.declaration(), frame::consume);
    }
    return frame.returned;
  }

  private void use(Set<Held> value) {
    value.stream().filter(held -> held.path().isEmpty()).forEach(held -> used.add(held.parameter()));
  }

  private final class Frame {
    private final CheckedModule module;
    private final Map<String, Set<Held>> variables = new HashMap<>();
    private final Set<Held> returned = new HashSet<>();

    Frame(CheckedModule module) {
      this.module = module;
    }

    void bind(String name, Set<Held> value) {
      variables.merge(name, value, Frame::union);
    }

    void consume(Node node) {
      switch (node) {
        case Statement.Let let -> bind(let.name().text(), value(let.value()));
        case Statement.Return result -> result.value().ifPresent(value -> returned.addAll(value(value)));
        case Expression expression -> use(value(expression));
        default -> Children.each(node, this::consume);
      }
    }

    private Set<Held> value(Expression expression) {
      return switch (expression) {
        case Expression.NameUse name -> variables.getOrDefault(name.name(), Set.of());
        case Expression.Member member -> value(member.target()).stream().filter(held -> held.isIn(member.name().text()))
            .map(held -> new Held(held.parameter(), held.path().subList(1, held.path().size())))
            .collect(Collectors.toSet());
        case Expression.Call call -> call(call);
        case Expression.Conditional choice -> {
          consume(choice.condition());
          yield union(value(choice.then()), value(choice.otherwise()));
        }
        case Expression.Binary binary when binary.operator() == Expression.BinaryOperator.OR_ELSE ->
          union(value(binary.left()), value(binary.right()));
        default -> {
          Children.each(expression, this::consume);
          yield Set.of();
        }
      };
    }

    private Set<Held> call(Expression.Call call) {
      if (call.callee() instanceof Expression.Member member && member.name().text().equals("with")) {
        return copy(value(member.target()), call);
      }
      var arguments = new ArrayList<Set<Held>>();
      module.resolution(call).arguments().forEach(one -> arguments.add(one.map(this::value).orElse(Set.of())));
      return module.called(call).map(function -> invoke(function, arguments)).orElse(Set.of());
    }

    private Set<Held> copy(Set<Held> original, Expression.Call with) {
      var copy = new HashSet<>(original);
      for (var argument : with.arguments()) {
        var field = argument.name().orElseThrow().text();
        copy.removeIf(held -> held.isIn(field));
        value(argument.value()).forEach(held -> copy.add(held.inside(field)));
      }
      return copy;
    }

    private static Set<Held> union(Set<Held> one, Set<Held> other) {
      return Stream.concat(one.stream(), other.stream()).collect(Collectors.toSet());
    }
  }
}
