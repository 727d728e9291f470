package dev.upg.tests.endtoend;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.cli.Session;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A failure shows its cause first, and nothing above it says otherwise. */
final class FailureScreenTest {
  @TempDir
  private Path folder;

  @Test
  void aScriptOfTheLibraryShowsItsErrorAndItsTitle() throws IOException {
    Files.write(folder.resolve("empty.tar"), new byte[10240]);
    var screen = fails("package.place(db[0], \"${db[0].home}/empty.tar\", into: db[0].home)");
    assertTrue(screen.matches("(?s).*A command failed on `a`\n  = stderr: +the archive is empty\n.*"), screen);
    assertTrue(screen.contains("= command: unpack the package\n"), screen);
    assertFalse(screen.contains("new.part"), screen);
  }

  @Test
  void aScriptOfThePlaybookIsShownWhole() throws IOException {
    assertTrue(fails("remote db[0] \"# count\\necho one\\necho two\\necho three\\nexit 1\"").contains("echo three\n"));
  }

  @Test
  void aLoopInsideAStepThatFailsReportsNoSuccess() throws IOException {
    var screen = fails("""
        foreach node in db {
          step "restart" {
            foreach other in db { remote other "true" }
            fail "it didn't start"
          }
        }""");
    assertFalse(screen.matches("(?s).* a +changed.*"), screen);
  }

  @Test
  void aQuestionIsAnnouncedWithoutItsSource() throws IOException {
    var screen = fails("foreach node in db { confirm next: \"Stop ${node.name} in ${node.home}, ${1 + 1} times?\" }");
    assertTrue(screen.contains("next: Stop <node> in <home>, … times?"), screen);
  }

  private String fails(String statements) throws IOException {
    Files.writeString(folder.resolve("hosts.ini"), "[db]\na ansible_connection=local home='" + folder + "'\n");
    Files.writeString(folder.resolve("p.upg"),
        "playbook \"p\"\n" + (statements.contains("package.") ? "use package\n" : "")
            + "inventory { group db { nodes 1..; home: path } }\n" + statements + "\n");
    var result = new Session(folder).run("run", "p.upg", "-i", "hosts.ini");
    assertEquals(3, result.code(), result::seen);
    return result.seen();
  }
}
