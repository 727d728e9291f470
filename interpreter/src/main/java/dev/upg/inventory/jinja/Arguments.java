package dev.upg.inventory.jinja;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import org.apache.commons.lang3.function.TriFunction;

/** The arguments of one call, taken in the order of its parameters. An argument that nothing takes is refused. */
final class Arguments {
  private final String callee;
  private final Deque<Object> positional;
  private final Map<String, Object> named;

  private Arguments(String callee, List<Object> positional, Map<String, Object> named) {
    this.callee = callee;
    this.positional = new ArrayDeque<>(positional);
    this.named = new HashMap<>(named);
  }

  static Object call(String callee, List<Object> positional, Map<String, Object> named,
      BiFunction<String, Arguments, Object> function) {
    var arguments = new Arguments(callee, positional, named);
    var result = function.apply(callee.replaceFirst("^ansible\\.builtin\\.", ""), arguments);
    if (!(result instanceof Undefined) && !(arguments.positional.isEmpty() && arguments.named.isEmpty())) {
      throw TemplateFailure
          .unsupported(arguments.named.keySet().stream().findAny().map(name -> "the argument `" + name + "`")
              .orElse("a further argument") + " of `" + callee + "`");
    }
    return result;
  }

  Optional<Object> named(String name) {
    return Optional.ofNullable(named.remove(name));
  }

  Optional<Object> optional(String name) {
    return Optional.ofNullable(positional.poll()).or(() -> named(name));
  }

  Object next(String name) {
    return optional(name).orElseThrow(() -> new TemplateFailure("lacks an argument of `" + callee + "`"));
  }

  String string(String name) {
    return Python.string(next(name));
  }

  boolean flag(String name) {
    return optional(name).filter(Python::truth).isPresent();
  }

  List<Object> rest() {
    var rest = List.copyOf(positional);
    positional.clear();
    return rest;
  }

  /** The filter or test of that name with the remaining arguments, as {@code map} and {@code select} apply it to each item. */
  UnaryOperator<Object> forward(Object name, TriFunction<String, Object, Arguments, Object> function) {
    var rest = rest();
    var keywords = Map.copyOf(named);
    named.clear();
    return item -> call(Python.string(name), rest, keywords,
        (plain, arguments) -> function.apply(plain, item, arguments));
  }
}
