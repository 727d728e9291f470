package dev.upg.tests.endtoend;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Edit;
import dev.upg.Gate;
import dev.upg.cases.ListJournal;
import dev.upg.clusters.dolphindb.DolphindbLayout;
import dev.upg.clusters.dolphindb.DolphindbPractice;
import dev.upg.clusters.openmldb.OpenmldbLayout;
import dev.upg.clusters.openmldb.OpenmldbPractice;
import dev.upg.clusters.pegasus.PegasusLayout;
import dev.upg.clusters.pegasus.PegasusPractice;
import dev.upg.practice.PracticeCluster;
import dev.upg.practice.PracticeOptions;
import dev.upg.practice.PracticeShape;
import dev.upg.run.clock.Clock;
import dev.upg.run.event.RunEvent.Outcome;
import dev.upg.run.state.Recording;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * {@code hosts/patch} on the models whose hosts have several roles. Their nodes are all this machine, so a copy of the playbook has a stub for the
 * installation and the reboot. Each test fails there first, and then resumes.
 */
@Gate
@Execution(ExecutionMode.CONCURRENT)
final class HostRolesTest {
  private static final Path ROOT = Path.of(System.getProperty("upg.root"));

  /** The nodes whose names end in the same digit are a host. */
  private static final String JOB = """
      let listed = all.on_hosts().where(one -> not one.members.is_empty())
      let hosts = listed.flat_map(one -> one.members).group_by(member -> member.node.name.after("-")).values()
        .map(same -> host.Host(same[0].node, same.map(member -> member.node.name).distinct(), same, none, []))
      let job = host.Job(hosts, listed, host.Options("none", "always"), pace)
      require listed.all(one -> one.problems.is_empty() and one.findings.is_empty()) else "not healthy"
      """;

  /** It makes the checks that precede a reboot, and fails until a file exists. */
  private static final String STUB = """
      let found = _obstacles(all, turn) + obstacles()
      require found.is_empty() else found.join("; ")
      require not turn.host.members.flat_map(member -> member.parts).any(part -> part.running()) else "a server runs"
      require (probe turn.host.node accept [0, 1] timeout 10s "test -e REPAIRED").code == 0 else "the installation failed"
      turn.host.members[0].server.remember("boot before the reboot", "an earlier one")
      """;

  private final Clock clock = Clock.leaping();
  private final PracticeOptions options = new PracticeOptions(clock, List.of(), PracticeShape.USUAL);
  private final ListJournal journal = new ListJournal();

  @TempDir
  Path folder;

  @Test
  void pegasusWithTheMetaLeaderAReplicaServerAndTheCollector() throws IOException {
    try (var cluster = new PegasusPractice(PegasusLayout.of(PracticeShape.USUAL), options)) {
      editInventory(cluster, "\\[(meta|replica|collector)", "[pegasus_$1");
      var settings = Map.<String, Object>of("pegasus.tools", cluster.parameters().get("tools"));
      var before = cluster.snapshot().leader().orElseThrow();

      failThenResume(cluster, settings, () -> {
        assertTrue(cluster.snapshot().nodes().stream().allMatch(node -> node.running()));
        assertEquals(before.settings(), cluster.snapshot().leader().orElseThrow().settings());
      }, "meta-1", "replica-1", "collector-1");

      var after = cluster.snapshot();
      assertTrue(after.healthy());
      assertEquals(Set.of(), after.stoppedWithReplicas());
      assertEquals(2, after.fewestReplicas());
      assertNotEquals(before.name(), after.leader().orElseThrow().name());
      assertEquals(before.settings(), after.leader().orElseThrow().settings());
    }
  }

