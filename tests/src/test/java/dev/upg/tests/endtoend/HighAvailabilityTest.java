package dev.upg.tests.endtoend;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Thorough;
import dev.upg.clusters.pegasus.model.PegasusSnapshot;
import dev.upg.clusters.pegasus.model.PegasusSnapshot.LeaderState;
import dev.upg.clusters.pegasus.model.PegasusSnapshot.NodeState;
import dev.upg.practice.Measurement;
import dev.upg.run.event.RunEvent;
import dev.upg.run.event.RunEvent.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** One server with {@code high-availability.upg}, then all with {@code upgrade.upg}, then none left to do: three runs on one practice cluster. */
@TestInstance(Lifecycle.PER_CLASS)
@Execution(ExecutionMode.CONCURRENT)
@Order(1)
@Thorough
class HighAvailabilityTest {
  private static final Path RECORDED = Path.of(System.getProperty("upg.root"),
      "tests/src/test/resources/recorded/pegasus-replica-server.txt");

  private Upgrade upgrade;
  private Upgrade.Result limited;
  private PegasusSnapshot afterLimited;
  private Upgrade.Result whole;
  private PegasusSnapshot afterWhole;
  private Upgrade.Result again;
  private PegasusSnapshot afterAgain;
  private Measurement withoutPrimary;
  private Measurement withoutTwoReplicas;

  @BeforeAll
  void runs() throws IOException {
    upgrade = new Upgrade();
    limited = upgrade.run(Map.of(), "replica-2");
    afterLimited = upgrade.now();
    whole = upgrade.run(Upgrade.UPGRADE, Map.of());
    afterWhole = upgrade.now();
    withoutPrimary = upgrade.measured("without-primary");
    withoutTwoReplicas = upgrade.measured("without-two-replicas");
    again = upgrade.run(Upgrade.UPGRADE, Map.of());
    afterAgain = upgrade.now();
  }

  @AfterAll
  void end() {
    upgrade.close();
  }

  @Test
  void limitedToOneServerOnlyThatOneIsUpgraded() {
    assertEquals(Outcome.SUCCEEDED, limited.outcome(), limited::toString);
    assertEquals(List.of("replica-2"), limited.nodes());
    assertEquals("2.5.0", afterLimited.node("replica-2").version());
    assertEquals(8, afterLimited.nodes().stream().filter(node -> node.version().equals("2.4.0")).count());
    assertEquals(8, afterLimited.nodes().stream().filter(node -> node.starts() == 1).count());
    assertEquals(settings(upgrade.before()), settings(afterLimited));
  }

  /**
   * On a real cluster, from 2.4.0 to 2.5.0, each of the five replica servers had these requests and answers. Not compared: the shell's banner, and
   * how often a request was made.
   */
  @Test
  void tellsAndHearsWhatItDidOnARealCluster() throws IOException {
    assertEquals(Files.readString(RECORDED), AdminTalk.of(limited.events(), "replica-2"));
  }

  @Test
  void everyServerRunsTheNewVersionAndWasRestartedOnce() {
    assertEquals(Outcome.SUCCEEDED, whole.outcome(), whole::toString);
    for (var node : afterWhole.nodes()) {
      assertEquals("2.5.0", node.version(), node::toString);
      assertEquals(2, node.starts(), node::toString);
      assertTrue(node.running() && node.alive(), node::toString);
    }
    assertTrue(afterWhole.healthy());
  }

  @Test
  void whatMustNotHappenNeverDid() {
    assertEquals(1, afterWhole.mostDown());
    assertEquals(Set.of(), afterWhole.stoppedWithPrimaries());
    assertEquals(Set.of(), afterWhole.stoppedWithReplicas());
    assertEquals(2, afterWhole.fewestReplicas());
  }

