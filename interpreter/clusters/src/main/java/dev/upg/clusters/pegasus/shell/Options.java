package dev.upg.clusters.pegasus.shell;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The short options of one command line, read as GNU {@code getopt} does: they may stand anywhere, and may be joined.
 *
 * @param given letter to value, or to the empty string where the option takes none
 * @param operands what isn't an option
 */
record Options(Map<Character, String> given, List<String> operands) {
  /** An option that the command doesn't take. */
  static final class Invalid extends Exception {
    private static final long serialVersionUID = 1;

    Invalid(String message) {
      super(message);
    }
  }

  /**
   * @param letters the options that are modelled, each followed by {@code :} if it takes a value
   * @param usage the help, which has all options of the real command
   */
  static Options parse(List<String> arguments, String letters, String usage) throws Invalid {
    var options = new Options(new HashMap<>(), new ArrayList<>());
    var rest = new ArrayList<>(arguments);
    while (!rest.isEmpty()) {
      var word = rest.removeFirst();
      if (!word.startsWith("-") || word.equals("-")) {
        options.operands.add(word);
        continue;
      }
      char letter = word.charAt(1);
      var tail = word.substring(2);
      if (letter == ':' || letters.indexOf(letter) < 0) {
        throw new Invalid(letter == '-' || usage.contains("-" + letter + "|")
            ? "the practice cluster doesn't model the option '" + word + "'"
            : "invalid option -- '" + letter + "'");
      }
      if (!letters.contains(letter + ":")) {
        options.given.put(letter, "");
        if (!tail.isEmpty()) {
          rest.addFirst("-" + tail);
        }
      } else if (tail.isEmpty() && rest.isEmpty()) {
        throw new Invalid("option requires an argument -- '" + letter + "'");
      } else {
        options.given.put(letter, tail.isEmpty() ? rest.removeFirst() : tail);
      }
    }
    return options;
  }

  boolean has(char option) {
    return given.containsKey(option);
  }

  String value(char option) {
    return given.getOrDefault(option, "");
  }
}
