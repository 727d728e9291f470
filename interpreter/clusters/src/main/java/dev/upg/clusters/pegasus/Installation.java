package dev.upg.clusters.pegasus;

import dev.upg.clusters.pegasus.model.Role;
import dev.upg.clusters.pegasus.model.ServerVersion;
import dev.upg.clusters.script.ScriptFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Writes what a Pegasus package installs.
 *
 * Each as the configuration has it.
 */
record Installation(String metaServers, String zookeeperHosts) {
  static Path home(Path host) {
    return host.resolve("pegasus");
  }

  /** Where the admin shell lies; it stays at its version while the servers are upgraded. */
  static Path tools(Path host) {
    return host.resolve("pegasus-tools");
  }

  /** The tools and the server of one version. */
  void write(Path home, ServerVersion version) throws IOException {
    var bin = Files.createDirectories(home.resolve("bin"));
    ScriptFiles.executable(home.resolve("run.sh"), resource("run.sh"));
    ScriptFiles.executable(bin.resolve("pegasus_server"),
        resource("pegasus_server").replace("@VERSION@", version.number()).replace("@COMMIT@", version.commit()));
    Files.writeString(bin.resolve("config.ini"),
        resource("config.ini").replace("@METAS@", metaServers).replace("@ZOOKEEPER@", zookeeperHosts));
    Files.writeString(home.resolve("VERSION"), version.number() + " " + version.commit() + "\n");
  }

  /** Gives the node's own port to the configuration: a practice server listens on none, so that tells which server it is. */
  static void writePort(Path home, PegasusLayout.Node node) throws IOException {
    var config = home.resolve("bin").resolve("config.ini");
    Files.writeString(config, Files.readString(config).replaceAll(
        "(\\[apps\\." + node.role().word() + "]\nports = )\\d+", "$1" + node.address().port()));
  }

  /** Whether the files there are those of this version; while they are swapped they are of none. */
  static boolean isOf(Path home, ServerVersion version) {
    try {
      return Files.readString(home.resolve("VERSION")).startsWith(version.number() + " ");
    } catch (IOException e) {
      return false;
    }
  }

  /** Packs one version as {@code pack_server} names it, with a folder of that name at the top of the archive. */
  Path pack(Path packages, ServerVersion version) throws IOException {
    var name = "pegasus-server-" + version.number() + "-" + version.commit().substring(0, 12) + "-glibc2.17-release";
    write(packages.resolve(name), version);
    return ScriptFiles.tar(packages.resolve(name), ".tar.gz");
  }

  /** Starts the server that is installed in {@code home}, detached, as `run.sh start` does. */
  static void start(Path home, Role role) throws IOException {
    ScriptFiles.run("sh", "-c", "cd \"$1/bin\" && exec >>\"$2\" 2>&1 </dev/null\n"
        + "nohup $(command -v setsid >/dev/null && echo setsid) \"$1/bin/pegasus_server\" config.ini -app_list \"$3\" &",
        "start", home.toString(), home.resolveSibling(role.word() + ".log").toString(), role.word());
  }

  private static String resource(String name) {
    return ScriptFiles.resource("pegasus/" + name);
  }
}