  /** The practice cluster has the times of a real one, whose database needs about 40 s. */
  @Test
  void aReplicaServerTakesLittleLongerThanItsDatabaseNeeds() {
    var waited = whole.waited().entrySet().stream().filter(node -> node.getKey().startsWith("replica-")).toList();
    assertEquals(4, waited.size());
    assertEquals(List.of(),
        waited.stream().filter(node -> node.getValue().compareTo(Duration.ofSeconds(60)) > 0).toList());
  }

  @Test
  void anUpgradeUploadsToAllServersBeforeTheFirstTurn() {
    assertEquals(List.of("replica-2 during replica-2"), uploads(limited));
    assertEquals(List.of("replica-1 during no turn", "replica-3 during no turn", "replica-4 during no turn",
        "replica-5 during no turn"), uploads(whole));
  }

  private static List<String> uploads(Upgrade.Result run) {
    var uploads = new ArrayList<String>();
    var current = "no turn";
    for (var event : run.events()) {
      if (event instanceof RunEvent.NodeStarted started) {
        current = started.node();
      } else if (event instanceof RunEvent.CommandStarted command && command.text().startsWith("# send pegasus-server")
          && command.node().startsWith("replica-")) {
        uploads.add(command.node() + " during " + current);
      }
    }
    return uploads;
  }

  /** The banner names a file with the shell's process id. */
  @Test
  void oneAdminShellServesManyQueries() {
    var queries = limited.events().stream().filter(RunEvent.CommandOutput.class::isInstance)
        .map(event -> ((RunEvent.CommandOutput) event).line()).filter(line -> line.startsWith("The config file is"))
        .collect(Collectors.groupingBy(line -> line, Collectors.counting()));
    assertTrue(Collections.max(queries.values()) >= 10, queries::toString);
  }

  @Test
  void noPartitionIsMissedLongerThanItsPrimaryTakesToMove() {
    var drained = upgrade.before().nodes().stream().mapToInt(NodeState::primaries).sum();
    assertEquals(16, drained);
    var missed = withoutPrimary.total();
    assertTrue(missed.compareTo(Duration.ofSeconds(drained)) <= 0, withoutPrimary::toString);
    assertEquals(Map.of(), withoutTwoReplicas.parts());
  }

  @Test
  void goesFromReplicaServersOverMetaServersToTheCollectorAndTakesTheLeaderLast() {
    var leader = upgrade.before().leader().orElseThrow().name();
    var metas = Stream.of("meta-1", "meta-2", "meta-3").filter(name -> !name.equals(leader));
    assertEquals(
        Stream
            .of(Stream.of("replica-1", "replica-3", "replica-4", "replica-5"), metas, Stream.of(leader, "collector-1"))
            .flatMap(names -> names).toList(),
        whole.nodes());
  }

  @Test
  void settingsAreAsTheyWereBefore() {
    assertEquals(settings(upgrade.before()), settings(afterWhole));
    assertEquals(
        List.of("cluster.restart_window(timing.assign_delay, rollout.limit)", "cluster.add_secondary_limit(100)"),
        whole.putBack().subList(3, 5));
    assertEquals("cluster.meta_level(\"steady\")", whole.putBack().getLast());
    assertEquals(6, whole.putBack().size());
  }

  @Test
  void runAgainItRestartsNothing() {
    assertEquals(Outcome.SUCCEEDED, again.outcome(), again::toString);
    assertEquals(List.of(), again.nodes());
    assertEquals(starts(afterWhole), starts(afterAgain));
    assertEquals(settings(afterWhole), settings(afterAgain));
    assertFalse(again.changes().stream().anyMatch(command -> command.contains("kill ")), again.changes()::toString);
  }

  private static List<Integer> starts(PegasusSnapshot snapshot) {
    return snapshot.nodes().stream().map(NodeState::starts).toList();
  }

  /** All that a run may change, whoever leads. */
  static List<Object> settings(PegasusSnapshot snapshot) {
    LeaderState leader = snapshot.leader().orElseThrow();
    return List.of(leader.level(), leader.assignDelayMs(), leader.addSecondaryMax(), leader.flowControl(),
        leader.blackList());
  }
}
