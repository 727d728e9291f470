package dev.upg.tests.library;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Gate;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** How the plan of a module that implements {@code rolling} begins. Of its three servers, {@code a} leads. */
@Gate
class PlanTableTest extends ToyServers {
  @Test
  void theTableAndThePointOfNoReturnPrecedeTheSteps() {
    var plan = plan();
    assertTrue(plan.contains("""

        turn  server  role    now  afterwards
        1     b               1.0  2.0
        2     c               1.0  2.0
        3     a       leader  1.0  2.0

        ! point of no return:\s"""), plan);
    assertEquals(1, plan.lines().filter(line -> line.contains("point of no return:")).count(), plan);
    assertEquals(1, plan.lines().filter(line -> line.contains("▸ stop")).count(), plan);
    assertTrue(plan.contains("▸ hand over (only a)"), plan);
  }

  @Test
  void aServerThatIsDownOrGetsNoTurnSaysSo() throws IOException {
    assertEnds(upgrade(INSTALL, "--limit", "b"), 0);
    kill("c");
    var plan = plan("--limit", "b,c");
    assertTrue(plan.contains("""
        1     c               down  2.0
              a       leader  1.0   1.0         no turn: outside --limit
              b               2.0   2.0         no turn: up to date
        """), plan);
  }

  @Test
  void jsonHasThePointOfNoReturnAsAMessage() {
    var plan = plan("--format", "json");
    assertTrue(plan.contains("\"kind\":\"say\",\"text\":\"point of no return: "), plan);
    assertFalse(plan.contains("afterwards"), plan);
  }

  private String plan(String... options) {
    var plan = session.run(Stream.concat(Stream.of("plan", "upgrade.upg", "-i", "hosts.ini", "--set", "version=2.0",
        "--set", "install_command=" + INSTALL), Stream.of(options)).toArray(String[]::new));
    assertEnds(plan, 0);
    return plan.seen();
  }
}
