package dev.upg.machines.jinja;

import jinjava.de.odysseus.el.tree.Node;
import jinjava.de.odysseus.el.tree.impl.ast.AstBinary;
import jinjava.de.odysseus.el.tree.impl.ast.AstBoolean;
import jinjava.de.odysseus.el.tree.impl.ast.AstBracket;
import jinjava.de.odysseus.el.tree.impl.ast.AstChoice;
import jinjava.de.odysseus.el.tree.impl.ast.AstDot;
import jinjava.de.odysseus.el.tree.impl.ast.AstEval;
import jinjava.de.odysseus.el.tree.impl.ast.AstFunction;
import jinjava.de.odysseus.el.tree.impl.ast.AstIdentifier;
import jinjava.de.odysseus.el.tree.impl.ast.AstLiteral;
import jinjava.de.odysseus.el.tree.impl.ast.AstMethod;
import jinjava.de.odysseus.el.tree.impl.ast.AstNested;
import jinjava.de.odysseus.el.tree.impl.ast.AstNull;
import jinjava.de.odysseus.el.tree.impl.ast.AstNumber;
import jinjava.de.odysseus.el.tree.impl.ast.AstString;
import jinjava.de.odysseus.el.tree.impl.ast.AstUnary;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Evaluates parsed expressions.
 *
 * @param locals the names that {@code set} and {@code for} define
 */
record Expressions(Jinja.Variables variables, Map<String, Object> locals) {
  private static final Set<String> COMPARISONS = Set.of("==", "!=", "<", "<=", ">", ">=", "in", "not in");

  /** May be {@link Undefined}. */
  Object value(Node node) {
    return switch (node) {
      case AstEval whole -> child(whole, 0);
      case AstNested nested -> child(nested, 0);
      case AstNull omitted -> Undefined.NO_ELSE;
      case AstLiteral literal when literal instanceof AstString || literal instanceof AstNumber
          || literal instanceof AstBoolean ->
        literal.eval(null, null);
      case AstIdentifier name when name.getName().matches("[nN]one") -> Python.NONE;
      case AstIdentifier name ->
        Objects.requireNonNullElseGet(locals.get(name.getName()), () -> variables.get(name.getName()));
      case AstChoice choice -> child(choice, Python.truth(child(choice, 0)) ? 1 : 2);
      case AstUnary minus when minus.getOperator().equals(AstUnary.NEG) -> Python.operate("-", 0L, child(minus, 0));
      case AstBinary binary -> binary(binary);
      case AstDot dot -> Python.attribute(child(dot, 0), name(dot));
      case ExpressionParser.Slice slice -> Python.slice(child(slice, 0), child(slice, 1), value(slice.to()));
      case AstBracket bracket -> Python.item(child(bracket, 0), child(bracket, 1));
      case AstMethod method when method.getChild(0) instanceof AstDot dot ->
        call(name(dot), method.getChild(1), (name, arguments) -> method(name, child(dot, 0), arguments));
      case AstFunction filter when filter.getName().startsWith("|") ->
        call(filter.getName().substring(1), filter.getChild(0),
            (name, arguments) -> Undefined.ifMissing(() -> filter(name, arguments.next(""), arguments)));
      case AstFunction test when test.getName().startsWith("?") -> call(test.getName().substring(1), test.getChild(0),
          (name, arguments) -> Predicates.apply(name, arguments.next(""), arguments));
      case AstFunction function -> call(function.getName(), function.getChild(0), this::function);
      default -> throw Jinja.invalid();
    };
  }

  private Object child(Node node, int index) {
    return value(node.getChild(index));
  }

  /** The node prints itself as {@code . NAME}, and has no other access to it. */
  private static String name(AstDot dot) {
    return dot.toString().substring(2);
  }

  private Object binary(AstBinary node) {
    var operator = node.getOperator().toString();
    if (COMPARISONS.contains(operator) && Stream.of(node.getChild(0), node.getChild(1))
        .anyMatch(side -> side instanceof AstBinary other && COMPARISONS.contains(other.getOperator().toString()))) {
      throw TemplateFailure.unsupported("a chain of comparisons");
    }
    var left = child(node, 0);
    return switch (operator) {
      case "&&" -> Python.truth(left) ? child(node, 1) : left;
      case "||" -> Python.truth(left) ? left : child(node, 1);
      default -> Python.operate(operator, left, child(node, 1));
    };
  }

  private Object call(String name, Node arguments, BiFunction<String, Arguments, Object> callee) {
    var positional = new ArrayList<>();
    var named = new HashMap<String, Object>();
    for (int i = 0; i < arguments.getCardinality(); i++) {
      if (arguments.getChild(i) instanceof AstFunction argument && argument.getName().startsWith("=")) {
        named.put(argument.getName().substring(1), child(argument.getChild(0), 0));
      } else {
        positional.add(child(arguments, i));
      }
    }
    return Arguments.call(name, positional, named, callee);
  }

  private Object filter(String name, Object value, Arguments arguments) {
    if (!name.equals("expanduser") || Python.string(value).matches("~[^/].*")) {
      return Filters.apply(name, value, arguments);
    }
    var path = Python.string(value);
    return path.startsWith("~")
        ? variables.environment("HOME").orElse(System.getProperty("user.home")) + path.substring(1)
        : path;
  }

  private Object function(String name, Arguments arguments) {
    return switch (name) {
      case "[" -> arguments.rest();
      case "{" -> {
        var map = new LinkedHashMap<String, Object>();
        for (var parts = arguments.rest().iterator(); parts.hasNext();) {
          map.put(Python.text(parts.next()), parts.next());
        }
        yield map;
      }
      case "range" -> {
        long first = Python.integer(arguments.next(""));
        var end = arguments.optional("").map(Python::integer);
        long start = end.isPresent() ? first : 0;
        yield LongStream.range(start, start + Python.limit(end.orElse(first) - start)).boxed().toList();
      }
      case "lookup", "query", "q" -> {
        var plugin = arguments.string("");
        if (!plugin.matches("(ansible\\.builtin\\.)?env")) {
          throw TemplateFailure.unsupported("the lookup `" + plugin + "`");
        }
        var found = variables.environment(arguments.string("")).<Object>map(text -> text)
            .orElse(arguments.named("default").orElse(""));
        yield name.equals("lookup") ? found : List.of(found);
      }
      default -> throw TemplateFailure.unsupported("the function `" + name + "`");
    };
  }

  private static Object method(String name, Object value, Arguments arguments) {
    return Python.defined(value) instanceof String text ? Strings.method(name, text, arguments) : switch (name) {
      case "keys" -> Python.items(Python.map(value));
      case "values" -> List.copyOf(Python.map(value).values());
      case "items" ->
        Python.map(value).entrySet().stream().map(entry -> List.of(entry.getKey(), entry.getValue())).toList();
      case "get" -> Objects.requireNonNullElse(Python.map(value).get(Python.text(arguments.next(""))),
          arguments.optional("").orElse(Python.NONE));
      case "index" -> {
        long index = Python.items(value).indexOf(Python.defined(arguments.next("")));
        if (index < 0) {
          throw new TemplateFailure("needs the `index` of an item that isn't in the list");
        }
        yield index;
      }
      default -> throw TemplateFailure.unsupported("the method `" + name + "`");
    };
  }
}
