package dev.upg.inventory;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Splits a host line into words as Ansible does (Python's {@code shlex.split} with comments): quotes and backslashes as in
 * a POSIX shell, {@code #} begins a comment even inside a word.
 *
 * @param unclosed the offset of a quote or backslash that nothing closes
 * @param cutAt the offset of a {@code #} that cut a word short
 */
record ShellWords(List<Word> words, Optional<Integer> unclosed, Optional<Integer> cutAt) {
  /**
   * @param text without quotes
   * @param start offset in the line
   * @param valueStart the offset after the first {@code =}, or -1 without one
   */
  record Word(String text, int start, int end, int valueStart) {}

  /** A quoted part of a word, an escaped character, or plain ones. */
  private static final Pattern PART = Pattern
      .compile("(?s)'[^']*+'|\"(?:[^\"\\\\]|\\\\.)*+\"|\\\\.|[\\w.-]++|[^'\"\\\\]");

  static ShellWords split(String line) {
    return split(line, '#');
  }

  /** Of a text without comments. */
  static ShellWords splitAll(String text) {
    return split(text, '\0');
  }

  private static ShellWords split(String line, char comment) {
    var words = new ArrayList<Word>();
    var part = PART.matcher(line);
    for (int at = 0; at < line.length() && line.charAt(at) != comment; at++) {
      int start = at;
      int valueStart = -1;
      var text = new StringBuilder();
      while (at < line.length() && !Character.isWhitespace(line.charAt(at)) && line.charAt(at) != comment) {
        if (!part.region(at, line.length()).lookingAt()) {
          return new ShellWords(words, Optional.of(at), Optional.empty());
        }
        text.append(unquoted(part.group()));
        at = part.end();
        if (valueStart < 0 && part.group().equals("=")) {
          valueStart = at;
        }
      }
      if (at > start) {
        words.add(new Word(text.toString(), start, at, valueStart));
      }
      if (at < line.length() && line.charAt(at) == comment) {
        return new ShellWords(words, Optional.empty(), Optional.of(at));
      }
    }
    return new ShellWords(words, Optional.empty(), Optional.empty());
  }

  private static String unquoted(String part) {
    return switch (part.charAt(0)) {
      case '\'' -> part.substring(1, part.length() - 1);
      case '"' -> part.substring(1, part.length() - 1).replaceAll("\\\\([\\\\\"])", "$1");
      case '\\' -> part.substring(1);
      default -> part;
    };
  }
}
