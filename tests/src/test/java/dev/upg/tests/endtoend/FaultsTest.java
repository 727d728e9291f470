package dev.upg.tests.endtoend;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Thorough;
import dev.upg.clusters.pegasus.model.PegasusSnapshot;
import dev.upg.practice.PracticeShape;
import dev.upg.run.event.RunEvent;
import dev.upg.run.event.RunEvent.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** What goes wrong in a practice cluster ends the run with the right words, and leaves the settings as they were. */
@Thorough
@TestInstance(Lifecycle.PER_CLASS)
@Execution(ExecutionMode.CONCURRENT)
class FaultsTest {
  private Future<End> neverStarts;
  private Future<End> stuckPartition;
  private Future<End> shellTimeout;
  private Future<End> sshDrop;
  private Future<End> leaderChange;
  private Future<End> oldVersion;
  private Future<End> flaps;
  private Future<End> learningStalls;
  private Future<End> shellWarning;
  private Future<End> zookeeperLost;
  private Future<End> stop;

  private record End(Upgrade.Result run, PegasusSnapshot before, PegasusSnapshot after) {}

  @BeforeAll
  void runs() {
    neverStarts = new OnDemand<>(() -> run("never-starts=replica-2", Map.of()));
    stuckPartition = new OnDemand<>(() -> run("stuck-partition", Map.of("heal_timeout", "5m")));
    shellTimeout = new OnDemand<>(() -> run("shell-timeout=replica-2", Map.of("drain_timeout", "2m")));
    sshDrop = new OnDemand<>(() -> run("ssh-drop=replica-2", Map.of()));
    leaderChange = new OnDemand<>(() -> run("leader-change=replica-2", Map.of()));
    oldVersion = new OnDemand<>(() -> run("old-version=replica-1", Map.of()));
    flaps = new OnDemand<>(() -> run("flaps=replica-1", Map.of("heal_timeout", "5m")));
    learningStalls = new OnDemand<>(() -> run("learning-stalls=replica-1", Map.of("heal_timeout", "5m")));
    shellWarning = new OnDemand<>(() -> run("shell-warning", Map.of(), event -> false, "replica-1"));
    zookeeperLost = new OnDemand<>(() -> run("zookeeper-lost=replica-1", Map.of(), event -> false, "replica-1"));
    stop = new OnDemand<>(() -> run("ssh-drop", Map.of(), FaultsTest::movesPrimaries));
  }

  @Test
  void aServerThatDoesNotStartEndsItsWait() throws Exception {
    var end = neverStarts.get();
    assertFailed(end, "UPG9005", "replica-1", "replica-2");
    assertEquals(1, end.after().mostDown());
    assertEquals("2.4.0", end.after().node("replica-3").version());
  }

  @Test
  void aPartitionThatDoesNotHealEndsItsWait() throws Exception {
    var end = stuckPartition.get();
    assertFailed(end, "UPG9005", "", "replica-1");
    assertEquals("2.5.0", end.after().node("replica-1").version());
    assertEquals(1, end.after().node("replica-2").starts());
  }

  @Test
  void aShellThatHangsEndsTheDrainBeforeTheServerIsRestarted() throws Exception {
    var end = shellTimeout.get();
    assertFailed(end, "UPG9003", "replica-1", "replica-2");
    assertTrue(end.run().failure().toString().contains("2m"), end.run().failure()::toString);
    assertEquals(1, end.after().node("replica-2").starts());
    assertTrue(end.after().node("replica-2").running());
  }

  @Test
  void aLostConnectionIsNotTakenForAFailedCommand() throws Exception {
    var end = sshDrop.get();
    assertFailed(end, "UPG9007", "replica-1", "replica-2");
    assertEquals(1, end.after().node("replica-3").starts());
  }

  @Test
  void aNewLeaderInMidDrainGetsTheSettingsAndTheUpgradeGoesOn() throws Exception {
    var end = leaderChange.get();
    assertEquals(Outcome.SUCCEEDED, end.run().outcome(), end.run()::toString);
    assertTrue(end.run().events().stream().anyMatch(event -> event instanceof RunEvent.Said said
        && said.text().contains("the meta leader changed")), end.run()::toString);
    // The new leader is asked as soon as it answers: the election takes it 10 to 15 s.
    var waited = end.run().waited();
    assertTrue(waited.get("replica-2").minus(waited.get("replica-3")).compareTo(Duration.ofSeconds(35)) < 0,
        waited::toString);
    assertTrue(end.after().nodes().stream().allMatch(node -> node.version().equals("2.5.0") && node.starts() == 2));
    assertEquals(HighAvailabilityTest.settings(end.before()), HighAvailabilityTest.settings(end.after()));
    assertEquals(Set.of(), end.after().stoppedWithPrimaries());
    assertEquals(Set.of(), end.after().stoppedWithReplicas());
    assertEquals(2, end.after().fewestReplicas());
  }

  @Test
  void aServerWithItsOldVersionIsNotTakenForTheNewOne() throws Exception {
    var end = oldVersion.get();
    assertFailed(end, "UPG9005", "", "replica-1");
    assertEquals("2.4.0", end.after().node("replica-1").version());
    assertEquals(2, end.after().node("replica-1").starts());
  }

