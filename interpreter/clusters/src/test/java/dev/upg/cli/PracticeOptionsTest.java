package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.cli.terminal.Exit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code --practice} refuses before it starts a cluster. */
final class PracticeOptionsTest {
  @TempDir
  private Path folder;

  @Test
  void practiceNeedsADatabaseThatCanBePractised() throws IOException {
    Files.writeString(folder.resolve("b.upg"), "playbook \"B\"\nsay \"b\"\n");
    var result = new Session(folder).run("run", "b.upg", "--practice");
    assertEquals(Exit.REFUSED, result.code());
    assertTrue(result.err().contains("UPG6011") && result.err().contains("pegasus"), result.err());
  }

  @Test
  void theFaultsOfAPracticeClusterAreListed() throws IOException {
    Files.writeString(folder.resolve("b.upg"), "playbook \"B\"\nuse pegasus\nsay \"b\"\n");
    var result = new Session(folder).run("run", "b.upg", "--practice", "--fault", "list");
    assertEquals(Exit.FINE, result.code(), result.err());
    assertTrue(result.out().contains("never-starts=NODE"), result.out());
    var unknown = new Session(folder).run("run", "b.upg", "--practice", "--fault", "flood");
    assertEquals(Exit.REFUSED, unknown.code());
    assertTrue(unknown.err().contains("UPG6011") && unknown.err().contains("flood"), unknown.err());
    assertFalse(unknown.err().contains("Starting a practice"), unknown.err());
    var node = new Session(folder).run("run", "b.upg", "--practice", "--fault", "flaps=replica-33");
    assertEquals(Exit.REFUSED, node.code());
    assertTrue(node.err().contains("did you mean `replica-3`?"), node.err());
    assertFalse(node.err().contains("Starting a practice"), node.err());
    var version = new Session(folder).run("run", "b.upg", "--practice", "--practice-to", "2.6");
    assertEquals(Exit.REFUSED, version.code());
    assertTrue(version.err().contains("runs: 1.12, 2.0, 2.4, 2.5, master"), version.err());
    assertFalse(version.err().contains("Starting a practice"), version.err());
  }
}
