package dev.upg.transport.ssh;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * One setting of an OpenSSH configuration file.
 *
 * @param keyword its current name, in lower case
 * @param spelling the keyword as it is written
 * @param arguments without their quotes
 * @param text all that follows the keyword, for those that take it as it is
 * @param place {@code file:line}
 * @param isComplete false when a quote isn't closed
 */
record ConfigLine(String keyword, String spelling, List<String> arguments, String text, String place,
    boolean isComplete) {
  private static final String BLANK = " \t\r\n\f";
  private static final String SPACE = "[" + BLANK + "]*+";
  private static final String KEYWORD = "(?:\"(?<quoted>[^\"]*+)\"?|(?<plain>[^=\"" + BLANK + "]*+))";
  /** One {@code =} may stand between the keyword and its arguments. */
  private static final Pattern LINE = Pattern
      .compile("(?s)" + SPACE + "(?!#|\\z)" + KEYWORD + SPACE + "=?" + SPACE + "(?<text>.*[^" + BLANK + "])?");

  ConfigLine {
    arguments = List.copyOf(arguments);
  }

  /** @return empty for blank lines and comments; whatever the text, this doesn't throw */
  static Optional<ConfigLine> of(String line, String place) {
    var parts = LINE.matcher(line);
    if (!parts.lookingAt()) {
      return Optional.empty();
    }
    var text = Objects.requireNonNullElse(parts.group("text"), "");
    var words = new ArrayList<String>();
    boolean isComplete = split(text, words);
    var keyword = Objects.requireNonNullElse(parts.group("quoted"), parts.group("plain"));
    return Optional.of(new ConfigLine(Keywords.canonical(keyword), keyword, words, text, place, isComplete));
  }

  /**
   * As {@code argv_split} of OpenSSH does (misc.c, 9.2 and 10.0): quotes of both kinds, a backslash before a quote, a backslash or, outside
   * of quotes, a space; a {@code #} that begins a word begins a comment.
   *
   * @return false when a quote isn't closed
   */
  static boolean split(String text, List<String> words) {
    int i = 0;
    while (i < text.length()) {
      if (isBlank(text.charAt(i))) {
        i++;
        continue;
      }
      if (text.charAt(i) == '#') {
        return true;
      }
      var word = new StringBuilder();
      char quote = 0;
      for (; i < text.length() && (quote != 0 || !isBlank(text.charAt(i))); i++) {
        char c = text.charAt(i);
        if (c == '\\' && i + 1 < text.length() && (quote == 0 ? "'\"\\ " : "'\"\\").indexOf(text.charAt(i + 1)) >= 0) {
          word.append(text.charAt(++i));
        } else if (quote == 0 && (c == '"' || c == '\'')) {
          quote = c;
        } else if (quote != 0 && c == quote) {
          quote = 0;
        } else {
          word.append(c);
        }
      }
      words.add(word.toString());
      if (quote != 0) {
        return false;
      }
    }
    return true;
  }

  private static boolean isBlank(char c) {
    return c == ' ' || c == '\t';
  }
}
