package dev.upg.tests.endtoend;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.cases.ListJournal;
import dev.upg.Thorough;
import dev.upg.run.event.RunEvent;
import dev.upg.run.event.RunEvent.Outcome;
import dev.upg.run.state.Recording;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The cluster changes after the health check: each destructive command checks again, and recovery is resumed when another node dies. */
@Thorough
class DolphindbWatchTest {
  private static final Map<String, Object> BACK = Map.of("name", "host-1", "version", "2.00.7.4", "from", "2.00.8.12");

  /**
   * Crashes a node, or powers a host off, at the first command or wait that contains {@code trigger}, and measures how long recovery stays
   * suspended. The host is then powered on, without its nodes.
   */
  private static final class Death implements Predicate<RunEvent> {
    private final DolphindbUpgrade upgrade;
    private final String victim;
    private final String trigger;
    private final AtomicReference<Instant> died = new AtomicReference<>();
    private final AtomicReference<Duration> restoredAfter = new AtomicReference<>();
    private volatile Runnable powerOn = () -> {};

    Death(DolphindbUpgrade upgrade, String victim, String trigger) {
      this.upgrade = upgrade;
      this.victim = victim;
      this.trigger = trigger;
    }

    @Override
    public boolean test(RunEvent event) {
      if (begins(event, trigger) && died.compareAndSet(null, upgrade.clock().now())) {
        assertDoesNotThrow(this::strike);
      } else if (died.get() != null && event instanceof RunEvent.CommandEnded && upgrade.now().suspended().isEmpty()) {
        restoredAfter.compareAndSet(null, Duration.between(died.get(), upgrade.clock().now()));
        powerOn.run();
      }
      return false;
    }

    private void strike() throws IOException {
      if (victim.startsWith("host-")) {
        powerOn = upgrade.powerOff(victim);
      } else {
        upgrade.control().crash(victim);
      }
    }

    void assertRestoredInTime() {
      assertTrue(restoredAfter.get() != null && restoredAfter.get().toSeconds() < 30,
          "restored after " + restoredAfter);
    }
  }

  private static boolean begins(RunEvent event, String text) {
    return (event instanceof RunEvent.CommandStarted command && command.text().contains(text))
        || (event instanceof RunEvent.WaitStarted wait && (wait.condition() + wait.text()).contains(text));
  }

  @Test
  void aRunningNodeThatTheLeaderDoesNotListIsAFinding() throws Exception {
    try (var upgrade = new DolphindbUpgrade()) {
      var playbook = upgrade.statements("""
          let listed = cluster.members().where(member -> member.site.alias != "node43")
          let plan = upgrade.Plan(version: version("2.00.8.12"), archive: "")
          say "${upgrade.host_findings(cluster, listed, cluster.hosts[0], plan, 1KiB)}"
          """);
      var run = upgrade.run(playbook, Recording.none(), event -> false);
      assertTrue(run.said().getLast().contains("server, but the leader lists only [HActl43, agent43]"),
          run::toString);
    }
  }

  @Test
  void noDataNodeIsStoppedIfTheLeaderListsNoneOnAnotherHost() throws Exception {
    try (var upgrade = new DolphindbUpgrade()) {
      var run = upgrade.run(
          upgrade.statements(
              """
                  let first = cluster.hosts[0]
                  let all = first.with(agents: cluster.hosts.flat_map(host -> host.agents))
                  let one = cluster.with(hosts: cluster.hosts.map(host -> if host.node.name == all.node.name then all else host))
                  let workers = upgrade.rollback_part(cluster, server[0]).workers
                  upgrade.stop_host(one, upgrade.Part(host: all, workers: workers, folders: [], needed: [], before: none, tasks: []), 1m)
                  """),
          Recording.none(), event -> false);
      assertTrue(run.message().contains("the leader lists no data node on another host"), run::toString);
      assertTrue(upgrade.now().healthy());
    }
  }

