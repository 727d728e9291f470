package dev.upg.tests.endtoend;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Thorough;
import dev.upg.cli.Session;
import dev.upg.practice.PracticeShape;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Follows the advice of the Pegasus library's messages on the command line, with its journal and its cluster lock. */
@Thorough
@Timeout(600)
@Execution(ExecutionMode.CONCURRENT)
final class PegasusAdviceTest {
  private static final String NODE = "replica-2";
  private static final String BAD = "[replication]\ndata_dirs = /data\n";

  @TempDir
  private Path folder;
  private Upgrade cluster;

  @AfterEach
  void end() {
    cluster.close();
  }

  @Test
  void aConfigurationThatKillsTheServerIsFixedOnThisMachineAtTheSecondTry() throws Exception {
    cluster = new Upgrade();
    var original = Files.readString(config(NODE));
    var file = Files.writeString(folder.resolve("new.ini"), original + BAD);
    Files.writeString(cluster.home(NODE).resolve("replica.out"), "F2026-01-01 of an earlier process\n");
    var failed = fails(run("configuration.upg", "--set", "config=" + file, "--limit", NODE + ",replica-3"),
        NODE + " exited after it was started: F\\S+ .* invalid data_dir item\\(/data\\)");
    assertFalse(failed.contains("earlier process") || failed.contains("timed out"), failed);

    Files.writeString(file, original + BAD.replace("/data", "/other"));
    var again = fails(follow(failed, "on this machine and run"), "started: F\\S+ .*item\\(/other\\)");
    assertFalse(again.contains("item(/data)"), again);

    Files.writeString(file,
        original.replace("ports = 34802", "ports = 34802,34803") + BAD.replace("/data", "ssd:/data"));
    succeeds(follow(again, "on this machine and run"));
    assertEquals(Files.readString(file), Files.readString(config(NODE)));
    assertEquals(Files.readString(file), Files.readString(config("replica-3")));
    assertEquals(original, Files.readString(config(NODE).resolveSibling("config.ini.before")));
    assertEquals(2, cluster.now().node(NODE).starts());
  }

  @ParameterizedTest
  @CsvSource({"false", "true"})
  void aConfigurationThatKillsTheServerIsFixedOnTheNode(boolean startedByHand) throws Exception {
    cluster = new Upgrade();
    var original = Files.readString(config(NODE));
    var file = Files.writeString(folder.resolve("new.ini"), original + BAD);
    var failed = fails(run("configuration.upg", "--set", "config=" + file, "--limit", NODE), "exited after");
    Files.writeString(config(NODE), original + "# fixed\n");
    if (startedByHand) {
      cluster.start(NODE);
      cluster.awaitHealthy();
    }
    var resumed = succeeds(follow(failed, "on the node and run"));
    assertTrue(startedByHand || resumed.contains("keeps a config.ini that differs"), resumed);
    assertEquals(original + "# fixed\n", Files.readString(config(NODE)));
    assertEquals(2, cluster.now().node(NODE).starts());
  }

  @ParameterizedTest
  @CsvSource({"high-availability.upg, replica-2, refuse", "simplified.upg, replica-2, refuse",
      "high-availability.upg, meta-2, refuse", "high-availability.upg, collector-1, refuse",
      "high-availability.upg, replica-2, finish"})
  void aNewVersionThatExitsIsStartedAgain(String playbook, String node, String stopped) throws Exception {
    cluster = new Upgrade();
    cluster.control().inject("never-starts", node);
    if (stopped.equals("finish")) {
      cluster.crash(node);
    }
    var failed = fails(run(playbook, "--limit", node, "--set", "stopped=" + stopped),
        node + " exited after it was started: dsn exit with code 1");
    var again = fails(follow(failed, "Fix the cause, then run"), "exited after");
    assertFalse(again.contains("not repeated"), again);
    cluster.control().heal("never-starts", node);
    succeeds(follow(again, "Fix the cause, then run"));
    assertUpgraded(node);
  }

