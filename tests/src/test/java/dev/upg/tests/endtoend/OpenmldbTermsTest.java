package dev.upg.tests.endtoend;

import static dev.upg.tests.endtoend.OpenmldbServiceTest.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Edit;
import dev.upg.Thorough;
import dev.upg.run.clock.Clock;
import dev.upg.run.event.RunEvent;
import dev.upg.run.event.RunEvent.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Followers that reject their leader's term or stall, on a practice OpenMLDB cluster. The nameserver lists them as alive. */
@Thorough
class OpenmldbTermsTest {
  private static final Map<String, Object> TABLETS = Map.of("components", List.of("tablet"));
  private static final Map<String, Object> NAMESERVERS = Map.of("components", List.of("nameserver"));
  private static final String GROUPS = """
      playbook "Case"
      use openmldb
      inventory {
        group nameserver: openmldb.Server { nodes 1.. }
        group tablet: openmldb.Server { nodes 1.. }
      }
      let cluster = openmldb.cluster(nameserver, tablet)
      """;

  @TempDir
  private Path folder;

  @Test
  void aReloadedLeaderKeepsItsFollowers() throws Exception {
    try (var run = new OpenmldbRun(Map.of(), "auto-failover-off")) {
      run.startOver("restart.upg", TABLETS);
      run.assertRestored(run.resume());
      run.cluster().crash("tablet-2");
      run.startOver("restart.upg", TABLETS);
      var repair = run.resume();
      run.assertRestored(repair);
      run.assertNothingLost();
      assertTrue(repair.changes().toString().contains("LoadTable"), repair::toString);
      assertFalse(repair.changes().toString().contains("AppendEntries"), repair::toString);
      client(run, "confset auto_failover true");
      assertSurvivesFailover(run);
    }
  }

  @Test
  void aCrashedLeaderKeepsTheWritesThatItsFollowersRejectedAfterAFailedStartAndAKill() throws Exception {
    try (var run = new OpenmldbRun(new OpenmldbUpgrade(Clock.virtual(Instant.now())), Map.of())) {
      reloadWithVendorTool(run);
      run.startOver("restart.upg", TABLETS);
      run.cluster().crash("tablet-2");
      var script = run.cluster().file("host-2", "tablet/bin/start.sh");
      var original = Files.readString(script);
      Files.writeString(script, "");
      assertFails(run.resume(), "exited after it was started");
      run.assertSettingsRestored();
      run.cluster().sleep(Duration.ofMinutes(2));
      Files.writeString(script, original);
      run.killAt(event -> OpenmldbRun.sends(event, "LoadTable"));

      var repair = run.resume();

      assertEquals(Outcome.SUCCEEDED, repair.outcome(), repair::toString);
      run.assertSettingsRestored();
      run.assertNothingLost();
      assertSurvivesFailover(run);
    }
  }

  /** The follower stalls in a nameserver's turn, or in that of a tablet. */
  @ParameterizedTest
  @ValueSource(strings = {"nameserver", "tablet"})
  void aStalledFollowerFailsTheRunAndTheCheckWithItsCure(String component) throws Exception {
    try (var run = new OpenmldbRun(Map.of(), "stalls")) {
      var cluster = run.cluster();
      var failed = cluster.run("restart.upg", Map.of("components", List.of(component)));
      assertFails(failed, "tablet-3 takes no writes from its leader");
      assertTrue(failed.events().stream().noneMatch(event -> event instanceof RunEvent.WaitPolled poll
          && poll.elapsed().compareTo(Duration.ofMinutes(5)) > 0), failed::toString);
      run.assertSettingsRestored();
      var check = write(GROUPS + "let found = cluster.problems()\nrequire found.is_empty() else found.join(\" \")\n");
      assertFails(cluster.run(check, Map.of()), "stays at offset");

      var cure = Pattern.compile("`(cd [^`]+)`").matcher(failed.message()).results().findFirst().orElseThrow();
      OpenmldbRun.shell(cure.group(1));
      cluster.sleep(Duration.ofSeconds(30));

      assertEquals(Outcome.SUCCEEDED, cluster.run(check, Map.of()).outcome());
      run.assertNothingLost();
    }
  }

