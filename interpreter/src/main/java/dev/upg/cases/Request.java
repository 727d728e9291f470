package dev.upg.cases;

import java.util.stream.Collectors;

/**
 * What a run sends to a node, with the text that its log shows.
 *
 * @param isCommand false for HTTP and database protocols
 * @param changes false for a probe, and for all commands of a run without a name
 */
public record Request(String node, String text, String input, boolean isCommand, boolean changes) {
  /** As an exchange that matches only this request. */
  String exact() {
    return "on " + node + "\n" + prefixed("$", text.stripTrailing()) + prefixed(">", input.stripTrailing());
  }

  static String prefixed(String word, String text) {
    return text.lines().map(line -> "  " + word + (line.isEmpty() ? "" : " " + line) + "\n")
        .collect(Collectors.joining());
  }
}
