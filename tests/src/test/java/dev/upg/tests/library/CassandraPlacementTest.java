package dev.upg.tests.library;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Golden;
import dev.upg.run.builtin.Natives;
import dev.upg.tests.check.Programs;
import dev.upg.transport.ssh.MachineConnector;
import dev.upg.transport.ssh.SshOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which nodes may be down together. nodetool replays what a ring of c1 to c6 with one token each and three replicas printed. */
class CassandraPlacementTest {
  private static final String PLAYBOOK = """
      playbook "Cassandra"
      use cassandra
      use service
      inventory { group all: cassandra.Server { nodes 6; jmx_port: int = 7199; nodetool: string = "sh nodetool" } }
      let status = (probe all[0] in all[0].home "cat status").stdout
      let before = all.map(node -> service.Setting(node.name, "host_id", status.find("152\\\\.${node.name.after("c")} .*%% +(\\\\S+)") ?? ""))
      let rollout = service.Rollout(service.Release(version("5.0.2")), limit: 1s, at_once: 2)
      %s
      """;
  private static final String FREE_OF_C1 = """
      let shares = cassandra.shares(all, rollout, before, ["system_traces", "system_distributed"])
      say "${all.where(other -> not shares.of(other).any(range -> range in shares.of(all[0]))).map(other -> other.name)}"
      """;

  @TempDir
  private Path home;

  @BeforeEach
  void install() throws IOException {
    for (var command : List.of("status", "describecluster", "describering")) {
      Files.writeString(home.resolve(command),
          Golden.read(Programs.RESOURCES.resolve("stdlib/cassandra/" + command + "-six-4.1.7.txt")));
    }
    Files.writeString(home.resolve("nodetool"), "echo \"$3 $5\" >> calls; cat \"$3\"");
    Files.writeString(home.resolve("describecluster"),
        Files.readString(home.resolve("describecluster")).replaceFirst("\tsystem_auth .*\n", ""));
  }

  @Test
  void onlyTheOppositeNodeSharesNoRange() throws IOException {
    assertEquals("keyspace practice has two replicas in rack rack1\n[c4]", run(FREE_OF_C1));
    assertEquals(List.of("status ", "describecluster ", "describering practice"),
        Files.readAllLines(home.resolve("calls")));
  }

  @Test
  void replicasInTwoDatacentersGoTogetherOnlyIfQuorumCanSpareBoth() throws IOException {
    edit(ring -> ring.replaceAll("(\\.[246], datacenter:)datacenter1", "$1east"));
    assertEquals("[c4]", run(FREE_OF_C1).lines().toList().getLast());
    spreadOneRangeOverTwoDatacenters();
    assertEquals("[c2, c4, c6]", run(FREE_OF_C1));
  }

  @Test
  void outputWithoutRangesIsNoEmptyMap() throws IOException {
    edit(ring -> "error: There is no ring for the keyspace\n");
    assertTrue(run(FREE_OF_C1).contains("A command failed on `c1`"));
  }

  @Test
  void theChecksAroundARestartAskOnlyTheNodesThatShareARange() throws IOException {
    assertEquals("c1 c2 c3 c5 c6", askedAboutC1());
  }

  @Test
  void replicasInAnotherDatacenterAreAskedToo() throws IOException {
    spreadOneRangeOverTwoDatacenters();
    assertEquals("c1 c2 c3 c4 c5 c6", askedAboutC1());
  }

  @Test
  void withoutRangesAllNodesAreAsked() throws IOException {
    edit(ring -> "error: There is no ring for the keyspace\n");
    assertEquals("c1 c2 c3 c4 c5 c6", askedAboutC1());
  }

  /** c6 shares a range with c1, but none with c3. */
  @Test
  void afterAStopTheViewsOfItsReplicasAreTakenBeforeTheNextStop() throws IOException {
    StandInServer.install(home, "4.1.7", "service.CassandraDaemon");
    Files.writeString(home.resolve("nodetool"),
        "case $3 in version) echo ReleaseVersion: 4.1.7 ;; describecluster) echo \"c$2\" >> asked; cat \"$3\" ;; drain) ;; *) cat \"$3\" ;; esac");
    var said = run("""
        action report(title: string) {
          let asked = remote all[0] in all[0].home "sort asked; rm asked"
          say "${title}: ${asked.lines.join(" ")}"
        }
        let serial = rollout.with(at_once: 1, limit: 30s)
        let _ = cassandra.shares(all, serial, before, ["system_traces", "system_distributed"])
        let process = cassandra.process(all[0])
        let server = process.with(start_command: "sh start")
        server.start()
        cassandra.stop(all, all[0], 30s)
        server.start()
        report("before")
        say "${cassandra.unrecovered(all, all[0], serial)}"
        report("after the start")
        cassandra.last_check(all, all[2], serial)
        report("next stop")
        cassandra.last_check(all, all[2], serial)
        report("once more")
        """);
    assertEquals(List.of("[]", "after the start: c1", "next stop: c1 c2 c3 c4 c5 c6", "once more: c1 c2 c3 c4 c5"),
        said.lines().dropWhile(line -> !line.equals("[]")).filter(line -> !line.contains("cassandra.yaml")).toList(),
        said);
  }

  /** The nodes whose view counts after a start of c1, one node at a time. Each has its number as `jmx_port`. */
  private String askedAboutC1() throws IOException {
    StandInServer.install(home, "4.1.7", "service.CassandraDaemon");
    Files.writeString(home.resolve("nodetool"),
        "case $3 in version) echo ReleaseVersion: 4.1.7 ;; *) echo \"c$2\" >> asked; cat \"$3\" ;; esac");
    var said = run("""
        let _ = cassandra.shares(all, rollout.with(at_once: 1), before, ["system_traces", "system_distributed"])
        let server = cassandra.process(all[0])
        server.with(start_command: "sh start && rm asked").start()
        say "${cassandra.unrecovered(all, all[0], rollout)}"
        """);
    assertTrue(said.endsWith("[]"), said);
    return String.join(" ", Files.readAllLines(home.resolve("asked")).stream().sorted().toList());
  }

  private void spreadOneRangeOverTwoDatacenters() throws IOException {
    var everyNode = new StringBuilder("\tTokenRange(start_token:0, end_token:0, endpoint_details:[");
    for (int i = 1; i <= 6; i++) {
      everyNode.append("EndpointDetails(host:127.183.152.%d, datacenter:dc%d, rack:r%d), ".formatted(i, i % 2, i));
    }
    edit(ring -> everyNode + "])\n");
  }

  private void edit(UnaryOperator<String> change) throws IOException {
    Files.writeString(home.resolve("describering"), change.apply(Files.readString(home.resolve("describering"))));
  }

  /** Returns what the statements say, or how they fail. */
  private String run(String statements) throws IOException {
    var inventory = Files.writeString(home.resolve("hosts.ini"),
        IntStream.rangeClosed(1, 6)
            .mapToObj(i -> "c%d ansible_connection=local jmx_port=%d home=%s\n".formatted(i, i, home))
            .collect(Collectors.joining("", "[all]\n", "")));
    var program = new LibraryCase(inventory, PLAYBOOK).program(statements, statements);
    try (var connector = new MachineConnector(SshOptions.ofUser())) {
      var told = LibraryCase.run(LibraryCase.bind(program, inventory, Map.of()), Natives.all(), connector,
          new LeapingClock());
      return String.join("\n", told.failed().isEmpty() ? told.said() : told.failed());
    }
  }
}
