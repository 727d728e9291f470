package dev.upg.tests.endtoend;

import static dev.upg.tests.endtoend.OpenmldbRun.isStep;
import static dev.upg.tests.endtoend.OpenmldbRun.sends;
import static dev.upg.tests.endtoend.OpenmldbServiceTest.assertFails;
import static dev.upg.tests.endtoend.OpenmldbServiceTest.once;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.upg.cases.ListJournal;
import dev.upg.Thorough;
import dev.upg.run.event.RunEvent.Outcome;
import dev.upg.run.state.Recording;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What DolphinDB's playbooks get from module {@code service}: units, watched processes, a soak and a pause. */
@Thorough
class DolphindbServiceTest {
  @Test
  void theControllerAndTheAgentNeedAUnitEach() throws Exception {
    try (var upgrade = new DolphindbUpgrade()) {
      var systemd = upgrade.systemd();
      addUnit(upgrade, systemd, "controller");
      addUnit(upgrade, systemd, "agent");
      systemd.set("host-1", "unit=controller");
      assertFails(upgrade.run("upgrade.upg", Map.of()), "`unit` is ambiguous on host-1");
      systemd.set("host-1", "controller_unit=controller agent_unit=controller");
      assertFails(upgrade.run("check.upg", Map.of()), "host-1: the unit controller doesn't run the agent");
      systemd.set("host-1", "container=dolphindb");
      assertFails(upgrade.run("check.upg", Map.of()), "`container` is set on host-1");
      systemd.set("host-1", "controller_unit=controller agent_unit=agent");
      assertFails(upgrade.run("gray-scale.upg", Map.of("roll_back", "yes")), "Add `KillMode=process`");
      assertEquals(List.of(), systemd.calls());

      var run = upgrade.run("upgrade.upg", Map.of(), "host-1");
      assertEquals(Outcome.SUCCEEDED, run.outcome(), run::toString);
      assertEquals(List.of("stop agent", "stop controller", "start controller", "start agent"), systemd.calls());
      assertFalse(run.changes().toString().contains("kill -TERM"));
      assertEquals("2.00.8.12", upgrade.now().node("node43").version());
    }
  }

  @Test
  void noHostIsStoppedAfterAFinishedDataNodeHasRestarted() throws Exception {
    try (var upgrade = new DolphindbUpgrade()) {
      var run = upgrade.run("upgrade.upg", Map.of("pause_between", "1m"),
          once(event -> isStep(event, "pause for 1m"), () -> {
            upgrade.control().crash("node43");
            upgrade.control().start(List.of("node43"));
          }));
      assertFails(run, "node43 on host-1 has restarted since this run finished it");
      assertEquals(1, upgrade.now().node("node44").starts());
      assertEquals(1, upgrade.now().node("node45").starts());
    }
  }

  @Test
  void theSoakWatchesEveryNodeOfTheHost() throws Exception {
    try (var upgrade = new DolphindbUpgrade()) {
      assertFails(upgrade.run("upgrade.upg", Map.of("soak", "1m"),
          once(event -> isStep(event, "soak for 1m"), () -> upgrade.control().crash("node43"))),
          "node43 on host-1 has exited");
    }
  }

  @Test
  void aNodeThatStartsRightBeforeItsFilesAreReplacedIsNotUpgraded() throws Exception {
    try (var upgrade = new DolphindbUpgrade(1)) {
      var journal = new ListJournal();
      assertFails(upgrade.run("single-node.upg", Map.of(), journal,
          once(event -> sends(event, "upgrade.sh"), () -> upgrade.control().start(List.of("local8848")))),
          "may have started before its files were replaced");
      upgrade.control().crash("local8848");
      var resumed = upgrade.run("single-node.upg", Map.of(), journal, event -> false);
      assertEquals(Outcome.SUCCEEDED, resumed.outcome(), resumed::toString);
      assertEquals("2.00.8.12", upgrade.now().node("local8848").version());
    }
  }

  private static void addUnit(DolphindbUpgrade upgrade, StandInSystemd systemd, String mode) throws IOException {
    var found = upgrade.run(upgrade.statements(
        "say dolphindb.processes_of(cluster.read_host(server[0])).where(one -> one.name == \"%s\")[0].pids()[0]"
            .formatted(mode)),
        Recording.none(), event -> false);
    // The unit must have the options of the vendor's script, or upg reports that settings have changed.
    var command = "./../dolphindb -console 0 -mode %1$s -home data -script dolphindb.dos -config config/%1$s.cfg -logFile log/%1$s.log"
        .formatted(mode)
        + (mode.equals("controller") ? " -nodesFile config/cluster.nodes -clusterConfig config/cluster.cfg" : "");
    systemd.unit(mode, Long.parseLong(found.said().getLast()),
        upgrade.home("host-1").resolve("dolphindb/server/clusterDemo"), command, "KillMode=control-group");
  }
}
