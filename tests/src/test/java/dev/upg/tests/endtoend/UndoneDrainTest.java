package dev.upg.tests.endtoend;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Gate;
import dev.upg.cases.ListJournal;
import dev.upg.run.event.RunEvent;
import dev.upg.run.event.RunEvent.Outcome;
import dev.upg.run.state.Recording;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A Pegasus server gets its secondaries back once the settings that kept it drained are restored. On a real cluster, a resume that trusted the earlier
 * drain closed those live replicas, and partitions stopped taking writes.
 */
@Gate
final class UndoneDrainTest {
  private static final String DRAINED = "replica-2";
  private static final String OTHER = "replica-1";

  @Test
  void aResumeDrainsAgainBeforeItClosesReplicas() throws Exception {
    try (var upgrade = Upgrade.ofJob()) {
      var control = upgrade.control();
      var journal = new ListJournal();
      var failed = upgrade.run(new Recording(journal, journal.history(), "undone-1", false), event -> {
        if (event instanceof RunEvent.StepStarted step && step.title().equals("replace and restart")) {
          upgrade.crash(OTHER);
        }
        return false;
      }, DRAINED);
      assertEquals(DRAINED + " was not stopped: other replica servers are down or not responding: [" + OTHER
          + "]. Start them, then run `upg resume`", failed.failure().title());

      control.start(List.of(OTHER));
      upgrade.awaitHealthy();
      assertNotEquals(0, upgrade.now().node(DRAINED).replicas(), "the drain has undone itself");

      var liveWhenClosed = new CopyOnWriteArrayList<Integer>();
      var resumed = upgrade.run(new Recording(journal, journal.history(), "undone-2", false), event -> {
        if (event instanceof RunEvent.CommandStarted command && closesReplicas(command)) {
          liveWhenClosed.add(upgrade.now().node(DRAINED).replicas());
        }
        return false;
      }, DRAINED);
      assertEquals(Set.of(0), Set.copyOf(liveWhenClosed), "replicas in use when `kill_partition` was sent");
      assertEquals(Outcome.SUCCEEDED, resumed.outcome(), resumed::toString);
      assertEquals("2.5.0", upgrade.now().node(DRAINED).version());
      assertTrue(upgrade.now().healthy());
      assertEquals(HighAvailabilityTest.settings(upgrade.before()), HighAvailabilityTest.settings(upgrade.now()));
    }
  }

  private static boolean closesReplicas(RunEvent.CommandStarted command) {
    return (command.text() + command.input().orElse("")).contains("replica.kill_partition");
  }
}
