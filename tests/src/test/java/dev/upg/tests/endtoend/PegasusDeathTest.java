package dev.upg.tests.endtoend;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Edit;
import dev.upg.Thorough;
import dev.upg.cases.ListJournal;
import dev.upg.practice.ClusterControl;
import dev.upg.run.event.RunEvent;
import dev.upg.run.event.RunEvent.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Something besides the drained server dies: how the run ends, and what its last screen says. */
@Thorough
@Execution(ExecutionMode.CONCURRENT)
final class PegasusDeathTest extends PegasusAdvice {
  private static final String DOWNGRADE = "downgrade the secondaries";

  @ParameterizedTest
  @CsvSource({"meta-3, " + DOWNGRADE, "meta-1, " + DOWNGRADE, "meta-1, migrate the primaries"})
  void aDeadMetaServerEndsTheDrainAndIsNamed(String meta, String step) throws Exception {
    cluster = Upgrade.ofJob();
    var journal = new ListJournal();
    var failed = runUntil(step, () -> cluster.crash(meta), journal);
    assertTrue(failed.message().contains(meta), failed::toString);
    assertEndedTheDrain(failed);

    cluster.start(meta);
    cluster.awaitHealthy();
    var resumed = cluster.run(Map.of("tools", ""), journal, NODE);
    assertEquals(Outcome.SUCCEEDED, resumed.outcome(), resumed::toString);
    assertUpgraded(NODE);
  }

  @Test
  void aLostNodeWithTheShellEndsTheDrainThroughAnotherShell() throws Exception {
    cluster = Upgrade.ofJob();
    copyTools("replica-4");
    var powerOn = new AtomicReference<Runnable>();
    var failed = runUntil(DOWNGRADE, () -> powerOn.set(cluster.loseNode("meta-1")), new ListJournal());
    powerOn.get().run();
    assertTrue(failed.message().contains("meta-1"), failed::toString);
    assertEndedTheDrain(failed);
  }

  @Test
  void aBrokenShellIsReplacedByThatOfAReplicaServerAlsoInAResume() throws Exception {
    cluster = Upgrade.ofJob();
    cluster.control().inject(ClusterControl.NEVER_STARTS, NODE);
    copyTools("replica-4");
    var journal = new ListJournal();
    var failed = runUntil(DOWNGRADE, () -> assertTrue(Path.of(cluster.parameter("tools"), "run.sh").toFile().delete()),
        journal);
    assertTrue(failed.message().contains("exited after it was started"), failed::toString);
    assertEquals(1, failed.said().stream().filter(text -> text.contains("admin shell on replica-4")).count());

    cluster.control().heal(ClusterControl.NEVER_STARTS, NODE);
    var resumed = cluster.run(Map.of("tools", ""), journal, NODE);
    assertEquals(Outcome.SUCCEEDED, resumed.outcome(), resumed::toString);
    assertUpgraded(NODE);
  }

  @ParameterizedTest
  @CsvSource({"replica[3], replica-4", "meta[2], meta-3"})
  void aSecondDeathFailsTheHealthCheckAndADrainedServerNeedsNoRollback(String expression, String dead)
      throws IOException {
    cluster = Upgrade.ofJob();
    var step = "step \"close and flush";
    var text = Edit.first(Files.readString(Upgrade.UPGRADE), step, """
        if node.name == "%s" {
          # upg: allow probe-changes because the crash is no change of this run
          let _crash = probe %s "xargs kill -9 < %s"
          pause 11s
        }
        """.formatted(NODE, expression, cluster.home(dead).resolveSibling(".practice/server.pid")) + step);
    var playbook = Files.writeString(folder.resolve("copy.upg"),
        Edit.first(text, "@rollback rollback.upg", "@rollback pegasus/rollback"));
    var seen = fails(cluster.session(folder).run(cluster.command(playbook, "--limit", "replica-1," + NODE)), dead);
    assertTrue(seen.lines().anyMatch(line -> line.startsWith("health check FAILS") && line.contains(dead)), seen);
    assertTrue(seen.matches("(?s).* " + dead + ": \\w+ server is not running. To start it.*"), seen);
    assertTrue(seen.contains("returns replica-1 to 2.4.0"), seen);
  }

  @Test
  void repairedServersAreDone() throws IOException {
    cluster = Upgrade.ofJob();
    var dead = new String[]{"meta-3", NODE, "replica-4"};
    for (var node : dead) {
      cluster.crash(node);
    }
    var seen = succeeds(run("restart.upg", "--limit", String.join(",", dead)));
    for (var node : dead) {
      assertTrue(seen.lines().anyMatch(line -> line.matches(node + " +done .*")), seen);
    }
  }

  private void copyTools(String node) throws IOException, InterruptedException {
    sh(cluster.home(node).getParent(), "cp -Rp " + cluster.parameter("tools") + " .");
  }

  /** Upgrades one server with the tools that it finds, and lets the disaster strike when this step begins. */
  private Upgrade.Result runUntil(String step, Runnable disaster, ListJournal journal) throws IOException {
    cluster.control();
    var hasStruck = new AtomicBoolean();
    return cluster.run(Map.of("tools", ""), journal, event -> {
      if (event instanceof RunEvent.StepStarted started && started.title().equals(step) && !hasStruck.getAndSet(true)) {
        disaster.run();
      }
      return false;
    }, NODE);
  }

  private void assertEndedTheDrain(Upgrade.Result failed) {
    assertFalse(failed.message().contains("A wait timed out"), failed::toString);
    assertTrue(failed.said().stream().filter(text -> text.startsWith("retrying")).count() <= 1, failed::toString);
    assertEquals(1, cluster.now().node(NODE).starts());
    assertEquals(cluster.before().leader().orElseThrow().settings(), cluster.now().leader().orElseThrow().settings());
  }
}
