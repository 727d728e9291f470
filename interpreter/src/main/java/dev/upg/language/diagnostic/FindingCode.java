package dev.upg.language.diagnostic;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The former names of the library's finding codes. {@code --accept} takes them too, so never remove one. */
public final class FindingCode {
  /** The one finding that the interpreter makes itself. */
  public static final String MAY_BE_DOWN = "may-be-down";

  private static final Map<String, List<String>> FORMER = Map.ofEntries(
      Map.entry("blocks-writes", List.of("too-few-standbys", "majority-writes")),
      Map.entry("cannot-connect", List.of("no-connection")),
      Map.entry("missing-rights", List.of("missing-right", "missing-privilege", "not-an-administrator")),
      Map.entry("missing-tool", List.of("no-client")),
      Map.entry("no-candidate", List.of("no-successor")),
      Map.entry("not-a-member", List.of("unknown-server")),
      Map.entry("old-plugin", List.of("old-plugins")),
      Map.entry("out-of-order", List.of("managers-last")),
      Map.entry("supervised", List.of("restarted-by-systemd")),
      Map.entry("too-few-servers", List.of("too-few-data-nodes")),
      Map.entry("unsupported-downgrade", List.of("no-downgrade", "unsupported-rollback", "no-upgrade-path")),
      Map.entry("unsupported-upgrade", List.of("no-upgrade-path", "skipped-version")),
      Map.entry("version-would-change", List.of("other-version-installed")),
      Map.entry("wrong-address", List.of("wrong-endpoint")));

  private FindingCode() {}

  /** What earlier releases called this code. */
  public static List<String> former(String code) {
    return FORMER.getOrDefault(code, List.of());
  }

  /** This name, and the codes that have had it. A former name may have stood for two conditions. */
  public static List<String> named(String name) {
    return Stream.concat(Stream.of(name), FORMER.keySet().stream().filter(code -> former(code).contains(name)).sorted())
        .toList();
  }

  /** Whether {@code --accept GIVEN} accepts a finding with the code {@code found}, which may be a user's own. */
  public static boolean covers(String given, String found) {
    return named(given).contains(found);
  }
}
