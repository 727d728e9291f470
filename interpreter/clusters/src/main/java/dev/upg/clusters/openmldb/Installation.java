package dev.upg.clusters.openmldb;

import dev.upg.clusters.host.SshHosts;
import dev.upg.clusters.hosted.ActiveFaults;
import dev.upg.clusters.openmldb.OpenmldbLayout.Place;
import dev.upg.clusters.openmldb.model.Build;
import dev.upg.clusters.openmldb.model.Component;
import dev.upg.clusters.openmldb.model.Role;
import dev.upg.clusters.script.ScriptFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/**
 * Writes what OpenMLDB's package has, and the settings of the components.
 *
 * @param zookeeper {@code HOST:PORT}
 */
record Installation(SshHosts hosts, String zookeeper, ActiveFaults faults) {
  /** Above what Linux gives. */
  private static final String LONG_GONE = "4194305";
  private static final List<String> PROGRAMS = List.of("bin/openmldb", "bin/start.sh", "bin/mon",
      "tools/openmldb_ops.py", "tools/openmldb_ops.sh", "taskmanager/bin/taskmanager.sh");

  private Path host(Place place) {
    return hosts.host(place.host()).folder();
  }

  /** A component's work directory. */
  Path home(Place place) {
    boolean own = place.role() == Role.TABLET || !faults.has(Fault.SHARED_HOME);
    return host(place).resolve("openmldb").resolve((own ? place.role() : Role.NAMESERVER).word());
  }

  /** The Spark distribution of a host. */
  static Path spark(Path host) {
    return host.resolve("openmldb").resolve("spark");
  }

  /** A release's files. */
  private static void unpack(Path home, Build build) throws IOException {
    for (var program : PROGRAMS) {
      var text = ScriptFiles.resource("openmldb/" + Path.of(program).getFileName());
      ScriptFiles.executable(home.resolve(program), text.replace("@VERSION@", build.toString()));
    }
    ScriptFiles.line(home.resolve("taskmanager/lib/openmldb-taskmanager-" + build.number() + ".jar"), build.toString());
    for (var empty : List.of("taskmanager/conf", "conf", "udf")) {
      Files.createDirectories(home.resolve(empty));
    }
  }

  private static void writeSpark(Path folder, Build build) throws IOException {
    ScriptFiles.line(folder.resolve("jars/openmldb-batch.version"), build.toString());
  }

  /** A component as it is installed on its host. */
  void install(Component component) throws IOException {
    var place = OpenmldbLayout.place(component.name());
    var host = host(place);
    var home = home(place);
    unpack(home, component.version());
    Files.createDirectories(home.resolve("logs"));
    if (component.role() == Role.TABLET) {
      Files.createDirectories(home.resolve("db"));
    }
    if (component.role() == Role.TASKMANAGER) {
      writeSpark(spark(host), component.version());
      var words = component.endpoint().split(":");
      Files.writeString(home.resolve("conf/taskmanager.properties"), """
          server.host=%s
          server.port=%s
          job.log.path=./logs/
          zookeeper.cluster=%s
          zookeeper.root_path=%s
          spark.home=%s
          spark.master=local[*]
          offline.data.prefix=file:///tmp/openmldb_offline_storage/
          """.formatted(words[0], words[1], zookeeper, OpenmldbLayout.ROOT, spark(host)));
      Files.copy(home.resolve("conf/taskmanager.properties"), home.resolve("taskmanager/conf/taskmanager.properties"));
      ScriptFiles.line(home.resolve("taskmanager/bin/logs/job_1.log"), "a job's log");
      ScriptFiles.line(home.resolve("taskmanager/bin/udf/libcut.so"), "a user's function");
    } else {
      Files.writeString(home.resolve("conf/" + component.role().word() + ".flags"), """
          --endpoint=%s
          --role=%s
          --zk_cluster=%s
          --zk_root_path=%s
          --openmldb_log_dir=./logs
          --log_level=info
          """.formatted(component.endpoint(), component.role().word(), zookeeper, OpenmldbLayout.ROOT)
          + special(component));
    }
    if (component.role() == Role.TABLET) {
      ScriptFiles.line(home.resolve("db/7_0/MANIFEST"), "a table's data");
    }
  }

  private String special(Component component) {
    return switch (component.role()) {
      case NAMESERVER -> """
          --auto_failover=true
          --zk_session_timeout=10000
          --tablet_heartbeat_timeout=60000
          --system_table_replica_num=2
          --enable_distsql=true
          """;
      case TABLET -> """
          --thread_pool_size=24
          --zk_session_timeout=10000
          --max_memory_mb=%d
          --db_root_path=./db
          --recycle_bin_root_path=./recycle
          --hdd_root_path=./db_hdd
          --recycle_bin_hdd_root_path=./recycle_hdd
          --enable_distsql=true
          """.formatted(faults.concerns(Fault.TIGHT_MEMORY, component.name()) ? 1 : 0);
      default -> "";
    };
  }

  /** The package of a release as it is published, and beside it the Spark distribution that belongs to it. */
  static Path pack(Path folder, Build build) throws IOException {
    var content = folder.resolve("openmldb-" + build.number() + "-linux");
    unpack(content, build);
    for (var role : List.of(Role.NAMESERVER, Role.TABLET, Role.APISERVER)) {
      ScriptFiles.line(content.resolve("conf/" + role.word() + ".flags.template"), "--role=" + role.word());
    }
    ScriptFiles.line(content.resolve("conf/taskmanager.properties.template"), "server.port=9902");
    return ScriptFiles.tar(content, ".tar.gz");
  }

  static Path packSpark(Path folder, Build build) throws IOException {
    var content = folder.resolve("spark-3.2.1-bin-openmldbspark");
    writeSpark(content, build);
    return ScriptFiles.tar(content, ".tgz");
  }

  /** Starts a component as {@code start.sh} does, without its waits. */
  void start(Place place, boolean monitored) throws IOException {
    var command = place.role() == Role.TASKMANAGER
        ? "SPARK_HOME='" + spark(host(place)) + "' nohup $s %s./taskmanager/bin/taskmanager.sh"
        : "nohup $s %s./bin/openmldb --flagfile=./conf/" + place.role().word()
            + ".flags --enable_status_service=true";
    var pids = "./bin/" + place.role().word() + ".pid";
    ScriptFiles.run("sh", "-c",
        "cd \"$1\" && exec </dev/null >/dev/null 2>&1; s=$(command -v setsid >/dev/null && echo setsid)\n"
            + command.formatted(monitored ? "./bin/mon " + pids + ".child " : "") + " &\necho $! >" + pids,
        "start",
        home(place).toString());
  }

  /** Leaves pid files as the faults want them. */
  void mislead() throws IOException {
    for (var place : OpenmldbLayout.PLACES) {
      var pids = home(place).resolve("bin/" + place.role().word() + ".pid");
      if (faults.concerns(Fault.STALE_PID, place.name())) {
        Files.writeString(pids, LONG_GONE + "\n");
      }
      if (faults.concerns(Fault.MON_REVIVES, place.name())) {
        Files.move(pids.resolveSibling(pids.getFileName() + ".child"), pids, StandardCopyOption.REPLACE_EXISTING);
      }
    }
  }
}
