package dev.upg.tests.ci;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.tests.check.Programs;
import dev.upg.tests.ci.ProjectCopy.Result;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The verdicts of {@code .ci/skipped}, on reports recorded from Surefire. */
final class SkippedTest {
  @TempDir
  private Path folder;

  @Test
  void aSkippedTestIsListedAndFailsCi() throws Exception {
    var project = builtWith("AllSkipTest", "SkippingTest");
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
    var project = builtWith("PassingTest", "RehearsalsTest", "FaultsTest");
    assertEquals(new Result(0, ""), project.run(".ci/skipped", "PassingTest,RehearsalsTest#models,FaultsTest"));
    for (var name : List.of("assingTest", "RehearsalsTest#model")) {
      assertEquals(new Result(1, "No test named " + name + " has run.\n"),
          project.run(".ci/skipped", "PassingTest," + name));
    }
  }

  private ProjectCopy builtWith(String... classes) throws Exception {
    var project = new ProjectCopy(folder).copy(".ci/results", ".ci/skipped");
    for (var name : classes) {
      project.write("tests/target/surefire-reports/TEST-dev.upg." + name + ".xml",
          Files.readString(Programs.RESOURCES.resolve("ci/" + name + ".xml")));
    }
    return project;
  }
}
