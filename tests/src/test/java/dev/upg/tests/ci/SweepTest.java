package dev.upg.tests.ci;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Thorough;
import dev.upg.tests.ci.ProjectCopy.Result;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code .ci/sweep} in a small repository, whose build, JUnit and scenarios are scripts. It needs root, as the sweep does. */
@Thorough
final class SweepTest {
  private static final String COMMIT = "git add -A && git -c user.name=test -c user.email=test@localhost commit -qm next";

  @TempDir
  private Path folder;

  private ProjectCopy project;

  @BeforeEach
  void project() throws Exception {
    project = new ProjectCopy(folder).copy(".ci/sweep", ".ci/jobs", ".ci/job", ".ci/tests-of",
        "tests/src/test/resources/servers.txt", "tests/src/test/resources/rehearsals.txt");
    project.write(".ci/times.txt", "# Seconds.\nlong:FaultsTest 500\n");
    project.write(".ci/release-check.txt", "machines\n");
    project.write(".gitignore", "target/\n");
    project.write("interpreter/pom.xml", "");
    project.write("playbooks/pegasus/upgrade.upg", "");
    project.write("stdlib/src/main/resources/upg/pegasus/pegasus.upg", "");
    project.write("tests/src/test/java/dev/upg/FaultsTest.java", "@Thorough class Pegasus");
    project.write("tests/src/test/java/dev/upg/RehearsalsTest.java", "class");
    project.write("tests/src/test/java/dev/upg/RealServersTest.java", "class");
    for (var name : List.of("etcd/refusals", "redis/cluster", "redis/crash-loop", "redis/refusals")) {
      project.write("tests/machines/" + name + ".sh", "");
    }
    project.script(".ci/setup", "echo \"$@\" >> target/installed");
    project.script("upg", "echo \"java 25.0.3 (Vendor, $PWD)\"");
    project.script("bin/mvn", "mkdir -p tests/target && echo junit.jar > tests/target/test-class-path");
    project.script("bin/java", "echo \"$@\" >> ../target/started");
    project.script("tests/machines/scenario", "echo \"$1\" >> target/started");
    assertEquals(new Result(0, ""), shell("git init -q -b main && " + COMMIT));
  }

  @ParameterizedTest
  @CsvSource(delimiter = ';', textBlock = """
      long:pegasus                ; -Dseed=15 -Dsample.all=true .* dev.upg.FaultsTest --include-tag thorough . sampled
      rehearsals:etcd/restart.upg ; -Dplaybooks=..playbooks/..etcd/restart.upg. -Dupg.root.* dev.upg.RehearsalsTest
      disasters:etcd/restart.upg  ; -Dplaybooks=..playbooks/..etcd/restart.upg. -Dturn=2 .* dev.upg.RehearsalsTest
      servers:kafka/racks         ; -Dservers=kafka/racks .* dev.upg.RealServersTest""")
  void aJobGetsItsTestsTheSeedAndTheDatabasesFromTheSystem(String part, String arguments) throws Exception {
    assertEquals(0, project.run(".ci/sweep", "15", part).code());
    assertTrue(started().size() == 1 && started().getFirst().matches(".*" + arguments + ".*"), started()::toString);
    assertTrue(Files.readString(folder.resolve("target/installed")).contains("patroni cassandra"));
  }

  @Test
  void aDatabaseGetsItsJobsOutsideTheReleaseCheck() throws Exception {
    project.write(".ci/release-check.txt", "rehearsals\ndisasters:pegasus\n");
    project.write("tests/machines/pegasus/reboot.sh", "");
    assertEquals(new Result(0, "machines:pegasus/reboot\nlong:FaultsTest\n"),
        project.run(".ci/sweep", "--list", "--database", "pegasus"));
  }

  @Test
  void eachFailureGetsItsCommandAndTheOtherJobsStillRun() throws Exception {
    project.script("tests/machines/scenario", "[ \"$1\" != redis/crash-loop ] || { echo 'm2 is down'; exit 1; }");
    var swept = project.run(".ci/sweep", "7", "machines", "long");
    assertEquals(1, swept.code());
    assertTrue(swept.output().contains("  | m2 is down\n"), swept::output);
    assertEquals("""
        passed  long: 1 of 1 jobs passed
        FAILED  machines: 2 of 3 jobs passed
        To repeat the failures:
          .ci/sweep 7 machines:redis/crash-loop
        """, swept.output().replaceFirst("(?s).*started:\n", "").replaceAll(", in .*", ""));
  }

