package dev.upg.tests.endtoend;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Thorough;
import dev.upg.Waiting;
import dev.upg.practice.PracticeShape;
import dev.upg.run.event.RunEvent.Outcome;
import dev.upg.run.event.RunEvent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;

/** What Pegasus gets from module {@code service}: units, the watch on finished servers, soak and pause. */
@Thorough
@Execution(ExecutionMode.CONCURRENT)
final class PegasusServiceTest extends PegasusAdvice {
  @Test
  void eachRoleIsRestartedThroughItsUnit() throws IOException {
    cluster = Upgrade.ofJob();
    var nodes = new String[]{NODE, "meta-2", "collector-1"};
    var systemd = units(nodes);
    var run = cluster.run(Map.of(), nodes);
    assertEquals(Outcome.SUCCEEDED, run.outcome(), run::toString);
    List.of(nodes).forEach(this::assertUpgraded);
    assertEquals(List.of("stop pegasus@replica", "start pegasus@replica", "stop pegasus@meta", "start pegasus@meta",
        "stop pegasus@collector", "start pegasus@collector"), systemd.calls());
    assertEquals(1, Files.readAllLines(cluster.home(NODE).resolve("replica.starts")).size());
  }

  @Test
  void theUnitOfAServerThatIsDownIsStoppedBeforeItsRepair() throws IOException {
    cluster = new Upgrade(Upgrade.playbook("restart.upg"), PracticeShape.USUAL);
    var systemd = units(NODE);
    cluster.crash(NODE);
    var run = cluster.run(Map.of(), NODE);
    assertEquals(Outcome.SUCCEEDED, run.outcome(), run::toString);
    assertEquals(List.of("stop pegasus@replica", "start pegasus@replica"), systemd.calls());
  }

  @Test
  void thePreflightRefusesUnitsThatCannotBeUsed() throws IOException {
    cluster = new Upgrade();
    var systemd = units("meta-2");
    systemd.set(NODE, "unit=pegasus@meta");
    systemd.set("collector-1", "unit=other");
    var wrong = cluster.run(Map.of());
    for (var finding : List.of("replica-2: the unit pegasus@meta doesn't run the replica server from",
        "collector-1: the unit other is not running")) {
      assertTrue(wrong.failure().toString().contains(finding), wrong::toString);
    }
    assertEquals(List.of(), wrong.changes());
    var commands = cluster.run(Map.of("stop_with", "true"));
    assertTrue(
        commands.failure().toString().contains("meta-2: has a `unit` or `container`, so stop and start commands"),
        commands::toString);
    assertEquals(List.of(), commands.changes());
  }

  @ParameterizedTest
  @CsvSource({"is_restarted(", "unrecovered("})
  void aRestartBySystemdIsACrash(String during) throws IOException {
    cluster = Upgrade.ofJob();
    var systemd = units(NODE);
    var run = cluster.run(Map.of(),
        once(event -> event instanceof RunEvent.WaitStarted wait && wait.condition().contains(during),
            () -> systemd.countRestart("pegasus@replica")),
        NODE, "replica-3");
    assertTrue(run.failure().toString().matches("(?s).*replica-2 exited after it was started.*Its log ends with.*"),
        run::toString);
    assertEquals(1, cluster.now().node("replica-3").starts());
  }

  @ParameterizedTest
  @CsvSource({"high-availability.upg, replica-2, replica-3", "simplified.upg, replica-2, replica-3",
      "upgrade.upg, meta-2, meta-3", "upgrade.upg, meta-2, collector-1"})
  void aFinishedServerThatRestartsStopsTheRun(String playbook, String finished, String next) throws IOException {
    cluster = new Upgrade(Upgrade.playbook(playbook), PracticeShape.USUAL);
    var run = cluster.run(Map.of(),
        once(event -> event instanceof RunEvent.NodeStarted start && start.node().equals(next),
            () -> restart(finished)),
        finished, next);
    assertTrue(run.failure().title().contains(finished + " has restarted since this run finished it"), run::toString);
    assertEquals(1, cluster.now().node(next).starts());
    assertEquals(1, steps(run, "replace and restart").size());
    assertFalse(steps(run, "drain").contains(next));
  }

