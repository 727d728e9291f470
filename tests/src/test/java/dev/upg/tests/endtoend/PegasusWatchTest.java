package dev.upg.tests.endtoend;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Executable;
import dev.upg.cases.ListJournal;
import dev.upg.Thorough;
import dev.upg.practice.ClusterControl;
import dev.upg.practice.PracticeShape;
import dev.upg.run.event.RunEvent;
import dev.upg.run.event.RunEvent.Outcome;
import dev.upg.run.state.Recording;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;

/** One Pegasus replica server is being drained or restarted, and the cluster changes around it. */
@Thorough
@Execution(ExecutionMode.CONCURRENT)
final class PegasusWatchTest {
  private static final String NODE = "replica-2";
  private static final String OTHER = "replica-1";
  private static final Duration PROMISED = Duration.ofSeconds(30);

  @ParameterizedTest
  @CsvSource({"primaries(", "secondaries(", "open_replicas("})
  void aDeathDuringTheDrainRestoresTheSettingsAndAResumeFinishes(String wait) throws Exception {
    try (var upgrade = Upgrade.ofJob()) {
      var journal = new ListJournal();
      var death = new Death(upgrade, wait);
      var failed = upgrade.run(new Recording(journal, journal.history(), "watch-1", false), death, NODE);
      death.assertRestored(failed);
      assertEquals(1, upgrade.now().node(NODE).starts());

      upgrade.control().start(List.of(OTHER));
      upgrade.awaitHealthy();
      var resumed = upgrade.run(new Recording(journal, journal.history(), "watch-2", false), event -> false, NODE);
      assertEquals(Outcome.SUCCEEDED, resumed.outcome(), resumed::toString);
      assertEquals("2.5.0", upgrade.now().node(NODE).version());
      assertEquals(2, upgrade.now().node(NODE).starts());
      assertFalse(upgrade.now().stoppedWithReplicas().contains(NODE));
    }
  }

  /** As on a real cluster: the drained server has secondaries again when the run is resumed too early. */
  @ParameterizedTest
  @CsvSource({"replica-1", "replica-5"})
  void aDeathRightAfterTheDrainRefusesTheStopUntilThatServerIsBack(String other) throws Exception {
    try (var upgrade = Upgrade.ofJob()) {
      var journal = new ListJournal();
      var failed = upgrade.run(new Recording(journal, journal.history(), "late-1", false), event -> {
        if (event instanceof RunEvent.StepStarted step && step.title().equals("replace and restart")) {
          upgrade.crash(other);
        }
        return false;
      }, NODE);
      assertTrue(failed.failure().title().endsWith("[" + other + "]. Start them, then run `upg resume`"),
          failed::toString);

      upgrade.run(upgrade.leave("wait until (cluster.secondaries(replica[1]) ?? 0) > 0 timeout 1m"), Map.of());
      var early = upgrade.run(new Recording(journal, journal.history(), "late-2", false), event -> false, NODE);
      assertEquals(Outcome.FAILED, early.outcome());
      assertFalse(early.changes().toString().matches("(?s).*(kill_partition|DOWNGRADE|kill -TERM).*"), early::toString);

      upgrade.start(other);
      upgrade.awaitHealthy();
      var resumed = upgrade.run(new Recording(journal, journal.history(), "late-3", false), event -> false, NODE);
      assertEquals(Outcome.SUCCEEDED, resumed.outcome(), resumed::toString);
      assertFalse(upgrade.now().stoppedWithReplicas().contains(NODE));
    }
  }

