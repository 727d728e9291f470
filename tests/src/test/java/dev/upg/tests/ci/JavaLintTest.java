package dev.upg.tests.ci;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Thorough;
import dev.upg.run.session.ThisProcess;
import dev.upg.tests.check.Programs;
import dev.upg.tests.ci.ProjectCopy.Result;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs Maven with this project's parent POM on a small module, to show that the {@code lint} profile can fail. */
@Thorough
final class JavaLintTest {
  private static final String MAIN = "module/src/main/java/dev/upg/";
  private static final String TEST = "module/src/test/java/dev/upg/";
  private static final String RETURNS_NULL = "String name() { return null; }";
  /** Error Prone only warns about this. */
  private static final String UNUSED = "private void helper() {}";

  @TempDir
  private Path folder;

  private ProjectCopy project;

  @BeforeEach
  void module() throws Exception {
    project = new ProjectCopy(folder.resolve("copy of upg")).copy(".ci/new-files", ".ci/link-new-java",
        ".mvn/jvm.config", ".mvn/error-prone-jvm.options");
    project.write("pom.xml", Files.readString(Programs.ROOT.resolve("pom.xml"))
        .replaceFirst("(?s)<modules>.*</modules>", "<modules><module>module</module></modules>"));
    project.write(".ci/exempt.txt", MAIN + "Old.java\n");
    write(MAIN, "Old", RETURNS_NULL + UNUSED);
    dependOn("");
  }

  @Test
  void oldFilesAnnotatedNullsAndNullsInTestsPass() throws Exception {
    write(MAIN, "Fresh", "@org.jspecify.annotations.Nullable " + RETURNS_NULL + " Old old = new Old();");
    write(TEST, "FreshTest", RETURNS_NULL);
    var built = build();
    assertEquals(0, built.code(), built.output());
  }

  @Test
  void anUndeclaredNullFailsAlsoAfterTheLauncherHasBuiltIt() throws Exception {
    write(MAIN, "Fresh", RETURNS_NULL);
    var launcher = project.run("mvn", "-B", "-Dmaven.test.skip=true", "package");
    assertEquals(0, launcher.code(), launcher.output());
    assertFails("Fresh.java", "[NullAway]");
  }

  @Test
  void aWarningInANewTestFails() throws Exception {
    write(TEST, "FreshTest", UNUSED);
    assertFails("FreshTest.java", "[UnusedMethod]");
  }

  @Test
  void aNewFileOutsideTheModulesIsChecked() throws Exception {
    write("playbooks/", "Client", UNUSED);
    assertFails("Client.java", "[UnusedMethod]");
  }

  @Test
  void aLibraryOlderThanAnotherNeedsFails() throws Exception {
    dependOn(
        """
            <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
            <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-annotations</artifactId><version>2.15.2</version></dependency>
            """);
    assertFails("RequireUpperBoundDeps", "jackson-annotations:2.15.2");
  }

  private void dependOn(String dependencies) throws Exception {
    project.write("module/pom.xml",
        """
            <project>
              <modelVersion>4.0.0</modelVersion>
              <parent><groupId>dev.upg</groupId><artifactId>upg</artifactId><version>%s</version></parent>
              <artifactId>module</artifactId>
              <dependencies><dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>%s</dependencies>
            </project>
            """
            .formatted(ThisProcess.version(), dependencies));
  }

  private void write(String directory, String name, String members) throws Exception {
    project.write(directory + name + ".java", "package dev.upg;\nfinal class " + name + " { " + members + " }\n");
  }

  private Result build() throws Exception {
    return project.run("mvn", "-B", "process-test-classes");
  }

  private void assertFails(String place, String finding) throws Exception {
    var built = build();
    assertEquals(1, built.code(), built.output());
    assertTrue(built.output().contains(place) && built.output().contains(finding), built.output());
  }
}
