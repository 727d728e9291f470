package dev.upg.tests.endtoend;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Thorough;
import dev.upg.cases.ListJournal;
import dev.upg.clusters.openmldb.OpenmldbSnapshot;
import dev.upg.practice.PracticeState;
import dev.upg.run.event.RunEvent;
import dev.upg.run.event.RunEvent.Outcome;
import dev.upg.run.history.History;
import dev.upg.run.state.Recording;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** What goes wrong with one tablet of a practice OpenMLDB cluster ends the run with the right words, and `auto_failover` as it was. */
@Thorough
@TestInstance(Lifecycle.PER_CLASS)
@Execution(ExecutionMode.CONCURRENT)
class OpenmldbFaultsTest {
  private Future<End> operationFails;
  private Future<End> recoveryFails;
  private Future<End> lags;
  private Future<End> snapshots;
  private Future<End> neverRegisters;
  private Future<End> rolledBack;
  private Future<End> failover;
  private Future<End> revived;
  private Future<End> stalePid;
  private Future<End> failoverOff;
  private Future<End> byTool;
  private Future<End> tight;
  private Future<End> stop;

  private record End(Upgrade.Result run, OpenmldbSnapshot before, OpenmldbSnapshot after, PracticeState state) {
    PracticeState.Server tablet() {
      return state.servers().stream().filter(one -> one.name().equals("tablet-2")).findFirst().orElseThrow();
    }
  }

  @BeforeAll
  void runs() {
    rolledBack = new OnDemand<>(() -> run(Map.of("start_timeout", "2m", "roll_back", "yes"), "never-starts"));
    operationFails = new OnDemand<>(() -> run(Map.of(), "op-fails=kAddReplicaOP"));
    recoveryFails = new OnDemand<>(() -> run(Map.of(), "op-fails"));
    lags = new OnDemand<>(() -> run(Map.of(), "lags"));
    snapshots = new OnDemand<>(() -> run(Map.of(), "makes-snapshots"));
    neverRegisters = new OnDemand<>(() -> run(Map.of("start_timeout", "2m"), "never-registers"));
    failover = new OnDemand<>(() -> run(Map.of(), "nameserver-failover"));
    revived = new OnDemand<>(() -> run(Map.of(), "mon-revives"));
    stalePid = new OnDemand<>(() -> run(Map.of("allow_single_replica", true), "stale-pid"));
    failoverOff = new OnDemand<>(() -> run(Map.of("allow_single_replica", true), "auto-failover-off"));
    byTool = new OnDemand<>(() -> run(Map.of("by", "tool"), "old-failure"));
    tight = new OnDemand<>(() -> run(Map.of("reserve", "900GiB"), "tight-memory"));
    stop = new OnDemand<>(() -> run(Map.of(), event -> event instanceof RunEvent.CommandStarted command
        && command.text().contains("ChangeLeader"), "old-failure"));
  }

  @Test
  void anOperationThatFailsIsRepairedAndToldAtTheEnd() throws Exception {
    assertDone(operationFails.get());
    assertDone(recoveryFails.get());
    assertSaid(recoveryFails.get(), "operations failed, but their partitions have recovered: op");
  }

  @Test
  void noLeaderIsMovedToACopyThatLagsBehind() throws Exception {
    assertDone(lags.get());
    assertEquals(Map.of(), lags.get().after().lost());
    assertEquals(List.of(), lags.get().after().diverged());
  }

  @Test
  void recoveryWaitsForSnapshots() throws Exception {
    assertDone(snapshots.get());
    assertSaid(snapshots.get(), "waiting for snapshots on");
  }

  @Test
  void aTabletThatNeverRegistersEndsTheRunAndItsLeadersStayWhereTheyServe() throws Exception {
    var end = neverRegisters.get();
    assertFailed(end,
        "timed out after 2m waiting for tablet tablet-2 to come up: the nameserver reports it as kOffline");
    assertSaid(end, "left in place because the block failed after a change: leaders moved off tablet-2");
  }

