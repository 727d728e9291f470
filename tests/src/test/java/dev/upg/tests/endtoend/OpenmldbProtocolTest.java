package dev.upg.tests.endtoend;

import static dev.upg.tests.endtoend.OpenmldbRun.isStep;
import static dev.upg.tests.endtoend.OpenmldbServiceTest.assertFails;
import static dev.upg.tests.endtoend.OpenmldbServiceTest.once;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Thorough;
import dev.upg.run.clock.Clock;
import dev.upg.run.event.RunEvent.Outcome;
import dev.upg.run.event.RunEvent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What OpenMLDB gets from {@code rolling}: the last check, the comparison of settings, and the repair of a component that is down. */
@Thorough
class OpenmldbProtocolTest {
  static boolean isLastCheck(RunEvent event) {
    return event instanceof RunEvent.WaitStarted wait && wait.condition().startsWith("_obstacles(");
  }

  /** The superseded playbook doesn't pass its change to the drain. */
  @Test
  void noLeaderMovesAfterANameserverHasDied() throws Exception {
    try (var run = new OpenmldbRun(Map.of("by", "upg"))) {
      var failed = run.resume(once(OpenmldbProtocolTest::isLastCheck, () -> run.cluster().crash("nameserver-2")));

      assertFails(failed, "nameserver-2 is down");
      assertTrue(failed.changes().stream().noneMatch(change -> change.contains("ConfSet")), failed::toString);
    }
  }

  @Test
  void aRestartRepairsATabletUnlessItWouldLoseItsData() throws Exception {
    try (var cluster = new OpenmldbUpgrade("writes-paused")) {
      Map<String, Object> tablets = Map.of("components", List.of("tablet"));
      var file = cluster.file("host-2", "conf/tablet.flags");
      var flags = Files.readString(file);
      cluster.crash("tablet-2");
      assertFails(cluster.run("restart.upg", tablets, event -> false, "tablet-1"), "[down-outside-limit]");
      Files.writeString(file, flags + "--db_root_path=./other\n");
      var refused = cluster.run("restart.upg", tablets);
      assertFails(refused, "./other doesn't exist");
      assertFails(refused, "[unsafe-at-restart]");
      Files.writeString(file, flags);

      var repair = cluster.run("restart.upg", tablets, event -> false, "tablet-2");

      assertEquals(Outcome.SUCCEEDED, repair.outcome(), repair::toString);
      assertEquals(2, cluster.component("tablet-2").starts());
      assertTrue(cluster.state().healthy());
    }
  }

  @Test
  void aRepairLeavesTheFailoverToTheNameserverAndIsFasterThanWaitingForIt() throws Exception {
    Duration unaided;
    try (var cluster = new OpenmldbUpgrade(Clock.virtual(Instant.now()), "many-partitions=20")) {
      cluster.crash("tablet-2");
      cluster.sleep(Duration.ofMinutes(3));
      unaided = cluster.withoutLeader();
    }
    try (var cluster = new OpenmldbUpgrade(Clock.virtual(Instant.now()), "many-partitions=20", "writes-paused")) {
      cluster.crash("tablet-2");

      var repair = assertRepairs(cluster, Map.of("components", List.of("tablet")), "tablet-2");

      assertTrue(cluster.withoutLeader().compareTo(unaided) < 0, () -> cluster.withoutLeader() + " and " + unaided);
      assertTrue(repair.changes().stream().noneMatch(change -> change.contains("/NameServer/")), repair::toString);
      assertTrue(repair.events().stream().anyMatch(event -> event instanceof RunEvent.Remarked remark
          && remark.text().startsWith("the failover of tablet-2 (demo_db.")), repair::toString);
      assertTrue(repair.events().stream().noneMatch(event -> event instanceof RunEvent.LoopStarted loop
          && loop.skipped().contains("tablet-2") && !loop.upToDate().contains("tablet-2")), repair::toString);
    }
  }

