package dev.upg.tests.library;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Executable;
import dev.upg.Golden;
import dev.upg.Thorough;
import dev.upg.tests.check.Programs;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/** Module {@code kafka} in a real shell. The admin tools replay output recorded from Kafka. */
class KafkaTest {
  private static final OnThisMachine MACHINE = new OnThisMachine(
      """
          playbook "Kafka"
          use kafka
          inventory {
            group host {
              nodes 1; home: path; port: int = 9092; address: string?; config: path = "server.properties"; client_config: path?
              unit: string?; start_command: string?; stop_command: string?; log: path?
            }
          }
          fun of(node: kafka.Server, ids: string) -> kafka.Cluster {
            return kafka.Cluster(members: ids.words().map(id -> kafka.Member(node: node, id: id, roles: ["broker", "controller"])))
          }
          let via = host[0]
          %s
          """);
  private static final String UNREADY = "say of(via, \"1 2 3\").unready(via).join(\"; \")";

  @TempDir
  private Path home;

  @BeforeEach
  void installTheOtherTools() throws IOException {
    tool("log-dirs", "");
    tool("configs", "echo '  min.insync.replicas=2 sensitive=false synonyms={}'");
  }

  private String run(String statements) throws IOException {
    return String.join("\n", MACHINE.said(home, statements));
  }

  private void tool(String name, String script) throws IOException {
    var file = Files.createDirectories(home.resolve("bin")).resolve("kafka-" + name + ".sh");
    Executable.make(Files.writeString(file, "#!/bin/sh\n" + script));
  }

  private static String replay(String name) {
    return "printf %s '" + Golden.read(Programs.RESOURCES.resolve("stdlib/kafka/" + name + ".txt")) + "'";
  }

  private static void assertContains(String expected, String actual) {
    assertTrue(actual.contains(expected), actual);
  }

  @Test
  void partitionsWithoutASpareReplicaBlockARestart() throws IOException {
    tool("topics", replay("one-down-4.1.0"));
    assertEquals("partition ledger-0 and 3 more are under-replicated (out of sync: broker 3)", run(UNREADY));
    tool("topics", replay("at-min-isr-3.9.1"));
    assertContains("host-1 was not stopped: partition thin-0 is at or below min.insync.replicas",
        run("of(via, \"1 2 3\").stop(via, 1ms)"));
  }

  @Test
  void aToolThatFailsBlocksARestart() throws IOException {
    tool("topics", "echo broken >&2; exit 1");
    assertEquals("kafka-topics.sh failed on host-1: broken", run(UNREADY));
    tool("topics", "");
    tool("metadata-quorum", "echo broken >&2; exit 1");
    assertEquals("kafka-metadata-quorum.sh failed on host-1: broken", run(UNREADY));
  }

  @Test
  void everyServerMustBeInTheInventoryAndCaughtUp() throws IOException {
    tool("topics", "");
    tool("metadata-quorum", replay("answers/quorum-3.9.1"));
    assertEquals("\nfalse true\nthe server with node.id 3 is not in the inventory: add it", run(UNREADY + """

        say "${of(via, "1").leads(via)} ${of(via, "2").leads(via)}"
        say of(via, "1 2").unready(via).join("; ")
        """));
    tool("metadata-quorum", replay("answers/quorum-one-down-4.1.0"));
    assertEquals("host-1 has not caught up with the metadata log", run(UNREADY));
  }

