package dev.upg.inventory.jinja;

import static dev.upg.inventory.jinja.Python.items;
import static dev.upg.inventory.jinja.Python.text;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The filters of Jinja and Ansible that inventories usually have. */
final class Filters {
  private Filters() {}

  static Object apply(String name, Object value, Arguments arguments) {
    if (name.equals("default") || name.equals("d")) {
      var otherwise = arguments.optional("default_value").orElse("");
      boolean ifFalse = arguments.flag("boolean");
      return value instanceof Undefined || (ifFalse && !Python.truth(value)) ? otherwise : value;
    }
    if (value instanceof Undefined missing && name.equals("mandatory")) {
      throw new TemplateFailure("needs `" + missing.name() + "`, which is mandatory");
    }
    return value instanceof Undefined ? value : switch (name) {
      case "mandatory" -> value;
      case "string" -> text(value);
      case "bool" ->
        Set.of("true", "yes", "on", "1").contains(text(value).toLowerCase(Locale.ROOT)) || value.equals(1.0);
      case "int" -> number(value, arguments.optional("default").orElse(0L),
          number -> number.setScale(0, RoundingMode.DOWN).longValueExact());
      case "float" -> number(value, arguments.optional("default").orElse(0.0), BigDecimal::doubleValue);
      case "abs" -> Python.compare(value, 0L) < 0 ? Python.operate("-", 0L, value) : value;
      case "round" -> round(value, arguments);
      case "ternary" ->
        List.of(arguments.next("true_val"), arguments.next("false_val")).get(Python.truth(value) ? 0 : 1);
      case "lower", "upper", "capitalize", "replace", "split" -> Strings.method(name, text(value), arguments);
      case "trim" -> Strings.method("strip", text(value), arguments);
      case "format" -> Strings.format(text(value), arguments.rest());
      case "quote" -> value.equals(Python.NONE)
          ? "''"
          : text(value).matches("[\\w@%+=:,./-]+") ? text(value) : "'" + text(value).replace("'", "'\"'\"'") + "'";
      case "to_json" -> Strings.json(value);
      case "basename" -> Python.string(value).replaceFirst("(?s).*/", "");
      case "dirname" -> Python.string(value).replaceFirst("[^/]*\\z", "").replaceFirst("(?<=[^/])/+\\z", "");
      case "b64encode" -> Base64.getEncoder().encodeToString(text(value).getBytes(StandardCharsets.UTF_8));
      case "b64decode" -> new String(Base64.getMimeDecoder().decode(text(value)), StandardCharsets.UTF_8);
      case "regex_replace" -> {
        var matcher = Strings.matcher(arguments.string("pattern"), value, arguments);
        var replacement = Python.string(arguments.optional("replacement").orElse(""));
        yield matcher.replaceAll(match -> Matcher.quoteReplacement(Strings.expand(replacement, match)));
      }
      case "regex_search" -> {
        var matcher = Strings.matcher(arguments.string("regex"), value, arguments);
        var groups = arguments.rest();
        yield !matcher.find()
            ? Python.NONE
            : groups.isEmpty()
                ? matcher.group()
                : groups.stream().map(group -> Strings.expand(text(group), matcher)).toList();
      }
      case "extract" -> {
        var found = Python.item(arguments.next("container"), value);
        var keys = arguments.optional("morekeys").orElse(List.of());
        yield (keys instanceof List ? items(keys) : List.of(keys)).stream().reduce(found, Python::item);
      }
      case "combine" -> {
        boolean deep = arguments.named("recursive").filter(Python::truth).isPresent();
        yield arguments.rest().stream().reduce(Python.map(value), (left, right) -> combine(left, right, deep));
      }
      case "dict2items" -> Python.map(value).entrySet().stream()
          .map(entry -> new TreeMap<>(Map.of("key", entry.getKey(), "value", entry.getValue()))).toList();
      default -> ofList(name, value, arguments);
    };
  }

