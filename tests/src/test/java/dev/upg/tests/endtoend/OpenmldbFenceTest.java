package dev.upg.tests.endtoend;

import static dev.upg.tests.endtoend.OpenmldbRun.isStep;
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
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Leaders move without a lost write, and no tablet is left refusing writes. */
@Thorough
class OpenmldbFenceTest {
  private static final String AWAY = "move leaders away";
  private static final Duration MAX_FENCE = Duration.ofSeconds(5);

  @Gate
  @Test
  void anUpgradeAndItsRollbackLoseNoWrite() throws Exception {
    // With the default, the number of fences would depend on this machine's speed.
    try (var run = new OpenmldbRun(Map.of("max_fence", "10m"))) {
      var upgrade = run.resume();
      run.assertRestored(upgrade);
      run.assertNothingLost();
      assertTrue(2 * count(upgrade, "\"follower\":true") <= count(upgrade, "ChangeLeader"),
          upgrade.changes()::toString);

      run.assertRestored(run.cluster().run("rollback.upg", OpenmldbJobsTest.BACK));
      assertEquals("0.8.5", run.cluster().component("tablet-2").version());
      assertEquals(Duration.ZERO, run.cluster().withoutLeader());
      run.assertNothingLost();
    }
  }

  @Test
  void theToolLosesWritesAndThePreflightSaysSo() throws Exception {
    try (var run = new OpenmldbRun(Map.of("by", "tool"))) {
      var upgrade = run.resume();
      run.assertRestored(upgrade);
      assertFalse(run.cluster().now().lost().isEmpty());
      assertTrue(upgrade.said().stream().anyMatch(note -> note.contains("writes may be lost")), upgrade::toString);
    }
  }

  @ParameterizedTest
  @CsvSource({"move leaders away, ChangeLeader, abort",
      "move leaders back, ChangeLeader, resume", "move leaders back, ChangeRole, abort",
      "move leaders away, \"follower\":false, resume"})
  void theFenceOfAKilledRunIsLiftedFirst(String step, String request, String next) throws Exception {
    try (var run = new OpenmldbRun(Map.of())) {
      run.killAt(in(step, request));
      assertEquals(2, run.cluster().state().settings().size());
      if (next.equals("abort")) {
        var aborted = run.abort();
        assertEquals(Outcome.ABORTED, aborted.outcome(), aborted::toString);
      } else {
        var resumed = run.resume();
        run.assertRestored(resumed);
        assertTrue(resumed.changes().stream().filter(change -> !change.contains("ChangeRole")).findFirst().orElseThrow()
            .contains("\"follower\":false"), resumed.changes()::toString);
      }
      run.assertAsBefore();
      run.assertNothingLost();
    }
  }

  @Test
  void ctrlCWaitsForTheLeaderChangeUnderWay() throws Exception {
    try (var run = new OpenmldbRun(Map.of())) {
      assertEquals(Outcome.STOPPED, run.resume(in(AWAY, "ChangeLeader")).outcome());
      run.assertAsBefore();
      run.assertRestored(run.resume());
      run.assertNothingLost();
    }
  }

  @Test
  void aLeaderChangeThatFailsIsRepeated() throws Exception {
    try (var run = new OpenmldbRun(Map.of(), "op-fails=kChangeLeaderOP")) {
      run.assertRestored(run.resume());
      run.assertNothingLost();
    }
  }

  @Test
  void aLeaderChangeThatHangsIsCanceled() throws Exception {
    try (var run = new OpenmldbRun(Map.of(), "op-hangs=kChangeLeaderOP")) {
      var failed = run.resume();
      assertTrue(failed.failure().title().contains("then run `upg resume`"), failed::toString);
      run.assertAsBefore();
      run.assertRestored(run.resume());
      run.assertNothingLost();
    }
  }

  /** The nameserver crashes after the first or the last change of a batch is queued. */
  @Gate
  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void aFenceThatANewNameserverLiftsIsReported(int queued) throws Exception {
    try (var run = inVirtualTime()) {
      var failed = run.resume(crashAfter(queued, run, false, "nameserver-1"));
      assertFalse(run.cluster().now().lost().isEmpty());
      assertTrue(failed.failure().title().contains("may be lost"), failed::toString);
      assertTrue(failed.said().stream().anyMatch(line -> line.matches("fenced tablet-2 for at most 10\\.\\ds .*")),
          failed.said()::toString);
      run.assertSettingsRestored();
      run.cluster().start("nameserver-1");
      OpenmldbRun.rebuildAsAdvised(failed.message());
      var resumed = run.resume();
      run.assertRestored(resumed);
      assertTrue(resumed.events().stream()
          .anyMatch(event -> event instanceof RunEvent.Remarked remark && remark.text().contains("may be lost")));
    }
  }