  /**
   * While the repair settings are restored, the leader gives the drained server learners, which it doesn't list. They become secondaries
   * when the resume sends this command, after its last check of the drain. The server's counters would show them within 10 s, so it keeps a
   * table's only replica: then the drain doesn't read those.
   */
  @ParameterizedTest
  @CsvSource({"upgrade.upg, allow_low_replication, true, cluster_info",
      "restart.upg, allow_low_replication, true, ports that a process listens on",
      "high-availability.upg, thin, accept, starts in a row"})
  void learnersFromBeforeAResumeAreDrainedAgain(String playbook, String name, String value, String command)
      throws Exception {
    var node = "replica-1";
    try (var upgrade = new Upgrade(Upgrade.playbook(playbook), PracticeShape.USUAL, "thin-table=1")) {
      upgrade.control().inject(ClusterControl.SLOW, node);
      var journal = new ListJournal();
      var starts = upgrade.home(node).resolve("replica.starts");
      var frequent = Files.writeString(starts.resolveSibling("frequent"),
          (Instant.now().getEpochSecond() + "\n").repeat(5));
      var refused = upgrade.run(Map.of(name, value), journal, event -> {
        if (event instanceof RunEvent.StepStarted step && step.title().equals("replace and restart")) {
          // It is slow from its next start on.
          upgrade.crash(node);
          upgrade.start(node);
          assertTrue(frequent.toFile().renameTo(starts.toFile()));
        }
        return false;
      }, node);
      assertTrue(refused.message().contains("was started 4 times or more"), refused::toString);
      Files.delete(starts);
      upgrade.run(upgrade.leave("pause 30s"), Map.of());

      var learned = new AtomicInteger();
      var resumed = upgrade.run(Map.of(name, value), journal, event -> {
        if (learned.get() == 0 && event instanceof RunEvent.CommandStarted sent && sent.toString().contains(command)) {
          learned.set(upgrade.finishLearning(node));
        }
        return false;
      }, node);
      assertEquals(Outcome.SUCCEEDED, resumed.outcome(), resumed::toString);
      assertTrue(learned.get() > 0, resumed::toString);
      assertEquals(3, upgrade.now().node(node).starts());
      assertEquals(Map.of(), upgrade.measured("without-two-replicas").parts());
      var changes = resumed.changes().toString();
      assertTrue(changes.matches("(?s).*DOWNGRADE_TO_INACTIVE.*kill -TERM.*"), changes);
    }
  }

  /** A host may also have a standby meta server, and then every command for a setting waits 5 s for it. */
  @ParameterizedTest
  @CsvSource({"primaries(, replica-1", "started(, replica-1", "primaries(, replica-1 meta-3",
      "open_replicas(, replica-1 meta-3", "started(, replica-1 meta-3"})
  void aPowerLossLiftsTheLimitAndRestoresTheSettings(String wait, String servers) throws IOException {
    try (var upgrade = new Upgrade("old-version=" + NODE)) {
      var death = new Death(upgrade, wait, () -> List.of(servers.split(" ", -1)).forEach(upgrade::losePower));
      var journal = new ListJournal();
      var run = upgrade.run(new Recording(journal, journal.history(), "power-1", false), death, NODE);
      // The query that is under way may take 15 s.
      death.assertLifted(servers.equals(OTHER) ? PROMISED : PROMISED.plusSeconds(10));
      assertEquals("UPG9017", run.failure().code().id(), run::toString);
      assertEquals(HighAvailabilityTest.settings(upgrade.before()), HighAvailabilityTest.settings(upgrade.now()));
      assertTrue(run.failure().toString().contains(OTHER + " is not responding"), run.failure()::toString);
    }
  }

  /** Every call to the starting server times out, as while it replays its log. A run with a journal also probes it before restoring. */
  @ParameterizedTest
  @CsvSource({"0", "1", "2", "3"})
  void aDeathDuringASlowStartLiftsTheLimit(int checks) throws IOException {
    try (var upgrade = new Upgrade()) {
      var stuck = Files.createDirectories(upgrade.home(NODE).resolve("stuck")).resolve("pegasus_server");
      Executable.make(Files.writeString(stuck, "#!/bin/sh\nread -r line <../hold\n"));
      var restart = upgrade.leave("""
          let start = "mkfifo hold; cd bin; ../stuck/pegasus_server -app_list replica >/dev/null 2>&1 &"
          upgrade.restart_drained(cluster, replica[1], upgrade.to_restart(cluster, replica, start_with: start), 1h, 1h)
          """);
      var death = new Death(upgrade, "is_restarted(", () -> upgrade.losePower(OTHER));
      var skipped = new AtomicInteger();
      var journal = new ListJournal();
      var run = upgrade.run(restart, new Recording(journal, journal.history(), "slow-1", false), event -> {
        if (event instanceof RunEvent.WaitPolled poll && poll.condition().contains("is_restarted(")) {
          upgrade.losePower(NODE);
          return skipped.getAndIncrement() >= checks && death.test(event);
        }
        return death.test(event);
      });
      Files.writeString(upgrade.home(NODE).resolve("hold"), "\n");
      death.assertLifted(PROMISED);
      assertEquals("UPG9017", run.failure().code().id(), run::toString);
      assertEquals(HighAvailabilityTest.settings(upgrade.before()), HighAvailabilityTest.settings(upgrade.now()));
    }
  }

