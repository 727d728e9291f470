package dev.upg.tests.endtoend;

import static dev.upg.tests.endtoend.OpenmldbRun.isStep;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Thorough;
import dev.upg.run.event.RunEvent;
import dev.upg.run.event.RunEvent.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A tablet is down when it shouldn't be. The operator does what the message says, and one resume or abort is enough. */
@Thorough
class OpenmldbCrashTest {
  @ParameterizedTest
  @CsvSource({"tablet-3, upg, replicate, true", "tablet-1, upg, replicate, true", "tablet-3, tool, replicate, true",
      "tablet-3, upg, replicate, false", "tablet-1, tool, accept, false"})
  void aSecondTabletCrashesWhileOneIsDown(String second, String by, String single, boolean autoFailover)
      throws Exception {
    try (var night = new OpenmldbRun(OpenmldbRun.movedBy(by, single.equals("accept")), "tablet-dies=" + second,
        by.equals("upg") ? temporaryReplicaOn(second) : "stale-pid",
        autoFailover ? "old-failure" : "auto-failover-off")) {
      night.startAsAdvised(second, night.resume());
      night.assertRestored(night.resume());
      assertEquals("0.9.2", night.cluster().component("tablet-2").version());
      assertEquals(2, night.cluster().component("tablet-2").starts());
    }
  }

  @ParameterizedTest
  @CsvSource({"move leaders away", "move leaders back"})
  void aTabletCrashesWhileLeadersMove(String step) throws Exception {
    try (var night = new OpenmldbRun(Map.of(), temporaryReplicaOn("tablet-3"))) {
      assertStopped("tablet-3", night.resume(event -> {
        if (isStep(event, step)) {
          night.cluster().crash("tablet-3");
        }
        return false;
      }));
      if (step.equals("move leaders away")) {
        // The scope has ended, so the resume may find tablet-3's own leaders failed over, and leave them there.
        night.mayFailOver(Set.of("events_hdd.0", "JOB_INFO.0"));
      }
      night.cluster().start("tablet-3");
      night.assertRestored(night.resume());
    }
  }

  /** Without a writer, because what the only live replica acknowledges is lost with its data. */
  @Test
  void aLeaderThatLostItsDataDoesNotOverwriteItsFollower() throws Exception {
    try (var night = new OpenmldbRun(Map.of(), "tablet-dies=tablet-3", "returns-empty=tablet-3", "writes-paused",
        temporaryReplicaOn("tablet-3"))) {
      night.startAsAdvised("tablet-3", night.resume());
      var run = night.resume();
      assertRefused(run);
      assertEquals(run.failure().title(), night.resume().failure().title());
      for (int partition = 0; partition < 3 && run.outcome() == Outcome.FAILED; partition++) {
        assertRefused(run);
        OpenmldbRun.shell(advice(run));
        run = night.resume();
      }
      night.assertRestored(run);
      assertNull(night.cluster().now().lost().get("user_single.0"));
    }
  }

  @ParameterizedTest
  @CsvSource({"upg, old-failure", "tool, auto-failover-off"})
  void anAbortSaysHowToStartTheStoppedTablet(String by, String fault) throws Exception {
    try (var night = new OpenmldbRun(OpenmldbRun.movedBy(by, false), fault)) {
      night.resume(OpenmldbRun::isInstall);
      assertStopped("tablet-2", night.abort());
      assertFalse(night.cluster().component("tablet-2").running());
      night.cluster().start("tablet-2");
      night.abort();
      night.assertScopesLeft();
      night.assertAsBefore();
    }
  }

  @Test
  void theOperatorNamesTheLastOfTwoFormerLeaders() throws Exception {
    try (var night = new OpenmldbRun(Map.of("allow_single_replica", true))) {
      var request = new AtomicReference<String>();
      night.killAt(event -> OpenmldbRun.sends(event, "RecoverTable")
          && request.compareAndSet(null, ((RunEvent.CommandStarted) event).text()));
      var leader = night.cluster().now().leaders().get("trans.1");
      OpenmldbRun.shell(
          """
              curl -d '{"name":"trans","db":"demo_db","pid":1,"endpoint":"%s","is_alive":false}' %s/NameServer/UpdateTableAliveStatus"""
              .formatted(leader, request.get().split("[ /]")[1]));
      var refusal = night.resume().message();
      assertTrue(refusal.startsWith("tablet-2 was not stopped") && refusal.contains("Run `upg resume`"), refusal);
      OpenmldbRun.shell(advice(night.resume()).replace("ENDPOINT", leader));
      night.assertRestored(night.resume());
    }
  }

  @Test
  void theRecoveryThatThePreflightAdvisesMakesTheClusterHealthy() throws Exception {
    try (var night = new OpenmldbRun(Map.of("allow_single_replica", true), "auto-failover-off")) {
      night.cluster().crash("tablet-3");
      night.cluster().start("tablet-3");
      night.cluster().sleep(Duration.ofSeconds(30));
      var refusal = night.resume().message();
      var advice = Pattern.compile("run \\S*restart\\S* with `--set (\\w+)=(\\w+)`").matcher(refusal);
      assertTrue(advice.find() && !refusal.contains("recoverdata"), refusal);
      night.assertRestored(night.cluster().run("restart.upg", Map.of(advice.group(1), List.of(advice.group(2)))));
      night.startOver(Map.of());
      night.assertRestored(night.resume());
    }
  }

  private static String advice(Upgrade.Result run) {
    var command = Pattern.compile("(?:`|\n +)(cd [^`\n]+)").matcher(run.message());
    assertTrue(command.find(), run.failure()::title);
    return command.group(1);
  }

  /** Returns a fault that leaves no room elsewhere. Without it, this machine's free memory would decide. */
  private static String temporaryReplicaOn(String tablet) {
    return "tight-memory=" + (tablet.equals("tablet-1") ? "tablet-3" : "tablet-1");
  }

  private static void assertStopped(String tablet, Upgrade.Result run) {
    assertEquals(Outcome.FAILED, run.outcome(), run::toString);
    assertTrue(run.failure().toString().contains(tablet + " is stopped: run `bash bin/start.sh start tablet` in /"),
        run::toString);
  }

  private static void assertRefused(Upgrade.Result run) {
    assertEquals(Outcome.FAILED, run.outcome(), run::toString);
    assertTrue(run.failure().title().contains("has lost data"), run::toString);
  }
}