  @Test
  void theFirstServerSoaksAndTheOthersFollowAfterAPause() throws IOException {
    cluster = new Upgrade();
    var run = cluster.run(Map.of("soak", "1m", "pause_between", "10s"), "meta-2", "meta-3", "collector-1");
    assertEquals(Outcome.SUCCEEDED, run.outcome(), run::toString);
    assertEquals(List.of("meta-2"), steps(run, "soak for 1m"));
    assertEquals(List.of("meta-3", "collector-1"), steps(run, "pause for 10s"));
  }

  @Test
  void aDeathDuringTheSoakStopsTheRun() throws IOException {
    cluster = new Upgrade();
    var run = cluster.run(Map.of("soak", "1h"),
        once(event -> event instanceof RunEvent.StepStarted step && step.title().equals("soak for 1h"),
            () -> cluster.crash(NODE)),
        NODE, "replica-3");
    assertTrue(run.failure().toString().contains("during the soak"), run::toString);
    assertEquals(1, cluster.now().node("replica-3").starts());
  }

  @Test
  void aCollectorThatCameBackBeforeTheSwapIsStoppedAgain() throws IOException {
    cluster = new Upgrade(Upgrade.playbook("collector.upg"), PracticeShape.USUAL);
    var run = cluster.run(Map.of(), startsBefore("swap the old version", "collector-1"));
    assertEquals(Outcome.SUCCEEDED, run.outcome(), run::toString);
    assertEquals(3, cluster.now().node("collector-1").starts());
    assertUpgraded("collector-1");
  }

  @Test
  void aServerThatCameBackBeforeItsConfigurationIsRestartedByTheNextRun() throws IOException {
    cluster = new Upgrade(Upgrade.playbook("configuration.upg"), PracticeShape.USUAL);
    var file = Files.writeString(folder.resolve("new.ini"), Files.readString(config("meta-2")) + "# new\n");
    Map<String, Object> settings = Map.of("config", file.toString());
    var run = cluster.run(settings, startsBefore("swap the configuration", "meta-2"), "meta-2");
    assertTrue(run.failure().title().startsWith("meta-2 came back while its config.ini was replaced"), run::toString);
    for (int i = 0; i < 2; i++) {
      assertEquals(Outcome.SUCCEEDED, cluster.run(settings, "meta-2").outcome());
      assertEquals(3, cluster.now().node("meta-2").starts());
    }
  }

  /** Puts these servers, one of each role at most, under the template {@code pegasus@}. */
  private StandInSystemd units(String... nodes) throws IOException {
    var systemd = cluster.systemd();
    for (var node : nodes) {
      var role = node.substring(0, node.indexOf('-'));
      var pid = Files.readString(cluster.home(node).resolveSibling(".practice/server.pid")).strip();
      systemd.unit("pegasus@" + role, Long.parseLong(pid), cluster.home(node).resolve("bin"),
          "./pegasus_server config.ini -app_list " + role);
      systemd.set(node, "unit=pegasus@{role}");
    }
    return systemd;
  }

  private void restart(String node) {
    cluster.crash(node);
    cluster.start(node);
    try {
      Waiting.until(() -> cluster.now().node(node).running());
      cluster.awaitHealthy();
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }

  private Predicate<RunEvent> startsBefore(String title, String node) {
    return once(event -> event instanceof RunEvent.CommandStarted command && command.text().contains(title),
        () -> cluster.start(node));
  }

  /** Acts at the first such event, and never stops the run. */
  private static Predicate<RunEvent> once(Predicate<RunEvent> when, Runnable action) {
    var done = new AtomicBoolean();
    return event -> {
      if (when.test(event) && !done.getAndSet(true)) {
        action.run();
      }
      return false;
    };
  }

  /** The nodes on which a step with this title began. */
  private static List<String> steps(Upgrade.Result run, String title) {
    return run.events().stream().filter(RunEvent.StepStarted.class::isInstance).map(RunEvent.StepStarted.class::cast)
        .filter(step -> step.title().equals(title)).flatMap(step -> step.node().stream()).toList();
  }
}
