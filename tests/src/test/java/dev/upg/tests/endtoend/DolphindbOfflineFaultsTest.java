package dev.upg.tests.endtoend;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Thorough;
import dev.upg.run.event.RunEvent.Outcome;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.util.List;
import java.util.Map;

/** What goes wrong while all hosts, or a single one, are upgraded at once. */
@Thorough
@Execution(ExecutionMode.CONCURRENT)
class DolphindbOfflineFaultsTest {
  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {
      "2 | offline | corrupt-package | DolphinDB_Linux64_V2.00.8.12.zip is damaged",
      "2 | offline | old-license | host-1: the license allows versions up to 2.00.7, not 2.00.8.12",
      "2 | offline | old-plugins | plugins.zip has no 3.00.5 version of these loaded plugins: [mysql]",
      "1 | single-node | old-plugins | plugins.zip has no 3.00.5 version of these loaded plugins: [mysql]",
      "1 | single-node | corrupt-package | DolphinDB_Linux64_V2.00.8.12.zip is damaged",
      "1 | single-node | old-license | single-1: the license allows versions up to 2.00.7, not 2.00.8.12"})
  void isSeenBeforeAnythingIsStopped(int hosts, String playbook, String fault, String title) throws IOException {
    // Plugins have no version before 2.00.9.
    try (var upgrade = fault.equals("old-plugins")
        ? DolphindbUpgrade.recent(hosts, fault)
        : new DolphindbUpgrade(hosts, fault)) {
      assertFails(upgrade, playbook, title);
      assertTrue(upgrade.now().nodes().stream().allMatch(node -> node.serves() && node.starts() == 1));
    }
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {
      "2 | offline | never-starts=node2 | timed out after 2m waiting for node2 to come up and initialize",
      "2 | offline | never-starts=controller1 | controller on host-1 exited after it was started",
      "2 | offline | stays-out | timed out after 2m waiting for the controllers to elect a leader",
      "2 | offline | stuck-chunk | timed out after 2m waiting for a healthy cluster: chunks in RECOVERING state: 1",
      "1 | single-node | never-starts | DolphinDB on single-1 exited after it was started"})
  void endsTheRun(int hosts, String playbook, String fault, String title) throws IOException {
    try (var upgrade = new DolphindbUpgrade(hosts, fault)) {
      assertFails(upgrade, playbook, title);
      assertEquals(List.of(), upgrade.remarks());
    }
  }

  @Test
  void aLimitIsRefusedBeforeAnythingIsStopped() throws IOException {
    try (var upgrade = new DolphindbUpgrade(2)) {
      var limited = upgrade.run("offline.upg", Map.of(), "host-1");
      assertEquals(Outcome.FAILED, limited.outcome(), limited::toString);
      assertTrue(limited.toString().contains("Run it without `--limit`"), limited::toString);
      assertTrue(upgrade.now().nodes().stream().allMatch(node -> node.serves() && node.starts() == 1));
      var run = upgrade.run("offline.upg", Map.of());
      assertEquals(Outcome.SUCCEEDED, run.outcome(), run::toString);
    }
  }

  @Test
  void aDataNodeThatReplaysForLongIsWaitedFor() throws IOException {
    try (var upgrade = new DolphindbUpgrade(2, "slow-data-node")) {
      // Of the usual 30 minutes the replay leaves ten, which are seconds here: too little on a busy machine.
      var run = upgrade.run("offline.upg", Map.of("start_timeout", "1h"));
      assertEquals(Outcome.SUCCEEDED, run.outcome(), run::toString);
      assertEquals(List.of(), upgrade.remarks());
    }
  }

  @Test
  void aSingleNodeThatStillReplaysItsLogIsNotDone() throws IOException {
    try (var upgrade = new DolphindbUpgrade(1, "slow-data-node")) {
      var run = upgrade.run("single-node.upg", Map.of());
      assertEquals(Outcome.SUCCEEDED, run.outcome(), run::toString);
      assertTrue(upgrade.now().node("local8848").serves());
    }
  }

  @Test
  void aFaultThatDoesNotStrikeIsTold() throws IOException {
    try (var upgrade = new DolphindbUpgrade(2, "slow-data-node=node2", "old-license")) {
      upgrade.run("offline.upg", Map.of("outage", "refuse"));
      assertEquals(List.of("the fault `slow-data-node=node2` was not triggered: its node was never restarted",
          "the fault `old-license` was not triggered: the license was never checked"), upgrade.remarks());
    }
  }

  private static void assertFails(DolphindbUpgrade upgrade, String playbook, String title) throws IOException {
    // Only what is to fail has a short time: on a busy machine all else takes longer.
    var limit = title.contains("chunks") ? "heal_timeout" : "start_timeout";
    var run = upgrade.run(playbook + ".upg", Map.of(limit, "2m"));
    assertEquals(Outcome.FAILED, run.outcome(), run::toString);
    // Hosts get their files in parallel. If several fail, the cause is in the notes instead of the title.
    assertTrue(run.failure().toString().contains(title), run.failure()::toString);
    assertEquals(List.of(), upgrade.now().missing());
  }
}
