package dev.upg.tests.endtoend;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Edit;
import dev.upg.Executable;
import dev.upg.Thorough;
import dev.upg.cli.Session;
import dev.upg.practice.PracticeShape;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The four jobs of Pegasus on the command line. */
@Thorough
@Execution(ExecutionMode.CONCURRENT)
final class PegasusJobsTest extends PegasusAdvice {
  @Test
  void aCheckFindsThePortsAndToolsAndNamesWhatIsDown() throws IOException {
    cluster = new Upgrade();
    var command = cluster.command(Upgrade.playbook("check.upg"), "--set", "tools=");
    var inventory = Path.of(command[3]);
    Files.writeString(inventory, Edit.all(Files.readString(inventory), " port=\\d+", ""));
    var healthy = succeeds(cluster.session(folder).run(command));
    assertTrue(healthy.contains("meta-1 2.4.0 (leader), meta-2 2.4.0,") && healthy.contains("collector-1 2.4.0"),
        healthy);
    cluster.crash("replica-1");
    cluster.crash("collector-1");
    fails(cluster.session(folder).run(command),
        "replica-1: is (not responding|UNALIVE)(?s:.*)collector-1 is not running");
  }

  @Thorough
  @Test
  void anUpgradeIsShortToReadAndARollbackRestoresTheFiles() throws IOException {
    cluster = new Upgrade();
    var planned = cluster.command(Upgrade.UPGRADE);
    planned[0] = "plan";
    var plan = succeeds(cluster.session(folder).run(planned));
    assertTrue(plan.lines().count() <= 60, plan);
    assertFalse(plan.contains("by something else"), plan);
    // The admin shell runs on meta-1, which gets no more changes than another meta server.
    assertTrue(plan.matches("(?s).*\nchanges +\\d+:( meta-\\d (\\d+),)( meta-\\d \\2,){2}.* the cluster \\d+.*"),
        plan);
    var nodes = List.of(NODE, "replica-3", "meta-2", "collector-1");
    var limit = String.join(",", nodes);
    var upgraded = succeeds(run("upgrade.upg", "--limit", limit));
    nodes.forEach(this::assertUpgraded);
    for (var node : nodes) {
      // Only the first replica server's upload has a line.
      assertTrue(upgraded.lines().filter(line -> line.matches("[\\d:]+ +\\S+ " + node + " .*"))
          .count() <= (node.equals(NODE) ? 11 : 10), upgraded);
    }

    var edited = Files.readString(config(NODE)) + "# edited\n";
    Files.writeString(config(NODE), edited);
    fails(run("upgrade.upg", "--set", "version=2.4.0", "--set", "archive=", "--set",
        "install_command=true"), "newer than 2.4.0");
    fails(run("rollback.upg", "--set", "version=2.3.0", "--set", "archive="),
        "replica-2, .*: the earlier version is 2.4.0");
    succeeds(run("rollback.upg", "--set", "version=2.4.0", "--set", "archive="));
    assertTrue(cluster.now().nodes().stream().allMatch(node -> node.version().equals("2.4.0") && node.running()));
    assertEquals(edited, Files.readString(config(NODE)));
    assertNoOutage();
  }

  @Test
  void aRollbackStartsTheServerThatTheUpgradeLeftDown() throws IOException {
    cluster = new Upgrade("never-starts=" + NODE);
    fails(run("upgrade.upg", "--limit", NODE), "exited after it was started");
    succeeds(cluster.session(folder).run("abort"));
    var planned = cluster.command(Upgrade.playbook("rollback.upg"), "--set", "version=2.4.0", "--set", "archive=");
    planned[0] = "plan";
    var plan = succeeds(cluster.session(folder).run(planned));
    assertTrue(plan.contains("already down") && !plan.contains("migrate the primaries"), plan);
    var rolledBack = succeeds(run("rollback.upg", "--set", "version=2.4.0", "--set", "archive="));
    assertFalse(rolledBack.contains("nothing was installed"), rolledBack);
    assertEquals("2.4.0", cluster.now().node(NODE).version());
    assertTrue(cluster.now().healthy());
  }

  @Test
  void theSimplifiedProcedureFindsThePortsAndTools() throws IOException {
    cluster = new Upgrade();
    var command = cluster.command(Upgrade.playbook("simplified.upg"), "--set", "tools=", "--limit", NODE);
    var inventory = Path.of(command[3]);
    Files.writeString(inventory, Edit.all(Files.readString(inventory), " port=\\d+", ""));
    var upgraded = succeeds(cluster.session(folder).run(command));
    assertTrue(upgraded.matches("(?s).*replace and restart.*wait for all partitions.*"), upgraded);
    assertUpgraded(NODE);
    succeeds(
        run("simplified.upg", "--limit", NODE, "--set", "version=2.4.0", "--set", "flushed=no", "--set", "archive=",
            "--set", "install_command=sed -i \"s/^version=.*/version=$VERSION/\" bin/pegasus_server"));
    assertEquals("2.4.0", cluster.now().node(NODE).version());
  }

