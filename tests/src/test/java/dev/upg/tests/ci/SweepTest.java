package dev.upg.tests.ci;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.tests.check.Programs;
import dev.upg.tests.ci.ProjectCopy.Result;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The verdicts of {@code .ci/sweep} and {@code .ci/skipped}, with an {@code mvn} that leaves reports recorded from Surefire. */
final class SweepTest {
  @TempDir
  private Path folder;

  private ProjectCopy project;

  @BeforeEach
  void project() throws Exception {
    project = new ProjectCopy(folder).copy(".ci/sweep", ".ci/results", ".ci/skipped", ".ci/tests-of",
        "tests/src/test/resources/servers.txt", "tests/src/test/resources/rehearsals.txt");
    project.write("tests/src/test/java/dev/upg/tests/endtoend/FaultsTest.java", "class Pegasus");
    project.write("interpreter/pom.xml", "");
    project.write("playbooks/pegasus/upgrade.upg", "");
    project.write("stdlib/src/main/resources/upg/pegasus/pegasus.upg", "");
    for (var name : List.of("etcd/refusals", "redis/cluster", "redis/crash-loop", "redis/refusals")) {
      project.write("tests/machines/" + name + ".sh", "");
    }
  }

  @Test
  void theSeedReachesMaven() throws Exception {
    maven(0, "PassingTest");
    assertEquals(new Result(0, "passed  long:endtoend: 2 tests\n"), sweep("long:endtoend"));
    assertTrue(Files.readString(folder.resolve("builds")).contains(" -Dseed=7 "));
  }

  @ParameterizedTest
  @CsvSource(delimiter = ';', textBlock = """
      long:pegasus,FaultsTest ; -Dtest=**/pegasus/**/*Test,dev/upg/tests/endtoend/FaultsTest.java,FaultsTest -P thorough
      rehearsals:etcd,pegasus ; -Drotation=2 -Dplaybooks=^(playbooks/)?(etcd|pegasus)(/|$)
      servers:etcd,redis      ; -Dtest=RealServersTest -Dservers=etcd,redis""")
  void severalNamesShareOneBuild(String part, String arguments) throws Exception {
    maven(0, "PassingTest");
    project.run("sh", "-c", "echo '#!/bin/sh' > .ci/setup; chmod +x .ci/setup");
    assertEquals(0, sweep(part).code());
    var builds = Files.readAllLines(folder.resolve("builds"));
    assertTrue(builds.size() == 1 && builds.getFirst().endsWith(" " + arguments), builds::toString);
  }

  /** A part must pass on a machine where neither the gate nor another part has run. */
  @ParameterizedTest
  @ValueSource(strings = {"long", "long:FaultsTest", "rehearsals", "servers"})
  void aPartThatMayStartAnyDatabaseInstallsThoseFromTheSystem(String part) throws Exception {
    maven(0, "PassingTest");
    project.run("sh", "-c", "echo \"$0\" > .ci/setup; chmod +x .ci/setup", "#!/bin/sh\necho \"$@\" >> installed");
    assertEquals(0, sweep(part).code());
    var installed = List.of(Files.readString(folder.resolve("installed")).split("\\s+", -1));
    assertTrue(installed.containsAll(List.of("patroni", "cassandra")), installed::toString);
  }

  @Test
  void eachFailureGetsItsCommandAndTheNextPartStillRuns() throws Exception {
    maven(0, "FaultsTest", "PassingTest");
    assertEquals(new Result(1, """
        FAILED  long: 2 failed, 3 passed. To repeat the failures:
                  .ci/sweep 7 long:FaultsTest
        FAILED  properties: 2 failed, 3 passed. To repeat the failures:
                  .ci/sweep 7 properties:FaultsTest
        """), sweep("long", "properties"));
  }

  @Test
  void aFailedRehearsalIsRepeatedByItsPlaybook() throws Exception {
    maven(0, "RehearsalsTest");
    assertEquals(new Result(1, """
        FAILED  rehearsals:pegasus: 1 failed, 0 passed. To repeat the failures:
                  .ci/sweep 7 rehearsals:pegasus/collector.upg
        """), sweep("rehearsals:pegasus"));
    assertEquals(1, sweep("rehearsals:pegasus/collector.upg").code());
  }