  @Test
  void aChangeThatCannotBeCanceledIsReported() throws Exception {
    try (var run = inVirtualTime()) {
      var stopped = run.resume(crashAfter(1, run, true, "nameserver-1"));
      // Returning the leaders fails, because the former one has writes that the others lack.
      assertEquals(Outcome.FAILED, stopped.outcome(), stopped::toString);
      assertTrue(stopped.failure().title().contains("may be lost"), stopped::toString);
      assertTrue(stopped.said().stream().anyMatch(note -> note.contains("may be lost")), stopped::toString);
      run.assertSettingsRestored();
    }
  }

  @Test
  void aChangeWithoutAnyNameserverIsReported() throws Exception {
    try (var run = inVirtualTime()) {
      var failed = run.resume(crashAfter(1, run, false, "nameserver-1", "nameserver-2"));
      assertTrue(failed.failure().title().contains("may be lost"), failed::toString);
      assertEquals(Map.of("auto_failover", "false"), run.cluster().state().settings());
    }
  }

  @Timeout(value = 1, unit = TimeUnit.HOURS)
  @ParameterizedTest
  @ValueSource(strings = {"writes-paused", "many-partitions"})
  void aFenceTakesSixRequestsAndFourForEachLeader(String fault) throws Exception {
    try (var run = inVirtualTime(fault)) {
      var upgrade = run.resume();
      run.assertRestored(upgrade);
      assertEquals(Map.of(), run.cluster().now().lost());
      var fences = Fence.of(upgrade);
      var sizes = fences.stream().filter(fence -> fence.node().equals("tablet-2"))
          .map(fence -> fence.count("ChangeLeader")).toList();
      assertEquals(fault.equals("many-partitions") ? List.of(2L, 6L, 8L, 10L) : List.of(2L, 2L),
          sizes.stream().limit(4).toList());
      for (var fence : fences) {
        assertTrue(fence.took().compareTo(MAX_FENCE) <= 0, fence::toString);
        assertTrue(fence.requests().size() <= 6 + 4 * fence.count("ChangeLeader"), fence::toString);
        assertEquals(0, fence.count("ShowTable"), fence::toString);
      }
      assertEquals(fences.size(), upgrade.said().stream().filter(line -> line.startsWith("fenced tablet-")).count());
      var longest = fences.stream().map(Fence::took).max(Duration::compareTo).orElseThrow();
      var measured = upgrade.events().stream().filter(RunEvent.Measured.class::isInstance)
          .map(RunEvent.Measured.class::cast).toList();
      assertEquals(List.of(longest), measured.stream().map(RunEvent.Measured::total).toList());
      assertTrue(measured.getFirst().title().matches("longest fence \\(\\d+ leaders moved\\)"), measured::toString);
      assertTrue(measured.getFirst().parts().keySet().stream().allMatch(key -> key.matches("tablet-\\d")));
    }
  }

  @Test
  void aBusyClusterKeepsToMaxFenceAndItsHalfStoredRowsAreAnnounced() throws Exception {
    try (var run = inVirtualTime("busy", "two-indexes")) {
      var upgrade = run.resume();
      run.assertRestored(upgrade);
      run.assertNothingLost();
      assertTrue(run.cluster().now().halfStored() > 0);
      for (var fence : Fence.of(upgrade)) {
        assertTrue(fence.took().compareTo(MAX_FENCE) <= 0, fence::toString);
      }
      var sent = upgrade.events().stream().filter(event -> sends(event, "ChangeLeader")).map(RunEvent::at).toList();
      assertEquals(sent.get(0), sent.get(1));
      assertTrue(
          upgrade.said().stream().anyMatch(note -> note.matches(".*half stored in demo_db.two,.*pause_writes.*")),
          upgrade.said()::toString);
    }
  }

  @Test
  void changesThatOutlastMaxFenceKeepTheirFence() throws Exception {
    try (var run = new OpenmldbRun(new OpenmldbUpgrade(Clock.virtual(Instant.now()), "busy"),
        Map.of("allow_single_replica", true, "max_fence", "1s"))) {
      var upgrade = run.resume();
      run.assertRestored(upgrade);
      run.assertNothingLost();
      assertTrue(upgrade.said().stream().anyMatch(line -> line.endsWith("(over the limit of 1s): 2 leaders moved")),
          upgrade.said()::toString);
    }
  }

  /** The requests from a {@code SetMode} to the one that ends it, with both. */
  private record Fence(String node, List<String> requests, Duration took) {
    static List<Fence> of(Upgrade.Result run) {
      var fences = new ArrayList<Fence>();
      var under = new ArrayList<RunEvent.CommandStarted>();
      for (var event : run.events()) {
        if (event instanceof RunEvent.CommandStarted request
            && (!under.isEmpty() || sends(event, "\"follower\":true"))) {
          under.add(request);
          if (sends(event, "\"follower\":false")) {
            fences.add(new Fence(request.node(), under.stream().map(RunEvent.CommandStarted::text).toList(),
                Duration.between(under.getFirst().at(), request.at())));
            under.clear();
          }
        }
      }
      return fences;
    }