  /** The fault keeps the wait for the restart going. */
  @ParameterizedTest
  @CsvSource({"upgrade.upg", "simplified.upg"})
  void aDeathDuringTheRestartRestoresTheSettings(String playbook) throws IOException {
    try (var upgrade = new Upgrade(Upgrade.playbook(playbook), PracticeShape.USUAL, "old-version=" + NODE)) {
      var death = new Death(upgrade, "started(");
      death.assertRestored(upgrade.run(Map.of(), death, NODE));
      assertTrue(upgrade.now().node(NODE).running());
    }
  }

  @Test
  void aDeathDuringAScaleInRestoresTheSettings() throws IOException {
    try (var upgrade = new Upgrade(Upgrade.playbook("scale-in.upg"), PracticeShape.USUAL)) {
      var death = new Death(upgrade, "secondaries(");
      death.assertRestored(upgrade.run(Map.of("names", NODE), death));
      assertTrue(upgrade.now().node(NODE).running());
    }
  }

  /** The server ignores its stop command, and exits only once the leader may add secondaries again. */
  @Test
  void aDeathDuringASlowStopLiftsTheLimitAndTheServerIsStillStarted() throws IOException {
    try (var upgrade = new Upgrade()) {
      var death = new Death(upgrade, "_has_exited(");
      var lifted = new AtomicReference<Instant>();
      var run = upgrade.run(Map.of("stop_with", "true"), event -> {
        if (death.at.get() != null && upgrade.now().leader().orElseThrow().addSecondaryMax() > 0
            && lifted.compareAndSet(null, event.at())) {
          upgrade.crash(NODE);
        }
        return death.test(event);
      }, NODE);
      assertTrue(Duration.between(death.at.get(), lifted.get()).compareTo(PROMISED) < 0, run::toString);
      assertEquals("UPG9017", run.failure().code().id(), run::toString);
      assertEquals("2.5.0", upgrade.now().node(NODE).version());
    }
  }

  /** The stop command takes a minute, because it calls the dead server 12 times. */
  @Test
  void aDeathDuringABlockingStopCommandIsHandledWhenItReturns() throws IOException {
    try (var upgrade = new Upgrade()) {
      var stop = "./run.sh stop replica; for i in $(seq 12); do echo server_info -l 127.0.0.1:34801; done | ./run.sh shell";
      var death = new Death(upgrade, "no wait");
      var run = upgrade.run(Map.of("stop_with", stop), event -> {
        if (event instanceof RunEvent.CommandStarted command && command.text().contains("seq 12")) {
          death.begin(event);
          upgrade.losePower(OTHER);
        }
        return death.test(event);
      }, NODE);
      death.assertLifted(PROMISED.plusMinutes(1));
      assertEquals("UPG9017", run.failure().code().id(), run::toString);
      assertTrue(upgrade.now().node(NODE).running());
    }
  }

