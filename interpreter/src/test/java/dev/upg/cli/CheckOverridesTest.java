package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.cli.terminal.Exit;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A check before a stop that is to be repeated fails, because the first attempt has stopped the server. */
final class CheckOverridesTest extends ServersInFolders {
  private static final String UP = "require has(node, \"up\")";

  private void failsAfterTheStop(String check) throws IOException {
    failing("""
        probe precheck(node: node { home: path }) { require has(node, "up") }
        let node = db[0]
        try {
          %s
          remote node in node.home on resume rerun "./db stop"
          remote node in node.home "test ! -e broken-2"
          remote node in node.home "./db start"
        } always { remote node in node.home "true" }
        """.formatted(check));
  }

  @ParameterizedTest
  @ValueSource(strings = {UP, "if not has(node, \"up\") { fail \"down\" }", "precheck(node)",
      "require (probe node in node.home \"cat up\").code == 0"})
  void onlyTheOperatorCanOverrideIt(String check) throws IOException {
    failsAfterTheStop(check);
    Files.delete(folder.resolve("a/broken-2"));
    var unattended = run("resume", "--yes", "--rerun");
    assertEquals(Exit.STOPPED, unattended.code());
    assertTrue(unattended.out().contains("possible cause: a: ./db stop"), unattended.out());
    assertEquals("stop", log("a"));
    var resumed = new Session(folder).answering("y").run("resume");
    assertEquals(Exit.FINE, resumed.code(), resumed.toString());
    assertEquals("stop stop start", log("a"));
    assertTrue(run("show").out().contains("`? yes"), run("show").out());
  }

  @Test
  void everyCommandThatIsDueIsNamed() throws IOException {
    failing("""
        let node = db[0]
        try {
          %s
          remote node in node.home on resume rerun "touch drained"
          remote node in node.home on resume rerun "./db stop"
          remote node in node.home "test ! -e broken-2"
        } always { remote node in node.home "true" }
        """.formatted(UP));
    var out = run("resume", "--rerun").out().replaceAll("\\s+", " ");
    assertTrue(out.contains("possible cause: a: touch drained; a: ./db stop"), out);
  }

  @Test
  void theCheckPassesOnceTheServerIsStarted() throws IOException {
    failsAfterTheStop(UP);
    Files.delete(folder.resolve("a/broken-2"));
    write("a/up", "");
    assertEquals(Exit.FINE, run("resume").code());
    assertEquals("stop stop start", log("a"));
  }

  @Test
  void anOverrideEndsWhenTheCommandIsRepeatedOnceMore() throws IOException {
    failsAfterTheStop(UP);
    assertEquals(Exit.STOPPED, new Session(folder).answering("y").run("resume").code());
    Files.delete(folder.resolve("a/broken-2"));
    assertEquals(Exit.STOPPED, run("resume").code());
    assertEquals("stop stop", log("a"));
  }

  @Test
  void aCheckAboutOtherNodesCannotBeOverridden() throws IOException {
    failing("""
        foreach node in db {
          try {
            require db.all(other -> has(other, "up"))
            remote node in node.home on resume rerun "./db stop"
            remote node in node.home "test ! -e broken-2"
          } always { remote node in node.home "./db start" }
        }
        """);
    Files.delete(folder.resolve("b/up"));
    var refused = new Session(folder).answering("stop").run("resume");
    assertEquals(Exit.STOPPED, refused.code());
    assertFalse(refused.toString().contains("Override"), refused.toString());
    assertEquals("stop start start", log("a"));
  }
}
