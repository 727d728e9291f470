package dev.upg.run.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

final class SourcesTest {
  @TempDir
  private Path folder;

  @Test
  void theFirstLineThatDiffersIsTold() throws IOException {
    new Sources(Map.of("a.upg", "one\n  two\nthree\n")).write(new RunFolder(folder), 0);
    var sources = Sources.read(new RunFolder(folder), 0);
    assertEquals(Optional.of("line 2 was `two`, is now `2`"), sources.difference("a.upg", "one\n2\nthree\n"));
    assertEquals(Optional.of("line 3 was `three`, is now the end of the file"),
        sources.difference("a.upg", "one\n  two\n"));
    assertEquals(Optional.of("line 4 was the end of the file, is now `four`"),
        sources.difference("a.upg", "one\n  two\nthree\nfour"));
    assertEquals(Optional.empty(), sources.difference("b.upg", ""));
  }

  @Test
  void whatIsNotThereOrNotWholeIsNotKnown() throws IOException {
    var file = folder.resolve("sources.json");
    assertEquals(Map.of(), Sources.read(new RunFolder(folder), 0).texts());
    Files.writeString(file, "{\"a.upg\":");
    assertEquals(Map.of(), Sources.read(new RunFolder(folder), 0).texts());
  }
}
