package dev.upg.tests.library;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Golden;
import dev.upg.Thorough;
import dev.upg.tests.check.Programs;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Module {@code cassandra} in a real shell. {@code nodetool} replays output recorded from two nodes, in some cases with one edit. */
class CassandraTest {
  private static final OnThisMachine MACHINE = new OnThisMachine("""
      playbook "Cassandra"
      use cassandra
      use service
      inventory {
        group host {
          nodes 1; home: path; jmx_port: int = 7199; nodetool: string = "sh nodetool"
          unit: string?; start_command: string?; stop_command: string?; log: path?
        }
      }
      %s
      """);

  @TempDir
  private Path home;

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
      mixed-4.1.7    |                  |            | ""
      mixed-5.0.2    |                  |            | ""
      one-down-5.0.2 |                  |            | host-1 can't reach 127.42.0.1
      drained-4.1.7  |                  |            | host-1 can't reach 127.42.0.2, 127.42.0.1
      mixed-5.0.2    | Live: 2          | Live: 3    | host-1 sees 3 live nodes, but the inventory has 2
      mixed-5.0.2    | Leaving: 0       | Leaving: 1 | host-1 sees 1 of the nodes as leaving
      mixed-5.0.2    | ]\\s+5.0.2: \\[  | ", "       | host-1 sees a schema disagreement among the nodes that run 4.1.7: 127.42.0.2 versus 127.42.0.1
      """)
  void theRingMustBeCompleteAndAgreeOnTheSchema(String recording, String pattern, String replacement, String expected)
      throws IOException {
    var output = Golden.read(Programs.RESOURCES.resolve("stdlib/cassandra/" + recording + ".txt"));
    Files.writeString(home.resolve("output"), pattern == null ? output : output.replaceFirst(pattern, replacement));
    Files.writeString(home.resolve("nodetool"), "cat output");
    assertEquals(List.of(expected), MACHINE.said(home, "say cassandra.ring_findings(host[0], 2).join(\"; \")"));
  }

  @Thorough
  @ParameterizedTest(name = "{0}")
  @CsvSource(delimiter = '|', textBlock = """
      started before the install | sh start; echo $VERSION > installed | 4.1.7 4.1.7 5.0.2 | upgraded
      nothing was installed      | true                                | 4.1.7 4.1.7       | but not version 5.0.2
      """)
  void aNodeIsRestartedOnlyIfStartedBeforeTheInstallation(String name, String install, String starts, String outcome)
      throws IOException {
    Files.copy(Programs.RESOURCES.resolve("stdlib/cassandra/mixed-4.1.7.txt"), home.resolve("output"));
    Files.writeString(home.resolve("nodetool"), """
        case $3 in
          version) echo "ReleaseVersion: $(tail -n 1 starts)" ;;
          statusbinary) echo running ;;
          describecluster) cat output ;;
        esac
        """);
    StandInServer.install(home, "4.1.7", "service.CassandraDaemon");
    var machine = new OnThisMachine(
        MACHINE.playbook().replace("start_command: string?", "start_command: string = \"sh start\""));
    var said = machine.said(home, """
        cassandra.process(host[0]).start()
        cassandra.upgrade(host + host, host[0], service.Release(version: version("5.0.2"), command: "%s"), limit: 1m)
        say "upgraded"
        """.formatted(install));
    assertTrue(said.getLast().contains(outcome), said::toString);
    assertEquals(starts, StandInServer.starts(home));
  }

  @Test
  void aNewSeriesRequiresItsConfigurationAndAListedVersion() throws IOException {
    Files.writeString(home.resolve("nodetool"), "echo ReleaseVersion: 4.1.7");
    Files.createFile(Files.createDirectory(home.resolve("conf-5.0.2")).resolve("cassandra.yaml"));
    assertEquals(List.of("", "", "host-1: lacks " + home + "/conf-5.0.3/cassandra.yaml",
        "upg knows the upgrade and downgrade paths of Cassandra up to 5.0, not those of 6.0"),
        MACHINE.said(home,
            """
                foreach target in ["4.1.8", "5.0.2", "5.0.3", "6.0"] {
                  say cassandra.version_findings(host[0], service.Release(version: target.version(), archive: "a.tgz")).join("; ").before(". ")
                }
                """));
  }
}