  /** With {@code restarts-data-nodes}, the agent is stopped first. The message advises starting the node, then a resume. */
  @ParameterizedTest
  @CsvSource({"'', node45, suspendRecovery, node43", "restarts-data-nodes, HActl45, kill -TERM, node43",
      "'', HActl45, stopDataNode, HActl43"})
  void nothingMoreIsStoppedAfterAnotherNodeDies(String fault, String victim, String trigger, String spared)
      throws Exception {
    try (var upgrade = fault.isEmpty() ? new DolphindbUpgrade() : new DolphindbUpgrade(fault)) {
      var journal = new ListJournal();
      var death = new Death(upgrade, victim, trigger);
      var run = upgrade.run("upgrade.upg", Map.of("heal_timeout", "1m"), journal, death, "host-1");
      assertEquals(1, upgrade.now().node(spared).starts());
      assertTrue(upgrade.now().node(spared).serves());
      assertFailed(run, victim);
      assertFailed(run, "`upg resume`");
      death.assertRestoredInTime();

      upgrade.control().start(List.of(victim));
      assertResumes(upgrade, journal, Map.of("heal_timeout", "1m"));
    }
  }

  /** The host is brought up anyway: that ends the outage. Without HActl44, the quorum needs its controller. */
  @ParameterizedTest
  @CsvSource({"node45, cluster._initialized(site)", "HActl44, save program and metadata"})
  void recoveryIsResumedWhenAnotherNodeDiesWhileTheHostIsDown(String victim, String trigger) throws Exception {
    try (var upgrade = new DolphindbUpgrade("slow-data-node")) {
      var journal = new ListJournal();
      var death = new Death(upgrade, victim, trigger);
      var run = upgrade.run("upgrade.upg", Map.of("heal_timeout", "1m"), journal, death, "host-1");
      death.assertRestoredInTime();
      assertFailed(run, victim + " is down");
      assertTrue(upgrade.now().node("node43").serves());

      upgrade.control().start(List.of(victim));
      assertResumes(upgrade, journal, Map.of("heal_timeout", "1m"));
      assertEquals(2, upgrade.now().node("node43").starts());
    }
  }

  /** Each probe of the host waits for its timeout, in real time. host-2 has the leader. */
  @ParameterizedTest
  @CsvSource({"host-2, not cluster._alive(site)", "host-3, _obstacles(", "host-2, run the vendor's upgrade script",
      "host-2, gent.sh", "host-3, cluster._initialized(site)"})
  void recoveryIsResumedWithin30SecondsOfAPowerLoss(String host, String trigger) throws Exception {
    // Without a slow start, the scope would end before the last of these probes.
    try (var upgrade = trigger.contains("initialized")
        ? new DolphindbUpgrade("slow-data-node")
        : new DolphindbUpgrade()) {
      var journal = new ListJournal();
      var death = new Death(upgrade, host, trigger);
      var run = upgrade.run("upgrade.upg", Map.of("heal_timeout", "1m"), journal, death, "host-1");
      death.assertRestoredInTime();
      assertFailed(run, upgrade.aliasesOn(host).getFirst());

      upgrade.control().start(upgrade.aliasesOn(host));
      assertResumes(upgrade, journal, Map.of("heal_timeout", "1m"));
    }
  }

  @Test
  void aLimitedRunSuspendsRecoveryOnEveryController() throws Exception {
    try (var upgrade = new DolphindbUpgrade()) {
      var suspended = new AtomicReference<List<String>>();
      upgrade.run("upgrade.upg", Map.of(),
          event -> begins(event, "_obstacles(") && suspended.compareAndSet(null, upgrade.now().suspended()),
          "host-1");
      assertEquals(List.of("HActl43", "HActl44", "HActl45"), suspended.get());
      assertEquals(List.of(), upgrade.now().suspended());
    }
  }

  @Test
  void aResumedRunChecksAgainBeforeItStopsANode() throws Exception {
    try (var upgrade = new DolphindbUpgrade()) {
      var journal = new ListJournal();
      var first = upgrade.run("upgrade.upg", Map.of(), journal,
          event -> event instanceof RunEvent.WaitEnded wait && wait.condition().startsWith("_obstacles("),
          "host-1");
      assertEquals(Outcome.STOPPED, first.outcome(), first::toString);
      for (var victim : List.of("node45", "HActl45")) {
        upgrade.control().crash(victim);
        assertFailed(upgrade.run("upgrade.upg", Map.of(), journal, event -> false, "host-1"), victim + " is down");
        assertTrue(upgrade.now().node("node43").serves());
        upgrade.control().start(List.of(victim));
      }
      assertResumes(upgrade, journal, Map.of());
    }
  }

