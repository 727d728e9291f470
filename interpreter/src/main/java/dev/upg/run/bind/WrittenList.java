package dev.upg.run.bind;

import java.util.ArrayList;
import java.util.List;

/** A list in one text, as a command line has it: {@code a, b} or {@code [a, "b, with a comma", [c]]}. */
final class WrittenList {
  private WrittenList() {}

  /** The items' texts, without the quotes around them. */
  static List<String> items(String written) throws TypedValue.NotOfType {
    var text = written.strip();
    if (text.startsWith("[")) {
      if (!text.endsWith("]")) {
        throw new TypedValue.NotOfType("the list has no closing `]`");
      }
      text = text.substring(1, text.length() - 1).strip();
    }
    return text.isEmpty() ? List.of() : split(text);
  }

  private static List<String> split(String text) throws TypedValue.NotOfType {
    var items = new ArrayList<String>();
    for (int start = 0; start <= text.length();) {
      var rest = text.substring(start).stripLeading();
      boolean isQuoted = rest.startsWith("\"") || rest.startsWith("'");
      int end = isQuoted ? endOfQuoted(rest) : endOfPlain(rest);
      var item = rest.substring(0, end).strip();
      if (item.isEmpty()) {
        throw new TypedValue.NotOfType("item " + (items.size() + 1) + " is empty: write \"\" for an empty string");
      }
      items.add(isQuoted ? item.substring(1, item.length() - 1) : item);
      start = text.length() - rest.length() + end + 1;
    }
    return items;
  }

  /** The first comma outside of brackets, or the end of the text. */
  private static int endOfPlain(String text) throws TypedValue.NotOfType {
    int depth = 0;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == ',' && depth == 0) {
        return i;
      } else if (c == '[') {
        depth++;
      } else if (c == ']' && --depth < 0) {
        throw new TypedValue.NotOfType("unmatched `]`");
      }
    }
    if (depth > 0) {
      throw new TypedValue.NotOfType("unclosed `[`");
    }
    return text.length();
  }

  /** The comma after the closing quote, or the end of the text. */
  private static int endOfQuoted(String text) throws TypedValue.NotOfType {
    int close = text.indexOf(text.charAt(0), 1);
    if (close < 0) {
      throw new TypedValue.NotOfType("unclosed quote");
    }
    var rest = text.substring(close + 1).stripLeading();
    if (!rest.isEmpty() && !rest.startsWith(",")) {
      throw new TypedValue.NotOfType("expected a comma after `" + text.substring(0, close + 1) + "`");
    }
    return text.length() - rest.length();
  }
}
