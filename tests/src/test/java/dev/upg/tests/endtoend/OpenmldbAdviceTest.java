package dev.upg.tests.endtoend;

import static dev.upg.tests.endtoend.OpenmldbRun.isStep;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Thorough;
import dev.upg.run.event.RunEvent.Outcome;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Takes the advice from a real message and follows it. The crash, fence and watch tests do so for the messages that they cause. */
@Thorough
class OpenmldbAdviceTest {
  @ParameterizedTest
  @CsvSource({"lower `(\\w+)`, 1MiB", "or set `(\\w+)`, true"})
  void aParameterMakesUpForMissingMemory(String advice, String value) throws Exception {
    try (var run = new OpenmldbRun(Map.of("reserve", "900GiB"))) {
      run.startOver(Map.of(found(run.resume(), advice), value));
      run.assertRestored(run.resume());
      assertEquals("0.9.2", run.cluster().component("tablet-2").version());
    }
  }

  /** The superseded rollback has no preflight, so it finds out while it moves the leaders. */
  @Test
  void aRollbackWithoutMemoryIsAbortedAndStartedOver() throws Exception {
    try (var run = new OpenmldbRun(Map.of("allow_single_replica", true))) {
      run.assertRestored(run.resume());
      run.startOver("roll-back.upg", Map.of("name", "tablet-2", "reserve", "900GiB"));
      var failed = run.resume();
      run.assertAsBefore();
      assertEquals(Outcome.ABORTED, run.abort().outcome());
      run.startOver(Map.of(found(failed, "`upg abort`, then a new run.* set `(\\w+)` to accept"), "accept"));
      run.assertRestored(run.resume());
      assertEquals("0.8.5", run.cluster().component("tablet-2").version());
    }
  }

  @Test
  void aPreAggregationTableIsMovedToItsBaseTableAndThenMovesWithIt() throws Exception {
    try (var run = new OpenmldbRun(Map.of("by", "tool"), "aggregates-apart", "writes-paused")) {
      var refused = run.cluster().run("check.upg", Map.of());
      var client = found(refused, "run `(cd .+?)`");
      for (var command : found(refused, "no pending operation: `(.+)`").split("`, `", -1)) {
        OpenmldbRun.shell(client.replace("COMMAND", command));
        run.cluster().sleep(Duration.ofMinutes(1));
      }
      run.startOver(Map.of(found(run.resume(), "Set `(\\w+)` to upg"), "upg"));
      var upgrade = run.resume(event -> {
        if (isStep(event, "stop")) {
          var leaders = run.cluster().now().leaders();
          assertEquals(leaders.get("orders.0"), leaders.get("pre_orders.0"));
        }
        return false;
      });
      run.assertRestored(upgrade);
    }
  }

  @Test
  void aResumeRetriesAnOperationThatKeptFailing() throws Exception {
    try (var run = new OpenmldbRun(Map.of(), "ops-fail=kAddReplicaOP")) {
      found(run.resume(), "operations keep failing.* then run (`upg resume`)");
      run.assertRestored(run.resume());
    }
  }

  @Test
  void anAbortRestoresAutoFailoverOnceThereIsANameserver() throws Exception {
    try (var run = new OpenmldbRun(Map.of("allow_single_replica", true))) {
      var nameservers = List.of("nameserver-1", "nameserver-2");
      var crashed = new AtomicBoolean();
      var failed = run.resume(event -> {
        if (isStep(event, "move leaders away") && !crashed.getAndSet(true)) {
          nameservers.forEach(run.cluster()::crash);
        }
        return false;
      });
      found(failed, "(check that ZooKeeper and the nameservers are running)");
      assertTrue(failed.failure().notes().toString().contains("auto_failover_at"), failed.failure()::toString);
      assertEquals("false", run.cluster().state().settings().get("auto_failover"));
      for (var nameserver : nameservers) {
        run.cluster().start(nameserver);
      }
      assertEquals(Outcome.ABORTED, run.abort().outcome());
      run.assertScopesLeft();
      run.assertAsBefore();
    }
  }

  @Test
  void anIgnoredFlagIsOnlyNotedUntilItIsRenamed() throws Exception {
    try (var cluster = new OpenmldbUpgrade()) {
      var file = cluster.file("host-3", "conf/tablet.flags");
      var flags = Files.readString(file) + "\n--max_traverse_pk_cnt=5000\n";
      Files.writeString(file, flags);
      var check = cluster.run("check.upg", Map.of());
      assertEquals(Outcome.SUCCEEDED, check.outcome(), check::toString);
      var note = Pattern.compile("tablet-3 sets (\\w+), .* rename it to (\\w+)").matcher(check.said().toString());
      assertTrue(note.find(), check.said()::toString);
      Files.writeString(file, flags.replace(note.group(1), note.group(2)));
      assertTrue(cluster.run("check.upg", Map.of()).said().stream().noneMatch(text -> text.contains("max_traverse")));
    }
  }

  private static String found(Upgrade.Result run, String pattern) {
    var matcher = Pattern.compile(pattern).matcher(run.message());
    assertTrue(matcher.find(), run::message);
    return matcher.group(1);
  }
}
