package dev.upg.tests.endtoend;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Executable;
import dev.upg.Thorough;
import dev.upg.Waiting;
import dev.upg.practice.PracticeShape;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Follows the advice of the Pegasus preflight checks. */
@Thorough
@Execution(ExecutionMode.CONCURRENT)
final class PegasusPreflightAdviceTest extends PegasusAdvice {
  @Test
  void aStoppedServerIsFinishedOrStartedByHand() throws Exception {
    cluster = new Upgrade();
    cluster.crash(NODE);
    var failed = fails(run("high-availability.upg", "--limit", NODE), "set `stopped` to `finish`");
    succeeds(run("high-availability.upg", "--limit", NODE, "--set", "stopped=finish"));

    cluster.crash(NODE);
    sh(folder, quoted(failed, "Start it as its user:"));
    succeeds(statements(
        "wait until server.running(replica[1], \"replica\") and cluster.whole() 4 times every 10s timeout 5m"));
    succeeds(run("high-availability.upg", "--limit", NODE));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      set_leader_setting("meta.lb.assign_delay_ms", "10") | reset the settings with
      set_leader_setting("meta.lb.assign_delay_ms", "10") | since the leader started, run
      set_live_percentage(10)                             | after a scale-in. Run
      set_live_percentage(10)                             | or reset it with
      set_meta_level("freezed")                           | migration. Reset it with
      """)
  void aLeftoverSettingIsResetByTheAdvisedPlaybook(String change, String advice) throws Exception {
    cluster = new Upgrade();
    succeeds(statements("cluster." + change));
    var failed = fails(run("compact.upg"), "preflight failed");
    succeeds(run(quoted(failed, advice)));
    succeeds(run("compact.upg"));
  }

  @Test
  void aRestartIsRefusedIfAStartTimeIsUnknown() throws Exception {
    cluster = new Upgrade();
    var said = succeeds(statements(
        """
            let unknown = upgrade.Change(kind: "restart", file: "", version: none, since: [upgrade.Start(node: "meta-1", started: none)])
            say "first ${upgrade.findings(cluster, meta, unknown, 1MiB)}"
            say "then ${upgrade.findings(cluster, meta, upgrade.to_restart(cluster, meta), 1MiB)}"
            """));
    assertTrue(said.contains("first [meta-1 didn't report its start time: try again]") && said.contains("then []"),
        said);
  }

  @Test
  void theAdvisedShellCommandsWork() throws Exception {
    cluster = new Upgrade();
    succeeds(statements("cluster.set_usage_scenario(\"temp\", \"bulk_load\")"));
    var loading = fails(run("high-availability.upg", "--limit", "collector-1"), "bulk_load");
    succeeds(statements("let said = cluster.tell([\"%s\", \"%s\"]); say said.stdout"
        .formatted(quoted(loading, "is done, run").replace("TABLE", "temp"), quoted(loading, "`use TABLE` and"))));
    succeeds(run("high-availability.upg", "--limit", "collector-1"));

    var unhealthy = succeeds(statements("cluster.drain(replica[0], 1h); say cluster.table_findings(\"refuse\")[0]"));
    var seen = succeeds(statements("say pegasus.answer(cluster.look([\"%s\", \"%s\"]))"
        .formatted(quoted(unhealthy, "investigate with"), quoted(unhealthy, "` and"))));
    assertTrue(seen.contains("write_unhealthy") && seen.contains("ddd partitions"), seen);
  }

  @Test
  void tablesAreCompactedBeforeAnUpgradeFrom20() throws Exception {
    cluster = new Upgrade(Upgrade.HIGH_AVAILABILITY,
        new PracticeShape(Optional.of("2.0"), Optional.of("2.4"), Optional.empty(), Optional.empty()));
    var failed = fails(run("high-availability.upg", "--limit", "collector-1", "--set", "flushed=no"), "flushed");
    succeeds(run(quoted(failed, "Compact every table with")));
    succeeds(run("high-availability.upg", "--limit", "collector-1", "--set",
        quoted(failed, "confirm that with") + "=yes"));
  }

  @Test
  void theFreezeThresholdIsLoweredBeforeAScaleIn() throws Exception {
    cluster = new Upgrade();
    var original = Files.readString(config("meta-1")).replace("ports = 34601", "ports = 34601,34602,34603");
    var lowered = Files.writeString(folder.resolve("new.ini"), original);
    for (var meta : List.of("meta-1", "meta-2", "meta-3")) {
      Files.writeString(config(meta), original.replace("unfreeze = 3", "unfreeze = 5"));
    }
    succeeds(run("restart-meta-servers.upg"));
    var failed = fails(run("scale-in.upg", "--set", "names=" + NODE), "Lower it to 4");
    succeeds(run(quoted(failed, "all meta servers with"), "--set", "config=" + lowered, "--limit",
        "meta-1,meta-2,meta-3", "--set", "allow_freeze=true"));
    succeeds(run("scale-in.upg", "--set", "names=" + NODE));
  }

  @Test
  void theToolsOf250AreRepairedAndNoShellLeavesItsFile() throws Exception {
    cluster = new Upgrade();
    var tools = Path.of(cluster.parameter("tools"));
    Files.createDirectories(tools.resolve("bin/pegasus_shell"));
    var failed = fails(run("high-availability.upg", "--limit", NODE), "the admin shell in .* doesn't start");
    assertEquals(List.of(), shellFiles(tools));
    sh(tools, quoted(failed, "In that directory, run"));
    succeeds(run("high-availability.upg", "--limit", NODE));
  }

  @Test
  void aShellThatIsKilledLeavesNoFile() throws Exception {
    cluster = new Upgrade("shell-timeout=" + NODE);
    fails(statements("wait until cluster.look([\"balance -f ${pegasus.endpoint(replica[1])}\"]).code == 0 timeout 1s"),
        "timed out");
    assertEquals(List.of(), shellFiles(Path.of(cluster.parameter("tools"))));
  }

  /** The stand-ins for sudo and systemctl come first in the commands' PATH. */
  @ParameterizedTest
  @CsvSource({"replica-2, replica", "collector-1, collector"})
  void aSupervisedServerIsRestartedWithTheAdvisedCommands(String node, String role) throws Exception {
    cluster = new Upgrade();
    var bin = Files.createDirectories(folder.resolve("bin"));
    script(bin.resolve("sudo"), "exec \"$@\"");
    script(bin.resolve("systemctl"), "[ \"$2\" = pegasus-" + role + " ] && exec ./run.sh \"$1\" " + role);
    script(bin.resolve("supervisord"), "./pegasus_server config.ini -app_list " + role + "\nexit");
    cluster.crash(node);
    sh(cluster.home(node).resolve("bin"), bin + "/supervisord >/dev/null 2>&1 &");
    Waiting.until(() -> cluster.now().node(node).running());
    succeeds(statements("wait until cluster.whole() 4 times every 10s timeout 5m"));

    var failed = fails(run("high-availability.upg", "--limit", node), node + ": is managed by .?supervisord");
    if (role.equals("replica")) {
      var refused = fails(statements("with cluster.meta_level(\"lively\") { server.stop(replica[1], \"replica\") }"),
          node + " is managed by .?supervisord");
      succeeds(follow(refused, "stopped through it. Run"));
    }
    var path = "=PATH=" + bin + ":$PATH; ";
    succeeds(run("high-availability.upg", "--limit", node, "--set",
        quoted(failed, "takes the commands as") + path + quoted(failed, "`stop_command`, such as"), "--set",
        quoted(failed, "`stop_with` and") + path + quoted(failed, "`start_command`, such as")));
    assertUpgraded(node);
  }

  @Test
  void theMinimumOfLiveServersIsLoweredOrTheFreezeIsAccepted() throws Exception {
    cluster = new Upgrade(Upgrade.HIGH_AVAILABILITY,
        new PracticeShape(Optional.empty(), Optional.empty(), Optional.empty(), Optional.of(3)));
    var failed = fails(run("high-availability.upg", "--limit", NODE), "the cluster freezes: .* below 3");
    succeeds(run("high-availability.upg", "--limit", NODE, "--set", quoted(failed, "In this playbook, that is")));

    configure(quoted(failed, "is back. Lower"), 2);
    succeeds(run(quoted(failed, "config.ini and run")));
    assertOneServerCanBeDown();
  }

  @Test
  void thePercentageOfLiveServersIsLowered() throws Exception {
    cluster = new Upgrade();
    configure("node_live_percentage_threshold_for_update", 90);
    succeeds(statements("cluster.set_live_percentage(90)"));
    var failed = fails(run("high-availability.upg", "--limit", NODE), "the cluster freezes: .*currently 90%");
    configure(quoted(failed, "is back. Lower"), 50);
    succeeds(run(quoted(failed, "config.ini and run")));
    assertOneServerCanBeDown();
  }

  @Test
  void aScaleInLowersThePercentageAndTheMetaServersForgetTheServer() throws Exception {
    cluster = new Upgrade();
    configure("node_live_percentage_threshold_for_update", 90);
    succeeds(statements("cluster.set_live_percentage(90)"));
    var early = fails(run("restart-meta-servers.upg", "--set", "gone=replica-5"), "is named in `gone`, but is alive");
    var scaleIn = quoted(early, "Remove it with");
    var failed = fails(run(scaleIn, "--set", "names=replica-5"), "4 of 5 replica servers alive the cluster freezes");
    var done = succeeds(run(scaleIn, "--set", "names=replica-5", "--set",
        quoted(failed, "is 90. Set") + "=" + quoted(failed, "`live_percentage` to")));

    var restart = quoted(fails(run("compact.upg"), "is UNALIVE"), "decommissioned, run");
    assertEquals(restart, quoted(done, ". Run"));
    configure("node_live_percentage_threshold_for_update", 50);
    succeeds(run(restart, quoted(done, restart + "` with").split(" ", -1)));
    assertTrue(succeeds(statements("say \"${cluster.known_replica_servers().size()} known\"")).contains("4 known"));
  }

  @Test
  void thinTablesAreAcceptedAndLessRoomIsAskedFor() throws Exception {
    cluster = new Upgrade("thin-table=2");
    var failed = fails(run("high-availability.upg", "--limit", NODE, "--set", "room=9999TiB"), "fewer than 3 replicas");
    succeeds(
        run("high-availability.upg", "--limit", NODE, "--set", quoted(failed, "In this playbook, that is"), "--set",
            quoted(failed, "or lower") + "=1MiB"));
    assertUpgraded(NODE);
  }

  @Test
  void aRunThatLeftASettingIsAbortedAfterATakeover() throws Exception {
    cluster = new Upgrade();
    var left = fails(statements("""
        scope delayed(all: pegasus.Cluster) {
          enter { all.set_leader_setting("meta.lb.assign_delay_ms", "10") }
          leave on failure skip { all.set_leader_setting("meta.lb.assign_delay_ms", "DEFAULT") }
        }
        with delayed(cluster) { cluster.flush_log(replica[0]); fail "interrupted" }
        """), "interrupted");
    var name = left.replaceAll("(?s).*runs/([^/]+)/run.log.*", "$1");
    var failed = fails(run("compact.upg", "--take-over", name), "left by an interrupted run");
    succeeds(cluster.session(folder).run(quoted(failed, "run or script. Use").substring("upg ".length()), name));
    succeeds(run("compact.upg"));
  }

  private void configure(String name, int value) throws IOException {
    for (var meta : List.of("meta-1", "meta-2", "meta-3")) {
      Files.writeString(config(meta),
          Files.readString(config(meta)).replaceAll(name + " = \\d+", name + " = " + value));
    }
  }

  private void assertOneServerCanBeDown() throws IOException {
    succeeds(run("high-availability.upg", "--limit", "collector-1"));
    cluster.crash("replica-3");
    succeeds(statements("""
        wait until not cluster.alive(replica[2]) timeout 1m
        require cluster.cluster_info()[0].level == "steady" else "frozen"
        """));
  }

  private static void script(Path file, String text) throws IOException {
    Executable.make(Files.writeString(file, "#!/bin/sh\n" + text + "\n"));
  }

  /** Those of shells that have ended. The one that a run keeps open exits shortly after it. */
  private static List<String> shellFiles(Path tools) throws IOException {
    try (var files = Files.list(tools)) {
      return files.filter(file -> file.getFileName().toString().startsWith("config-shell.ini.")).filter(file -> {
        ProcessHandle.of(Long.parseLong(file.toString().replaceAll(".*\\.", "")))
            .ifPresent(shell -> shell.onExit().join());
        return Files.exists(file);
      }).map(Path::toString).toList();
    }
  }
}
