package dev.upg.tests.endtoend;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Thorough;
import dev.upg.clusters.dolphindb.DolphindbSnapshot;
import dev.upg.run.event.RunEvent;
import dev.upg.run.event.RunEvent.Outcome;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** What goes wrong in a practice DolphinDB cluster ends the run with the right words, recovery resumed and no acknowledged row lost. */
@Thorough
@TestInstance(Lifecycle.PER_CLASS)
@Timeout(value = 1, unit = TimeUnit.HOURS)
@Execution(ExecutionMode.CONCURRENT)
class DolphindbFaultsTest {
  private Future<End> oldLicense;
  private Future<End> undocumentedStep;
  private Future<End> oldPlugins;
  private Future<End> noPlugins;
  private Future<End> neverStarts;
  private Future<End> rolledBack;
  private Future<End> staysOut;
  private Future<End> stuckChunk;
  private Future<End> recoveryFails;
  private Future<End> nothingGetsBetter;
  private Future<End> slowDataNode;
  private Future<End> election;
  private Future<End> stop;

  private record End(Upgrade.Result run, DolphindbSnapshot after) {}

  @BeforeAll
  void runs() {
    oldLicense = new OnDemand<>(() -> run("old-license", Map.of()));
    undocumentedStep = new OnDemand<>(() -> run("election", Map.of("allow_incompatible", false)));
    oldPlugins = new OnDemand<>(() -> {
      try (var upgrade = DolphindbUpgrade.recent(3, "old-plugins")) {
        return new End(upgrade.run("upgrade.upg", Map.of()), upgrade.now());
      }
    });
    noPlugins = new OnDemand<>(() -> run("election", Map.of("plugin_archive", "")));
    neverStarts = new OnDemand<>(() -> run("never-starts=node43", Map.of("start_timeout", "2m")));
    rolledBack = new OnDemand<>(() -> run("never-starts=node43", Map.of("start_timeout", "2m", "roll_back", "yes")));
    staysOut = new OnDemand<>(() -> run("stays-out=HActl43", Map.of("start_timeout", "2m")));
    stuckChunk = new OnDemand<>(() -> run("stuck-chunk", Map.of("heal_timeout", "2m")));
    recoveryFails = new OnDemand<>(() -> run("recovery-fails", Map.of()));
    nothingGetsBetter = new OnDemand<>(() -> run("stuck-chunk", Map.of("stall_timeout", "2m")));
    slowDataNode = new OnDemand<>(() -> run("slow-data-node", Map.of(), event -> false, "host-1"));
    election = new OnDemand<>(() -> run("election", Map.of(), event -> false, "host-1"));
    stop = new OnDemand<>(() -> run("slow-data-node", Map.of(),
        event -> event instanceof RunEvent.CommandStarted command && command.text().contains("stopDataNode")));
  }

  @Test
  void aLicenseThatIsTooOldIsSeenBeforeAnythingIsStopped() throws Exception {
    assertRefused(oldLicense.get(), "host-1, host-2, host-3: the license allows versions up to 2.00.7, not 2.00.8.12");
  }

  @Test
  void aStepThatIsNotDocumentedHasToBeAccepted() throws Exception {
    assertRefused(undocumentedStep.get(), "compatibility level 2 with 2.00.7.4");
  }

  @Test
  void plugInsOfTheOldVersionAreSeenBeforeAnythingIsStopped() throws Exception {
    assertRefused(oldPlugins.get(), "plugins.zip has no 3.00.5 version of these loaded plugins: [mysql]");
  }

  @Test
  void ofPlugInsThatAreLoadedSomethingHasToBeSaid() throws Exception {
    assertRefused(noPlugins.get(), "loaded plugins [mysql 2.00.7] don't match 2.00.8.12. Pass new ones in"
        + " `plugin_archive`");
  }

  @Test
  void aDataNodeThatNeverStartsEndsTheRunAtItsHost() throws Exception {
    var end = neverStarts.get();
    assertFailed(end, "timed out after 2m waiting for node43 to come up and initialize");
    assertEquals("2.00.8.12", end.after().node("HActl43").version());
    assertEquals("2.00.7.4", end.after().node("node45").version());
  }

