package dev.upg.tests.endtoend;

import static dev.upg.tests.endtoend.OpenmldbServiceTest.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Edit;
import dev.upg.Thorough;
import dev.upg.cases.ListJournal;
import dev.upg.run.event.RunEvent;
import dev.upg.run.event.RunEvent.Outcome;
import dev.upg.run.state.Recording;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Check, restart and rollback, and an upgrade with a step left out, on a practice OpenMLDB cluster. */
@Thorough
class OpenmldbJobsTest {
  static final Map<String, Object> BACK = Map.of("version", "0.8.5", "archive", "", "spark", "");

  @TempDir
  private Path folder;

  @Test
  void aCheckFindsTheEndpointsAndFailsForAnyComponentThatIsDown() throws Exception {
    try (var cluster = new OpenmldbUpgrade()) {
      cluster.editInventory(" endpoint=\\S+", "");
      // A practice cluster would set a parameter of this name.
      var check = edited("check.upg", "(?<=param |if |Release\\(|\\{)version\\b", "target");
      var healthy = assertSucceeds(cluster.run(check, Map.of()));
      assertEquals(List.of("nameserver: nameserver-1 0.8.5, nameserver-2 0.8.5; "
          + "tablet: tablet-1 0.8.5, tablet-2 0.8.5, tablet-3 0.8.5; "
          + "apiserver: apiserver-1 0.8.5; taskmanager: taskmanager-1 0.8.5"), healthy.said());
      cluster.crash("taskmanager-1");
      cluster.omit("tablet-3");
      var sick = cluster.run(check, Map.of());
      assertFails(sick, "taskmanager taskmanager-1 is not running");
      assertFails(sick, "ansible_host=127.0.0.1 endpoint=127.0.0.1:");
    }
  }

  @Test
  void aRestartReplacesFilesAndRunsACommand() throws Exception {
    try (var run = new OpenmldbRun(Map.of(), "mon")) {
      var file = Files.writeString(folder.resolve("tablet-2.pem"), "new");
      run.startOver("restart.upg", Map.of("components", List.of("tablet"), "files", List.of(file + "=conf/server.pem"),
          "command", "cp conf/server.pem seen"));
      var restart = run.resume();
      run.assertRestored(restart);
      run.assertNothingLost();
      assertEquals("new", Files.readString(run.cluster().file("host-2", "tablet/seen")));
      assertEquals("0.8.5", run.cluster().component("tablet-2").version());
      assertEquals(2, run.cluster().component("tablet-2").starts());
      assertTrue(restart.changes().toString().contains("start tablet mon"));
    }
  }

  @Test
  void aRunThatPausesWritesDoesNotAdviseIt() throws Exception {
    try (var cluster = new OpenmldbUpgrade("two-indexes")) {
      var asked = cluster.run("restart.upg", Map.of("components", List.of("tablet"), "pause_writes", true));
      assertTrue(asked.said().stream().anyMatch(note -> note.contains("while leaders move")), asked::toString);
      assertTrue(asked.said().stream().noneMatch(note -> note.contains("pause")), asked.said()::toString);
    }
  }

  @Test
  void theStatusNamesTheComponentOfAHostThatMayBeDown() throws Exception {
    try (var cluster = new OpenmldbUpgrade("shared-home", "never-starts=nameserver-2")) {
      cluster.editInventory(" endpoint=\\S+", "");
      cluster.editInventory("(?m)^(apiserver-1|taskmanager-1) ", "nameserver-2 ");
      var failed = cluster.run("upgrade.upg", Map.of("components", List.of("nameserver", "apiserver")), event -> false,
          "nameserver-2");
      var host = ((RunEvent.RunEnded) failed.events().getLast()).nodes().getFirst();
      assertEquals("nameserver may be down", host.labelByServer(), failed::toString);
    }
  }

  /** The inventory has the three components of host-2 under one name. */
  @Test
  void componentsThatShareAHomeAreUpgradedAndRolledBack() throws Exception {
    try (var cluster = new OpenmldbUpgrade("shared-home")) {
      cluster.editInventory(" endpoint=\\S+", "");
      cluster.editInventory("(?m)^(apiserver-1|taskmanager-1) ", "nameserver-2 ");
      var refused = cluster.run("rollback.upg", Map.of("version", "0.8.4", "archive", ""));
      assertFails(refused, "has no backup of 0.8.4");
      assertFails(refused, "[nothing-to-restore]");
      assertFails(cluster.run("rollback.upg", Map.of()), "runs 0.8.5, which is older than 0.9.2");
      assertSucceeds(
          cluster.run("upgrade.upg", Map.of("components", List.of("apiserver", "taskmanager"), "spark", "")));
      assertEquals("0.9.2", cluster.component("taskmanager-1").version());
      assertFails(cluster.run("restart.upg", Map.of()),
          "nameserver-2: nameserver runs 0.8.5, but would start with 0.9.2. "
              + "Finish its upgrade or rollback first [version-would-change]");

      assertSucceeds(cluster.run("rollback.upg", BACK));
      assertSucceeds(cluster.run("restart.upg", Map.of("components", List.of("nameserver", "taskmanager"))));
      assertEquals(List.of(2, 2, 1, 1, 1, 3, 4), cluster.state().servers().stream().map(one -> one.starts()).toList());
      assertTrue(cluster.state().servers().stream().allMatch(one -> one.version().equals("0.8.5") && one.running()));
    }
  }

