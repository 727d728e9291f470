package dev.upg.tests.fleet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Thorough;
import dev.upg.practice.FreePorts;
import dev.upg.run.store.postgres.FaultyRelay;
import dev.upg.run.store.postgres.PostgresServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One run, two control machines, and a store that fails. The first machine reaches the store through a relay. */
@Thorough
final class TwoMachinesTest {
  private static final String UPGRADE = "./upgrade-cluster canary 2.0";
  private static final String TARGET = " --cluster canary -i clusters/canary.ini --ssh-config ssh_config";
  private static final String OUTAGE = "The store is unavailable";
  private static final int KILLED = 137;

  private final PostgresServer.Database database = PostgresServer.shared().newDatabase();
  @AutoClose
  private FaultyRelay relay;
  private Site site;
  private Cluster cluster;
  private ControlMachine first;
  private ControlMachine second;

  @BeforeEach
  void createSite(@TempDir Path folder) throws Exception {
    relay = new FaultyRelay(database.server().port());
    site = new Site(folder);
    cluster = site.cluster("canary");
    first = site.machine("runner-1", database.url(relay));
    second = site.machine("runner-2", database.url());
  }

  @AfterEach
  void closeSite() {
    if (site != null) {
      site.close();
    }
  }

  @Test
  void aKilledRunResumesOnAMachineWithoutThePlaybook() throws Exception {
    killAndAwaitExpiry();
    assertTrue(Site.succeeds("rm", "-r", first.home.toString(), second.home + "/upgrade.upg"));
    var resumed = second.start("upg resume" + TARGET).awaitOutput("kv-2");
    cluster.unblock();
    resumed.expect(0);
    cluster.assertUpgradedOnce();
  }

  @Test
  void aKilledRunIsAbortedElsewhere() throws Exception {
    killAndAwaitExpiry();
    cluster.unblock();
    second.run(0, "upg abort" + TARGET);
    assertStoppedAndRestored();
    assertContains("was aborted", second.run(2, UPGRADE));
  }

  @Test
  void aLiveRunCanBeWatchedButNotTaken() throws Exception {
    var run = startBlocked();
    for (var command : List.of(UPGRADE, "upg resume" + TARGET, "upg abort" + TARGET, "./upgrade-cluster canary 3.0")) {
      assertContains("runner-1", second.run(4, command));
    }
    assertContains("running", second.run(0, "upg runs"));
    var follower = second.start("upg show --follow --cluster canary").awaitOutput("kv-2");
    cluster.unblock();
    run.expect(0);
    assertContains("./kv restart", second.run(0, "upg show --log --cluster canary"));
    assertContains("succeeded", follower.expect(0));
    assertContains("kv-3", second.run(0, "upg report --cluster canary --out report.html && cat report.html"));
    assertEquals(Cluster.UPGRADE, cluster.changes());
  }

  @Test
  void onlyOneOfTwoSimultaneousJobsRuns() throws Exception {
    cluster.block();
    var jobs = List.of(first.start(UPGRADE), second.start(UPGRADE));
    jobs.getFirst().await(() -> jobs.stream().anyMatch(job -> !job.process().isAlive()));
    int loser = jobs.getFirst().process().isAlive() ? 1 : 0;
    jobs.get(loser).expect(4);
    cluster.unblock();
    jobs.get(1 - loser).expect(0);
    second.run(0, UPGRADE);
    assertEquals(Cluster.UPGRADE, cluster.changes());
  }

  @Test
  void sigtermRestoresSettingsAndReleasesTheLease() throws Exception {
    first.with("UPG_STORE_LEASE", "1h");
    var run = startBlocked().signal("TERM", cluster).awaitOutput("SIGTERM");
    cluster.unblock();
    run.expect(3);
    assertStoppedAndRestored();
    finishOnSecondMachine();
  }