  @Test
  void aFollowerThatIsCatchingUpIsHealthy() throws Exception {
    try (var run = new OpenmldbRun(Map.of(), "lags")) {
      run.cluster().crash("tablet-2");
      run.cluster().sleep(Duration.ofMinutes(10));
      run.cluster().start("tablet-2");
      run.cluster().sleep(Duration.ofMinutes(2));
      var checked = run.cluster().run(
          write(GROUPS
              + """
                  require (cluster.partitions() ?? []).any(one -> one.replicas.any(a -> one.replicas.any(b -> a.offset > b.offset + 100)))
                  require cluster.problems().is_empty()
                  """),
          Map.of());
      assertEquals(Outcome.SUCCEEDED, checked.outcome(), checked::toString);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"two-indexes", "writes-paused"})
  void aRejectedLeaderIsFoundKeptRunningAndCured(String fault) throws Exception {
    try (var run = new OpenmldbRun(Map.of(), fault)) {
      var cluster = run.cluster();
      reloadWithVendorTool(run);
      var check = Edit.all(Files.readString(OpenmldbUpgrade.PLAYBOOKS.resolve("check.upg")),
          "(?<=param |if |Release\\(|\\{)version\\b", "target");
      assertFails(cluster.run(write(check), Map.of()), "demo_db.trans 1");
      assertFails(cluster.run("restart.upg", TABLETS), "followers reject the term of tablet-2");
      assertFails(cluster.run("upgrade.upg", Map.of()), "followers reject the term of tablet-2");
      assertEquals(1, cluster.component("tablet-1").starts());

      run.assertRestored(cluster.run("restart.upg", NAMESERVERS));
      assertEquals(Outcome.SUCCEEDED, cluster.run(write(check), Map.of()).outcome());
      if (!fault.equals("writes-paused")) {
        run.assertNothingLost();
      }
    }
  }

  /** The SQL client can't log in without that tablet. */
  @Test
  void theLeaderOfTheUsersIsRepairedWithoutAFailover() throws Exception {
    try (var run = new OpenmldbRun(Map.of(), "auto-failover-off")) {
      run.cluster().crash("tablet-1");
      run.assertRestored(run.cluster().run("restart.upg", TABLETS, event -> false, "tablet-1"));
    }
  }

  @Test
  void followersThatRejectTheirLeaderHideNoStalledOne() throws Exception {
    try (var run = new OpenmldbRun(Map.of())) {
      reloadWithVendorTool(run);
      run.cluster().inject("stalls", "tablet-2");
      run.cluster().crash("apiserver-1");
      run.cluster().start("apiserver-1");
      run.cluster().sleep(Duration.ofSeconds(30));
      var found = run.cluster()
          .run(write(GROUPS + "let found = cluster.problems()\nrequire found.is_empty() else found.join(\" \")\n"),
              Map.of());
      assertFails(found, "followers reject the term of tablet-2");
      assertFails(found, "tablet-2 takes no writes from its leader");
    }
  }

  @Test
  void aSecondFaultHidesNothingAndALimitDoesNotPreventTheCure() throws Exception {
    try (var run = new OpenmldbRun(Map.of())) {
      var cluster = run.cluster();
      reloadWithVendorTool(run);
      cluster.crash("tablet-3");
      cluster.sleep(Duration.ofSeconds(15));
      assertFails(
          cluster.run(
              write(GROUPS + "let found = cluster.problems()\nrequire found.is_empty() else found.join(\" \")\n"),
              Map.of()),
          "followers reject the term of tablet-2");
      var repair = cluster.run("restart.upg", TABLETS, event -> false, "tablet-3");
      assertEquals(Outcome.SUCCEEDED, repair.outcome(), repair::toString);
      assertTrue(cluster.state().healthy());
    }
  }