  @Test
  void aServerThatWasStartedBeforeItsFilesWereReplacedIsStoppedAgain() throws Exception {
    cluster = new Upgrade();
    // After the first stop, a file is in the way of the swap.
    var stop = "./run.sh stop {role}; [ -e .packages.aside ] || { mv .packages .packages.aside; touch .packages; }";
    fails(run("high-availability.upg", "--limit", NODE, "--set", "stop_with=" + stop), "A command failed");
    Files.delete(cluster.home(NODE).resolve(".packages"));
    cluster.start(NODE);
    cluster.awaitHealthy();
    var failed = fails(cluster.session(folder).run("resume"), "is running again");
    succeeds(follow(failed, "not replaced. Run"));
    assertUpgraded(NODE);
    assertEquals(List.of(), List.copyOf(cluster.now().stoppedWithReplicas()));
  }

  @Test
  void aSlowServerIsWaitedForAgain() throws Exception {
    cluster = new Upgrade();
    // A process that looks like the server, but never responds.
    var start = "cd bin; sh -c 'mkfifo ../hold; exec ../stuck/pegasus_server -app_list {role}' >/dev/null 2>&1 &";
    var stuck = Files.createDirectories(cluster.home(NODE).resolve("stuck")).resolve("pegasus_server");
    Files.writeString(stuck, "#!/bin/sh\nread -r line <../hold\n").toFile().setExecutable(true);
    var failed = fails(run("high-availability.upg", "--limit", NODE, "--set", "start_timeout=30s", "--set",
        "start_with=" + start), "its process is running but not responding");
    var again = fails(follow(failed, "Check its log, then run"), "its process is running but not responding");
    assertEquals(1, Files.readAllLines(cluster.home(NODE).resolve("replica.starts")).size());
    Files.writeString(cluster.home(NODE).resolve("hold"), "\n");
    cluster.start(NODE);
    succeeds(follow(again, "Check its log, then run"));
    assertUpgraded(NODE);
  }

  @ParameterizedTest
  @CsvSource({"high-availability.upg, --limit, replica-2", "scale-in.upg, --set, names=replica-2"})
  void aServerThatGotAReplicaBackIsDrainedAgain(String playbook, String option, String value) throws Exception {
    cluster = new Upgrade("comes-back=" + NODE);
    var failed = fails(run(playbook, option, value), "was not stopped: it has replicas");
    cluster.awaitHealthy();
    succeeds(follow(failed, "unknown. Run"));
    assertEquals(List.of(), List.copyOf(cluster.now().stoppedWithReplicas()));
  }

  @Test
  void aMetaServerThatHasBecomeTheLeaderGoesLast() throws Exception {
    cluster = new Upgrade("leader-moves");
    succeeds(follow(fails(run("meta-servers.upg"), "has become the leader"), "]."));
    List.of("meta-1", "meta-2", "meta-3").forEach(this::assertUpgraded);
  }

  /** The stop command also ends another server. */
  @ParameterizedTest
  @CsvSource({"meta-2, meta-3, 'are not responding: .meta-3.', 'Start them, then run'",
      "collector-1, meta-3, 'not running: .meta-3.', 'start them, then run'",
      "replica-2, replica-1, 'another replica server failed', 'healthy, then run'"})
  void anotherServerThatDiedIsStartedBeforeTheResume(String node, String other, String message, String advice)
      throws Exception {
    cluster = new Upgrade();
    var stop = "./run.sh stop {role} && " + cluster.home(other) + "/run.sh stop " + other.split("-", -1)[0];
    var failed = fails(run("high-availability.upg", "--limit", node, "--set", "stop_with=" + stop), message);
    cluster.start(other);
    cluster.awaitHealthy();
    succeeds(follow(failed, advice));
    assertUpgraded(node);
  }

  @Test
  void otherStoppedServersAreStartedBeforeTheResume() throws Exception {
    cluster = new Upgrade();
    cluster.crash(NODE);
    cluster.crash("replica-3");
    var failed = fails(run("replica-server.upg", "--set", "name=" + NODE, "--set", "stopped=finish"), "also stopped");
    cluster.start("replica-3");
    succeeds(follow(failed, "Start them, then run"));
    assertUpgraded(NODE);
  }

