package dev.upg.tests.endtoend;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Thorough;
import dev.upg.practice.openmldb.OpenmldbSnapshot;
import dev.upg.run.event.RunEvent;
import dev.upg.run.event.RunEvent.Outcome;
import dev.upg.run.journal.History;
import dev.upg.run.state.Recording;
import dev.upg.tests.run.ListJournal;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A tablet is down when it shouldn't be. The operator does what the message says, and one resume or abort is enough. */
@Thorough
@Timeout(900)
class OpenmldbCrashTest {
  @ParameterizedTest
  @CsvSource({"tablet-3, upg, replicate, true", "tablet-1, upg, replicate, true", "tablet-3, tool, replicate, true",
      "tablet-3, upg, replicate, false", "tablet-1, tool, accept, false"})
  void aSecondTabletCrashesWhileOneIsDown(String second, String by, String single, boolean autoFailover)
      throws Exception {
    try (var night = new Night(Map.of("by", by, "single", single), "tablet-dies=" + second,
        by.equals("upg") ? temporaryReplicaOn(second) : "stale-pid",
        autoFailover ? "old-failure" : "auto-failover-off")) {
      assertStopped(second, night.resume());
      night.cluster.start(second);
      night.assertRestored(night.resume());
      assertEquals("0.9.2", night.cluster.component("tablet-2").version());
      assertEquals(2, night.cluster.component("tablet-2").starts());
    }
  }

  @ParameterizedTest
  @CsvSource({"move leaders away", "move leaders back"})
  void aTabletCrashesWhileLeadersMove(String step) throws Exception {
    try (var night = new Night(Map.of(), temporaryReplicaOn("tablet-3"))) {
      assertStopped("tablet-3", night.resume(event -> {
        if (isStep(event, step)) {
          night.cluster.crash("tablet-3");
        }
        return false;
      }));
      if (step.equals("move leaders away")) {
        // The scope has ended, so the resume may find tablet-3's own leaders failed over, and leave them there.
        night.mayFailOver = Set.of("events_hdd.0", "JOB_INFO.0");
      }
      night.cluster.start("tablet-3");
      night.assertRestored(night.resume());
    }
  }

  @Test
  void aLeaderThatLostItsDataDoesNotOverwriteItsFollower() throws Exception {
    try (var night = new Night(Map.of(), "tablet-dies=tablet-3", "returns-empty=tablet-3",
        temporaryReplicaOn("tablet-3"))) {
      assertStopped("tablet-3", night.resume());
      night.cluster.start("tablet-3");
      var run = night.resume();
      assertRefused(run);
      assertEquals(run.failure().title(), night.resume().failure().title());
      for (int partition = 0; partition < 3 && run.outcome() == Outcome.FAILED; partition++) {
        assertRefused(run);
        var command = Pattern.compile("`(cd [^`]+)`").matcher(run.failure().title());
        assertTrue(command.find(), run.failure()::title);
        assertEquals(0, new ProcessBuilder("sh", "-c", command.group(1)).start().waitFor());
        run = night.resume();
      }
      night.assertRestored(run);
      assertNull(night.cluster.now().lost().get("user_single.0"));
    }
  }

  @ParameterizedTest
  @CsvSource({"upg, old-failure", "tool, auto-failover-off"})
  void anAbortSaysHowToStartTheStoppedTablet(String by, String fault) throws Exception {
    try (var night = new Night(Map.of("by", by), fault)) {
      night.resume(event -> isStep(event, "install"));
      assertStopped("tablet-2", night.abort());
      assertFalse(night.cluster.component("tablet-2").running());
      night.cluster.start("tablet-2");
      night.abort();
      night.assertAsBefore();
    }
  }

  /** Returns a fault that leaves no room elsewhere. Without it, this machine's free memory would decide. */
  private static String temporaryReplicaOn(String tablet) {
    return "tight-memory=" + (tablet.equals("tablet-1") ? "tablet-3" : "tablet-1");
  }

  private static boolean isStep(RunEvent event, String title) {
    return event instanceof RunEvent.StepStarted step && step.title().equals(title);
  }

  private static void assertStopped(String tablet, Upgrade.Result run) {
    assertEquals(Outcome.FAILED, run.outcome(), run::toString);
    assertTrue(run.failure().toString().contains(tablet + " is stopped: run `bash bin/start.sh start tablet` in /"),
        run::toString);
  }

  private static void assertRefused(Upgrade.Result run) {
    assertEquals(Outcome.FAILED, run.outcome(), run::toString);
    assertTrue(run.failure().title().contains("has lost data"), run::toString);
  }

  /** The upgrade of tablet-2, over several upg processes. */
  private static final class Night implements AutoCloseable {
    private final OpenmldbUpgrade cluster;
    private final OpenmldbSnapshot before;
    private final Map<String, String> settingsBefore;
    private final Map<String, Object> parameters = new HashMap<>(OpenmldbUpgrade.SECOND_TABLET);
    private final ListJournal journal = new ListJournal();
    private int processes;
    private Set<String> mayFailOver = Set.of();

    Night(Map<String, Object> settings, String... faults) throws IOException {
      cluster = new OpenmldbUpgrade(
          Stream.concat(Stream.of("writes-paused"), Stream.of(faults))
              .toArray(String[]::new));
      before = cluster.now();
      settingsBefore = cluster.state().settings();
      parameters.putAll(settings);
    }

    Upgrade.Result resume() throws IOException {
      return resume(event -> false);
    }

    Upgrade.Result resume(Predicate<RunEvent> stopAt) throws IOException {
      return run(journal.history(), false, stopAt);
    }

    Upgrade.Result abort() throws IOException {
      return run(History.of(journal.entries()), true, event -> false);
    }

    private Upgrade.Result run(History history, boolean aborting, Predicate<RunEvent> stopAt) throws IOException {
      var run = cluster.run("tablets.upg", parameters, stopAt,
          new Recording(journal, history, "night-" + ++processes, aborting));
      assertTrue(run.events().stream().noneMatch(event -> event instanceof RunEvent.WaitPolled poll
          && poll.elapsed().compareTo(Duration.ofMinutes(30)) > 0), () -> "a wait hung: " + run);
      return run;
    }

    void assertRestored(Upgrade.Result run) {
      assertEquals(Outcome.SUCCEEDED, run.outcome(), run::toString);
      assertAsBefore();
    }

    void assertAsBefore() {
      assertEquals(Map.of(), journal.history().enteredScopes());
      assertTrue(cluster.state().healthy());
      assertEquals(settingsBefore, cluster.state().settings());
      var leaders = new HashMap<>(cluster.now().leaders());
      mayFailOver.forEach(partition -> leaders.replace(partition, before.leaders().get(partition)));
      assertEquals(before.leaders(), leaders);
      assertEquals(before.replicas(), cluster.now().replicas());
    }

    @Override
    public void close() {
      cluster.close();
    }
  }
}