  /** The server is a shell with the jar in its arguments, and the test owns its port. */
  @Thorough
  @ParameterizedTest(name = "{0}")
  @CsvSource(delimiter = '|', textBlock = """
      started before the install | sh start; echo $VERSION > installed | 3.9.1 3.9.1 4.1.0 | upgraded
      nothing was installed      | true                                | 3.9.1 3.9.1       | but not version 4.1.0
      """)
  void aServerIsRestartedOnlyIfStartedBeforeTheInstallation(String name, String install, String starts, String outcome)
      throws IOException {
    tool("topics", "");
    tool("metadata-quorum", replay("answers/quorum-3.9.1"));
    StandInServer.install(home, "3.9.1", "libs/kafka_2.13-$(cat installed).jar kafka.Kafka");
    try (var port = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"))) {
      var machine = new OnThisMachine(MACHINE.playbook().replace("9092", String.valueOf(port.getLocalPort()))
          .replace("use kafka", "use kafka\nuse service").replace("address: string?", "address: string = \"127.0.0.1\"")
          .replace("start_command: string?", "start_command: string = \"sh start\""));
      assertContains(outcome, machine.said(home, """
          kafka.process(via).start()
          of(via, "1 2 3").upgrade(via, service.Release(version: version("4.1.0"), command: "%s"), limit: 1m)
          say "upgraded"
          """.formatted(install)).getLast());
    }
    assertEquals(starts, StandInServer.starts(home));
  }

  @Test
  void finalizingKeepsAStaticQuorum() throws IOException {
    tool("features", """
        shift 2
        case $1 in
          describe) %s | if [ -f sent ]; then sed s/3.9-IV0/4.1-IV1/; else cat; fi ;;
          version-mapping) %s ;;
          *) echo "$@" > sent ;;
        esac
        """.formatted(replay("features-4.1.0"), replay("version-mapping-4.1.0")));
    assertEquals(
        "min.insync.replicas=2 is now a cluster-wide dynamic setting: from now on, change it with kafka-configs.sh",
        run("of(via, \"1\").finalize(via, version(\"4.1.0\"))"));
    assertEquals("upgrade --feature metadata.version=27 --feature transaction.version=2 --feature group.version=1"
        + " --feature eligible.leader.replicas.version=1\n", Files.readString(home.resolve("sent")));
  }

  @Test
  void idAndRolesComeFromTheConfiguration() throws IOException {
    var statements = "let member = kafka.cluster(host).members[0]\nsay member.id + member.roles.join(\"+\")";
    Files.writeString(home.resolve("server.properties"),
        " node.id = 7\r\n#node.id=1\r\nprocess.roles: broker, controller\r\n");
    assertEquals("7broker+controller", run(statements));
    Files.writeString(home.resolve("server.properties"), "broker.id=1\n");
    assertContains("migrate from ZooKeeper to KRaft first", run(statements));
  }

  private String merge(byte[] changes) throws IOException {
    return run("kafka.merge_settings(via, \"" + Files.write(home.resolve("changes"), changes) + "\", \"backup\")");
  }

  @Test
  void mergingChangesOnlyTheNamedSettingsAndCanBeRepeated() throws IOException {
    var before = "# caf\u00e9 \\\na.b : 1,\\\r\n  2\r\na.bc=x \\\n  a.b=y\na.b=3\nlast=1";
    var file = Files.writeString(home.resolve("linked"), before, ISO_8859_1);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    Files.createSymbolicLink(home.resolve("server.properties"), file);
    for (int i = 0; i < 2; i++) {
      assertEquals("", merge("\ufeff# why\r\na.b=$(x) & '\\1'\r\n\r\nnew=a,b".getBytes(UTF_8)));
      assertEquals("# caf\u00e9 \\\na.b=$(x) & '\\1'\na.bc=x \\\n  a.b=y\nlast=1\nnew=a,b\n",
          Files.readString(file, ISO_8859_1));
      assertEquals(before, Files.readString(home.resolve("backup"), ISO_8859_1));
    }
    assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
  }

  @Test
  void badChangesLeaveTheFileAlone() throws IOException {
    var file = Files.writeString(home.resolve("server.properties"), "a=1\n");
    assertContains("`changes` line 2: expected key=value", merge("a=2\nb=1,\\\n2".getBytes(UTF_8)));
    assertContains("`changes` line 1: expected key=value", merge("a=2\n".getBytes(UTF_16)));
    assertContains("`changes` must not set node.id", merge("node.id=1".getBytes(UTF_8)));
    assertContains("`changes` has no settings", merge(new byte[0]));
    assertEquals("a=1\n", Files.readString(file));
  }
}