  @Test
  void twoTabletsAreRepairedBeforeTheirFailover() throws Exception {
    try (var cluster = new OpenmldbUpgrade("writes-paused")) {
      cluster.crash("tablet-2");
      cluster.crash("tablet-3");

      assertRepairs(cluster, Map.of("components", List.of("tablet")), "tablet-2", "tablet-3");
    }
  }

  @Test
  void twoTabletsAreRepairedAfterTheirFailover() throws Exception {
    try (var cluster = new OpenmldbUpgrade("writes-paused")) {
      cluster.crash("tablet-2");
      cluster.sleep(Duration.ofMinutes(2));
      cluster.crash("tablet-3");
      cluster.sleep(Duration.ofMinutes(2));
      var file = cluster.file("host-2", "conf/tablet.flags");
      var flags = Files.readString(file);
      Files.writeString(file, flags + "--recycle_bin_enabled=false\n");
      assertFails(cluster.run("restart.upg", Map.of(), event -> false, "tablet-2"), "[no-recycle-bin]");
      Files.writeString(file, flags);

      var repair = assertRepairs(cluster, Map.of(), "tablet-2", "tablet-3");

      assertTrue(repair.events().stream()
          .anyMatch(event -> event instanceof RunEvent.Remarked remark && remark.text().contains("recycle_bin")));
    }
  }

  @Test
  void allComponentsButTheTabletsAreRepaired() throws Exception {
    try (var cluster = new OpenmldbUpgrade()) {
      String[] down = {"nameserver-1", "nameserver-2", "apiserver-1", "taskmanager-1"};
      cluster.editInventory(" endpoint=\\S+", "");
      List.of(down).forEach(cluster::crash);

      assertRepairs(cluster, Map.of(), down);
    }
  }

  @Test
  void theFirstNameserversBrokenFlagsAreReplaced(@TempDir Path folder) throws Exception {
    try (var cluster = new OpenmldbUpgrade()) {
      var file = cluster.file("host-1", "conf/nameserver.flags");
      var good = Files.copy(file, folder.resolve("good.flags"));
      cluster.crash("nameserver-1");
      Files.writeString(file, "--endpoint=127.0.0.1:1\n");

      assertRepairs(cluster, Map.of("files", List.of(good + "=conf/nameserver.flags")), "nameserver-1");
    }
  }

  private static Upgrade.Result assertRepairs(OpenmldbUpgrade cluster, Map<String, Object> settings, String... down)
      throws IOException {
    var repair = cluster.run("restart.upg", settings, event -> false, down);
    assertEquals(Outcome.SUCCEEDED, repair.outcome(), repair::toString);
    List.of(down).forEach(name -> assertEquals(2, cluster.component(name).starts(), name));
    assertTrue(cluster.state().healthy());
    assertEquals(Map.of("auto_failover", "true"), cluster.state().settings());
    assertEquals(Map.of(), cluster.now().lost());
    return repair;
  }

  @Test
  void aChangedFlagFailsTheRun() throws Exception {
    try (var cluster = new OpenmldbUpgrade()) {
      var command = "sed -i '/^--zk_cluster=/s/$/,127.0.0.1:1/' conf/apiserver.flags";

      assertFails(cluster.run("restart.upg", Map.of("components", List.of("apiserver"), "command", command)),
          "settings have changed: apiserver-1: zk_cluster was");
    }
  }

  @Test
  void theClusterMustBeHealthyAfterTheSoak() throws Exception {
    try (var cluster = new OpenmldbUpgrade()) {
      var run = cluster.run("restart.upg",
          Map.of("components", List.of("apiserver"), "soak", "10s", "heal_timeout", "20s"),
          once(event -> isStep(event, "soak for 10s"), () -> cluster.crash("nameserver-2")));

      assertFails(run, "not healthy after the soak of apiserver-1: nameserver nameserver-2 is not responding");
    }
  }
}