  private static Object ofList(String name, Object value, Arguments arguments) {
    Comparator<Object> order = Comparator.comparing(Filters::withoutCase, Python::compare);
    return switch (name) {
      case "list" -> items(value);
      case "length", "count" -> (long) items(value).size();
      case "first" -> Python.item(items(value), 0L);
      case "last" -> Python.item(items(value), -1L);
      case "min" -> items(value).stream().min(order).orElse(new Undefined(name));
      case "max" -> items(value).stream().max(order).orElse(new Undefined(name));
      case "sum" -> attributes(value, arguments).stream().mapToLong(Python::integer).reduce(0, Math::addExact);
      case "join" -> Python.join(attributes(value, arguments), text(arguments.optional("d").orElse("")));
      case "reverse" -> value instanceof String ? Python.join(items(value).reversed(), "") : items(value).reversed();
      case "sort" -> {
        var attribute = arguments.named("attribute");
        yield items(value).stream()
            .sorted(Comparator.comparing(item -> attribute.map(path -> Python.attribute(item, path)).orElse(item),
                arguments.flag("reverse") ? order.reversed() : order))
            .toList();
      }
      case "unique" -> {
        var seen = new HashSet<>();
        yield items(value).stream().filter(item -> seen.add(withoutCase(item))).toList();
      }
      // Ansible promises no order for these three.
      case "union" -> Stream.of(value, arguments.next("")).flatMap(list -> items(list).stream()).distinct().toList();
      case "difference", "intersect" -> {
        var others = items(arguments.next(""));
        yield items(value).stream().distinct().filter(item -> Python.contains(others, item) == name.equals("intersect"))
            .toList();
      }
      case "flatten" -> flatten(items(value)).toList();
      case "path_join" -> flatten(value).map(Python::string).reduce("",
          (path,
              part) -> part.startsWith("/") || path.isEmpty() ? part : path + (path.endsWith("/") ? "" : "/") + part);
      case "product" -> {
        var others = items(arguments.next(""));
        yield items(value).stream().flatMap(one -> others.stream().map(other -> List.of(one, other))).toList();
      }
      case "zip" -> {
        var ones = items(value);
        var others = items(arguments.next(""));
        yield IntStream.range(0, Math.min(ones.size(), others.size()))
            .mapToObj(i -> List.of(ones.get(i), others.get(i))).toList();
      }
      case "map" -> items(value).stream().map(arguments.named("attribute")
          .<UnaryOperator<Object>>map(path -> item -> Python.attribute(item, path))
          .orElseGet(() -> arguments.forward(arguments.next(""), Filters::apply))).toList();
      case "select", "reject", "selectattr", "rejectattr" -> {
        var attribute = name.endsWith("attr") ? Optional.of(arguments.next("")) : Optional.empty();
        var test = arguments.forward(arguments.optional("").orElse("truthy"), Predicates::apply);
        yield items(value).stream()
            .filter(item -> test.apply(attribute.map(path -> Python.attribute(item, path)).orElse(item))
                .equals(name.startsWith("select")))
            .toList();
      }
      default -> throw TemplateFailure.unsupported("the filter `" + name + "`");
    };
  }

  private static List<Object> attributes(Object list, Arguments arguments) {
    return arguments.named("attribute")
        .map(path -> items(list).stream().map(item -> Python.attribute(item, path)).toList()).orElse(items(list));
  }

  private static Object number(Object value, Object otherwise, Function<BigDecimal, Object> convert) {
    var digits = (value instanceof Boolean ? Python.number(value) : value).toString().strip()
        .replaceAll("(?<=\\d)_(?=\\d)", "");
    return digits.matches("[-+]?(\\d+\\.?\\d*|\\.\\d+)([eE][-+]?\\d{1,3})?")
        ? convert.apply(new BigDecimal(digits))
        : otherwise;
  }

  private static Object round(Object value, Arguments arguments) {
    int digits = Math.clamp(Python.integer(arguments.optional("precision").orElse(0L)), -99, 99);
    double number = Python.number(value).doubleValue();
    double scale = Math.pow(10, digits);
    var nearest = new BigDecimal(number).setScale(digits, RoundingMode.HALF_EVEN);
    return switch (text(arguments.optional("method").orElse("common"))) {
      case "common" -> value instanceof Long ? (Object) nearest.longValue() : (Object) nearest.doubleValue();
      case "floor" -> Math.floor(number * scale) / scale;
      case "ceil" -> Math.ceil(number * scale) / scale;
      default -> throw new IllegalArgumentException();
    };
  }

  private static Object combine(Object left, Object right, boolean deep) {
    var result = new LinkedHashMap<Object, Object>(Python.map(left));
    Python.map(right).forEach((key, value) -> result.merge(key, value,
        (one, other) -> deep && one instanceof Map && other instanceof Map ? combine(one, other, true) : other));
    return result;
  }

  private static Stream<Object> flatten(Object value) {
    return value instanceof List<?> list
        ? list.stream().flatMap(Filters::flatten)
        : Stream.of(value).filter(item -> !Set.of(Python.NONE, "None", "null").contains(item));
  }

  private static Object withoutCase(Object value) {
    return value instanceof String text ? text.toLowerCase(Locale.ROOT) : Python.defined(value);
  }
}
