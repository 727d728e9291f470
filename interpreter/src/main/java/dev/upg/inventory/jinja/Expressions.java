package dev.upg.inventory.jinja;

import dev.upg.grammar.JinjaParser.ArgumentContext;
import dev.upg.grammar.JinjaParser.ArgumentsContext;
import dev.upg.grammar.JinjaParser.ArithmeticContext;
import dev.upg.grammar.JinjaParser.ComparisonContext;
import dev.upg.grammar.JinjaParser.ExpressionContext;
import dev.upg.grammar.JinjaParser.FilteredContext;
import dev.upg.grammar.JinjaParser.IndexContext;
import dev.upg.grammar.JinjaParser.ListContext;
import dev.upg.grammar.JinjaParser.LogicalContext;
import dev.upg.grammar.JinjaParser.MapContext;
import dev.upg.grammar.JinjaParser.MemberContext;
import dev.upg.grammar.JinjaParser.NotContext;
import dev.upg.grammar.JinjaParser.NumberContext;
import dev.upg.grammar.JinjaParser.OutputContext;
import dev.upg.grammar.JinjaParser.ParenthesesContext;
import dev.upg.grammar.JinjaParser.PieceContext;
import dev.upg.grammar.JinjaParser.StringContext;
import dev.upg.grammar.JinjaParser.SubscriptContext;
import dev.upg.grammar.JinjaParser.VariableContext;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.antlr.v4.runtime.tree.ParseTree;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates parsed expressions.
 *
 * @param locals the names that {@code set} and {@code for} define
 * @param turns of all the template's loops so far
 */
record Expressions(Jinja.Variables variables, Map<String, Object> locals, AtomicLong turns) {
  private static final Pattern ESCAPE = Pattern.compile("(?s)\\\\(.)");

  /** The scope of one turn of a loop. */
  Expressions inner() {
    if (turns.incrementAndGet() > 1_000_000) {
      throw new TemplateFailure("loops more than a million times");
    }
    return new Expressions(variables, new HashMap<>(locals), turns);
  }

  /** May be {@link Undefined}. */
  Object value(ParseTree node) {
    return switch (node) {
      case ExpressionContext choice when choice.IF() == null || Python.truth(value(choice.operation(1))) ->
        value(choice.operation(0));
      case ExpressionContext choice -> choice.ELSE() == null ? Undefined.NO_ELSE : value(choice.expression());
      case FilteredContext filtered -> filtered(filtered);
      case ArithmeticContext binary ->
        Python.operate(binary.getChild(1).getText(), value(binary.operation(0)), value(binary.operation(1)));
      case ComparisonContext chain when chain.operation(0) instanceof ComparisonContext ->
        throw TemplateFailure.unsupported("a chain of comparisons");
      case ComparisonContext binary -> Python.operate(binary.NOT() == null ? binary.getChild(1).getText() : "not in",
          value(binary.operation(0)), value(binary.operation(1)));
      case NotContext not -> !Python.truth(value(not.operation()));
      case LogicalContext logical -> {
        var left = value(logical.operation(0));
        yield Python.truth(left) == (logical.AND() != null) ? value(logical.operation(1)) : left;
      }
      case MemberContext member when member.arguments() == null ->
        Python.item(value(member.access()), member.name().getText());
      case MemberContext member -> call(member.name().getText(), List.of(), member.arguments(),
          (name, arguments) -> method(name, value(member.access()), arguments));
      case IndexContext index -> Python.attribute(value(index.access()), index.INDEX().getText().substring(1));
      case SubscriptContext slice when slice.step != null -> throw TemplateFailure.unsupported("a slice with a step");
      case SubscriptContext slice when !slice.COLON().isEmpty() -> Python.slice(value(slice.access()),
          slice.from == null ? Python.NONE : value(slice.from), slice.to == null ? Python.NONE : value(slice.to));
      case SubscriptContext item when item.from != null -> Python.item(value(item.access()), value(item.from));
      case VariableContext call when call.arguments() != null ->
        call(call.NAME().getText(), List.of(), call.arguments(), this::function);
      case VariableContext variable -> variable(variable.getText());
      case StringContext string -> string(string);
      case NumberContext number when number.FLOAT() != null -> Double.valueOf(number.getText().replace("_", ""));
      case NumberContext number -> Long.valueOf(number.getText().replace("_", ""));
      case ParenthesesContext one when one.expression().size() == 1 && one.COMMA().isEmpty() ->
        value(one.expression(0));
      case ParenthesesContext tuple -> tuple.expression().stream().map(this::value).toList();
      case ListContext list -> list.expression().stream().map(this::value).toList();
      case MapContext entries -> {
        var map = new LinkedHashMap<String, Object>();
        for (var parts = entries.expression().iterator(); parts.hasNext();) {
          map.put(Python.text(value(parts.next())), value(parts.next()));
        }
        yield map;
      }
      default -> throw Jinja.invalid();
    };
  }

  private Object variable(String name) {
    return switch (name) {
      case "true", "True" -> true;
      case "false", "False" -> false;
      case "none", "None" -> Python.NONE;
      default -> Objects.requireNonNullElseGet(locals.get(name), () -> variables.values().apply(name));
    };
  }

  /** Ansible takes a backslash literally in an output, but not in a tag. */
  private static String string(StringContext string) {
    ParseTree piece = string;
    while (!(piece instanceof PieceContext)) {
      piece = piece.getParent();
    }
    var text = string.STRING().stream().map(part -> part.getText().substring(1, part.getText().length() - 1))
        .collect(Collectors.joining());
    return piece instanceof OutputContext ? text : ESCAPE.matcher(text).replaceAll(escape -> {
      if (escape.group(1).matches("[0-7xuUN\n]")) {
        throw TemplateFailure.unsupported("a numeric escape in a string");
      }
      int known = "\\'\"abfnrtv".indexOf(escape.group(1));
      return Matcher.quoteReplacement(known < 0 ? escape.group() : "\\'\"\7\b\f\n\r\t\13".substring(known, known + 1));
    });
  }

  private Object filtered(FilteredContext node) {
    var value = value(node.access());
    for (var sign : node.SIGN()) {
      value = Python.operate(sign.getText(), 0L, value);
    }
    for (var filter : node.filter()) {
      var given = filter.access() == null ? List.of(value) : List.of(value, value(filter.access()));
      value = call(filter.qualified().getText(), given, filter.arguments(), (name, arguments) -> filter.IS() == null
          ? Undefined.ifMissing(() -> filter(name, arguments.next(""), arguments))
          : Predicates.apply(name, arguments.next(""), arguments));
      value = filter.NOT() == null ? value : !Python.truth(value);
    }
    return value;
  }

  private Object call(String name, List<Object> first, @Nullable ArgumentsContext arguments,
      BiFunction<String, Arguments, Object> callee) {
    var positional = new ArrayList<>(first);
    var named = new HashMap<String, Object>();
    for (var argument : arguments == null ? List.<ArgumentContext>of() : arguments.argument()) {
      if (argument.NAME() == null) {
        positional.add(value(argument.expression()));
      } else {
        named.put(argument.NAME().getText(), value(argument.expression()));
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
        ? variables.environment().apply("HOME").orElse(System.getProperty("user.home")) + path.substring(1)
        : path;
  }

  private Object function(String name, Arguments arguments) {
    return switch (name) {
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
        var found = variables.environment().apply(arguments.string("")).<Object>map(text -> text)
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