  @Test
  void aCureThatIsKilledIsResumedAndSurvivesAFailover() throws Exception {
    try (var run = new OpenmldbRun(Map.of())) {
      reloadWithVendorTool(run);
      run.startOver(write(GROUPS + "cluster.recover_replicas(10m)\n"), Map.of());
      run.killAt(event -> OpenmldbRun.sends(event, "AppendEntries"));
      run.assertRestored(run.resume());
      assertSurvivesFailover(run);
    }
  }

  @Test
  void theVendorToolIsFollowedByACure() throws Exception {
    try (var run = new OpenmldbRun(Map.of(), "auto-failover-off")) {
      run.assertRestored(run.resume());
      run.cluster().crash("tablet-2");
      run.cluster().start("tablet-2");
      run.cluster().sleep(Duration.ofSeconds(10));
      run.assertRestored(run.cluster().run(write(GROUPS + "cluster.run_tool(\"recoverdata\", [], 10m)\n"), Map.of()));
      run.assertNothingLost();
    }
  }

  @Test
  void aFollowerThatAFailedLeaderChangeHasCutOffIsRebuilt() throws Exception {
    try (var run = new OpenmldbRun(Map.of(), "op-fails=kChangeLeaderOP")) {
      client(run, "confset auto_failover false", "changeleader trans 0 auto");
      run.cluster().sleep(Duration.ofSeconds(30));
      client(run, "confset auto_failover true");
      assertFalse(run.cluster().state().healthy());
      run.assertRestored(run.resume());
      run.assertNothingLost();
    }
  }

  /** After an upgrade has moved the leaders of tablet-2 away and back, it crashes and gets {@code recoverdata}. */
  private static void reloadWithVendorTool(OpenmldbRun run) throws IOException, InterruptedException {
    run.startOver("restart.upg", TABLETS);
    run.assertRestored(run.resume());
    client(run, "confset auto_failover false");
    run.cluster().crash("tablet-2");
    run.cluster().start("tablet-2");
    run.cluster().sleep(Duration.ofSeconds(10));
    onNameserver(run, "python3 tools/openmldb_ops.py --openmldb_bin_path=./bin/openmldb $zk --cmd=recoverdata");
    run.cluster().sleep(Duration.ofMinutes(2));
    client(run, "confset auto_failover true");
    assertFalse(run.cluster().state().healthy());
  }

  private static void assertSurvivesFailover(OpenmldbRun run) throws InterruptedException {
    var leader = run.cluster().now().leaders().get("trans.1");
    run.cluster().sleep(Duration.ofSeconds(30));
    run.cluster().crash("tablet-2");
    run.cluster().sleep(Duration.ofMinutes(2));
    assertFalse(leader.equals(run.cluster().now().leaders().get("trans.1")));
    // Replication is asynchronous, so the crash itself may lose the last write.
    assertTrue(run.cluster().now().lost().values().stream().allMatch(rows -> rows <= 1), run.cluster().now()::toString);
  }

  private static void client(OpenmldbRun run, String... commands) throws IOException, InterruptedException {
    for (var command : commands) {
      onNameserver(run,
          "./bin/openmldb $zk --role=ns_client --interactive=false --database=demo_db --cmd='" + command + "'");
    }
  }

  private static void onNameserver(OpenmldbRun run, String command) throws IOException, InterruptedException {
    var flags = run.cluster().file("host-1", "nameserver/conf/nameserver.flags");
    OpenmldbRun.shell("cd " + flags.getParent().getParent()
        + " && zk=$(grep -E '^--zk_(cluster|root_path)=' conf/nameserver.flags) && " + command);
  }

  private String write(String playbook) throws IOException {
    return Files.writeString(folder.resolve("case.upg"), playbook).toString();
  }
}
