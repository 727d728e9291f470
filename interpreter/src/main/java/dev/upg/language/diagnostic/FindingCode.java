package dev.upg.language.diagnostic;

import dev.upg.language.source.Resources;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A code of the library's findings, from {@code language/findings.txt}.
 *
 * @param former what earlier releases called the same condition
 */
public record FindingCode(String name, List<String> former, String condition) {
  private static final Pattern LINE = Pattern.compile("([a-z0-9-]+)(?: \\(([a-z0-9 -]+)\\))?: (.+)");
  private static final List<FindingCode> ALL = Resources.text("/language/findings.txt").lines()
      .filter(line -> !line.startsWith("#")).map(FindingCode::parse).toList();

  public static List<FindingCode> all() {
    return ALL;
  }

  /** The codes that have or had this name. A former name may have stood for two conditions. */
  public static List<FindingCode> named(String name) {
    return ALL.stream().filter(code -> code.name.equals(name) || code.former.contains(name)).toList();
  }

  /** Whether {@code --accept GIVEN} accepts a finding with the code {@code found}, which may be a user's own. */
  public static boolean covers(String given, String found) {
    return given.equals(found) || named(given).stream().anyMatch(code -> code.name.equals(found));
  }

  public String describe() {
    return name + ": " + condition + (former.isEmpty() ? "" : " Formerly: " + String.join(", ", former) + ".");
  }

  private static FindingCode parse(String line) {
    var parts = LINE.matcher(line);
    if (!parts.matches()) {
      throw new IllegalStateException("Malformed line in findings.txt: " + line);
    }
    var former = parts.group(2);
    return new FindingCode(parts.group(1), former == null ? List.of() : List.of(former.split(" ")), parts.group(3));
  }
}