  @Test
  void aRestartBySomethingElseNamesThatServer() throws Exception {
    cluster = new Upgrade();
    var stop = "./run.sh stop {role} && " + cluster.home("replica-4") + "/run.sh stop replica";
    fails(run("high-availability.upg", "--limit", NODE, "--set", "stop_with=" + stop), "another replica server failed");
    cluster.start("replica-4");
    cluster.awaitHealthy();
    var resumed = succeeds(cluster.session(folder).run("resume"));
    assertEquals(List.of("replica-4"), resumed.lines().filter(line -> line.contains("by something else"))
        .map(line -> line.replaceAll(".* (\\S+) was restarted by something else, at \\d.*", "$1")).toList(), resumed);
  }

  @Test
  void aRestartGivesEachServerItsFileOnceAndRepairsOneThatIsDown() throws IOException {
    cluster = new Upgrade();
    var nodes = List.of(NODE, "replica-3", "meta-1", "collector-1");
    for (var node : cluster.now().nodes()) {
      Files.writeString(folder.resolve(node.name() + ".ini"), Files.readString(config(node.name())) + "# new\n");
    }
    cluster.crash("replica-3");
    succeeds(run("restart.upg", "--limit", String.join(",", nodes), "--set",
        "files=" + folder + "/{name}.ini=bin/config.ini", "--set", "command=echo ran >> history"));
    for (var node : nodes) {
      assertEquals(Files.readString(folder.resolve(node + ".ini")), Files.readString(config(node)));
      assertEquals("ran\n", Files.readString(cluster.home(node).resolve("history")));
      assertEquals(2, cluster.now().node(node).starts(), node);
    }
    assertFalse(cluster.now().stoppedWithReplicas().contains(NODE));
    assertTrue(cluster.now().healthy());
  }

  @Test
  void aRestartThatWouldChangeTheVersionIsRefused() throws IOException {
    cluster = new Upgrade();
    var binary = cluster.home(NODE).resolve("bin/pegasus_server");
    var text = Files.readString(binary).replace("version=2.4.0", "version=2.5.0");
    Files.delete(binary);
    Executable.make(Files.writeString(binary, text));
    var failed = fails(run("restart.upg"),
        "replica-2: runs 2.4.0, but would start as 2.5.0.*\\[version-would-change]");
    succeeds(run(quoted(failed, "Finish with"), "--limit", NODE));
    assertUpgraded(NODE);
  }

  @Test
  void theFindingsNameTheParametersOfTheJob() throws IOException {
    cluster = new Upgrade(Upgrade.UPGRADE,
        new PracticeShape(Optional.of("2.0"), Optional.of("2.4"), Optional.empty(), Optional.of(3)), "thin-table=1");
    var failed = fails(run("upgrade.upg", "--set", "flushed=false"), "preflight failed");
    succeeds(run("upgrade.upg", "--limit", "replica-1", "--set", quoted(failed, "count, or set") + "=true", "--set",
        quoted(failed, "`, or set") + "=true", "--set",
        quoted(failed, "confirm that with") + "=true"));
    assertEquals("2.4.0", cluster.now().node("replica-1").version());
  }

  /** Each pattern matches what is left out of the playbook. A scope becomes a plain block. */
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      with cluster.meta_level.*?(?= \\{)     | was not drained
      with cluster.restart_window.*?(?= \\{) | was not drained
      cluster.prepare.*?\\n                  | must call `prepare` first
      step "migrate.*?(?=step "down)         | still has primaries
      step "downgrade.*?(?=step "close)      | still has secondaries
      step "migrate.*?(?=\\n {12}})          | was not stopped: it has replicas
      cluster.stop.*?\\n                     | is running, so nothing was installed
      cluster.install.*?\\n                  | it runs 2.4.0, not 2.5.0
      cluster.start.*?\\n                    | replica-2 has exited
      """)
  void aStepThatIsLeftOutIsRefused(String step, String refusal) throws IOException {
    fails(runWithout(step), refusal);
    assertEquals(1, cluster.now().node("replica-3").starts());
    assertNoOutage();
  }

  @ParameterizedTest
  @CsvSource({"step \"close.*?\\n", "step \"wait for all.*?\\n {10}}"})
  void theOtherStepsOnlySaveTime(String step) throws IOException {
    succeeds(runWithout(step));
    assertUpgraded("replica-3");
    assertNoOutage();
  }

  private Session.Result runWithout(String step) throws IOException {
    cluster = new Upgrade();
    var whole = Files.readString(Upgrade.UPGRADE);
    var edited = whole.replaceFirst("(?s)" + step, step.startsWith("with") ? "step \"without\"" : "\n");
    assertNotEquals(whole, edited);
    return cluster.session(folder).run(cluster.command(Files.writeString(folder.resolve("edited.upg"), edited),
        "--limit", NODE + ",replica-3", "--set", "start_timeout=30s", "--set", "heal_timeout=2m"));
  }

  private void assertNoOutage() {
    assertEquals(Set.of(), cluster.now().stoppedWithReplicas());
    assertTrue(cluster.now().mostDown() <= 1);
    assertTrue(cluster.now().fewestReplicas() >= 2);
    assertEquals(HighAvailabilityTest.settings(cluster.before()), HighAvailabilityTest.settings(cluster.now()));
  }
}
