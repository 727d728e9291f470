package dev.upg.inventory.jinja;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Python's rules for values: String, Boolean, Long, Double, {@link #NONE}, and lists and maps of these. Keys are strings. */
public final class Python {
  private enum Constant { NONE }

  public static final Object NONE = Constant.NONE;
  private static final int LONGEST = 1_000_000;

  private Python() {}

  public static Object defined(Object value) {
    if (value instanceof Undefined undefined) {
      throw new TemplateFailure(undefined);
    }
    return value;
  }

  static boolean truth(Object value) {
    return switch (defined(value)) {
      case Boolean bool -> bool;
      case Number number -> number.doubleValue() != 0;
      case String text -> !text.isEmpty();
      case List<?> list -> !list.isEmpty();
      case Map<?, ?> map -> !map.isEmpty();
      default -> false;
    };
  }

  /** {@code str()}. */
  static String text(Object value) {
    return value.equals(Undefined.NO_ELSE) ? "" : switch (defined(value)) {
      case Boolean bool -> bool ? "True" : "False";
      case Double number when number == 0 || (Math.abs(number) >= 1e-4 && Math.abs(number) < 1e16) ->
        BigDecimal.valueOf(number).stripTrailingZeros().toPlainString() + (number % 1 == 0 ? ".0" : "");
      case Double number -> throw TemplateFailure.unsupported("a number with an exponent as text");
      case List<?> list -> list.stream().map(Python::quoted).collect(Collectors.joining(", ", "[", "]"));
      case Map<?, ?> map ->
        map.entrySet().stream().map(entry -> quoted(entry.getKey()) + ": " + quoted(entry.getValue()))
            .collect(Collectors.joining(", ", "{", "}"));
      case Constant none -> "None";
      default -> value.toString();
    };
  }

  private static String quoted(Object value) {
    if (value instanceof String text && !text.matches("[ -~&&[^'\\\\]]*")) {
      throw TemplateFailure.unsupported("a list or map with special characters as text");
    }
    return value instanceof String ? "'" + value + "'" : text(value);
  }

  static String string(Object value) {
    return as(String.class, "a string", value);
  }

  static long integer(Object value) {
    return as(Long.class, "an integer", value);
  }

  static Number number(Object value) {
    return value instanceof Boolean bool ? Long.valueOf(bool ? 1 : 0) : as(Number.class, "a number", value);
  }

  static Map<?, ?> map(Object value) {
    return as(Map.class, "a map", value);
  }

  /** What a loop over the value visits. */
  static List<Object> items(Object value) {
    return switch (value) {
      case Map<?, ?> map -> List.copyOf(map.keySet());
      case String text -> text.codePoints().<Object>mapToObj(Character::toString).toList();
      default -> List.copyOf((List<?>) as(List.class, "a list", value));
    };
  }

  private static <T> T as(Class<T> type, String expected, Object value) {
    if (!type.isInstance(defined(value))) {
      throw new TemplateFailure("has a value of another type where it needs " + expected);
    }
    return type.cast(value);
  }

  static Object item(Object container, Object key) {
    var missing = new Undefined(text(key));
    if (container instanceof Map<?, ?> map) {
      return Objects.requireNonNullElse(map.get(text(key)), missing);
    }
    if (key instanceof Long index && (container instanceof List || container instanceof String)) {
      var items = items(container);
      return index >= -items.size() && index < items.size() ? items.get(Math.floorMod(index, items.size())) : missing;
    }
    return container instanceof Undefined ? container : missing;
  }

  /** @param path such as {@code disks.0.name} */
  static Object attribute(Object container, Object path) {
    var value = container;
    for (var key : text(path).split("\\.", -1)) {
      value = item(value, key.matches("\\d{1,9}") ? (Object) Long.valueOf(key) : key);
    }
    return value;
  }

