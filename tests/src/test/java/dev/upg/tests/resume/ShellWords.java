package dev.upg.tests.resume;

import java.util.ArrayList;
import java.util.List;

/** Splits a command as a shell does, as far as upg's own quoting needs it. */
public final class ShellWords {
  private ShellWords() {}

  /** The words before the first semicolon. */
  public static List<String> of(String command) {
    var words = new ArrayList<String>();
    var word = new StringBuilder();
    boolean quoted = false;
    boolean escaped = false;
    for (int i = 0; i < command.length(); i++) {
      char next = command.charAt(i);
      if (escaped || (quoted && next != '\'')) {
        word.append(next);
        escaped = false;
      } else if (next == '\'') {
        quoted = !quoted;
      } else if (next == '\\') {
        escaped = true;
      } else if (next == ';') {
        break;
      } else if (next == ' ') {
        words.add(word.toString());
        word.setLength(0);
      } else {
        word.append(next);
      }
    }
    words.add(word.toString());
    return words;
  }
}