  /** The other server responds, but has lost its replicas, as after a restart between two checks. The limit of 0 keeps it from getting them back. */
  @Test
  void partitionsThatRejectWritesEndTheRunAlthoughEveryServerResponds() throws IOException {
    try (var upgrade = new Upgrade("old-version=" + NODE)) {
      var closes = upgrade.leave(
          """
              let change = upgrade.to_version(version("2.5.0"), "%s", start_with: "./run.sh start replica && echo remote_command -l ${pegasus.endpoint(replica[0])} replica.kill_partition | ./run.sh shell")
              upgrade.restart_drained(cluster, replica[1], change, 1h, 1h)
              """
              .formatted(upgrade.parameter("archive")));
      var run = upgrade.run(closes, Map.of());
      assertEquals("UPG9017", run.failure().code().id(), run::toString);
      assertTrue(run.failure().toString().contains("reject writes"), run.failure()::toString);
      assertEquals(1, upgrade.takeHarms().size());
      assertEquals(HighAvailabilityTest.settings(upgrade.before()), HighAvailabilityTest.settings(upgrade.now()));
    }
  }

  @Test
  void replicasInUseAreNotClosed() throws IOException {
    try (var upgrade = new Upgrade()) {
      var run = upgrade.run(upgrade.leave("""
          cluster.migrate_primaries(replica[1])
          wait until cluster.primaries(replica[1]) == 0 timeout 1m
          cluster.close_replicas(replica[1])
          """), Map.of());
      assertEquals(Outcome.FAILED, run.outcome());
      assertTrue(run.failure().title().startsWith(NODE + " still has primaries or secondaries"), run::toString);
    }
  }

  @Test
  void aServerIsNotStoppedWhileAPartitionNeedsIt() throws Exception {
    try (var upgrade = new Upgrade()) {
      upgrade.run(upgrade.leave("cluster.drain(replica[0], 1h)"), Map.of());
      var restart = upgrade
          .leave("upgrade.restart_as_it_is(cluster, replica[1], upgrade.to_restart(cluster, replica), 2m)");
      var journal = new ListJournal();
      var run = upgrade.run(restart, new Recording(journal, journal.history(), "thin-1", false), event -> false);
      assertEquals(1, upgrade.now().node(NODE).starts());
      assertTrue(run.failure().title().startsWith(NODE + " was not stopped: these partitions would"), run::toString);

      upgrade.run(Upgrade.playbook("settings.upg"), Map.of());
      upgrade.awaitHealthy();
      var resumed = upgrade.run(restart, new Recording(journal, journal.history(), "thin-2", false), event -> false);
      assertEquals(Outcome.SUCCEEDED, resumed.outcome(), resumed::toString);
    }
  }

  @Test
  void aMetaServerIsNotStoppedWhileAnotherIsDown() throws IOException {
    try (var upgrade = Upgrade.ofJob()) {
      var journal = new ListJournal();
      var run = upgrade.run(new Recording(journal, journal.history(), "meta-1", false), event -> {
        if (event instanceof RunEvent.StepEnded) {
          upgrade.crash("meta-3");
        }
        return false;
      }, "meta-2");
      assertTrue(run.failure().title().endsWith("[meta-3]. Start them, then run `upg resume`"), run::toString);
      upgrade.start("meta-3");
      var resumed = upgrade.run(new Recording(journal, journal.history(), "meta-2", false), event -> false, "meta-2");
      assertEquals(Outcome.SUCCEEDED, resumed.outcome(), resumed::toString);
    }
  }

  @Test
  void aDecommissionedServerIsNotStoppedWhileAnotherIsDown() throws IOException {
    try (var upgrade = new Upgrade(Upgrade.playbook("scale-in.upg"), PracticeShape.USUAL)) {
      var run = upgrade.run(Map.of("names", NODE), event -> {
        if (event instanceof RunEvent.ScopeLeft left && left.scope().startsWith("assign_delay")) {
          upgrade.crash(OTHER);
        }
        return false;
      });
      assertTrue(upgrade.now().node(NODE).running());
      assertTrue(run.failure().title().startsWith(NODE + " was not stopped: other replica servers"), run::toString);
    }
  }

