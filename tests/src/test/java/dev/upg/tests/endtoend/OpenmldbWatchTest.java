package dev.upg.tests.endtoend;

import static dev.upg.tests.endtoend.OpenmldbRun.sends;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Thorough;
import dev.upg.run.event.RunEvent;
import dev.upg.run.event.RunEvent.Outcome;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Another server dies right before a destructive command, or while upg has something set. */
@Thorough
class OpenmldbWatchTest {
  private final AtomicReference<Instant> died = new AtomicReference<>();

  @ParameterizedTest
  @CsvSource({"tablet-3, resume", "nameserver-2, abort"})
  void aTabletIsNotStoppedRightAfterAnotherServerDied(String other, String next) throws Exception {
    try (var run = new OpenmldbRun(Map.of("allow_single_replica", true))) {
      var isStopping = new AtomicBoolean();
      var failed = crashAt(run, other, event -> {
        isStopping.compareAndSet(false, OpenmldbRun.isStep(event, "stop"));
        return isStopping.get() && OpenmldbProtocolTest.isLastCheck(event);
      });
      assertTrue(failed.failure().title().startsWith("tablet-2 was not stopped: " + other + " is down"),
          failed::toString);
      assertTrue(failed.changes().stream().noneMatch(change -> change.contains("start.sh stop")));
      run.cluster().start(other);
      run.mayFailOver(Set.of("events_hdd.0", "JOB_INFO.0"));
      if (next.equals("abort")) {
        assertEquals(Outcome.ABORTED, run.abort().outcome());
        run.assertAsBefore();
      } else {
        run.assertRestored(run.resume());
      }
    }
  }

  /** With a hung operation, the wait is on a partition that the dead tablet has no part in. */
  @ParameterizedTest
  @CsvSource({"AddReplicaNS, op-hangs=kAddReplicaOP", "RecoverTable, op-hangs=kRecoverTableOP",
      "ChangeLeader, old-failure"})
  void settingsAreRestoredWithin30SecondsOfADeath(String request, String fault) throws Exception {
    try (var run = new OpenmldbRun(Map.of(), fault, "tight-memory=tablet-3")) {
      var failed = crashAt(run, "tablet-3", event -> sends(event, request));
      var restored = failed.events().stream()
          .filter(event -> event instanceof RunEvent.ScopeLeft left && left.scope().contains("auto_failover_at"))
          .findFirst().orElseThrow();
      var took = Duration.between(died.get(), restored.at());
      assertTrue(took.compareTo(Duration.ofSeconds(30)) <= 0, took::toString);
      assertTrue(failed.failure().title().startsWith("tablet-3 is stopped"), failed::toString);
      run.assertSettingsRestored();
    }
  }

  /** Each probe of the host waits for its timeout, in real time. host-1 has the nameserver leader, unless that has failed over. */
  @ParameterizedTest
  @CsvSource({"host-3, tablet-3, false, AddReplicaNS, op-hangs=kAddReplicaOP",
      "host-1, tablet-1 nameserver-1, true, RecoverTable, op-hangs=kRecoverTableOP",
      "host-1, tablet-1 nameserver-1, false, ChangeLeader, old-failure",
      "host-1, tablet-1 nameserver-1, true, ChangeLeader, old-failure"})
  void settingsAreRestoredWithin30SecondsOfAPowerLoss(String host, String components, boolean standby, String request,
      String fault) throws Exception {
    var victims = components.split(" ", -1);
    try (var run = new OpenmldbRun(Map.of(), fault, "tight-memory=" + victims[0])) {
      if (standby) {
        run.cluster().crash("nameserver-1");
        run.cluster().start("nameserver-1");
      }
      var powerOn = new AtomicReference<Runnable>();
      var took = new AtomicReference<Duration>();
      var failed = run.resume(event -> {
        if (sends(event, request) && died.compareAndSet(null, event.at())) {
          powerOn.set(run.cluster().powerOff(host, victims));
        } else if (died.get() != null && event instanceof RunEvent.CommandEnded
            && run.cluster().state().settings().equals(Map.of("auto_failover", "true"))
            && took.compareAndSet(null, Duration.between(died.get(), event.at()))) {
          powerOn.get().run();
        }
        return false;
      });
      assertTrue(took.get() != null && took.get().toSeconds() < 30, "restored after " + took);
      assertTrue(failed.failure().title().matches(
          "the host of " + victims[0] + " is not responding: .*|\\S+ can't be reached: timed out after 10s .*"),
          failed::toString);
      run.assertSettingsRestored();
      if (fault.startsWith("op-hangs")) {
        return;
      }

      for (var victim : victims) {
        run.cluster().start(victim);
      }
      var resumed = run.resume();
      assertEquals(Outcome.SUCCEEDED, resumed.outcome(), resumed::toString);
      assertTrue(run.cluster().state().healthy());
    }
  }

  @Test
  void aTabletThatRanUnderMonIsStartedUnderMon() throws Exception {
    try (var run = new OpenmldbRun(Map.of("allow_single_replica", true), "mon")) {
      var stopped = run.resume(OpenmldbRun::isInstall);
      assertFalse(stopped.said().toString().contains("stale"), stopped.said()::toString);
      assertEquals("bash bin/start.sh start tablet mon", run.startAsAdvised("tablet-2", run.abort()));
      assertEquals(Outcome.ABORTED, run.abort().outcome());
      run.assertAsBefore();
    }
  }

  private Upgrade.Result crashAt(OpenmldbRun run, String server, Predicate<RunEvent> point) throws IOException {
    return run.resume(event -> {
      if (point.test(event) && died.compareAndSet(null, event.at())) {
        run.cluster().crash(server);
      }
      return false;
    });
  }
}
