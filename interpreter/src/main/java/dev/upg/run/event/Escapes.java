package dev.upg.run.event;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The ways to read one character of a text that may be escaped for JSON, a string literal, a shell or a URL, or for several of them in turn.
 * Encoders differ in which characters they escape, so each character is read on its own.
 */
final class Escapes {
  /** No usual encoding of a character is longer: a pair of surrogates in JSON, or four bytes in octal, escaped once more. */
  static final int LONGEST = 24;
  /** JSON inside JSON inside JSON puts seven backslashes before a quote. */
  private static final int MOST_SKIPPED = 8;
  private static final int MOST_LAYERS = 3;
  private static final String LETTERS = "abtnvfreE";
  private static final String CONTROLS = "\7\b\t\n\13\f\r\33\33";
  private static final Pattern BACKSLASHES = Pattern.compile("\\\\+|%5[cC]");
  private static final Pattern AFTER_PERCENT = Pattern.compile("\\p{XDigit}{2}");
  private static final Pattern AFTER_BACKSLASH = Pattern.compile("[" + LETTERS + "]|[0-3][0-7]{2}|x\\p{XDigit}{2}"
      + "|u[dD][89abAB]\\p{XDigit}{2}(?:\\\\{1,4}|%5[cC])u\\p{XDigit}{4}|u\\p{XDigit}{4}|U00(?:0\\p{XDigit}|10)\\p{XDigit}{4}");

  /**
   * A character, or one byte of it.
   *
   * @param bytes as {@link #bytes} gives them
   * @param end where the text continues
   */
  record Reading(String bytes, int end) {}

  private Escapes() {}

  /** UTF-8, with one {@code char} for each byte. */
  static String bytes(String text) {
    return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
  }

  /** Whether its only reading is itself. */
  static boolean isPlain(char c) {
    return c < 0x80 && c != '%' && c != '+' && !isQuoting(c);
  }

  private static boolean isQuoting(char c) {
    return c == '\\' || c == '\'' || c == '"';
  }

  /** Each reading at this index. Inside a word, quotes and backslashes may also be skipped. */
  static List<Reading> at(String text, int index, boolean isInside) {
    var found = new ArrayList<Reading>();
    int at = index;
    for (int skips = isInside ? MOST_SKIPPED : 0; skips >= 0 && at < text.length(); skips--) {
      int first = found.size();
      int point = text.codePointAt(at);
      add(text, new Reading(bytes(Character.toString(point)), at + Character.charCount(point)), MOST_LAYERS, found);
      at = found.subList(first, found.size()).stream().filter(reading -> isQuoting(reading.bytes.charAt(0)))
          .mapToInt(Reading::end).min().orElse(text.length());
    }
    return found;
  }

  /** Adds a reading, and the escapes that it starts. */
  private static void add(String text, Reading reading, int layers, List<Reading> found) {
    found.add(reading);
    char c = reading.bytes.charAt(0);
    if (c == '+') {
      found.add(new Reading(" ", reading.end));
    } else if (layers > 0 && (c == '%' || c == '\\')) {
      var rest = (c == '%' ? AFTER_PERCENT : AFTER_BACKSLASH).matcher(text).region(reading.end, text.length());
      if (rest.lookingAt()) {
        decoded((c == '%' ? "x" : "") + rest.group())
            .forEach(bytes -> add(text, new Reading(bytes, rest.end()), layers - 1, found));
      }
    }
  }

  private static List<String> decoded(String escape) {
    if (escape.length() == 1) {
      return List.of(String.valueOf(CONTROLS.charAt(LETTERS.indexOf(escape))));
    }
    if (Character.isDigit(escape.charAt(0))) {
      return List.of(Character.toString(Integer.parseInt(escape, 8)));
    }
    var points = new StringBuilder();
    BACKSLASHES.splitAsStream(escape).forEach(unit -> points.appendCodePoint(Integer.parseInt(unit.substring(1), 16)));
    // `\xe9` is a byte in Go and bash, and a code point in a Python string.
    return escape.charAt(0) == 'x' && points.charAt(0) >= 0x80
        ? List.of(points.toString(), bytes(points.toString()))
        : List.of(bytes(points.toString()));
  }
}
