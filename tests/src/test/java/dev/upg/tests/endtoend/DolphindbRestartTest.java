package dev.upg.tests.endtoend;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.Thorough;
import dev.upg.run.event.RunEvent.Outcome;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

import java.io.IOException;
import java.util.List;
import java.util.Map;

/** A leader that starts data nodes again that are down, whoever stopped them, doesn't do so on a host that is worked on. */
@Thorough
@Execution(ExecutionMode.CONCURRENT)
class DolphindbRestartTest {
  @Test
  void neitherInAnUpgradeNorInARollBackNorAfterAnElection() throws IOException {
    try (var upgrade = new DolphindbUpgrade("restarts-data-nodes", "election")) {
      var there = upgrade.run("gray-scale.upg", Map.of("stop_timeout", "2m"), "host-1");
      assertEquals(Outcome.SUCCEEDED, there.outcome(), there::toString);
      assertEquals(2, upgrade.now().node("node43").starts());
      var back = upgrade.run("roll-back.upg",
          Map.of("name", "host-1", "version", "2.00.7.4", "from", "2.00.8.12", "stop_timeout", "2m"));
      assertEquals(Outcome.SUCCEEDED, back.outcome(), back::toString);
      assertEquals(3, upgrade.now().node("node43").starts());
      assertEquals(List.of(), upgrade.now().missing());
      assertEquals(Map.of("HActl43", 102, "HActl44", 102, "HActl45", 102), upgrade.now().restartIntervals());
    }
  }

  @Test
  void norInAnOfflineUpgrade() throws IOException {
    try (var upgrade = DolphindbUpgrade.recent(2, "restarts-data-nodes")) {
      var run = upgrade.run("offline.upg", Map.of("stop_timeout", "2m"));
      assertEquals(Outcome.SUCCEEDED, run.outcome(), run::toString);
      assertEquals(2, upgrade.now().node("node1").starts());
    }
  }
}
