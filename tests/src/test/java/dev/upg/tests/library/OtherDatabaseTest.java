package dev.upg.tests.library;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.upg.Gate;
import dev.upg.clusters.script.ScriptFiles;
import dev.upg.run.builtin.Natives;
import dev.upg.run.clock.Clock;
import dev.upg.transport.host.Connector;
import dev.upg.transport.ssh.MachineConnector;
import dev.upg.transport.ssh.SshOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What keeps {@code update_os} from rebooting a host. The servers are shells with the name and the arguments of the real programs. */
@Gate
final class OtherDatabaseTest {
  private static final String PLAYBOOK = """
      playbook "Reboot"
      use service
      inventory { group members from "etcd_main" { nodes 1; home: path } }
      let server = service.Service(node: members[0], name: "etcd", home: members[0].home, programs: ["etcd"])
      let release = service.Release(version("1.0"), update_os: true)
      %s
      """;
  private static final String CHECK = "foreach finding in service.check_reboots([server], release) { say finding.text }";

  @TempDir
  private Path root;
  private final List<Process> processes = new ArrayList<>();

  @BeforeEach
  void startOwnServer() throws IOException {
    assumeTrue("root".equals(System.getProperty("user.name")), "the search needs root");
    start("own/etcd");
  }

  @AfterEach
  void stopServers() {
    processes.forEach(Process::destroyForcibly);
  }

  @Test
  void ownServersAndClientsAreNoFinding() throws IOException {
    start("a/etcdctl", "watch");
    start("a/tail", "-f", "etcd.log");
    start("a/java", "org.apache.zookeeper.ZooKeeperMain");
    start("a/openmldb", "--role=sql_client");
    start("a/python3", "/usr/bin/patronictl");
    assertEquals(List.of(),
        check(
            "[etcd:children]\netcd_main\n[KafkaConnect]\nh\n[server]\nh\n[replica]\nh\n[redis]\nfar ansible_port=2\n"));
  }

  @Test
  void eachKnownServerIsFound() throws IOException {
    for (var program : List.of("dolphindb", "etcd", "mariadbd", "mongod", "mysqld", "openmldb", "pegasus_server",
        "valkey-server")) {
      start("other/" + program);
    }
    for (var main : List.of("org.apache.cassandra.service.CassandraDaemon", "org.elasticsearch.bootstrap.Elasticsearch",
        "kafka.Kafka",
        "org.opensearch.bootstrap.OpenSearch", "org.apache.zookeeper.server.quorum.QuorumPeerMain")) {
      start(main + "/java", main);
    }
    start("other/beam.smp", "-s", "rabbit", "boot");
    start("other/postgres");
    assertEquals(
        List.of("Cassandra", "DolphinDB", "Elasticsearch", "Kafka", "MariaDB or Galera", "MongoDB", "MySQL", "OpenMLDB",
            "OpenSearch",
            "Pegasus", "PostgreSQL or Patroni", "RabbitMQ", "Redis or Valkey", "ZooKeeper", "another server of etcd"),
        check("").stream().map(text -> text.replaceAll("a reboot would also stop |, which .*", "")).sorted().toList());
  }

  @Test
  void theInventoryShowsServersThatAreDown() throws IOException {
    var found = check("""
        [cache]
        h
        [redis:children]
        cache
        [ZookeeperHosts]
        zk-1 ansible_connection=local
        [etcd_old]
        old ansible_connection=local
        """);
    assertEquals(List.of("`etcd_old` as old", "`redis`", "`ZookeeperHosts` as zk-1"),
        found.stream().map(text -> text.replaceAll(".* has the host in ", "")).toList());
  }

  @Test
  void aServerThatStartsAfterThePreflightKeepsTheNodeUp() throws IOException {
    assertEquals(List.of(), check(""));
    start("other/mongod");
    var failure = play("", "server.require_safe_reboot(release, \"h was not rebooted\")", UnaryOperator.identity())
        .toString();
    assertTrue(failure.contains("h was not rebooted") && failure.contains("MongoDB"), failure);
  }

  @Test
  void hiddenProcessesAreNoAnswer() throws IOException {
    var failure = play("", CHECK, real -> new PreludeConnector(real, "xargs() { return 2; }\n", "cd() {")).toString();
    assertTrue(failure.contains("can't see all processes on h"), failure);
  }

  private void start(String name, String... arguments) throws IOException {
    var program = root.resolve(name);
    Files.createDirectories(program.getParent());
    ScriptFiles.run("cp", "/bin/sh", program.toString());
    var command = new ArrayList<>(List.of(program.toString(), "-c", "read -r line", "sh"));
    command.addAll(List.of(arguments));
    processes.add(new ProcessBuilder(command).directory(program.getParent().toFile()).start());
  }

  private List<String> check(String groups) throws IOException {
    return play(groups, CHECK, UnaryOperator.identity());
  }

  private List<String> play(String groups, String statements, UnaryOperator<Connector> wrapper) throws IOException {
    var inventory = Files.writeString(root.resolve("hosts.ini"),
        "[etcd_main]\nh ansible_connection=local home=" + root.resolve("own") + "\n" + groups);
    var program = new LibraryCase(inventory, PLAYBOOK).compile(statements).program().orElseThrow();
    try (var connector = VisibleProcesses.below(root, wrapper.apply(new MachineConnector(SshOptions.ofUser())))) {
      var outcome = LibraryCase.run(LibraryCase.bind(program, inventory, Map.of()), Natives.all(), connector,
          Clock.leaping());
      return outcome.failed().isEmpty() ? outcome.said() : outcome.failed();
    }
  }
}
