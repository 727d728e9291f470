package dev.upg.language.parse;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the bodies of a file's functions by brackets, quotes and comments alone, many times as fast as by the grammar. Right for
 * files without mistakes only.
 */
record FunctionBodies(String text) {
  private static final List<String> WORDS = List.of("fun ", "probe ", "action ");
  private static final String RAW = "\"\"\"";

  /** For the offset of each body's opening brace, that of its closing one. */
  Map<Integer, Integer> find() {
    var bodies = new HashMap<Integer, Integer>();
    int at = 0;
    while (at < text.length()) {
      boolean isFunction = isFunction(at);
      // The last braces of a function are its body; those before belong to the type of its result.
      int body = -1;
      do {
        body = text.charAt(at) == '{' ? at : body;
        at = afterElement(at);
      } while (at < text.length() && !beginsDeclaration(at));
      if (isFunction && body >= 0) {
        bodies.put(body, afterBrackets(body) - 1);
      }
    }
    return bodies;
  }

  private boolean beginsDeclaration(int at) {
    return text.charAt(at - 1) == '\n' && Character.isLetter(text.charAt(at));
  }

  private boolean isFunction(int at) {
    return WORDS.stream().anyMatch(word -> text.startsWith(word, at));
  }

  /** Skips a comment, a string, a pair of brackets, or else one character. */
  private int afterElement(int at) {
    return switch (text.charAt(at)) {
      case '#' -> text.indexOf('\n', at) < 0 ? text.length() : text.indexOf('\n', at);
      case '"' -> afterString(at, text.startsWith(RAW, at) ? RAW : "\"");
      case '(', '[', '{' -> afterBrackets(at);
      default -> at + 1;
    };
  }

  private int afterBrackets(int opening) {
    int at = opening + 1;
    while (")]}".indexOf(text.charAt(at)) < 0) {
      at = afterElement(at);
    }
    return at + 1;
  }

  private int afterString(int opening, String quote) {
    int at = opening + quote.length();
    while (!text.startsWith(quote, at)) {
      boolean isEscape = text.charAt(at) == '\\' && !quote.equals(RAW);
      at = text.startsWith("${", at) ? afterBrackets(at + 1) : at + (isEscape ? 2 : 1);
    }
    return at + quote.length();
  }
}