  @ParameterizedTest
  @ValueSource(strings = {"exit 1", "echo '[         1 tests aborted         ]'",
      "echo '[        10 containers skipped    ]'"})
  void aFailedOrSkippedTestFailsItsJob(String junit) throws Exception {
    project.script("bin/java", junit);
    var swept = project.run(".ci/sweep", "7", "long");
    assertTrue(swept.code() == 1 && swept.output().endsWith("  .ci/sweep 7 long:FaultsTest\n"), swept::output);
  }

  @Test
  void noJobRunsAfterAFailedBuild() throws Exception {
    project.script("bin/mvn", "exit 1");
    assertEquals(1, project.run(".ci/sweep", "machines", "long").code());
    assertEquals(List.of(), started());
  }

  @ParameterizedTest
  @ValueSource(strings = {"INT", "TERM", "HUP", "KILL"})
  void anInterruptedSweepLeavesNoProcessAndContinuesWhereItWas(String signal) throws Exception {
    interrupt(signal, "7");

    var swept = project.run(".ci/sweep");

    assertEquals(List.of("etcd/refusals", "redis/crash-loop", "redis/crash-loop", "redis/refusals"), started());
    assertEquals(1, swept.code(), swept::output);
    assertTrue(swept.output().endsWith("failures:\n  .ci/sweep 7 machines:etcd/refusals\n"), swept::output);
  }

  @ParameterizedTest
  @CsvSource(delimiter = ';', value = {"true; 8", "echo >> upg; 7", "echo > new; 7", "echo >> upg && " + COMMIT + "; 7",
      ".ci/sweep > /dev/null; 7"})
  void anotherSeedAChangeOrTheEndOfTheSweepStartsItAgain(String change, String seed) throws Exception {
    interrupt("TERM", "7");
    shell(change);
    Files.delete(folder.resolve("target/started"));

    project.run(".ci/sweep", seed);

    assertEquals(List.of("etcd/refusals", "redis/crash-loop", "redis/refusals"), started());
  }

  @ParameterizedTest
  @ValueSource(strings = {"7 long lnog", "7 long:", "7 long:FaultTest", "7 long:*", "7 servers:pegasus",
      "7 servers:etc", "7 machines:redis/cluster", "7 servers:etcd,", "7 servers:etcd,,redis", "7 servers:etcd,pegasus",
      "--changed HEAD long", "--changed --list", "long --changed", "--all long", "7 rehearsals:etcd/missing.upg",
      "--database", "--database pegasos", "--database pegasus long", "long 7", "007", "-7", "99999999999999999999"})
  void aMistypedArgumentIsRefusedBeforeAnythingRuns(String arguments) throws Exception {
    var refused = project.run((".ci/sweep " + arguments).split(" ", -1));
    assertEquals(2, refused.code(), refused.output());
    assertTrue(refused.output().contains("usage: .ci/sweep"), refused.output());
    assertFalse(Files.exists(folder.resolve("target")));
  }

  /** The first scenario fails. The second starts a server that leaves its session and ignores SIGTERM, and is interrupted once. */
  private void interrupt(String signal, String seed) throws Exception {
    project.script("bin/server", "trap '' INT TERM HUP; echo > target/serving; while sleep 1; do :; done");
    project.script("tests/machines/scenario", """
        echo "$1" >> target/started
        [ "$1" != etcd/refusals ] || exit 1
        [ -e target/serving ] || { setsid --fork env -i "$PWD/bin/server"; sleep 1000; }""");
    var sweep = project.start("env", "--default-signal", ".ci/sweep", seed);
    while (!Files.exists(folder.resolve("target/serving"))) {
      assertFalse(sweep.waitFor(50, TimeUnit.MILLISECONDS));
    }
    assertEquals(2, project.run(".ci/sweep", "long").code(),
        "a second sweep would rebuild the classes under the first");
    var processes = sweep.descendants().toList();
    assertTrue(processes.stream().anyMatch(process -> process.info().commandLine().orElse("").endsWith("bin/server")));

    shell("kill -s " + signal + " " + sweep.pid());

    sweep.waitFor();
    for (var process : processes) {
      // A zombie has no command, and nothing may reap it on this machine.
      while (process.isAlive() && process.info().command().isPresent()) {
        assertEquals("KILL", signal, "the sweep has exited before its processes");
        Thread.onSpinWait();
      }
    }
  }

  private Result shell(String command) throws Exception {
    return project.run("env", "GIT_CONFIG_GLOBAL=/dev/null", "sh", "-c", command);
  }

  private List<String> started() throws Exception {
    var file = folder.resolve("target/started");
    return Files.exists(file) ? Files.readAllLines(file) : List.of();
  }
}
