package dev.upg.clusters.dolphindb.script;

import dev.upg.clusters.dolphindb.model.Member;
import dev.upg.clusters.dolphindb.model.Mode;
import dev.upg.clusters.dolphindb.script.Site;
import dev.upg.run.clock.Clock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/** What nodes know from the files of their hosts. */
public final class Site {
  /** Below {@code plugins}, where a plug-in says what it is. */
  public static final String DESCRIPTOR = "mysql/PluginMySQL.txt";
  /** The license file that the nodes start with. */
  public static final String LICENSE = "practice\n";

  private final Function<Member, Path> servers;
  private final Clock clock;
  private final Supplier<String> licensedVersion;
  /** The nodes that have loaded another license file, which allows any version. */
  private final Set<Member> relicensed = new HashSet<>();
  private final Map<Member, List<String>> plugins = new HashMap<>();

  /** @param servers the {@code server} folder of each node's host */
  public Site(Function<Member, Path> servers, Clock clock, Supplier<String> licensedVersion) {
    this.servers = servers;
    this.clock = clock;
    this.licensedVersion = licensedVersion;
  }

  /** Reads the license file again. */
  void updateLicense(Member member) {
    if (servers.apply(member).resolve("dolphindb.lic").toFile().length() != LICENSE.length()) {
      relicensed.add(member);
    }
  }

  /** A node's setting, as its files have it. */
  public Optional<String> setting(Member member, String key) {
    var server = servers.apply(member);
    var demo = server.resolve("clusterDemo");
    var home = demo.resolve("data").resolve(member.name());
    return switch (key) {
      case "home" -> Optional.of((member.role() == Mode.SINGLE ? server : home).toString());
      case "chunkMetaDir" ->
        member.role() == Mode.DATANODE ? Optional.of(home.resolve("storage").toString()) : Optional.empty();
      case "dfsMetaDir" ->
        member.role() == Mode.CONTROLLER && setting(file(member, server), "dfsHAMode").isPresent()
            ? Optional.of(home.resolve("dfsMeta").toString())
            : Optional.empty();
      default -> setting(file(member, server), key);
    };
  }

  /** The lines of the script that {@code startup} names, from the program's directory if that is a relative path. */
  List<String> startupScript(Member member) {
    return setting(member, "startup").map(servers.apply(member)::resolve).filter(Files::exists).map(Site::lines)
        .orElse(List.of());
  }

  private static Path file(Member member, Path server) {
    var config = server.resolve("clusterDemo/config");
    return switch (member.role()) {
      case CONTROLLER -> config.resolve("controller.cfg");
      case AGENT -> config.resolve("agent.cfg");
      case DATANODE -> config.resolve("cluster.cfg");
      case SINGLE -> server.resolve("dolphindb.cfg");
    };
  }

  private static Optional<String> setting(Path file, String key) {
    return lines(file).stream().filter(line -> line.startsWith(key + "=")).findFirst()
        .map(line -> line.substring(key.length() + 1));
  }

  private static List<String> lines(Path file) {
    try {
      return Files.readAllLines(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Loads the plugin at a node's start, if {@code preloadModules} is set. Returns why that fails, which keeps the node from starting. */
  public Optional<String> preload(Member member, String version) {
    plugins.remove(member);
    if (setting(member, "preloadModules").isEmpty()) {
      return Optional.empty();
    }
    var descriptor = servers.apply(member).resolve(setting(member, "pluginDir").orElse("plugins")).resolve(DESCRIPTOR);
    if (!Files.exists(descriptor)) {
      return Optional.of("Can't preload a plugin: " + descriptor + " doesn't exist");
    }
    var plugin = List.of(lines(descriptor).getFirst().split(",", -1));
    if (Versions.atLeast(version, "2.00.9") && !version.replace(' ', '.').startsWith(plugin.getLast() + ".")) {
      return Optional.of("Can't preload a plugin: " + descriptor + " is for another version");
    }
    plugins.put(member, plugin);
    return Optional.empty();
  }

  /** The plugin that the node has loaded: name, library, version. */
  Optional<List<String>> plugin(Member member) {
    return Optional.ofNullable(plugins.get(member));
  }

  Map<String, Object> license(Member member) {
    var license = new LinkedHashMap<String, Object>();
    license.put("clientName", "practice");
    license.put("authorization", "commercial");
    license.put("maxNodes", 128);
    license.put("maxMemoryPerNode", 512);
    license.put("version", relicensed.contains(member) ? "" : licensedVersion.get());
    license.put("expiration", LocalDate.ofInstant(clock.now(), ZoneOffset.UTC).plusYears(1));
    return license;
  }
}