  @Test
  void aTabletThatDoesNotComeUpIsRolledBackWhenThatWasAskedFor() throws Exception {
    var end = rolledBack.get();
    assertFailed(end, "tablet tablet-2 was rolled back to 0.8.5 and is up");
    assertTrue(end.run().failure().toString().matches("(?s).*Its log ends with:.*fault never-starts.*"),
        end.run()::toString);
    assertTrue(end.run().said().stream().noneMatch(text -> text.contains("with version 0.8.5")));
    assertEquals("0.8.5", end.tablet().version());
    assertTrue(end.tablet().running());
    assertAsBefore(end);
  }

  @Test
  void aNameserverThatTakesOverInMidOperationIsNoTrouble() throws Exception {
    assertDone(failover.get());
  }

  @Test
  void aMonitorThatWouldReviveTheTabletIsEndedFirst() throws Exception {
    assertDone(revived.get());
    assertEquals(2, revived.get().tablet().starts());
  }

  @Test
  void aPidFileOfSomebodyElseIsNotBelieved() throws Exception {
    assertDone(stalePid.get());
    assertTrue(stalePid.get().run().changes().stream().anyMatch(command -> command.contains("rm -f bin/tablet.pid")));
  }

  @Test
  void withoutAutoFailoverTheRunRecoversTheTablet() throws Exception {
    assertDone(failoverOff.get());
    assertTrue(failoverOff.get().run().changes().stream()
        .anyMatch(command -> command.contains("UpdateTableAliveStatus") && command.contains("user_single")));
  }

  @Test
  void theShippedToolMovesLeadersToo() throws Exception {
    assertDone(byTool.get());
    assertTrue(byTool.get().run().changes().stream().noneMatch(command -> command.contains("ChangeLeader")));
  }

  @Test
  void copiesThatDoNotFitAreRefusedBeforeAnythingIsChanged() throws Exception {
    assertFailed(tight.get(),
        "tablet-2: not enough memory to replicate its single-replica partitions (demo_db.user_single 0)");
    assertFailed(tight.get(), "[no-memory]");
    assertEquals(List.of(), tight.get().run().changes());
  }

  @Test
  void whoStopsGetsTheLeadersBack() throws Exception {
    var end = stop.get();
    assertEquals(Outcome.STOPPED, end.run().outcome(), end.run()::toString);
    assertEquals("0.8.5", end.tablet().version());
    assertAsBefore(end);
  }

  private static void assertDone(End end) {
    assertEquals(Outcome.SUCCEEDED, end.run().outcome(), end.run()::toString);
    assertEquals("0.9.2", end.tablet().version());
    assertAsBefore(end);
  }

  private static void assertAsBefore(End end) {
    assertTrue(end.state().healthy(), end.run()::toString);
    assertEquals(end.before().leaders(), end.after().leaders());
    assertEquals(end.before().replicas(), end.after().replicas());
  }

  private static void assertSaid(End end, String text) {
    assertTrue(end.run().events().stream().anyMatch(event -> event instanceof RunEvent.Said said
        && said.text().contains(text)), end.run()::toString);
  }

  private static void assertFailed(End end, String title) {
    assertEquals(Outcome.FAILED, end.run().outcome(), end.run()::toString);
    assertTrue(end.run().message().contains(title), end.run().failure()::toString);
    assertEquals("true", end.state().settings().get("auto_failover"));
  }

  private static End run(Map<String, Object> settings, String fault) throws IOException {
    return run(settings, event -> false, fault);
  }

  private static End run(Map<String, Object> settings, Predicate<RunEvent> stopAt, String fault) throws IOException {
    try (var upgrade = new OpenmldbUpgrade(fault)) {
      var before = upgrade.now();
      // Only a journal shows that the rolled-back tablet was checked, and may get its leaders back.
      var run = upgrade.run(OpenmldbUpgrade.playbookFor(settings), OpenmldbUpgrade.forTablets(settings), stopAt,
          settings.containsKey("roll_back")
              ? new Recording(new ListJournal(), History.none(), "faults-1", false)
              : Recording.none(),
          "tablet-2");
      return new End(run, before, upgrade.now(), upgrade.state());
    }
  }
}