  @Test
  void aHostThatDoesNotComeUpIsRolledBackWhenThatWasAskedFor() throws Exception {
    var end = rolledBack.get();
    assertFailed(end, "host-1 was rolled back to 2.00.7.4 and the cluster is healthy");
    assertTrue(end.after().healthy());
    assertTrue(end.after().nodes().stream().allMatch(node -> node.serves() && node.version().equals("2.00.7.4")),
        end.after()::toString);
  }

  @Test
  void aControllerThatStaysOutEndsItsWait() throws Exception {
    var end = staysOut.get();
    assertFailed(end, "timed out after 2m waiting for HActl43 to join the other controllers");
    assertEquals(1, end.after().node("HActl45").starts());
  }

  @Test
  void aChunkThatStaysInRecoveryEndsTheGate() throws Exception {
    var end = stuckChunk.get();
    assertFailed(end, "timed out after 2m waiting for a healthy cluster: chunks in RECOVERING state: 1");
    assertEquals(1, end.after().node("node45").starts());
  }

  @Test
  void theTimeoutSaysWhichChunkAndWhichNode() throws Exception {
    assertFailed(stuckChunk.get(), "/stock/domain is RECOVERING at version 1 on node43:1, node44:1;"
        + " /stock/domain from node44 to node43 is Waiting, attempt 0");
  }

  @Test
  void aRecoveryThatIsGivenUpEndsTheGateEarly() throws Exception {
    assertFailed(recoveryFails.get(),
        "recovery is stuck: /stock/domain on node43: recovery from node44 was"
            + " aborted after 5 attempts, fault recovery-fails of the practice cluster");
  }

  @Test
  void nothingThatGetsBetterEndsTheGateEarly() throws Exception {
    assertFailed(nothingGetsBetter.get(), "recovery made no progress for 2m: chunks in RECOVERING state: 1");
  }

  @Test
  void aDataNodeThatReplaysForLongIsWaitedFor() throws Exception {
    var end = slowDataNode.get();
    assertEquals(Outcome.SUCCEEDED, end.run().outcome(), end.run()::toString);
    assertEquals(2, end.after().node("node43").starts());
    assertSafe(end);
  }

  @Test
  void anElectionInMidStopIsWaitedFor() throws Exception {
    var end = election.get();
    assertEquals(Outcome.SUCCEEDED, end.run().outcome(), end.run()::toString);
    assertTrue(end.after().elections() >= 1, end.after()::toString);
    assertSafe(end);
  }

  @Test
  void aPersonWhoStopsGetsRecoveryResumed() throws Exception {
    var end = stop.get();
    assertEquals(Outcome.STOPPED, end.run().outcome());
    assertEquals(List.of("cluster.recovery_suspended()"), end.run().putBack());
    assertSafe(end);
  }

  private static void assertRefused(End end, String title) {
    assertFailed(end, title);
    assertTrue(end.after().nodes().stream().allMatch(node -> node.starts() == 1 && node.serves()),
        end.after()::toString);
  }

  private static void assertFailed(End end, String title) {
    assertEquals(Outcome.FAILED, end.run().outcome(), end.run()::toString);
    // Hosts get their files in parallel. If several fail, the cause is in the notes instead of the title.
    assertTrue(end.run().failure().toString().contains(title), end.run().failure()::toString);
    assertSafe(end);
  }

  private static void assertSafe(End end) {
    assertEquals("", note(end, "NOT put back"));
    assertEquals(List.of(), end.after().suspended());
    assertEquals(List.of(), end.after().missing());
    assertTrue(end.after().mostDown() <= 1, end.after()::toString);
  }

  private static String note(End end, String name) {
    return end.run().outcome() == Outcome.SUCCEEDED ? "" : end.run().note(name);
  }

  private static End run(String fault, Map<String, Object> settings) throws IOException {
    return run(fault, settings, event -> false);
  }

  private static End run(String fault, Map<String, Object> settings, Predicate<RunEvent> stopAt, String... limit)
      throws IOException {
    try (var upgrade = new DolphindbUpgrade(fault)) {
      var run = upgrade.run(settings.containsKey("roll_back") ? "gray-scale.upg" : "upgrade.upg", settings, stopAt,
          limit);
      return new End(run, upgrade.now());
    }
  }
}
