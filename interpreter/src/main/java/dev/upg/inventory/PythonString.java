package dev.upg.inventory;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One Python string literal; byte strings count as text too. */
record PythonString(String value, boolean bytes, int end) {
  private static final Pattern START = Pattern
      .compile("(?<prefix>[rRuUbB]|[bB][rR]|[rR][bB])?(?<quote>'''|\"\"\"|'|\")");
  /** A code, or else any one character. */
  private static final Pattern ESCAPE = Pattern
      .compile("(?s)\\\\(x\\p{XDigit}{2}|u\\p{XDigit}{4}|U00(?:0\\p{XDigit}|10)\\p{XDigit}{4}|[0-7]{1,3}|.)");

  /** Empty when no string starts here, when it isn't closed, or when an escape is wrong. */
  static Optional<PythonString> at(String text, int at) {
    var start = START.matcher(text).region(at, text.length());
    if (!start.lookingAt()) {
      return Optional.empty();
    }
    var quote = start.group("quote");
    var prefix = start.group("prefix") == null ? "" : start.group("prefix").toLowerCase(Locale.ROOT);
    int end = start.end();
    while (end < text.length() && !text.startsWith(quote, end)) {
      end += text.charAt(end) == '\\' ? 2 : 1;
    }
    if (end >= text.length()) {
      return Optional.empty();
    }
    var body = text.substring(start.end(), end);
    int after = end + quote.length();
    return (prefix.contains("r") ? Optional.of(body) : unescaped(body))
        .map(value -> new PythonString(value, prefix.contains("b"), after));
  }

  /** Empty for a malformed code, and for a character that is given by its name. */
  private static Optional<String> unescaped(String body) {
    var escapes = ESCAPE.matcher(body);
    return escapes.results().anyMatch(escape -> escape.group(1).matches("[xuUN]"))
        ? Optional.empty()
        : Optional.of(escapes.replaceAll(escape -> Matcher.quoteReplacement(character(escape.group(1)))));
  }

  private static String character(String escape) {
    int known = "ntrabfv\\'\"".indexOf(escape);
    return switch (escape.charAt(0)) {
      case 'x', 'u', 'U' -> Character.toString(Integer.parseInt(escape.substring(1), 16));
      case '0', '1', '2', '3', '4', '5', '6', '7' -> Character.toString(Integer.parseInt(escape, 8));
      case '\n' -> "";
      default -> known < 0 ? "\\" + escape : "\n\t\r\7\b\f\13\\'\"".substring(known, known + 1);
    };
  }
}
