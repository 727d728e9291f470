package dev.upg.tests.rehearse;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Gate;
import dev.upg.rehearse.TrialResult;
import dev.upg.rehearse.Violation;
import dev.upg.rehearse.Violation.Invariant;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Six toy servers in three racks: kv-1 and kv-4 are in the first. Servers of different racks share replicas. */
@Gate
final class RacksTest {
  private static final String ROLL = """
      fun number(node: node) -> int { return node.name.after("-").int() - 1 }
      fun rack(node: node) -> int { return [0, 1, 2, 0, 1, 2][number(node)] }
      fun row(node: node) -> int { return [0, 0, 0, 1, 1, 1][number(node)] }
      foreach node in kv parallel 3 group by %s(node) {
        %s
        restart(node)
        wait until healthy([node]) every 200ms timeout 1m
      }
      require healthy(kv)""";
  private static final String GATE = "require healthy(kv.where(other -> rack(other) != rack(node)))";

  @TempDir
  private Path directory;

  @Test
  void aGroupThatSpansRacksIsFound() throws IOException {
    var violations = cluster().run(ROLL.formatted("row", ""), 0).undisturbed().violations();
    assertTrue(violations.stream().anyMatch(
        violation -> violation.invariant() == Invariant.CUSTOM && violation.message().contains("one rack")),
        violations::toString);
  }

  @Test
  void aRackAtATimePassesWhileAServerCrashesInAnother() throws IOException {
    var result = cluster().run(ROLL.formatted("rack", GATE), 2, "crash:kv-3:kv-2", "crash:kv-6:kv-1");
    assertEquals(List.of(), result.undisturbed().violations());
    assertEquals(2, result.trials().size());
    assertEquals(List.<Violation>of(),
        result.trials().stream().map(TrialResult::violations).flatMap(List::stream).toList());
  }

  @Test
  void withoutItsGateTheSameLoopIsFound() throws IOException {
    var result = cluster().run(ROLL.formatted("rack", ""), 1, "crash:kv-6:kv-1");
    assertFalse(result.trials().getFirst().violations().isEmpty());
  }

  private ToyRehearsal cluster() throws IOException {
    var toy = new ToyRehearsal(directory);
    Files.writeString(toy.file("cluster.yml"),
        Files.readString(toy.file("cluster.yml")).replace("kv-3]", "kv-3, kv-4, kv-5, kv-6]"));
    toy.describe(
        """
            invariant:
              only one rack is down: test "$(for i in 1 2 3 4 5 6; do grep -qx 0 ../kv-$i/lag || echo $((i % 3)); done | sort -u | wc -l)" -le 1""");
    return toy;
  }
}