  @Test
  void aFailedBuildFailsEvenIfItsTestsPassed() throws Exception {
    maven(1, "PassingTest");
    assertEquals(new Result(1, """
        FAILED  servers:etcd: the build failed or skipped a test; see Maven's output. To repeat it:
                  .ci/sweep 7 servers:etcd
        """), sweep("servers:etcd"));
  }

  @Test
  void aPartWithoutTestsFailsEvenAfterOneThatPassed() throws Exception {
    maven(0, "PassingTest");
    assertEquals(0, sweep("long").code());
    maven(0);
    assertEquals(new Result(1, "FAILED  properties:FaultsTest: it contains no test\n"), sweep("properties:FaultsTest"));
  }

  @Test
  void aFailedScenarioIsRepeatedByItsName() throws Exception {
    project.run("sh", "-c",
        "for file in .ci/setup tests/machines/scenario; do echo \"$0\" > $file; chmod +x $file; done",
        "#!/bin/sh\n[ \"$1\" != redis/crash-loop ]");
    assertEquals(new Result(1, """
        FAILED  machines: 1 failed, 2 passed. To repeat the failures:
                  .ci/sweep 7 machines:redis/crash-loop
        passed  machines:etcd: 1 scenarios
        """), sweep("machines", "machines:etcd"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"7 long lnog", "7 long:", "7 long:FaultTest", "7 long:*", "7 servers:pegasus",
      "7 servers:etc", "7 machines:redi", "7 machines:redis/cluster",
      "7 servers:etcd,", "7 servers:etcd,,redis", "7 servers:etcd,pegasus", "--changed HEAD long", "--changed --list",
      "long --changed", "7 rehearsals:etcd/missing.upg", "long 7", "007", "-7", "99999999999999999999"})
  void aMistypedArgumentIsRefusedBeforeAnythingRuns(String arguments) throws Exception {
    maven(0, "PassingTest");
    var refused = project.run((".ci/sweep " + arguments).split(" ", -1));
    assertEquals(2, refused.code(), refused.output());
    assertTrue(refused.output().contains("usage: .ci/sweep"), refused.output());
    assertFalse(Files.exists(folder.resolve("builds")));
  }

  @Test
  void aSkippedTestIsListedAndFailsCi() throws Exception {
    maven(0, "AllSkipTest", "SkippingTest");
    project.run("bin/mvn");
    var listed = """
        Skipped tests:
          AllSkipTest.*: an assumption failed before its first test
          SkippingTest.needsATool: "tool" isn't installed
        """;
    assertEquals(new Result(0, listed), project.run(".ci/skipped"));
    assertEquals(1, project.run("env", "CI=true", ".ci/skipped").code());
  }

  @Test
  void everyNamedTestMustHaveRun() throws Exception {
    maven(0, "PassingTest", "RehearsalsTest");
    project.run("bin/mvn");
    assertEquals(new Result(0, ""), project.run(".ci/skipped", "PassingTest,RehearsalsTest#models"));
    for (var name : List.of("assingTest", "RehearsalsTest#model")) {
      assertEquals(new Result(1, "No test named " + name + " has run.\n"),
          project.run(".ci/skipped", "PassingTest," + name));
    }
  }

  /** Returns only the summary. */
  private Result sweep(String... parts) throws Exception {
    var swept = project.run((".ci/sweep 7 " + String.join(" ", parts)).split(" ", -1));
    return new Result(swept.code(), swept.output().replaceFirst("(?s).*Sweep with seed 7:\n", ""));
  }

  /** A shell writes the script, for the same reason as in {@link ProjectCopy#copy}. */
  private void maven(int status, String... classes) throws Exception {
    var script = new StringBuilder("#!/bin/sh\necho \"$@\" >> builds\nmkdir -p tests/target/surefire-reports\n");
    for (var name : classes) {
      script.append("cp '%s' tests/target/surefire-reports/TEST-dev.upg.%s.xml\n"
          .formatted(Programs.RESOURCES.resolve("ci/" + name + ".xml"), name));
    }
    project.run("sh", "-c", "mkdir -p bin && printf '%s' \"$0\" > bin/mvn && chmod +x bin/mvn",
        script + "exit " + status);
  }
}
