package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.cli.terminal.Exit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Java's regular expressions recurse once for each repetition of a group, unless its quantifier is possessive. */
final class LongWordsTest {
  private static final int LENGTH = 300_000;
  private static final String WORD = "a".repeat(LENGTH);

  @TempDir
  private Path folder;

  @Test
  void aHost() throws IOException {
    assertEquals(Exit.REFUSED, inventory("[db]\n" + WORD + "!\n"));
  }

  @Test
  void aValueThatStartsAsANumber() throws IOException {
    assertEquals(Exit.FINE, inventory("[db]\ndb-1 key=" + "1".repeat(LENGTH) + "x\n"));
  }

  @Test
  void aValueInALineWithAnError() throws IOException {
    assertEquals(Exit.REFUSED, inventory("[db]\ndb-1 key=" + WORD + " stray\n"));
  }

  @Test
  void aLimit() throws IOException {
    Files.writeString(folder.resolve("hosts.ini"), "[db]\ndb-1\n");
    Files.writeString(folder.resolve("a.upg"), "playbook \"a\"\n\ninventory { group db { nodes 1.. } }\n");
    assertEquals(Exit.REFUSED, new Session(folder).run("plan", "a.upg", "-i", "hosts.ini", "--limit", WORD).code());
  }

  private int inventory(String text) throws IOException {
    Files.writeString(folder.resolve("hosts.ini"), text);
    return new Session(folder).run("inventory", "-i", "hosts.ini").code();
  }
}