  @Test
  void aRollbackStopsNothingWithoutItsBackupOrWhileAnotherNodeIsDown() throws Exception {
    try (var upgrade = new DolphindbUpgrade()) {
      assertEquals(Outcome.SUCCEEDED, upgrade.run("upgrade.upg", Map.of(), "host-1").outcome());
      var mistyped = new HashMap<>(BACK);
      mistyped.put("copy", "20200101-000000");
      assertFailed(upgrade.run("roll-back.upg", mistyped), "host-1 has no backup 20200101-000000");
      upgrade.control().crash("node45");
      var journal = new ListJournal();
      assertFailed(upgrade.run("roll-back.upg", BACK, journal, event -> false), "node45");
      assertTrue(upgrade.now().nodes().stream().allMatch(node -> node.serves() || node.alias().equals("node45")));

      // With its own data node down too, the host has nothing left to lose.
      upgrade.control().crash("node43");
      var resumed = upgrade.run("roll-back.upg", BACK, journal, event -> {
        if (event instanceof RunEvent.StepStarted step && step.title().equals("health check")) {
          assertDoesNotThrow(() -> upgrade.script("HActl44", "startDataNode(\"node45\")"));
        }
        return false;
      });
      assertEquals(Outcome.SUCCEEDED, resumed.outcome(), resumed::toString);
      assertEquals("2.00.7.4", upgrade.now().node("node43").version());
    }
  }

  /** The message advises a {@code kill}, then a resume. */
  @ParameterizedTest
  @CsvSource({"back up, save program", "upgrade.sh, upgrade.sh"})
  void noFileIsCopiedOrReplacedUnderANodeThatWasStartedAgain(String step, String command) throws Exception {
    try (var upgrade = new DolphindbUpgrade(2)) {
      var journal = new ListJournal();
      var run = upgrade.run("offline.upg", Map.of(), journal, event -> {
        if (event instanceof RunEvent.StepStarted started && started.title().equals(step)) {
          assertDoesNotThrow(() -> upgrade.control().start(List.of("agent1")));
        }
        return false;
      });
      assertFalse(run.changes().stream().anyMatch(change -> change.contains(command)), run.changes()::toString);
      var advice = Pattern.compile("`kill -TERM (\\d+)`").matcher(run.message());
      assertTrue(advice.find(), run::toString);
      assertTrue(ProcessHandle.of(Long.parseLong(advice.group(1))).orElseThrow().destroy());
      var resumed = upgrade.run("offline.upg", Map.of(), journal, event -> false);
      assertEquals(Outcome.SUCCEEDED, resumed.outcome(), resumed::toString);
    }
  }

  @Test
  void anOfflineUpgradeChecksAgainAfterTheUpload() throws Exception {
    try (var upgrade = new DolphindbUpgrade(2)) {
      var journal = new ListJournal();
      var crashed = new AtomicBoolean();
      var run = upgrade.run("offline.upg", Map.of(), journal, event -> {
        if (event instanceof RunEvent.Said said && said.text().equals("taking the cluster down")
            && !crashed.getAndSet(true)) {
          assertDoesNotThrow(() -> upgrade.control().crash("node2"));
        }
        return false;
      });
      assertFailed(run, "node2 is down");
      assertEquals(1, upgrade.now().node("node1").starts());
      upgrade.control().start(List.of("node2"));
      var resumed = upgrade.run("offline.upg", Map.of(), journal, event -> false);
      assertEquals(Outcome.SUCCEEDED, resumed.outcome(), resumed::toString);
    }
  }

  private static void assertFailed(Upgrade.Result run, String text) {
    assertEquals(Outcome.FAILED, run.outcome(), run::toString);
    assertTrue(run.message().contains(text), run.failure()::toString);
  }

  private static void assertResumes(DolphindbUpgrade upgrade, ListJournal journal, Map<String, Object> settings)
      throws Exception {
    var resumed = upgrade.run("upgrade.upg", settings, journal, event -> false, "host-1");
    assertEquals(Outcome.SUCCEEDED, resumed.outcome(), resumed::toString);
    var after = upgrade.now();
    assertTrue(after.healthy());
    assertEquals("2.00.8.12", after.node("node43").version());
    assertEquals(List.of(), after.suspended());
    assertEquals(List.of(), after.missing());
  }
}
