package dev.upg.tests.endtoend;

import static dev.upg.tests.endtoend.OpenmldbRun.sends;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Gate;
import dev.upg.Thorough;
import dev.upg.run.clock.Clock;
import dev.upg.run.event.RunEvent;
import dev.upg.run.event.RunEvent.Outcome;
import dev.upg.run.execute.FailurePolicy;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The nameserver leader dies under a fence, and its successor lifts it. Only the operator drops the replicas that have the lost writes. */
@Thorough
class OpenmldbLostWritesTest {
  private static final Pattern OFFSETS = Pattern.compile("(?m)^ *demo_db\\.(\\w+) (\\d+): offsets (\\d+) to (\\d+)");

  @Gate
  @Test
  void theRunItsResumeAndItsAbortKeepTheReplicas() throws Exception {
    try (var run = cluster(true)) {
      var failed = run.resume(crashAfter(2, run));
      var kept = assertKept(run, failed);
      assertTrue(failed.message().contains("2. nameserver-1 is down: run `bash bin/start.sh start nameserver`"),
          failed::message);
      assertTrue(failed.message().contains("[unreplicated-writes]"), failed::message);
      var reason = failed.events().stream().filter(RunEvent.Restoring.class::isInstance).findFirst().orElseThrow();
      assertTrue(reason.toString().contains("may be lost"), reason::toString);
      assertTrue(failed.events().stream().takeWhile(event -> !event.equals(reason))
          .noneMatch(event -> sends(event, "\"value\":\"true\"")));

      run.cluster().start("nameserver-1");
      assertEquals(kept, assertKept(run, run.abort()));
      var resumed = run.resume();
      assertEquals(kept, assertKept(run, resumed));

      OpenmldbRun.rebuildAsAdvised(resumed.message());
      var finished = run.resume();
      run.assertRestored(finished);
      assertTrue(finished.events().stream()
          .anyMatch(event -> event instanceof RunEvent.Remarked remark && remark.text().contains("may be lost")));
    }
  }

  /** No process has seen the fence end, so only the cluster knows of the loss. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aKilledRunKeepsTheReplicas(boolean aborts) throws Exception {
    try (var run = cluster(true)) {
      killUnderTheFence(run);
      var failed = aborts ? run.abort() : run.resume();
      assertKept(run, failed);

      OpenmldbRun.rebuildAsAdvised(failed.message());
      var ended = aborts ? run.abort() : run.resume();
      assertEquals(aborts ? Outcome.ABORTED : Outcome.SUCCEEDED, ended.outcome(), ended::toString);
      run.assertAsBefore();
      assertTrue(ended.events().stream()
          .anyMatch(event -> event instanceof RunEvent.Remarked remark && remark.text().contains("may be lost")));
    }
  }

  @Test
  void aRetryKeepsTheReplicasUntilTheOperatorHasRebuiltThem() throws Exception {
    try (var run = cluster(true)) {
      var prompts = new AtomicInteger();
      var ended = run.cluster().runAttended(Map.of("allow_single_replica", true), crashAfter(2, run), matter -> {
        if (prompts.get() == 2) {
          return FailurePolicy.Decision.STOP;
        }
        var now = run.cluster().now();
        assertFalse(now.lost().isEmpty());
        assertTrue(now.diverged().containsAll(now.lost().keySet()), matter::toString);
        run.assertSettingsRestored();
        if (prompts.incrementAndGet() == 2) {
          assertDoesNotThrow(() -> OpenmldbRun.rebuildAsAdvised(matter.failure().notes().stream()
              .filter(note -> note.name().equals("more")).findFirst().orElseThrow().text()));
        }
        return FailurePolicy.Decision.RETRY;
      });
      assertTrue(ended.failure().title().contains("was not stopped: nameserver-1 is down"), ended::toString);
      assertEquals(List.of(), run.cluster().now().diverged());
    }
  }

  @Test
  void aTemporaryReplicaWithLostWritesIsNotDeleted() throws Exception {
    try (var run = cluster(false)) {
      var isBack = new AtomicBoolean();
      var crash = crashAfter(1, run);
      var failed = run.resume(event -> {
        isBack.compareAndSet(false, OpenmldbRun.isStep(event, "move leaders back"));
        return isBack.get() && (!sends(event, "ChangeLeader") || sends(event, "user_single")) && crash.test(event);
      });
      assertKept(run, failed);
      assertTrue(failed.changes().stream().noneMatch(change -> change.contains("DelReplicaNS")));

      run.cluster().start("nameserver-1");
      OpenmldbRun.rebuildAsAdvised(failed.message());
      run.assertRestored(run.resume());
    }
  }

  @Test
  void aLaterRunRefusesAndDoesNotAdviseARecovery() throws Exception {
    try (var run = cluster(true)) {
      var kept = assertKept(run, run.resume(crashAfter(2, run)));
      run.cluster().start("nameserver-1");
      for (var playbook : List.of("check.upg", "upgrade.upg", "restart.upg", "rollback.upg", "rolling-upgrade.upg")) {
        var refused = run.cluster().run(playbook, playbook.equals("rollback.upg") ? OpenmldbJobsTest.BACK : Map.of());
        assertEquals(kept, assertKept(run, refused), playbook);
        assertEquals(List.of(), refused.changes(), playbook);
        assertFalse(refused.message().contains("--cmd=recoverdata"), refused::message);
      }
    }
  }

  @Test
  void theNameserverIsRepairedWhileTheReplicasAreKept() throws Exception {
    try (var run = cluster(true)) {
      var kept = assertKept(run, run.resume(crashAfter(2, run)));

      assertEquals(kept, assertKept(run, run.cluster().run("restart.upg", Map.of())));
      assertTrue(run.cluster().component("nameserver-1").running());
      assertEquals(1, run.cluster().component("nameserver-2").starts());
    }
  }

  /** The nameserver recovers a tablet that starts, and deletes its binlog for that. */
  @Test
  void aTabletWithLostWritesIsNotStartedBeforeTheyAreCopied() throws Exception {
    try (var run = cluster(true)) {
      assertKept(run, run.resume(crashAfter(2, run)));
      run.cluster().start("nameserver-1");
      run.cluster().crash("tablet-2");
      run.cluster().sleep(Duration.ofMinutes(2));
      for (var refused : List.of(run.cluster().run("rollback.upg", OpenmldbJobsTest.BACK), run.abort())) {
        assertEquals(List.of(), refused.changes());
        assertTrue(OFFSETS.matcher(refused.message()).find(), refused::message);
        assertTrue(refused.message().indexOf("Copy") < refused.message().indexOf("start.sh"), refused::message);
      }

      var failed = run.abort();
      OpenmldbRun.shell("cd " + run.cluster().file("host-2", "conf/tablet.flags").getParent().getParent()
          + " && rm -f bin/tablet.pid && " + found(failed, "run `(bash bin/start.sh [^`]+)`"));
      run.cluster().sleep(Duration.ofMinutes(2));
      var aborted = run.abort();
      assertEquals(Outcome.ABORTED, aborted.outcome(), aborted::toString);
    }
  }

