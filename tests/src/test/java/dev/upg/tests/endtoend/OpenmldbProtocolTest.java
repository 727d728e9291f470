package dev.upg.tests.endtoend;

import static dev.upg.tests.endtoend.OpenmldbRun.isStep;
import static dev.upg.tests.endtoend.OpenmldbServiceTest.assertFails;
import static dev.upg.tests.endtoend.OpenmldbServiceTest.once;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Thorough;
import dev.upg.run.event.RunEvent.Outcome;
import dev.upg.run.event.RunEvent;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What OpenMLDB gets from {@code rolling}: the last check, the comparison of settings, and the repair of a component that is down. */
@Thorough
@Timeout(900)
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
      assertFails(cluster.run("restart.upg", tablets), "./other doesn't exist");
      Files.writeString(file, flags);

      var repair = cluster.run("restart.upg", tablets, event -> false, "tablet-2");

      assertEquals(Outcome.SUCCEEDED, repair.outcome(), repair::toString);
      assertEquals(2, cluster.component("tablet-2").starts());
      assertTrue(cluster.state().healthy());
    }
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
