package dev.upg.clusters.dolphindb;

import dev.upg.clusters.dolphindb.model.Member;
import dev.upg.clusters.dolphindb.model.Mode;
import dev.upg.clusters.dolphindb.script.Site;
import dev.upg.clusters.host.SshHosts;
import dev.upg.run.clock.Clock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** What nodes know from the files of their hosts. */
final class Machines implements Site {
  private final SshHosts hosts;
  private final Clock clock;
  private final Supplier<String> licensedVersion;
  /** The nodes that have loaded another license file, which allows any version. */
  private final Set<Member> relicensed = new HashSet<>();
  private ProcessController processes;

  Machines(SshHosts hosts, Clock clock, Supplier<String> licensedVersion) {
    this.hosts = hosts;
    this.clock = clock;
    this.licensedVersion = licensedVersion;
  }

  /** @param controller starts and stops the data nodes */
  Site with(ProcessController controller) {
    processes = controller;
    return this;
  }

  @Override
  public void startDataNode(Member node) {
    processes.startDataNode(node);
  }

  @Override
  public void stopDataNode(Member node) {
    processes.table().terminate(node.alias());
  }

  @Override
  public void updateLicense(Member member) {
    if (server(member).resolve("dolphindb.lic").toFile().length() != Installation.LICENSE.length()) {
      relicensed.add(member);
    }
  }

  private Path server(Member member) {
    return Installation.server(hosts.host(member.host()).folder());
  }

  @Override
  public Optional<String> setting(Member member, String key) {
    var server = server(member);
    var demo = server.resolve("clusterDemo");
    var home = demo.resolve("data").resolve(member.alias());
    return switch (key) {
      case "home" -> Optional.of((member.mode() == Mode.SINGLE ? server : home).toString());
      case "chunkMetaDir" ->
        member.mode() == Mode.DATANODE ? Optional.of(home.resolve("storage").toString()) : Optional.empty();
      case "dfsMetaDir" ->
        member.mode() == Mode.CONTROLLER && setting(file(member, server), "dfsHAMode").isPresent()
            ? Optional.of(home.resolve("dfsMeta").toString())
            : Optional.empty();
      default -> setting(file(member, server), key);
    };
  }

  private static Path file(Member member, Path server) {
    var config = server.resolve("clusterDemo/config");
    return switch (member.mode()) {
      case CONTROLLER -> config.resolve("controller.cfg");
      case AGENT -> config.resolve("agent.cfg");
      case DATANODE -> config.resolve("cluster.cfg");
      case SINGLE -> server.resolve("dolphindb.cfg");
    };
  }

  private static Optional<String> setting(Path file, String key) {
    try {
      return Files.readAllLines(file).stream().filter(line -> line.startsWith(key + "=")).findFirst()
          .map(line -> line.substring(key.length() + 1));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public List<String> plugin(Member member) {
    var plugins = server(member).resolve("plugins");
    try {
      return List.of(Files.readAllLines(plugins.resolve(Installation.DESCRIPTOR)).getFirst().split(","));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public Map<String, Object> license(Member member) {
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
