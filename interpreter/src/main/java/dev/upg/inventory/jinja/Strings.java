package dev.upg.inventory.jinja;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.commons.lang3.StringUtils;
import org.apache.commons.text.StringEscapeUtils;
import org.jspecify.annotations.Nullable;

/** Python's methods, formats and regular expressions for strings. */
final class Strings {
  private static final Pattern FORMAT = Pattern.compile("%(0?[1-9]\\d?d|.?)");
  private static final Pattern ESCAPE = Pattern.compile("\\\\(?:([1-9]\\d?)|g<(\\d+)>|g<(\\w+)>|(.?))");

  private Strings() {}

  static Object method(String name, String text, Arguments arguments) {
    return switch (name) {
      case "lower" -> text.toLowerCase(Locale.ROOT);
      case "upper" -> text.toUpperCase(Locale.ROOT);
      case "capitalize" -> StringUtils.capitalize(text.toLowerCase(Locale.ROOT));
      case "strip" -> StringUtils.strip(text, characters(arguments));
      case "lstrip" -> StringUtils.stripStart(text, characters(arguments));
      case "rstrip" -> StringUtils.stripEnd(text, characters(arguments));
      case "startswith" -> text.startsWith(arguments.string("prefix"));
      case "endswith" -> text.endsWith(arguments.string("suffix"));
      case "replace" -> text.replace(Python.text(arguments.next("old")), Python.text(arguments.next("new")));
      case "join" -> Python.join(Python.items(arguments.next("iterable")), text);
      case "split" -> arguments.optional("sep")
          .map(separator -> List.of(text.split(Pattern.quote(Python.string(separator)),
              arguments.optional("maxsplit").map(Python::integer).filter(most -> most >= 0)
                  .map(most -> Python.limit(most) + 1).orElse(-1))))
          .orElseGet(() -> List.of(StringUtils.split(text)));
      default -> throw TemplateFailure.unsupported("the method `" + name + "`");
    };
  }

  private static @Nullable String characters(Arguments arguments) {
    return arguments.optional("chars").map(Python::string).orElse(null);
  }

  static String format(String format, List<Object> values) {
    return (String) Arguments.call("format", values, Map.of(), (name, arguments) -> FORMAT.matcher(format)
        .replaceAll(found -> Matcher.quoteReplacement(switch (found.group()) {
          case "%%" -> "%";
          case "%s" -> Python.text(arguments.next(""));
          case String digits when digits.endsWith("d") ->
            String.format(Locale.ROOT, digits, Python.number(arguments.next("")).longValue());
          default -> throw TemplateFailure.unsupported("a format other than `%s` and `%d`");
        })));
  }

  /** As {@code json.dumps} writes it. */
  static String json(Object value) {
    return switch (value) {
      case String text ->
        text.chars().mapToObj(c -> c == '/' ? "/" : StringEscapeUtils.escapeJson(Character.toString(c)))
            .map(part -> part.length() > 2 ? part.toLowerCase(Locale.ROOT) : part)
            .collect(Collectors.joining("", "\"", "\""));
      case List<?> list -> list.stream().map(Strings::json).collect(Collectors.joining(", ", "[", "]"));
      case Map<?, ?> map -> map.entrySet().stream().map(entry -> json(entry.getKey()) + ": " + json(entry.getValue()))
          .collect(Collectors.joining(", ", "{", "}"));
      default -> value.equals(Python.NONE) ? "null" : Python.text(value).toLowerCase(Locale.ROOT);
    };
  }

  static Matcher matcher(String pattern, Object text, Arguments arguments) {
    int flags = (arguments.named("ignorecase").filter(Python::truth).isPresent() ? Pattern.CASE_INSENSITIVE : 0)
        | (arguments.named("multiline").filter(Python::truth).isPresent() ? Pattern.MULTILINE : 0);
    return Pattern.compile(pattern.replace("(?P<", "(?<"), flags | Pattern.UNIX_LINES | Pattern.UNICODE_CHARACTER_CLASS)
        .matcher(Python.text(text));
  }

  /** Fills the groups into a replacement of {@code re.sub}. */
  static String expand(String replacement, MatchResult match) {
    return ESCAPE.matcher(replacement).replaceAll(escape -> {
      if (escape.group(4) != null) {
        throw TemplateFailure.unsupported("an escape other than a group in a replacement");
      }
      var group = escape.group(3) != null
          ? match.group(escape.group(3))
          : match.group(Integer.parseInt(Objects.requireNonNullElse(escape.group(1), escape.group(2))));
      return Matcher.quoteReplacement(Objects.requireNonNullElse(group, ""));
    });
  }
}
