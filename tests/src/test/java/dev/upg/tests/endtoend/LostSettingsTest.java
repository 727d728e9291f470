package dev.upg.tests.endtoend;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.upg.cases.ListJournal;
import dev.upg.Thorough;
import dev.upg.run.event.RunEvent;
import dev.upg.run.event.RunEvent.Outcome;
import dev.upg.run.journal.Entry;
import dev.upg.run.state.Recording;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * A run died in the middle, and what it had set in the memory of servers was lost meanwhile. Here the first process goes on to its end, which puts
 * everything back, and the next one knows only what the journal had in the middle.
 */
@Thorough
@Execution(ExecutionMode.CONCURRENT)
final class LostSettingsTest {
  private interface Process { Upgrade.Result run(Recording recording, Predicate<RunEvent> seen) throws IOException; }

  @Test
  void settingsOfAPegasusLeaderAreSetAgain() throws IOException {
    try (var upgrade = new Upgrade()) {
      var playbook = upgrade.leave("""
          with cluster.restart_window(1h), cluster.meta_level("lively"), cluster.only_move_primary(true),
            cluster.no_secondaries_on([pegasus.endpoint(replica[1])]) {
            say "inside"
            pause 1s
            say "inside"
          }
          """);
      assertSetAgain((recording, seen) -> upgrade.run(playbook, recording, seen),
          () -> upgrade.now().leader().orElseThrow().settings());
    }
  }

  @Test
  void recoveryOfDolphindbIsSuspendedAgain() throws IOException {
    try (var upgrade = new DolphindbUpgrade()) {
      var playbook = upgrade.statements("""
          with cluster.recovery_suspended() {
            say "inside"
            pause 1s
            say "inside"
          }
          """);
      assertSetAgain((recording, seen) -> upgrade.run(playbook, recording, seen), () -> upgrade.now().suspended());
    }
  }

  private static void assertSetAgain(Process process, Supplier<Object> settings) throws IOException {
    var before = settings.get();
    var inside = new ArrayList<Object>();
    var survived = new ArrayList<List<Entry>>();
    var first = new ListJournal();
    assertEquals(Outcome.SUCCEEDED, process.run(new Recording(first, first.history(), "lost-1", false), event -> {
      if (event instanceof RunEvent.Said) {
        inside.add(settings.get());
        survived.add(first.entries());
      }
      return false;
    }).outcome());
    assertNotEquals(before, inside.getFirst());
    assertEquals(before, settings.get());

    var next = new ListJournal(survived.getFirst());
    var resumed = process.run(new Recording(next, next.history(), "lost-2", false), event -> {
      if (event instanceof RunEvent.Said) {
        inside.add(settings.get());
      }
      return false;
    });
    assertEquals(Outcome.SUCCEEDED, resumed.outcome(), resumed::toString);
    assertEquals(Map.of(inside.getFirst(), 4L), inside.stream().collect(Collectors.groupingBy(
        state -> state, Collectors.counting())));
    assertEquals(before, settings.get());
  }
}
