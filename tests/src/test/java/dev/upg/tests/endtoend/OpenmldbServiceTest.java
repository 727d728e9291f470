package dev.upg.tests.endtoend;

import static dev.upg.tests.endtoend.OpenmldbRun.isStep;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Thorough;
import dev.upg.run.event.RunEvent;
import dev.upg.run.event.RunEvent.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** What OpenMLDB's playbooks get from module {@code service}: units, watched processes, a soak and a pause. */
@Thorough
class OpenmldbServiceTest {
  @Test
  void aUnitIsUsedOnlyIfItRunsThisComponent() throws Exception {
    try (var upgrade = new OpenmldbUpgrade("shared-home")) {
      var systemd = upgrade.systemd();
      addUnit(upgrade, systemd, "apiserver");
      addUnit(upgrade, systemd, "nameserver");
      systemd.set("apiserver-1", "unit=nameserver");
      assertFails(upgrade.run("apiserver.upg", Map.of()),
          "apiserver-1: the unit nameserver doesn't run the apiserver");
      systemd.set("apiserver-1", "unit=apiserver");
      assertFails(upgrade.run("apiserver.upg", Map.of("mon", "yes")), "can't be started under `mon`");
      assertEquals(List.of(), systemd.calls());

      var run = upgrade.run("apiserver.upg", Map.of());
      assertEquals(Outcome.SUCCEEDED, run.outcome(), run::toString);
      assertEquals("0.9.2", upgrade.component("apiserver-1").version());
      var back = upgrade.run("roll-back.upg", Map.of("name", "apiserver-1"));
      assertEquals(Outcome.SUCCEEDED, back.outcome(), back::toString);
      assertEquals("0.8.5", upgrade.component("apiserver-1").version());
      assertEquals(List.of("stop apiserver", "start apiserver", "stop apiserver", "start apiserver"), systemd.calls());
      assertFalse((run.changes() + "" + back.changes()).contains("bin/start.sh"));
    }
  }

  @Test
  void aUnitThatRunsTheMonitorIsRefused() throws Exception {
    try (var upgrade = new OpenmldbUpgrade("mon")) {
      var systemd = upgrade.systemd();
      addUnit(upgrade, systemd, "apiserver");
      systemd.set("apiserver-1", "unit=apiserver");
      assertFails(upgrade.run("apiserver.upg", Map.of()),
          "apiserver-1: apiserver runs under `mon` in the unit apiserver");
      assertFails(upgrade.run("restart.upg", Map.of()), "Start it without `mon` [monitor]");
    }
  }

  @Test
  void aTabletThatCameBackOnItsOldVersionIsStoppedAgain() throws Exception {
    try (var run = new OpenmldbRun(Map.of("allow_single_replica", true))) {
      run.assertRestored(run.resume(once(OpenmldbRun::isInstall, () -> run.cluster().start("tablet-2"))));
      assertEquals("0.9.2", run.cluster().component("tablet-2").version());
      assertEquals(3, run.cluster().component("tablet-2").starts());
    }
  }

  @Test
  void noLeaderMovesBackToATabletThatHasRestartedAgain() throws Exception {
    try (var run = new OpenmldbRun(Map.of("allow_single_replica", true))) {
      var failed = run
          .resume(once(event -> isStep(event, "recover the data"), () -> restart(run.cluster(), "tablet-2")));
      assertFails(failed, "tablet on tablet-2 has restarted since this run finished it");
      assertTrue(failed.events().stream().noneMatch(event -> isStep(event, "move leaders back")));
      run.assertRestored(run.resume());
    }
  }

  @Test
  void theLeaderIsNotStoppedAfterTheUpgradedStandbyHasRestarted() throws Exception {
    try (var upgrade = new OpenmldbUpgrade()) {
      var run = upgrade.run("upgrade.upg", Map.of("components", List.of("nameserver"), "pause_between", "1m"),
          once(event -> isStep(event, "pause for 1m"), () -> restart(upgrade, "nameserver-2")));
      assertFails(run, "nameserver on nameserver-2 has restarted since this run finished it");
      assertEquals(1, upgrade.component("nameserver-1").starts());
    }
  }

  @Test
  void aCrashEndsTheSoak() throws Exception {
    try (var upgrade = new OpenmldbUpgrade()) {
      var run = upgrade.run("upgrade.upg", Map.of("components", List.of("apiserver"), "soak", "1m"),
          once(event -> isStep(event, "soak for 1m"), () -> upgrade.crash("apiserver-1")));
      assertFails(run, "apiserver on apiserver-1 has exited");
      assertTrue(run.failure().toString().contains("with version 0.9.2"), run::toString);
      assertFalse(run.failure().toString().contains("with version 0.8.5"), run::toString);
    }
  }

  private static void addUnit(OpenmldbUpgrade upgrade, StandInSystemd systemd, String component) throws IOException {
    var pid = upgrade.file("host-2", "bin/" + component + ".pid");
    systemd.unit(component, Long.parseLong(Files.readString(pid).strip()), pid.getParent().getParent(),
        "./bin/openmldb --flagfile=./conf/" + component + ".flags");
  }

  private static void restart(OpenmldbUpgrade upgrade, String component) throws IOException, InterruptedException {
    upgrade.crash(component);
    upgrade.start(component);
  }

  /** Runs the disturbance at the first such event, and never asks the run to stop. */
  static Predicate<RunEvent> once(Predicate<RunEvent> point, Executable disturbance) {
    var done = new AtomicBoolean();
    return event -> {
      if (point.test(event) && !done.getAndSet(true)) {
        assertDoesNotThrow(disturbance);
      }
      return false;
    };
  }

  static void assertFails(Upgrade.Result run, String text) {
    assertEquals(Outcome.FAILED, run.outcome(), run::toString);
    assertTrue(run.message().contains(text), run.failure()::toString);
  }
}
