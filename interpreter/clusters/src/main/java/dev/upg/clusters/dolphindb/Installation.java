package dev.upg.clusters.dolphindb;

import dev.upg.clusters.dolphindb.model.Member;
import dev.upg.clusters.dolphindb.model.Mode;
import dev.upg.clusters.dolphindb.script.Site;
import dev.upg.clusters.dolphindb.script.Versions;
import dev.upg.clusters.script.ScriptFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Writes what the vendor's package installs, and the configuration: with several controllers that of the documentation's example. */
final class Installation {
  private static final List<String> CLUSTER_SCRIPTS = List.of("upgrade.sh", "stopAllNode.sh", "startController.sh",
      "startAgent.sh");

  private Installation() {}

  private static String resource(String name) {
    return ScriptFiles.resource("dolphindb/" + name);
  }

  private static String program(Release release) {
    return resource("dolphindb").replace("@VERSION@", release.told());
  }

  /** A host's {@code server} folder: program, scripts, license. */
  static void write(Path server, Release release, String license) throws IOException {
    var demo = Files.createDirectories(server.resolve("clusterDemo"));
    ScriptFiles.executable(server.resolve("dolphindb"), program(release));
    Files.writeString(server.resolve("libDolphinDB.so"), release.told());
    Files.createDirectories(server.resolve("web"));
    Files.writeString(server.resolve("web/index.html"), release.told());
    Files.writeString(server.resolve("dolphindb.lic"), license);
    Files.writeString(server.resolve("dolphindb.dos"), "");
    for (var script : CLUSTER_SCRIPTS) {
      Files.writeString(demo.resolve(script), resource(script));
    }
    Files.writeString(server.resolve("startSingle.sh"), resource("startSingle.sh"));
    Files.createDirectories(demo.resolve("log"));
    ScriptFiles.line(server.resolve("plugins").resolve(Site.DESCRIPTOR), descriptor(release));
  }

  /** What a plug-in says of itself, in its first line; the version was added in 2.00.9. The second line tells the builds apart. */
  private static String descriptor(Release release) {
    return "mysql,libPluginMySQL.so" + (Versions.atLeast(release.number(), "2.00.9") ? "," + release.feature() : "")
        + "\n" + release.told();
  }

  /** A zip with the plug-in of a release. */
  static Path packPlugins(Path folder, Release release) throws IOException {
    return zip(folder.resolve("plugins.zip"), "", Map.of(Site.DESCRIPTOR, descriptor(release) + "\n"));
  }

  private static Path zip(Path archive, String prefix, Map<String, String> entries) throws IOException {
    Files.createDirectories(archive.getParent());
    try (var zip = new ZipOutputStream(Files.newOutputStream(archive))) {
      for (var entry : entries.entrySet()) {
        zip.putNextEntry(new ZipEntry(prefix + entry.getKey()));
        zip.write(entry.getValue().getBytes(StandardCharsets.UTF_8));
      }
    }
    return archive;
  }

  /**
   * Settings and metadata of the nodes on one host.
   *
   * @param controllerSettings more lines for a controller's file
   */
  static void configure(Path server, String host, List<Member> members, String controllerSettings) throws IOException {
    if (members.getFirst().role() == Mode.SINGLE) {
      configureSingle(server, members.getFirst());
      return;
    }
    var config = Files.createDirectories(server.resolve("clusterDemo/config"));
    Files.writeString(config.resolve("cluster.nodes"), members.stream()
        .map(member -> member.site() + "," + member.role().word() + "\n")
        .collect(Collectors.joining("", "localSite,mode\n", "")));
    Files.writeString(config.resolve("cluster.cfg"), """
        maxMemSize=32
        maxConnections=512
        workerNum=4
        newValuePartitionPolicy=add
        preloadModules=plugins::mysql
        lanCluster=0
        """);
    var controllers = members.stream().filter(member -> member.role() == Mode.CONTROLLER).toList();
    for (var member : members) {
      if (member.host().equals(host)) {
        configure(server, member, controllers, controllerSettings);
      }
    }
  }

  private static void configure(Path server, Member member, List<Member> controllers, String controllerSettings)
      throws IOException {
    var config = server.resolve("clusterDemo/config");
    var home = server.resolve("clusterDemo/data").resolve(member.name());
    switch (member.role()) {
      case CONTROLLER -> configureController(config, home, member, controllers.size() > 1, controllerSettings);
      case AGENT -> Files.writeString(config.resolve("agent.cfg"), """
          mode=agent
          localSite=%s
          controllerSite=%s
          sites=%s:agent,%s
          workerNum=4
          maxMemSize=4
          lanCluster=0
          """.formatted(member.site(), controllers.getFirst().site(), member.site(),
          controllers.stream().map(controller -> controller.site() + ":controller").collect(Collectors.joining(","))));
      default -> ScriptFiles.line(home.resolve("storage/CHUNK_METADATA/editlog.0"), member.name());
    }
  }

  /** Without high availability there is no {@code raft}, and the metadata is in the home itself. */
  private static void configureController(Path config, Path home, Member member, boolean highAvailability,
      String settings) throws IOException {
    Files.writeString(config.resolve("controller.cfg"), """
        mode=controller
        localSite=%s
        dfsReplicationFactor=2
        dfsReplicaReliabilityLevel=1
        dataSync=1
        workerNum=4
        maxConnections=512
        maxMemSize=8
        lanCluster=0
        dfsRecoveryWaitTime=30000
        %s""".formatted(member.site(), highAvailability ? "dfsHAMode=Raft\n" : "") + settings);
    if (highAvailability) {
      ScriptFiles.line(home.resolve("raft/raftWAL0"), member.name());
    }
    ScriptFiles.line((highAvailability ? home.resolve("dfsMeta") : home).resolve("DFSMetaLog.0"), member.name());
    ScriptFiles.line(home.resolve("sysmgmt/aclEditlog.meta"), member.name());
  }

  /** The same of a single node. */
  private static void configureSingle(Path server, Member single) throws IOException {
    Files.writeString(server.resolve("dolphindb.cfg"),
        "mode=single\nlocalSite=" + single.site() + "\nmaxMemSize=8\npreloadModules=plugins::mysql\n");
    ScriptFiles.line(server.resolve("local8848/dfsMeta/DFSMetaLog.0"), "single");
    ScriptFiles.line(server.resolve("local8848/storage/CHUNK_METADATA/editlog.0"), "single");
  }

  /** The vendor's package; its entries have no exec bit, as can happen there. */
  static Path pack(Path folder, Release release) throws IOException {
    return zip(folder.resolve(release.archive()), "server/",
        Map.of("dolphindb", program(release), "libDolphinDB.so", release.told(), "web/index.html",
            release.told(), "dolphindb.cfg", "mode=single\n", "dolphindb.lic", "community\n", "clusterDemo/upgrade.sh",
            resource("upgrade.sh"), "startSingle.sh", resource("startSingle.sh")));
  }

  /** Starts a script of the host as an operator would. */
  static void start(Path folder, String script) throws IOException {
    ScriptFiles.run("sh", "-c",
        "cd \"$1\" && exec </dev/null >/dev/null 2>&1 && $(command -v setsid >/dev/null && echo setsid) sh ./\"$2\"",
        "start",
        folder.toString(), script);
  }

  static Path server(Path host) {
    return host.resolve("dolphindb/server");
  }
}