    long count(String method) {
      return requests.stream().filter(request -> request.contains("/" + method)).count();
    }
  }

  /** The offsets are equal, but the answer takes this long. */
  @ParameterizedTest
  @CsvSource({"4, SUCCEEDED", "26, FAILED"})
  void anAnswerAfterTheDeadlineMovesNoLeader(int seconds, Outcome outcome) throws Exception {
    try (var run = inVirtualTime()) {
      var isDue = new AtomicBoolean();
      var upgrade = run.resume(event -> {
        isDue.compareAndSet(false, sends(event, "\"follower\":true"));
        if (event instanceof RunEvent.WaitPolled && isDue.getAndSet(false)) {
          assertDoesNotThrow(() -> run.cluster().delayRun(Duration.ofSeconds(seconds)));
        }
        return false;
      });
      assertEquals(outcome, upgrade.outcome(), upgrade::toString);
      assertEquals(0, Fence.of(upgrade).getFirst().count("ChangeLeader"));
      assertTrue(upgrade.said().stream().anyMatch(line -> line.endsWith(": 0 leaders moved")),
          upgrade.said()::toString);
      run.assertAsBefore();
      run.assertNothingLost();
    }
  }

  @Gate
  @ParameterizedTest
  @ValueSource(strings = {AWAY, "move leaders back"})
  void aPartitionWithoutALeaderEndsTheRunWithItsRepair(String step) throws Exception {
    try (var run = inVirtualTime()) {
      var armed = new AtomicBoolean();
      var crashed = new AtomicBoolean();
      var queued = in(step, "ChangeLeader");
      var failed = run.resume(event -> {
        armed.compareAndSet(false, queued.test(event));
        if (armed.get() && event instanceof RunEvent.WaitPolled && crashed.compareAndSet(false, true)) {
          // A second after they were queued, the first change of each queue is in its last task.
          assertDoesNotThrow(() -> run.cluster().delayRun(Duration.ofMillis(400)));
          run.cluster().crash("nameserver-1");
        }
        return false;
      });
      var message = failed.message();
      assertTrue(Pattern.compile("has no leader: op \\d+ kChangeLeaderOP of .* is kFailed at kUpdateLeaderInfo")
          .matcher(message).find(), message);
      assertTrue(message.contains("logs/nameserver.info.log.*"), message);
      run.assertSettingsRestored();

      run.cluster().start("nameserver-1");
      var leaders = Pattern.compile("which of \\[(\\S+), (\\S+)] last led").matcher(message);
      var repair = Pattern.compile("(?m)^ *(cd .*ENDPOINT.*)$").matcher(message);
      var old = Fence.of(failed).getLast().requests().getFirst();
      while (leaders.find()) {
        assertTrue(repair.find(), message);
        OpenmldbRun.shell(repair.group(1).replace("ENDPOINT", leaders.group(old.contains(leaders.group(1)) ? 2 : 1)));
      }
      run.assertSettingsRestored();
      run.assertRestored(run.resume());
    }
  }

  /** Only waits move its clock, so a queued change can't finish before a crash, however busy this machine is. */
  private static OpenmldbRun inVirtualTime(String... faults) throws IOException {
    return new OpenmldbRun(new OpenmldbUpgrade(Clock.virtual(Instant.now()), faults),
        Map.of("allow_single_replica", true));
  }

  /** Crashes nameservers once this many leader changes are queued. */
  private static Predicate<RunEvent> crashAfter(int queued, OpenmldbRun run, boolean ctrlC, String... nameservers) {
    var isDue = OpenmldbRun.queued(queued);
    return event -> {
      if (isDue.test(event)) {
        List.of(nameservers).forEach(run.cluster()::crash);
        return ctrlC;
      }
      return false;
    };
  }

  @Test
  void aLaterRunFindsAForgottenFence() throws Exception {
    try (var run = new OpenmldbRun(Map.of())) {
      run.killAt(in(AWAY, "ChangeLeader"));
      assertTrue(run.cluster().run("apiserver.upg", Map.of()).failure().title().contains("tablet-2 refuses writes"));
      var advice = Pattern.compile("tablet-2 refuses writes.*`(curl [^`]+)`")
          .matcher(run.cluster().run("check.upg", Map.of()).message());
      assertTrue(advice.find());
      OpenmldbRun.shell(advice.group(1));
      assertEquals(Outcome.SUCCEEDED, run.cluster().run("check.upg", Map.of()).outcome());
    }
  }

  private static Predicate<RunEvent> in(String step, String request) {
    var reached = new AtomicBoolean();
    return event -> {
      reached.compareAndSet(false, isStep(event, step));
      return reached.get() && sends(event, request);
    };
  }

  private static long count(Upgrade.Result run, String request) {
    return run.changes().stream().filter(change -> change.contains(request)).count();
  }
}
