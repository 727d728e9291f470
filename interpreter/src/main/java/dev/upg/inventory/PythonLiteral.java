package dev.upg.inventory;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The values Ansible takes for Python literals in INI files ({@code ast.literal_eval}): numbers, strings, {@code True},
 * {@code False}, {@code None}, lists, tuples, sets and dictionaries. Everything else is a plain string there, and so it is
 * here: numbers beyond 64 bits, complex numbers and f-strings too.
 */
final class PythonLiteral {
  /** The text isn't a literal. Carries nothing and is caught in this class. */
  private static final class NoLiteral extends Exception {
    NoLiteral() {
      super(null, null, false, false);
    }
  }

  private static final Pattern NUMBER = Pattern.compile("0[xX](_?[0-9a-fA-F])++|0[oO](_?[0-7])++|0[bB](_?[01])++"
      + "|(?<float>([0-9](_?[0-9])*+)?\\.([0-9](_?[0-9])*+)([eE][-+]?[0-9](_?[0-9])*+)?"
      + "|[0-9](_?[0-9])*+\\.([eE][-+]?[0-9](_?[0-9])*+)?|[0-9](_?[0-9])*+[eE][-+]?[0-9](_?[0-9])*+)|0(_?0)*+|[1-9](_?[0-9])*+");
  private static final Pattern WORD = Pattern.compile("True|False|None");
  private static final int MAX_DEPTH = 100;
  /** Stands for the end of the text. */
  private static final char END = '\0';

  private final String text;
  private int at;

  private PythonLiteral(String text) {
    this.text = text;
  }

  /** The text itself if it is no literal, and empty for {@code None}. Inside lists and maps {@code None} is null. */
  static Optional<Object> valueOrText(String text) {
    try {
      return Optional.ofNullable(new PythonLiteral(text).tupleOrValue(END, 0));
    } catch (NoLiteral e) {
      return Optional.of(text);
    }
  }

  /** {@code 1, 2} and {@code (1,)} are tuples, but {@code (1)} is 1. */
  private Object tupleOrValue(char close, int depth) throws NoLiteral {
    var first = value(depth);
    if (!take(',')) {
      expect(close);
      return first;
    }
    return Stream.concat(Stream.of(first), items(close, depth).stream()).toList();
  }

  /** What follows the value in {@code 10.0.0.1}, {@code 5m} or {@code 08} fails where a separator is expected. */
  private Object value(int depth) throws NoLiteral {
    if (depth > MAX_DEPTH) {
      throw new NoLiteral();
    }
    if (take('[')) {
      return items(']', depth + 1);
    }
    if (take('(')) {
      return take(')') ? List.of() : tupleOrValue(')', depth + 1);
    }
    if (take('{')) {
      return braces(depth + 1);
    }
    char next = peek();
    if (take('+') || take('-')) {
      space();
      return number(String.valueOf(next));
    }
    var string = PythonString.at(text, at);
    if (string.isPresent()) {
      return strings(string.get());
    }
    return next == '.' || Character.isDigit(next) ? number("") : word();
  }

  private Object word() throws NoLiteral {
    var word = take(WORD).group();
    return word.equals("None") ? null : word.equals("True");
  }

  private Object number(String sign) throws NoLiteral {
    var number = take(NUMBER);
    var digits = number.group().replace("_", "").toLowerCase(Locale.ROOT);
    try {
      return Numeral.of(switch (digits) {
        case String decimal when number.group("float") != null -> Double.valueOf(sign + decimal);
        case String binary when binary.startsWith("0b") -> Long.valueOf(sign + binary.substring(2), 2);
        default -> Long.decode(sign + digits.replace("0o", "0"));
      }, sign + number.group());
    } catch (NumberFormatException e) {
      throw new NoLiteral();
    }
  }

  /** Strings side by side are one, but bytes and text don't mix. */
  private String strings(PythonString first) {
    var result = new StringBuilder();
    var part = Optional.of(first);
    while (part.isPresent()) {
      result.append(part.get().value());
      at = part.get().end();
      space();
      part = PythonString.at(text, at).filter(next -> next.bytes() == first.bytes());
    }
    return result.toString();
  }

  private List<Object> items(char close, int depth) throws NoLiteral {
    var items = new ArrayList<Object>();
    while (!take(close)) {
      items.add(value(depth));
      if (!take(',')) {
        expect(close);
        break;
      }
    }
    return Collections.unmodifiableList(items);
  }

  private Object braces(int depth) throws NoLiteral {
    Map<String, Object> map = new LinkedHashMap<>();
    var set = new ArrayList<Object>();
    while (!take('}')) {
      var item = value(depth);
      if (set.isEmpty() && take(':')) {
        map.put(String.valueOf(item), value(depth));
      } else if (map.isEmpty()) {
        set.add(item);
      } else {
        throw new NoLiteral();
      }
      if (!take(',')) {
        expect('}');
        break;
      }
    }
    return set.isEmpty() ? Collections.unmodifiableMap(map) : Collections.unmodifiableList(set);
  }

  private char peek() {
    return at < text.length() ? text.charAt(at) : END;
  }

  private Matcher take(Pattern wanted) throws NoLiteral {
    var found = wanted.matcher(text).region(at, text.length());
    if (!found.lookingAt()) {
      throw new NoLiteral();
    }
    at = found.end();
    return found;
  }

  private boolean take(char wanted) {
    space();
    if (wanted == END) {
      // Python's own comments end a literal: in a `:vars` section `size=5 # five` is the number 5.
      return at >= text.length() || peek() == '#';
    }
    if (peek() != wanted) {
      return false;
    }
    at++;
    return true;
  }

  private void expect(char wanted) throws NoLiteral {
    if (!take(wanted)) {
      throw new NoLiteral();
    }
  }

  private void space() {
    while (at < text.length() && " \t\f\r\n".indexOf(text.charAt(at)) >= 0) {
      at++;
    }
  }
}