  @Test
  void aNewLeaderThatHasRestartedIsReloadedAndTheFormerOneIsKept() throws Exception {
    try (var run = new OpenmldbRun(new OpenmldbUpgrade(Clock.virtual(Instant.now()), "auto-failover-off"),
        Map.of("allow_single_replica", true))) {
      assertKept(run, run.resume(crashAfter(2, run)));
      run.cluster().start("nameserver-1");
      for (var tablet : List.of("tablet-1", "tablet-3")) {
        run.cluster().crash(tablet);
        run.cluster().start(tablet);
      }
      var failed = run.abort();
      assertKept(run, failed);

      OpenmldbRun.rebuildAsAdvised(failed.message());
      assertEquals(Outcome.ABORTED, run.abort().outcome());
      run.assertAsBefore();
    }
  }

  /** Only waits move its clock, so a queued change can't finish before a crash. */
  private static OpenmldbRun cluster(boolean allowSingleReplica) throws IOException {
    return new OpenmldbRun(new OpenmldbUpgrade(Clock.virtual(Instant.now())),
        Map.of("allow_single_replica", allowSingleReplica));
  }

  private static void killUnderTheFence(OpenmldbRun run) throws IOException, InterruptedException {
    run.killAt(OpenmldbRun.queued(2));
    run.cluster().crash("nameserver-1");
    run.cluster().sleep(Duration.ofSeconds(30));
    run.cluster().start("nameserver-1");
  }

  private static Predicate<RunEvent> crashAfter(int queued, OpenmldbRun run) {
    var isDue = OpenmldbRun.queued(queued);
    return event -> {
      if (isDue.test(event)) {
        assertDoesNotThrow(() -> run.cluster().crash("nameserver-1"));
      }
      return false;
    };
  }

  /** Returns the lines of the failure that name the offsets. */
  private static List<String> assertKept(OpenmldbRun run, Upgrade.Result failed) {
    var now = run.cluster().now();
    assertFalse(now.lost().isEmpty(), "no write was lost");
    assertTrue(now.diverged().containsAll(now.lost().keySet()), () -> "the rows were dropped: " + failed.changes());
    assertEquals(Outcome.FAILED, failed.outcome(), failed::toString);
    var named = OFFSETS.matcher(failed.message()).results().toList();
    now.lost().forEach((partition, rows) -> assertTrue(named.stream()
        .anyMatch(line -> partition.equals(line.group(1) + "." + line.group(2))
            && Long.parseLong(line.group(4)) - Long.parseLong(line.group(3)) + 1 == rows),
        () -> rows + " rows of " + partition + ": " + failed.message()));
    run.assertSettingsRestored();
    return named.stream().map(line -> line.group().strip()).toList();
  }

  private static String found(Upgrade.Result run, String pattern) {
    return Pattern.compile(pattern).matcher(run.message()).results().findFirst().orElseThrow().group(1);
  }
}
