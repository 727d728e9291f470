package dev.upg.language.source;

import java.util.Optional;
import java.util.stream.Collectors;

/** Source text as it is quoted in messages and journals. */
public final class Lines {
  /** Longer input would push its command off a narrow screen. */
  private static final int SHORT_INPUT = 24;

  private Lines() {}

  /** Joins the lines of a string that is continued with a backslash, as the parser does. */
  public static String oneLine(String source) {
    return squeezed(source.contains("\"\"\"") ? source : source.replaceAll("\\\\\r?\n[ \t]*", ""));
  }

  /** Replaces each run of white space with one space. Every request passes through this, so it uses no regular expression. */
  public static String squeezed(String text) {
    var line = new StringBuilder(text.length());
    boolean isInGap = false;
    for (char character : text.strip().toCharArray()) {
      boolean isSpace = character == ' ' || character >= '\t' && character <= '\r';
      if (!isSpace || !isInGap) {
        line.append(isSpace ? ' ' : character);
      }
      isInGap = isSpace;
    }
    return line.toString();
  }

  /** How many spaces and tabs follow an offset. */
  public static int indentation(String text, int from) {
    int at = from;
    while (at < text.length() && (text.charAt(at) == ' ' || text.charAt(at) == '\t')) {
      at++;
    }
    return at - from;
  }

  /** The comment that a script begins with, which is its title. */
  public static Optional<String> openingComment(String script) {
    return script.lines().map(String::strip).filter(line -> !line.isEmpty()).findFirst()
        .filter(line -> line.startsWith("# ")).map(line -> line.substring(2));
  }

  /** A command's input in one line. */
  public static String typed(String input) {
    return input.lines().map(Lines::squeezed).filter(line -> !line.isEmpty()).collect(Collectors.joining("; "));
  }

  /** A command with its {@link #typed} input. Long input comes last, so that shortening the line keeps the command. */
  public static String withInput(String command, String typed) {
    if (typed.isEmpty()) {
      return command;
    }
    return typed.length() <= SHORT_INPUT ? typed + " | " + command : command + " < " + typed;
  }

  /** With a capital first letter. */
  public static String sentence(String text) {
    return Character.toUpperCase(text.charAt(0)) + text.substring(1);
  }
}
