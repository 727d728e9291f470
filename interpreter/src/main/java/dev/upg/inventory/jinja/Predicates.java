package dev.upg.inventory.jinja;

import java.util.Arrays;
import java.util.Map;
import java.util.regex.Pattern;

/** Jinja's tests, such as {@code port is defined}. */
final class Predicates {
  private static final Pattern VERSION_PART = Pattern.compile("\\d+|[a-z]+|[^\\da-z.]+");

  private Predicates() {}

  static Object apply(String name, Object value, Arguments arguments) {
    if (name.equals("defined") || name.equals("undefined")) {
      return (value instanceof Undefined) == name.equals("undefined");
    }
    Python.defined(value);
    return switch (name) {
      case "none" -> value.equals(Python.NONE);
      case "true", "false" -> value.equals(Boolean.valueOf(name));
      case "truthy", "falsy" -> Python.truth(value) == name.equals("truthy");
      case "string" -> value instanceof String;
      case "number" -> value instanceof Number || value instanceof Boolean;
      case "mapping" -> value instanceof Map;
      case "even", "odd" -> (Python.integer(value) % 2 == 0) == name.equals("even");
      case "contains" -> Python.contains(value, arguments.next("value"));
      case "match" -> Strings.matcher(arguments.string("pattern"), value, arguments).lookingAt();
      case "search", "regex" -> Strings.matcher(arguments.string("pattern"), value, arguments).find();
      case "version", "version_compare" -> {
        long order = Arrays.compare(version(value), version(arguments.next("version")), Python::compare);
        yield Python.operate(operator(Python.string(arguments.optional("operator").orElse("eq"))), order, 0L);
      }
      default -> Python.operate(operator(name), value, arguments.next(""));
    };
  }

  private static String operator(String test) {
    return switch (test) {
      case "==", "=", "eq", "equalto" -> "==";
      case "!=", "ne" -> "!=";
      case "<", "lt" -> "<";
      case "<=", "le" -> "<=";
      case ">", "gt" -> ">";
      case ">=", "ge" -> ">=";
      case "in" -> test;
      default -> throw TemplateFailure.unsupported("the test `" + test + "`");
    };
  }

  private static Object[] version(Object value) {
    if (!Python.truth(value)) {
      throw new TemplateFailure("compares an empty version");
    }
    return VERSION_PART.matcher(Python.text(value)).results()
        .map(part -> part.group().matches("\\d+") ? (Object) Long.valueOf(part.group()) : part.group()).toArray();
  }
}