  @Test
  void aStoppedServerThatSomebodyHasStartedIsDrainedBeforeItIsStopped() throws IOException {
    try (var upgrade = new Upgrade()) {
      upgrade.crash(NODE);
      var started = new AtomicBoolean();
      var run = upgrade.run(Map.of("stopped", "finish"), event -> {
        if (event instanceof RunEvent.StepEnded && !started.getAndSet(true)) {
          upgrade.start(NODE);
        }
        return false;
      }, NODE);
      assertEquals(Outcome.SUCCEEDED, run.outcome(), run::toString);
      assertEquals("2.5.0", upgrade.now().node(NODE).version());
      assertTrue(run.events().stream()
          .anyMatch(event -> event instanceof RunEvent.StepStarted step && step.title().equals("drain")));
    }
  }

  @Test
  void aReplicaThatWasMovedAwayIsNotWaitedFor() throws IOException {
    try (var upgrade = new Upgrade()) {
      var moved = upgrade.run(upgrade.leave("""
          let from = pegasus.endpoint(replica[1])
          let moved = cluster.partitions().where(partition -> from in partition.secondaries)[0]
          with cluster.no_secondaries_on([from]) {
            cluster.propose(moved.id, "REMOVE", moved.primary, from)
            pause 30s
          }
          """), Map.of());
      assertEquals(Outcome.SUCCEEDED, moved.outcome(), moved::toString);
      var run = upgrade.run(Map.of(), NODE);
      assertEquals(Outcome.SUCCEEDED, run.outcome(), run::toString);
      assertEquals(List.of(), run.said());
      assertTrue(run.waited().get(NODE).compareTo(Duration.ofSeconds(70)) < 0, run.waited()::toString);
    }
  }

  /** Kills the other server at the first unsuccessful check of a wait. */
  private static final class Death implements Predicate<RunEvent> {
    private final Upgrade upgrade;
    private final String wait;
    private final AtomicBoolean happened = new AtomicBoolean();
    private final AtomicReference<Instant> at = new AtomicReference<>();
    private final AtomicLong machineAt = new AtomicLong();
    /** How long after the death the limit was lifted: the cluster's time without that of this machine, which may be slow. */
    private final AtomicReference<Duration> lifted = new AtomicReference<>();
    /** Likewise, until the last scope was left. */
    private final AtomicReference<Duration> restored = new AtomicReference<>();
    private final Runnable kill;

    Death(Upgrade upgrade, String wait) throws IOException {
      this(upgrade, wait, () -> upgrade.crash(OTHER));
    }

    Death(Upgrade upgrade, String wait, Runnable kill) throws IOException {
      this.kill = kill;
      this.upgrade = upgrade;
      this.wait = wait;
      upgrade.control();
    }

    @Override
    public boolean test(RunEvent event) {
      if (event instanceof RunEvent.WaitPolled poll && poll.condition().contains(wait) && !happened.getAndSet(true)) {
        begin(event);
        kill.run();
      }
      if (at.get() != null && upgrade.now().leader().filter(leader -> leader.addSecondaryMax() > 0).isPresent()) {
        lifted.compareAndSet(null, until(event));
      }
      if (at.get() != null && event instanceof RunEvent.ScopeLeft) {
        restored.set(until(event));
      }
      return false;
    }

    private Duration until(RunEvent event) {
      return Duration.between(at.get(), event.at()).minusNanos(System.nanoTime() - machineAt.get());
    }

    void begin(RunEvent event) {
      machineAt.set(System.nanoTime());
      at.set(event.at());
    }

    void assertLifted(Duration promised) {
      var took = lifted.get();
      assertTrue(took.compareTo(promised) < 0, () -> "lifted after " + took);
    }

    void assertRestored(Upgrade.Result run) {
      var took = restored.get();
      assertTrue(took.compareTo(PROMISED) < 0, () -> "restored after " + took);
      assertEquals("UPG9017", run.failure().code().id(), run::toString);
      assertTrue(run.failure().toString().contains(OTHER + " is not responding"), run.failure()::toString);
      assertEquals(HighAvailabilityTest.settings(upgrade.before()), HighAvailabilityTest.settings(upgrade.now()));
    }
  }
}