  static Object slice(Object sequence, Object from, Object to) {
    var items = items(sequence);
    int start = position(from, 0, items.size());
    var part = items.subList(start, Math.max(start, position(to, items.size(), items.size())));
    return sequence instanceof String ? join(part, "") : part;
  }

  private static int position(Object bound, int otherwise, int size) {
    return bound.equals(NONE) ? otherwise : Math.clamp(integer(bound) + (integer(bound) < 0 ? size : 0), 0, size);
  }

  static String join(List<?> items, String separator) {
    var text = new StringJoiner(separator);
    items.forEach(item -> limit(text.add(text(item)).length()));
    return text.toString();
  }

  static int limit(long size) {
    if (size > LONGEST) {
      throw new TemplateFailure("makes a value of more than a million characters or items");
    }
    return (int) Math.max(0, size);
  }

  static boolean equal(Object left, Object right) {
    return Stream.of(left, right).allMatch(value -> value instanceof Number || value instanceof Boolean)
        ? compare(left, right) == 0
        : defined(left).equals(defined(right));
  }

  static int compare(Object left, Object right) {
    return left instanceof String text
        ? text.compareTo(string(right))
        : new BigDecimal(number(left).toString()).compareTo(new BigDecimal(number(right).toString()));
  }

  static boolean contains(Object container, Object item) {
    return switch (container) {
      case String text -> text.contains(string(item));
      case Map<?, ?> map -> map.containsKey(text(item));
      default -> items(container).stream().anyMatch(other -> equal(item, other));
    };
  }

  static Object operate(String operator, Object left, Object right) {
    return switch (operator) {
      case "==" -> equal(left, right);
      case "!=" -> !equal(left, right);
      case "<" -> compare(left, right) < 0;
      case "<=" -> compare(left, right) <= 0;
      case ">" -> compare(left, right) > 0;
      case ">=" -> compare(left, right) >= 0;
      case "in" -> contains(right, left);
      case "not in" -> !contains(right, left);
      case "~" -> join(List.of(left, right), "");
      case String plus when plus.equals("+") && left instanceof String -> join(List.of(left, string(right)), "");
      case String plus when plus.equals("+") && left instanceof List<?> one && right instanceof List<?> other ->
        Stream.concat(one.stream(), other.stream()).limit(limit((long) one.size() + other.size())).toList();
      case String percent when percent.equals("%") && left instanceof String format ->
        Strings.format(format, right instanceof List ? items(right) : List.of(right));
      case String times when times.equals("*") && left instanceof String text ->
        join(Collections.nCopies(limit(integer(right)), text), "");
      default -> arithmetic(operator, number(left), number(right));
    };
  }

  private static Object arithmetic(String operator, Number left, Number right) {
    if (left instanceof Long a && right instanceof Long b && !operator.equals("/")) {
      return switch (operator) {
        case "+" -> Math.addExact(a, b);
        case "-" -> Math.subtractExact(a, b);
        case "*" -> Math.multiplyExact(a.longValue(), b.longValue());
        case "//" -> Math.floorDiv(a.longValue(), b.longValue());
        case "%" -> Math.floorMod(a.longValue(), b.longValue());
        case "**" -> BigInteger.valueOf(a).pow(b < 0 ? -1 : limit(b)).longValueExact();
        default -> throw TemplateFailure.unsupported("`" + operator + "`");
      };
    }
    double result = switch (operator) {
      case "+" -> left.doubleValue() + right.doubleValue();
      case "-" -> left.doubleValue() - right.doubleValue();
      case "*" -> left.doubleValue() * right.doubleValue();
      case "/" -> left.doubleValue() / right.doubleValue();
      case "//" -> new BigDecimal(left.doubleValue()).divide(new BigDecimal(right.doubleValue()), 0, RoundingMode.FLOOR)
          .doubleValue();
      default -> throw TemplateFailure.unsupported("`" + operator + "` on a float");
    };
    if (!Double.isFinite(result)) {
      throw new ArithmeticException();
    }
    return result;
  }
}
