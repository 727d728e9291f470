package dev.upg.tests.endtoend;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Gate;
import dev.upg.practice.ClusterControl;
import dev.upg.practice.PracticeCluster;
import dev.upg.practice.PracticeOptions;
import dev.upg.practice.PracticeShape;
import dev.upg.practice.PracticeState;
import dev.upg.run.clock.Clock;
import dev.upg.tests.check.Programs;
import dev.upg.tests.crash.Rehearsal;
import dev.upg.tests.endtoend.RealServersTest.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each database's {@code upgrade.upg} in a real upg process, over SSH and in real time: on its model if it has one, else on real
 * servers under a writer. {@code -Ddatabases=etcd,pegasus} selects some.
 */
@Order(1)
@Execution(ExecutionMode.CONCURRENT)
final class EveryDatabaseTest {
  /** The models change only some nodes. Their whole upgrades run on a clock that skips waits, in other tests. */
  private static final List<Database> DATABASES = List.of(new Database("etcd", "etcd-2", List.of()),
      new Database("openmldb", "tablet-2", List.of("tablet-2", "apiserver-1")),
      new Database("pegasus", "replica-2", List.of("replica-2", "collector-1")),
      new Database("dolphindb", "HActl44", List.of("host-2")));
  /** The gate has no time for these. {@code servers.txt} has the same disasters for them. */
  private static final List<String> IN_THE_SWEEP = List.of("cassandra", "mongodb", "mysql", "redis_cluster",
      "opensearch", "elasticsearch", "galera", "rabbitmq", "patroni", "zookeeper", "redis", "kafka");
  private static final int HEALTH_CHECKS = 120;

  @TempDir
  private Path folder;

  /**
   * @param broken the server that won't start
   * @param limit the nodes to upgrade; empty for all
   */
  record Database(String name, String broken, List<String> limit) {
    Path playbook() {
      return Programs.ROOT.resolve("playbooks/" + name + "/upgrade.upg");
    }

    PracticeCluster start() throws IOException {
      var practice = new Rehearsal(playbook().toString(), Map.of()).database();
      return UpgOverSsh.start(practice.plan(new PracticeOptions(Clock.system(), List.of(), PracticeShape.USUAL)));
    }

    @Override
    public String toString() {
      return name;
    }
  }

  static Stream<Database> databases() {
    return DATABASES.stream()
        .filter(one -> List.of(System.getProperty("databases", one.name()).split(",")).contains(one.name()));
  }

  @Test
  void everyDatabaseIsListed() throws IOException {
    try (var modules = Files.list(Programs.ROOT.resolve("stdlib/src/main/resources/upg"))) {
      assertEquals(
          modules.map(module -> module.getFileName().toString())
              .filter(name -> Files.exists(new Database(name, "", List.of()).playbook())).collect(Collectors.toSet()),
          Stream.concat(DATABASES.stream().map(Database::name), IN_THE_SWEEP.stream()).collect(Collectors.toSet()));
    }
  }

  @Test
  void theSweepHasTheDisastersOfTheOthers() {
    for (var name : IN_THE_SWEEP) {
      assertTrue(RealServersTest.all().stream().anyMatch(one -> one.directory().equals(name)
          && one.file().equals("upgrade.upg") && one.has(Scenario.KILLED) && one.has(Scenario.NEVER_STARTS)), name);
    }
  }

  @Gate
  @ParameterizedTest(name = "{0}")
  @MethodSource("databases")
  void anUpgradeIsResumedAfterAKillAndAFailedStart(Database database) throws Exception {
    try (var cluster = database.start()) {
      var control = cluster.control();
      var before = awaitRunning(control, server -> true, "");
      var parameters = UpgOverSsh.parameters(database.playbook(), cluster);
      var upg = new UpgOverSsh(folder);
      var run = new ArrayList<>(UpgOverSsh.run(database.playbook(), cluster, parameters));
      database.limit().forEach(node -> run.addAll(List.of("--limit", node)));
      var resume = UpgOverSsh.resume(parameters);
      control.inject(ClusterControl.NEVER_STARTS, database.broken());

      var output = upg.kill(run, UpgOverSsh.STOP, 1);

      output += upg.expect(3, resume);
      var node = control.nodes().get(database.broken());
      assertEquals(List.of(node), UpgOverSsh.failedNodes(output), output);
      assertFalse(output.contains("Succeeded"), output);
      assertFalse(control.server(database.broken()).running(), output);
      awaitRunning(control, server -> !control.nodes().get(server).equals(node), output);

      control.heal(ClusterControl.NEVER_STARTS, database.broken());
      output += upg.expect(0, resume);
      assertTrue(output.contains("Succeeded"), output);
      var end = awaitRunning(control, server -> true, output);
      for (var server : before.servers()) {
        boolean isDue = database.limit().isEmpty() || database.limit().contains(control.nodes().get(server.name()));
        assertEquals(isDue ? parameters.get("version") : server.version(), end.server(server.name()).version(), output);
      }
      assertEquals(before.settings(), end.settings(), output);
      assertEquals(Optional.empty(), control.lostWrites(), output);
    }
  }

  /** A real server can fail a few checks, for example during an election. */
  private static PracticeState awaitRunning(ClusterControl control, Predicate<String> expected, String output)
      throws Exception {
    for (int check = 1;; check++) {
      var state = control.state();
      if (state.servers().stream().allMatch(server -> server.running() || !expected.test(server.name()))) {
        return state;
      }
      assertTrue(check < HEALTH_CHECKS, () -> state.servers() + "\n" + output);
      Thread.sleep(Duration.ofSeconds(1));
    }
  }
}
