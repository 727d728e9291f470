package dev.upg.tests.endtoend;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Executable;
import dev.upg.Thorough;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Files;
import java.time.Duration;
import java.util.List;

/** Follows the advice of the Pegasus library after a failure in the middle of a run. */
@Thorough
@Execution(ExecutionMode.CONCURRENT)
final class PegasusAdviceTest extends PegasusAdvice {
  private static final String BAD = "[replication]\ndata_dirs = /data\n";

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
    var resumed = succeeds(follow(again, "on this machine and run"));
    assertFalse(resumed.contains("keeps a config.ini"), resumed);
    assertEquals(Files.readString(file), Files.readString(config(NODE)));
    assertEquals(Files.readString(file), Files.readString(config("replica-3")));
    assertEquals(original, replacedFile(failed));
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
    var resumed = succeeds(cluster.session(folder).run("resume"));
    assertTrue(resumed.contains("stopping it again"), resumed);
    assertUpgraded(NODE);
    assertEquals(List.of(), List.copyOf(cluster.now().stoppedWithReplicas()));
  }

  @Test
  void aSlowServerIsWaitedForAgain() throws Exception {
    cluster = new Upgrade();
    // A process that looks like the server, but never responds.
    var start = "echo >> attempts; cd bin; sh -c 'mkfifo ../hold; exec ../stuck/pegasus_server -app_list {role}' >/dev/null 2>&1 &";
    var stuck = Files.createDirectories(cluster.home(NODE).resolve("stuck")).resolve("pegasus_server");
    Executable.make(Files.writeString(stuck, "#!/bin/sh\nread -r line <../hold\n"));
    var failed = fails(run("high-availability.upg", "--limit", NODE, "--set", "start_timeout=30s", "--set",
        "start_with=" + start), "its process is running but not responding");
    var again = fails(follow(failed, "Check its log, then run"), "its process is running but not responding");
    assertEquals(1, Files.readAllLines(cluster.home(NODE).resolve("attempts")).size());
    Files.writeString(cluster.home(NODE).resolve("hold"), "\n");
    cluster.start(NODE);
    succeeds(follow(again, "Check its log, then run"));
    assertUpgraded(NODE);
  }

  /** In a scale-in, the server closes its replicas at its next config sync. That runs every 30 s, so the start varies. */
  @ParameterizedTest
  @CsvSource({"high-availability.upg, --limit, replica-2, PT0S", "scale-in.upg, --set, names=replica-2, PT0S",
      "scale-in.upg, --set, names=replica-2, PT8S", "scale-in.upg, --set, names=replica-2, PT19S",
      "scale-in.upg, --set, names=replica-2, PT27S"})
  void aServerThatGotAReplicaBackIsDrainedAgain(String playbook, String option, String value, Duration delay)
      throws Exception {
    cluster = new Upgrade("comes-back=" + NODE);
    cluster.idle(delay);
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

  @Test
  void aLeaderWhoseStandbysAreLeftOutIsAbortedAndRunAgainWithThem() throws Exception {
    cluster = new Upgrade();
    var failed = fails(run("meta-servers.upg", "--limit", "meta-1"), "the leader goes last, after .meta-2, meta-3.");
    succeeds(follow(failed, "leaves them out. Run"));
    succeeds(run("meta-servers.upg"));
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
}