  @Test
  void aStoppedServerIsFinishedOrStartedByHand() throws Exception {
    cluster = new Upgrade();
    cluster.crash(NODE);
    var failed = fails(run("high-availability.upg", "--limit", NODE), "set `stopped` to `finish`");
    succeeds(run("high-availability.upg", "--limit", NODE, "--set", "stopped=finish"));

    cluster.crash(NODE);
    sh(folder, quoted(failed, "start it as its user:"));
    succeeds(statements(
        "wait until server.running(replica[1], \"replica\") and cluster.whole() 4 times every 10s timeout 5m"));
    succeeds(run("high-availability.upg", "--limit", NODE));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      set_leader_setting("meta.lb.assign_delay_ms", "10") | reset the settings with
      set_leader_setting("meta.lb.assign_delay_ms", "10") | since the leader started, run
      set_live_percentage(10)                             | after a scale-in: run
      set_live_percentage(10)                             | or reset it with
      set_meta_level("freezed")                           | migration: reset it with
      """)
  void aLeftoverSettingIsResetByTheAdvisedPlaybook(String change, String advice) throws Exception {
    cluster = new Upgrade();
    succeeds(statements("cluster." + change));
    var failed = fails(run("compact.upg"), "preflight failed");
    succeeds(run(quoted(failed, advice)));
    succeeds(run("compact.upg"));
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
    succeeds(run(quoted(failed, "compact every table with")));
    succeeds(run("high-availability.upg", "--limit", "collector-1", "--set",
        quoted(failed, "then set") + "=" + quoted(failed, "`flushed` to")));
  }

  @Test
  void theFreezeThresholdIsLoweredBeforeAScaleIn() throws Exception {
    cluster = new Upgrade();
    var original = Files.readString(config("meta-1")).replace("ports = 34601", "ports = 34601,34602,34603");
    var lowered = Files.writeString(folder.resolve("new.ini"), original);
    Files.writeString(config("meta-2"), original);
    Files.writeString(config("meta-3"), original);
    Files.writeString(config("meta-1"), original.replace("unfreeze = 3", "unfreeze = 5"));
    var failed = fails(run("scale-in.upg", "--set", "names=" + NODE), "lower it to 4");
    succeeds(run(quoted(failed, "all meta servers with"), "--set", "config=" + lowered, "--limit", "meta-1", "--set",
        "frozen=accept"));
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

  private Path config(String node) {
    return cluster.home(node).resolve("bin/config.ini");
  }

  private Session.Result run(String playbook, String... options) {
    return cluster.session(folder).run(cluster.command(Upgrade.playbook(playbook), options));
  }

  private Session.Result statements(String text) throws IOException {
    return cluster.session(folder).run(cluster.command(cluster.leave(text)));
  }

  /** Runs the `upg` command that follows these words in the output. */
  private Session.Result follow(String output, String words) {
    return cluster.session(folder).run(quoted(output, words).substring("upg ".length()).split(" ", -1));
  }

  private static String quoted(String output, String words) {
    return Pattern.compile(Pattern.quote(words) + " `([^`]+)`").matcher(output).results().findFirst()
        .orElseThrow(() -> new AssertionError("no advice after \"" + words + "\":\n" + output)).group(1);
  }

  private static void sh(Path directory, String command) throws IOException, InterruptedException {
    assertEquals(0, new ProcessBuilder("sh", "-c", command).directory(directory.toFile()).start().waitFor());
  }

  private static String fails(Session.Result result, String pattern) {
    assertNotEquals(0, result.code(), result::seen);
    assertTrue(Pattern.compile("failed\\[UPG\\d+]: .*" + pattern).matcher(result.seen()).find(), result::seen);
    return result.seen();
  }

  private static String succeeds(Session.Result result) {
    assertEquals(0, result.code(), result::seen);
    return result.seen();
  }

  private void assertUpgraded(String node) {
    assertEquals("2.5.0", cluster.now().node(node).version());
    assertTrue(cluster.now().node(node).running());
    assertEquals(HighAvailabilityTest.settings(cluster.before()), HighAvailabilityTest.settings(cluster.now()));
  }
}
