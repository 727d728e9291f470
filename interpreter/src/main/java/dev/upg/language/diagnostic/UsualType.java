package dev.upg.language.diagnostic;

import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/** The type that something of this name mostly has: for the examples in messages, so that they can be taken as they are. */
public final class UsualType {
  private static final Map<String, String> NAMES = Map.of("node", "node|server|host|leader|first|last",
      "list<node>", "nodes|servers|hosts|group|replicas",
      "path", ".*(home|path|dir|directory|folder|file|archive|package|tarball)",
      "version", "(.*_)?version|from|to", "duration", ".*(timeout|delay|interval|wait|pause|limit_time)",
      "int", ".*(port|count|number|retries|size|index)|n|i", "bool", "(is|has|with|force|skip|dry)(_.*)?|enabled|on",
      "secret", ".*(password|passwd|secret|token)");

  private static final Map<String, String> VALUES = Map.of("version", "version\\(", "bool", "(true|false)\\b",
      "duration", "[\\d.]+(ms|s|m|h|d)\\b", "size", "[\\d.]+([kKMGT]i?)?B\\b", "percent", "[\\d.]+%",
      "float", "\\d+\\.\\d+\\s", "int", "\\d+\\s");

  private UsualType() {}

  /** {@code path} for {@code home}; {@code string} for a name that tells nothing. */
  public static String of(String name) {
    var plain = name.toLowerCase(Locale.ROOT);
    return NAMES.keySet().stream().filter(type -> plain.matches(NAMES.get(type))).sorted().findFirst().orElse("string");
  }

  /** By the value that it begins with, as written; by the name where that may be several things. */
  public static String ofValue(String name, String value) {
    return VALUES.keySet().stream().filter(type -> Pattern.compile(VALUES.get(type)).matcher(value).lookingAt())
        .findFirst().orElseGet(() -> value.startsWith("\"") && of(name).equals("path") ? "path" : "string");
  }
}