  @Test
  void aServerThatComesAndGoesIsNotTakenForHealthy() throws Exception {
    var end = flaps.get();
    assertFailed(end, "UPG9005", "", "replica-1");
    assertEquals("2.5.0", end.after().node("replica-1").version());
    assertEquals(1, end.after().node("replica-2").starts());
  }

  @Test
  void aServerThatLearnsForEverEndsItsWait() throws Exception {
    var end = learningStalls.get();
    assertFailed(end, "UPG9005", "", "replica-1");
    assertEquals(0, end.after().node("replica-1").replicas());
    assertEquals(1, end.after().node("replica-2").starts());
  }

  @Test
  void aServerThatCannotTakeTheReleaseIsFoundBeforeTheFirstStop() throws Exception {
    try (var upgrade = Upgrade.ofJob()) {
      Files.createFile(upgrade.home("replica-2").resolve(".packages"));
      var run = upgrade.run(Map.of(), "replica-1", "replica-2");
      assertEquals(Outcome.FAILED, run.outcome(), run::toString);
      assertTrue(run.changes().toString().contains("# send pegasus-server"), run::toString);
      assertTrue(run.events().stream().noneMatch(RunEvent.NodeStarted.class::isInstance), run::toString);
    }
  }

  @Test
  void anEarlyUploadThatFailsIsRepeatedInThatServersTurn() throws Exception {
    try (var upgrade = new Upgrade(Upgrade.playbook("simplified.upg"), PracticeShape.USUAL)) {
      var obstacle = Files.createFile(upgrade.home("replica-2").resolve(".packages")).toFile();
      var run = upgrade.run(Map.of(), event -> event instanceof RunEvent.NodeStarted started
          && started.node().equals("replica-2") && !obstacle.delete(), "replica-1", "replica-2");
      assertEquals(Outcome.SUCCEEDED, run.outcome(), run::toString);
      assertTrue(run.said().getFirst().startsWith("the upload to replica-2 failed"), run.said()::toString);
      assertEquals("2.5.0", upgrade.now().node("replica-2").version());
    }
  }

  @Test
  void aWarningBeforeAnAnswerChangesNothing() throws Exception {
    assertUpgraded(shellWarning.get());
  }

  @Test
  void withoutZookeeperNoServerIsStopped() throws Exception {
    var end = zookeeperLost.get();
    assertEquals(2, end.after().node("meta-1").starts());
    assertUpgraded(end);
  }

  @Test
  void aPersonWhoStopsADrainGetsTheSettingsBack() throws Exception {
    var end = stop.get();
    assertEquals(Outcome.STOPPED, end.run().outcome());
    assertEquals("UPG9013", end.run().failure().code().id());
    assertEquals(HighAvailabilityTest.settings(end.before()), HighAvailabilityTest.settings(end.after()));
    assertEquals("", end.run().note("NOT put back"));
    assertTrue(end.after().nodes().stream().allMatch(node -> node.starts() == 1 && node.running()),
        end.after()::toString);
  }

  private static boolean movesPrimaries(RunEvent event) {
    return event instanceof RunEvent.CommandStarted command && command.input().orElse("").startsWith("balance ");
  }

  /** @param done the nodes done, and {@code failed} the one that isn't; all others are left */
  private static void assertFailed(End end, String code, String done, String failed) {
    var run = end.run();
    assertEquals(Outcome.FAILED, run.outcome());
    assertEquals(code, run.failure().code().id(), run.failure()::toString);
    assertEquals(done, run.note("done"));
    assertTrue(run.note("not finished").contains(failed), run.failure()::toString);
    assertTrue(run.note("left").startsWith(failed.equals("replica-1") ? "replica-2, " : "replica-3, "),
        run.failure()::toString);
    assertEquals("", run.note("NOT put back"));
    assertSafe(end);
  }

  private static void assertUpgraded(End end) {
    assertEquals(Outcome.SUCCEEDED, end.run().outcome(), end.run()::toString);
    assertEquals("2.5.0", end.after().node("replica-1").version());
    assertEquals(2, end.after().node("replica-1").starts());
    assertSafe(end);
  }

  /** However it ends: settings are back, no server was stopped that had primaries, and never two were down. */
  private static void assertSafe(End end) {
    assertEquals(HighAvailabilityTest.settings(end.before()), HighAvailabilityTest.settings(end.after()));
    assertEquals(Set.of(), end.after().stoppedWithPrimaries());
    assertTrue(end.after().mostDown() <= 1, end.after()::toString);
  }

  private static End run(String fault, Map<String, Object> settings) throws IOException {
    return run(fault, settings, event -> false);
  }

  private static End run(String fault, Map<String, Object> settings, Predicate<RunEvent> stopAt, String... limit)
      throws IOException {
    try (var upgrade = Upgrade.ofJob(fault)) {
      var run = upgrade.run(settings, stopAt, limit);
      return new End(run, upgrade.before(), upgrade.now());
    }
  }
}
