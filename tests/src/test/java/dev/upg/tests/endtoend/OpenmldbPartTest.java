package dev.upg.tests.endtoend;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Thorough;
import dev.upg.run.event.RunEvent.Outcome;
import dev.upg.cli.Session;
import dev.upg.tests.check.Programs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

import java.io.IOException;
import java.util.Map;

/** One component of a practice OpenMLDB cluster; {@link OpenmldbUpgradeTest} has all of it. */
@Execution(ExecutionMode.CONCURRENT)
@Thorough
class OpenmldbPartTest {
  @Test
  void thePlanShowsTheFenceAndTheLeadersGoingBack() throws IOException {
    var session = new Session(Programs.ROOT).with("TMPDIR", System.getProperty("java.io.tmpdir"));
    System.getenv().forEach(session::with);
    var plan = session.run("plan", "-v", "playbooks/openmldb/upgrade.upg", "--practice", "--limit", "tablet-2");
    assertTrue(plan.out().matches("(?s).*clients must retry.*SetMode.*ChangeLeader.*start.sh stop.*move leaders back"
        + ".*leaders that return to tablet-2: demo_db.user_single 0, demo_db.trans 1.*"), plan::seen);
  }

  @Test
  void anApiserverIsUpgradedAlone() throws IOException {
    try (var upgrade = new OpenmldbUpgrade()) {
      var run = upgrade.run("apiserver.upg", Map.of());
      assertEquals(Outcome.SUCCEEDED, run.outcome(), run::toString);
      assertEquals("0.9.2", upgrade.component("apiserver-1").version());
      assertEquals("0.8.5", upgrade.component("taskmanager-1").version());
    }
  }
}