  @Test
  void twoComponentsOfOneNodeThatAreDownAreBothRolledBack() throws Exception {
    try (var cluster = new OpenmldbUpgrade("shared-home")) {
      cluster.editInventory(" endpoint=\\S+", "");
      cluster.editInventory("(?m)^(apiserver-1|taskmanager-1) ", "nameserver-2 ");
      assertSucceeds(cluster.run("upgrade.upg", Map.of("components", List.of("apiserver"))));
      cluster.crash("apiserver-1");
      cluster.crash("taskmanager-1");
      assertSucceeds(cluster.run("rollback.upg", BACK));
      assertTrue(cluster.state().servers().stream().allMatch(one -> one.version().equals("0.8.5") && one.running()));
    }
  }

  @Test
  void aTabletThatNeverStartsIsRolledBackAndGetsItsLeadersFromTheAbort() throws Exception {
    try (var run = new OpenmldbRun(Map.of(), "never-starts=tablet-2")) {
      assertFails(run.resume(), "exited after it was started");
      assertSucceeds(run.cluster().run("rollback.upg", BACK));
      assertEquals("0.8.5", run.cluster().component("tablet-2").version());
      assertEquals(Outcome.ABORTED, run.abort().outcome());
      run.assertAsBefore();
      run.assertNothingLost();
    }
  }

  @Test
  void aNameserverThatLeadsAfterItsFailedStopGoesLast() throws Exception {
    try (var cluster = new OpenmldbUpgrade()) {
      var script = cluster.file("host-2", "nameserver/bin/start.sh");
      var original = Files.readString(script);
      Files.writeString(script, original.replaceFirst("\n", "\nif [ \\$1 = stop ]; then exit 2; fi\n"));
      var journal = new ListJournal();
      assertFails(upgradeNameservers(cluster, journal, "first"), "A command failed on `nameserver-2`");

      Files.writeString(script, original);
      cluster.crash("nameserver-1");
      cluster.start("nameserver-1");
      assertFails(upgradeNameservers(cluster, journal, "second"), "nameserver-2 became the leader");
      assertEquals(1, cluster.component("nameserver-2").starts());

      assertSucceeds(upgradeNameservers(cluster, journal, "third"));
      assertEquals("0.9.2", cluster.component("nameserver-1").version());
      assertEquals("0.9.2", cluster.component("nameserver-2").version());
    }
  }

  private static Upgrade.Result upgradeNameservers(OpenmldbUpgrade cluster, ListJournal journal, String process)
      throws IOException {
    return cluster.run("upgrade.upg", Map.of("components", List.of("nameserver")), event -> false,
        new Recording(journal, journal.history(), process, false));
  }

  @Test
  void aStepThatIsLeftOutIsRefused() throws Exception {
    try (var cluster = new OpenmldbUpgrade("running-job")) {
      assertFails(upgrade(cluster, "with cluster.leaders_away.*", "if true {", "tablet-2"),
          "tablet-2 was not stopped: it leads partition");
      assertFails(upgrade(cluster, " order by cluster.leads\\(node\\)", "", "nameserver-1"), "the leader goes last");
      assertFails(upgrade(cluster, "(?s)step \"wait for jobs\".*?\n      }", "", "taskmanager-1"),
          "its local jobs would die");
      assertFails(upgrade(cluster, "step \"stop\".*", "", "apiserver-1"), "is running, so nothing was installed");
      assertTrue(cluster.state().servers().stream().allMatch(one -> one.starts() == 1 && one.running()));

      assertFails(upgrade(cluster, "step .*install_title.*", "", "apiserver-1"),
          "was started: expected version 0.9.2, found 0.8.5");
      assertFails(upgrade(cluster, "step \"start\".*", "", "nameserver-2"), "nameserver on nameserver-2 has exited");
      assertTrue(cluster.component("nameserver-1").running());
      assertEquals(Duration.ZERO, cluster.withoutLeader());
    }
  }

  @Test
  void aTabletIsSafeWithoutTheOtherSteps() throws Exception {
    try (var run = new OpenmldbRun(Map.of(), "auto-failover-off")) {
      var text = Files.readString(OpenmldbUpgrade.PLAYBOOKS.resolve("upgrade.upg"));
      for (var step : List.of("prepare\".*", "recover the data\".*", "verify\".*", "confirm the result\"(?s:.*?})")) {
        text = Edit.all(text, "step \"" + step, "");
      }
      run.assertRestored(
          upgrade(run.cluster(), Files.writeString(folder.resolve("upgrade.upg"), text).toString(), "tablet-2"));
      run.assertNothingLost();
      assertEquals("0.9.2", run.cluster().component("tablet-2").version());
    }
  }

  private Upgrade.Result upgrade(OpenmldbUpgrade cluster, String regex, String replacement, String node)
      throws IOException {
    return upgrade(cluster, edited("upgrade.upg", regex, replacement), node);
  }

  private static Upgrade.Result upgrade(OpenmldbUpgrade cluster, String playbook, String node) throws IOException {
    return cluster.run(playbook,
        Map.of("components", List.of(node.split("-", -1)[0]), "start_timeout", "10s"), event -> false, node);
  }

  private String edited(String playbook, String regex, String replacement) throws IOException {
    var text = Files.readString(OpenmldbUpgrade.PLAYBOOKS.resolve(playbook));
    return Files.writeString(folder.resolve(playbook), Edit.all(text, regex, replacement)).toString();
  }

  private static Upgrade.Result assertSucceeds(Upgrade.Result run) {
    assertEquals(Outcome.SUCCEEDED, run.outcome(), run::toString);
    return run;
  }
}