  @Test
  void openmldbWithTheNameserverLeaderAndEveryOtherComponent() throws Exception {
    var sharedHome = new PracticeOptions(clock, List.of("shared-home"), PracticeShape.USUAL);
    try (var cluster = new OpenmldbPractice(OpenmldbLayout.of(PracticeShape.USUAL), sharedHome)) {
      editInventory(cluster, "\\[(nameserver|tablet|apiserver|taskmanager)", "[openmldb_$1");
      editInventory(cluster, " endpoint=\\S+", "");
      editInventory(cluster, "(?m)^(apiserver-1|taskmanager-1) ", "nameserver-2 ");
      var control = cluster.control();
      control.crash("nameserver-1");
      clock.sleep(Duration.ofSeconds(15));
      control.start(List.of("nameserver-1"));
      var before = cluster.snapshot();

      failThenResume(cluster, Map.of(),
          () -> assertTrue(cluster.state().servers().stream().allMatch(server -> server.running())), "nameserver-2",
          "tablet-2");

      var after = cluster.snapshot();
      assertNotEquals(before.leader(), after.leader());
      assertEquals(before.leaders(), after.leaders());
      assertEquals(before.replicas(), after.replicas());
      assertEquals(Map.of(), after.lost());
      assertEquals(List.of(), after.diverged());
    }
  }

  @Test
  void dolphindbWithTheLeaderAnAgentAndADataNode() throws IOException {
    try (var cluster = new DolphindbPractice(DolphindbLayout.of(PracticeShape.USUAL), options)) {
      editInventory(cluster, "\\[server", "[dolphindb");
      var leader = cluster.snapshot().node(cluster.snapshot().leader().orElseThrow()).host();

      var run = failThenResume(cluster, Map.of("dolphindb.password", cluster.parameters().get("password")), () -> {
        assertTrue(cluster.snapshot().nodes().stream().allMatch(node -> node.serves()));
        assertEquals(List.of(), cluster.snapshot().suspended());
      }, leader);

      assertTrue(run.said().stream().anyMatch(text -> text.contains("tested on a model only")), run::toString);
      var after = cluster.snapshot();
      assertTrue(after.healthy());
      assertEquals(1, after.mostDown());
      assertEquals(List.of(), after.suspended());
      assertEquals(List.of(), after.missing());
    }
  }

  /** Returns the run that has failed. A model fails when it is closed if either run has done harm. */
  private Upgrade.Result failThenResume(PracticeCluster cluster, Map<String, Object> settings, Runnable afterFailure,
      String... limit) throws IOException {
    var playbook = stubbedPlaybook();
    var failed = run(cluster, playbook, settings, limit);
    assertEquals("the installation failed", failed.failure().title(), failed::toString);
    afterFailure.run();

    Files.createFile(folder.resolve("repaired"));
    var resumed = run(cluster, playbook, settings, limit);
    assertEquals(Outcome.SUCCEEDED, resumed.outcome(), resumed::toString);
    return failed;
  }

  private Upgrade.Result run(PracticeCluster cluster, Path playbook, Map<String, Object> settings, String... limit)
      throws IOException {
    var recording = new Recording(journal, journal.history(), "process-" + journal.entries().size(), false);
    return Upgrade.run(cluster, clock, playbook, settings, event -> false, question -> false, recording, limit);
  }

  private Path stubbedPlaybook() throws IOException {
    var library = ROOT.resolve("stdlib/src/main/resources/upg/clusters");
    var turn = Edit.first(Files.readString(library.resolve("turn.upg")), "(?m)^module clusters\n", "");
    var module = Edit.first(Files.readString(library.resolve("clusters.upg")), "(?m)^module clusters$",
        "module stubbed")
        + Edit.first(turn, "(?m)^ *turn[.]patch[(].*\n",
            STUB.replace("REPAIRED", folder.resolve("repaired").toString()));
    assertFalse(module.contains(".patch("), "nothing may reboot this machine");
    Files.writeString(folder.resolve("stubbed.upg"), module);

    var playbook = Edit.first(Files.readString(ROOT.resolve("playbooks/hosts/patch.upg")), "(?m)^use clusters$",
        "use \"./stubbed.upg\" as clusters");
    playbook = Edit.first(playbook, "(?m)^let job = .*\njob[.]preflight[(][)]\n", JOB);
    playbook = Edit.first(playbook, "(?m)^job[.]conclude[(][)]\n", "");
    return Files.writeString(folder.resolve("patch.upg"), playbook);
  }

  private static void editInventory(PracticeCluster cluster, String regex, String replacement) throws IOException {
    Files.writeString(cluster.inventory(), Edit.all(Files.readString(cluster.inventory()), regex, replacement));
  }
}