  /** Without the store, only the fencing number on the nodes can stop the first machine. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aPausedMachineChangesNothingAfterATakeover(boolean reachesStore) throws Exception {
    first.with("UPG_STORE_TIMEOUT", "10s");
    var paused = startWithShortLease().signal("STOP", cluster);
    var lastNode = Files.createFile(cluster.file("kv-3/blocked"));
    cluster.unblock();
    var successor = second.start(UPGRADE).await(() -> cluster.changes().contains("kv-3 restart"));
    var before = cluster.changes();
    if (!reachesStore) {
      relay.refuse();
    }
    assertContains("taken over by root@runner-2", paused.signal("CONT", cluster).expect(3));
    assertEquals(0, paused.output().lines().filter(line -> line.contains("): restoring settings")).count(),
        paused.output());
    assertEquals(before, cluster.changes());
    Files.delete(lastNode);
    successor.expect(0);
    cluster.assertUpgradedOnce();
    assertContains("succeeded", second.run(0, "upg runs"));
  }

  @Test
  void aShortPartitionIsWaitedOut() throws Exception {
    var run = startWithShortLease();
    relay.hang();
    assertWaitsFor(run, relay::restore);
  }

  @Test
  void aDatabaseCrashIsWaitedOut() throws Exception {
    try (var server = PostgresServer.start()) {
      first.with("UPG_STORE", server.newDatabase().url());
      var run = startBlocked();
      server.crash();
      assertWaitsFor(run, server::restart);
    }
  }

  @Test
  void aLongOutageStopsBeforeTheNextChange() throws Exception {
    first.with("UPG_STORE_TIMEOUT", "10s");
    var run = startWithShortLease();
    relay.refuse();
    cluster.unblock();
    assertContains("upg resume", run.expect(3));
    assertStoppedAndRestored();
    finishOnSecondMachine();
  }

  @Test
  void commitsWithoutAcknowledgementAreNotRepeated() throws Exception {
    var writes = new AtomicInteger();
    relay.cutBeforeReplyTo(request -> request.contains("INSERT INTO upg.") && writes.getAndIncrement() % 2 == 0);
    first.run(0, UPGRADE);
    assertTrue(relay.lostReplies() > Cluster.UPGRADE.size(), "lost only " + relay.lostReplies());
    assertEquals(Cluster.UPGRADE, cluster.changes());
    assertEquals(1, second.run(0, "upg runs").lines().count());
    assertContains("succeeded", second.run(0, "upg show --cluster canary"));
  }

  @Test
  void aWrongStoreIsReportedBeforeAnyNodeIsContacted() throws Exception {
    var reasons = Map.of(database.url().replace("@", "-wrong@"), "password authentication failed",
        database.url() + "-typo", "does not exist",
        database.url() + "?port=" + FreePorts.next(), "Connection refused", database.url() + "?port=" + cluster.port(),
        "Check the host and port");
    for (var wrong : reasons.entrySet()) {
      var output = first.with("UPG_STORE", wrong.getKey()).run(2, UPGRADE);
      assertContains(wrong.getValue(), output);
      assertFalse(output.contains(PostgresServer.PASSWORD), output);
    }
    assertFalse(cluster.wasContacted());
  }

  @Test
  void aDumpContainsNoSecrets() throws Exception {
    Files.writeString(first.home.resolve("login.upg"), """
        playbook "Log in"
        param token: secret
        inventory { group kv { nodes 3.. } }
        remote kv[0] env { TOKEN: token } "printenv TOKEN; expr 123456 + 654321"
        remote kv[1] stdin token "cat >&2; false"
        """);
    var output = first.run(3, "upg run login.upg -vv --set token=token-5f2a90 --store \"$UPG_STORE\"" + TARGET);
    for (var text : List.of(output, database.dump(), second.run(0, "upg show --log --cluster canary"))) {
      assertContains("777777", text);
      assertFalse(text.contains("token-5f2a90") || text.contains(PostgresServer.PASSWORD), text);
    }
  }

  private ControlMachine.Job startWithShortLease() throws Exception {
    first.with("UPG_STORE_LEASE", "5s");
    return startBlocked();
  }

  /** Only a run with {@code --rollout} waits for a lease by itself. */
  private void killAndAwaitExpiry() throws Exception {
    startWithShortLease().signal("KILL", cluster).expect(KILLED);
    try (var connection = database.connect(); var statement = connection.createStatement()) {
      // A last renewal may still have been on its way, hence the loop.
      while (statement
          .executeQuery("SELECT pg_sleep_until(lease_until) FROM upg.runs WHERE lease_until > clock_timestamp()")
          .next()) {
        continue;
      }
    }
  }

  private ControlMachine.Job startBlocked() throws Exception {
    cluster.block();
    return first.start(UPGRADE).await(cluster::reachedBlock);
  }

  private void assertWaitsFor(ControlMachine.Job run, Runnable recovery) throws Exception {
    cluster.unblock();
    run.awaitOutput(OUTAGE).await(() -> cluster.isUpgraded("kv-2"));
    assertEquals("kv-2 restart", cluster.changes().getLast());
    recovery.run();
    run.expect(0);
    assertEquals(Cluster.UPGRADE, cluster.changes());
    assertContains("succeeded", first.run(0, "upg show --cluster canary"));
  }

  private void assertStoppedAndRestored() {
    assertEquals(Cluster.UPGRADE.stream().filter(change -> !change.startsWith("kv-3")).toList(), cluster.changes());
  }

  private void finishOnSecondMachine() throws Exception {
    second.run(0, UPGRADE);
    cluster.assertUpgradedOnce();
  }

  private static void assertContains(String part, String text) {
    assertTrue(text.contains(part), () -> "expected `" + part + "` in:\n" + text);
  }
}
