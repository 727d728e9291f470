package dev.upg.clusters.folder;

import dev.upg.practice.PracticeException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A checked {@code cluster.yml}.
 *
 * @param archives whether both versions must be given as the vendor's archives
 * @param tools how the name of the vendor's tools archive begins, if the cluster needs one
 * @param downloads other software that the scripts use
 * @param needs for each system package, a command that succeeds if it is installed
 * @param measure for each title, a command; the time during which it fails is reported
 */
record ClusterFile(String name, Map<String, List<String>> groups, List<String> ports, List<String> hostPorts,
    Map<String, String> environment, Map<String, String> variables, Map<String, String> parameters,
    Map<String, Release> software, Optional<String> from, Optional<String> to, boolean archives,
    Optional<String> tools, Map<String, Release.Packages> downloads, Map<String, String> needs,
    Map<String, String> measure, Duration timeout, boolean unprivileged, Rehearsal rehearsal) {
  /** The keys that only {@code upg rehearse} uses. */
  record Rehearsal(boolean model, OptionalInt maxDown, Map<String, String> invariants,
      Map<String, String> postconditions) {}

  private static final int MAX_HOSTS = 100;
  private static final String IDENTIFIER = "[A-Za-z_]\\w*";
  private static final String NAME = "\\w[\\w.+-]*";

  static ClusterFile of(Setting root) throws PracticeException {
    var top = root.fields("name", "groups", "ports", "host_ports", "environment", "variables", "parameters", "software",
        "from", "to", "archives", "tools", "downloads", "needs", "measure", "timeout", "unprivileged", "model",
        "max_down", "invariant", "postcondition");
    for (var key : top.containsKey("software") ? List.of("name", "groups", "from", "to") : List.of("name", "groups")) {
      if (!top.containsKey(key)) {
        throw root.error("`" + key + "` is missing", "required at this level");
      }
    }
    var ports = list(top, "ports", IDENTIFIER, "a variable name such as CLIENT_PORT");
    var hostPorts = list(top, "host_ports", IDENTIFIER, "a variable name such as JMX_PORT");
    Map<String, Release> software = map(top, "software", NAME, ClusterFile::release);
    boolean archives = flag(top, "archives");
    if (archives && !software.isEmpty()) {
      throw top.get("archives").error("`archives` and `software` exclude each other", "remove one of them");
    }
    var tools = text(top, "tools", NAME, "the start of a file name, such as db-tools");
    if (tools.isPresent() && !archives) {
      throw top.get("tools").error("`tools` requires `archives: true`",
          "it is found next to the old version's archive");
    }
    var known = new TreeSet<>(Variables.OF_HOSTS);
    known.addAll(software.isEmpty() && !archives ? List.of() : Variables.OF_SOFTWARE);
    known.addAll(tools.isEmpty() ? List.of() : List.of(Variables.OF_TOOLS));
    known.addAll(ports);
    known.addAll(hostPorts);
    var environment = map(top, "environment", IDENTIFIER, (key, value) -> {
      var text = Variables.template(value, known);
      known.add(key);
      return text;
    });
    var file = new ClusterFile(top.get("name").text(".+", "the name of the database"),
        map(top, "groups", "\\w[\\w-]*", (key, value) -> value.list("\\w[\\w.-]*", "a host name such as db-1")), ports,
        hostPorts, environment, map(top, "variables", IDENTIFIER, (key, value) -> {
          value.text(".*", "a single line");
          return Variables.template(value, known);
        }),
        map(top, "parameters", IDENTIFIER, (key, value) -> Variables.template(value, known)), software,
        version(top, "from", software), version(top, "to", software), archives, tools,
        map(top, "downloads", NAME, ClusterFile::release),
        map(top, "needs", "\\w[\\w.+ -]*", (key, value) -> value.text()),
        map(top, "measure", ".+", (key, value) -> value.text()),
        Duration.parse("PT" + text(top, "timeout", "[1-9]\\d{0,4}[smh]", "a duration such as 90s or 5m").orElse("5m")),
        flag(top, "unprivileged"),
        new Rehearsal(flag(top, "model"),
            text(top, "max_down", "\\d{1,3}", "a number of servers").stream().mapToInt(Integer::parseInt).findAny(),
            map(top, "invariant", ".+", (key, value) -> value.text()),
            map(top, "postcondition", ".+", (key, value) -> value.text())));
    if (file.hosts().size() > MAX_HOSTS) {
      throw top.get("groups").expected("at most " + MAX_HOSTS + " hosts");
    }
    return file;
  }

  List<String> hosts() {
    return groups.values().stream().flatMap(List::stream).distinct().toList();
  }

  boolean mentions(String variable) {
    return Stream.of(environment, variables, parameters).flatMap(map -> map.values().stream())
        .anyMatch(text -> text.contains(variable));
  }

  private static boolean flag(Map<String, Setting> fields, String key) throws PracticeException {
    return text(fields, key, "(?i)true|yes|on|false|no|off", "true or false")
        .filter(word -> word.matches("(?i)true|yes|on")).isPresent();
  }

  private static Release.Packages release(String name, Setting setting) throws PracticeException {
    var fields = setting.isEmptyMapping()
        ? Map.<String, Setting>of()
        : setting.fields("maven", "conda", "apt", "debian");
    var packages = new EnumMap<Registry, List<String>>(Registry.class);
    for (var registry : Registry.values()) {
      if (fields.containsKey(registry.key())) {
        packages.put(registry, fields.get(registry.key()).list(registry.pattern, registry.syntax));
      }
    }
    return new Release.Packages(name, packages, text(fields, "debian", "[a-z-]+", "a code name such as trixie"));
  }

  private static Optional<String> version(Map<String, Setting> top, String key, Map<String, Release> software)
      throws PracticeException {
    var version = text(top, key, NAME, "a version");
    if (version.isPresent() && !software.containsKey(version.get())) {
      throw top.get(key).expected("a version that is listed under `software`");
    }
    return version;
  }

  private static Optional<String> text(Map<String, Setting> fields, String key, String pattern, String description)
      throws PracticeException {
    return fields.containsKey(key) ? Optional.of(fields.get(key).text(pattern, description)) : Optional.empty();
  }

  private static List<String> list(Map<String, Setting> fields, String key, String pattern, String description)
      throws PracticeException {
    return fields.containsKey(key) ? fields.get(key).list(pattern, description) : List.of();
  }

  private static <T> Map<String, T> map(Map<String, Setting> fields, String key, String pattern,
      Conversion<T> conversion)
      throws PracticeException {
    var result = new LinkedHashMap<String, T>();
    if (fields.containsKey(key)) {
      for (var entry : fields.get(key).map(pattern, "a name without spaces or special characters").entrySet()) {
        result.put(entry.getKey(), conversion.of(entry.getKey(), entry.getValue()));
      }
    }
    return result;
  }

  private interface Conversion<T> { T of(String key, Setting value) throws PracticeException; }
}
