package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.cli.terminal.Exit;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which new statement replaces one that has run is the operator's decision, however similar their texts are. */
final class AmbiguousEditsTest extends ServersInFolders {
  private static final String MIGRATE = "remote node in node.home \"./db migrate all\"\n";
  private static final String EDITED = "remote node in node.home \"sh db convert\"\n";
  private static final String ADDED = "remote node in node.home \"./db check migrate all\"\n";
  private static final String LAST = "remote node in node.home \"test ! -e broken-2\"\n";
  private static final String LOOP = "foreach node in db {\n" + MIGRATE + LAST + "}\n";

  private void edit(String old, String now) throws IOException {
    write("a.upg", read("a.upg").replace(old, now));
    Files.deleteIfExists(folder.resolve("a/broken-2"));
    Files.deleteIfExists(folder.resolve("b/broken-2"));
  }

  @ParameterizedTest
  @ValueSource(strings = {LOOP, "let node = db[0]\n" + MIGRATE + LAST,
      "action work(node: node { home: path }) {\n" + MIGRATE + "}\nforeach node in db { work(node)\n" + LAST + "}"})
  void theOperatorChoosesAndNothingIsRepeated(String playbook) throws IOException {
    failing(playbook);
    edit(MIGRATE, ADDED + EDITED);
    var refused = run("resume", "--accept-changes");
    assertEquals(Exit.REFUSED, refused.code(), refused.toString());
    assertTrue(refused.err().contains("was: " + MIGRATE.strip()) && refused.err().contains("now: " + EDITED.strip()),
        refused.err());
    var resumed = new Session(folder).answering("n", "y").run("resume", "--accept-changes");
    assertEquals(Exit.FINE, resumed.code(), resumed.toString());
    assertEquals("migrate all check migrate all", log("a"));
  }

  @Test
  void rerunNeedsNoChoice() throws IOException {
    failing(LOOP);
    edit(MIGRATE, EDITED + ADDED);
    assertEquals(Exit.FINE, run("resume", "--accept-changes", "--edited", "rerun").code());
    assertEquals("migrate all convert check migrate all", log("a"));
  }

  @Test
  void anAbortNeedsNoChoice() throws IOException {
    failing(LOOP);
    edit(MIGRATE, EDITED + ADDED);
    assertEquals(Exit.FINE, run("abort", "--accept-changes").code());
    assertEquals("migrate all", log("a"));
  }

  @Test
  void aCommandThatOnlyFinishedNodesCompletedNeedsNoChoice() throws IOException {
    Files.move(folder.resolve("a/broken-2"), folder.resolve("b/broken-2"));
    failing(LOOP);
    edit(LAST, EDITED + ADDED);
    assertEquals(Exit.FINE, run("resume", "--accept-changes").code());
    assertEquals("migrate all", log("a"));
    assertEquals("migrate all convert check migrate all", log("b"));
  }

  @Test
  void aCommandWithAnotherTimeoutNeedsNoChoice() throws IOException {
    failing(LOOP);
    edit(MIGRATE, ADDED + MIGRATE.replace("node.home", "node.home timeout 9s"));
    assertEquals(Exit.FINE, run("resume", "--accept-changes").code());
    assertEquals("migrate all check migrate all", log("a"));
  }

  @Test
  void aLoopWithFinishedNodesNeedsAChoice() throws IOException {
    failing("foreach node in db {\n" + MIGRATE + "}\nlet node = db[0]\n" + LAST);
    edit("foreach node in db {\n" + MIGRATE,
        "foreach node in db {\n" + ADDED + "}\nforeach node in db {\n" + EDITED);
    assertEquals(Exit.REFUSED, run("resume", "--accept-changes").code());
    assertEquals(Exit.FINE,
        new Session(folder).answering("n", "y").run("resume", "--accept-changes", "--edited", "skip").code());
    assertEquals("migrate all check migrate all", log("b"));
  }
}
