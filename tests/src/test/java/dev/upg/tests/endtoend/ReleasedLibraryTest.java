package dev.upg.tests.endtoend;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.Gate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A failed run that upg 0.1.0 wrote, and a plan of each release. The library has changed since. Never edit these files: they contain checksums. */
class ReleasedLibraryTest {
  private static final Path STORED = Path.of("src/test/resources/released");

  @TempDir
  private Path folder;

  @Test
  void aRunWithAServerDownResumesWithoutRepeatingItsPreflight() throws Exception {
    copy(folder, "restart.upg", "hosts.ini");
    copy(folder.resolve(".upg/runs/20261225-053311-1f11"), "journal", "sources.json");
    Files.copy(folder.resolve("hosts.ini"), folder.resolve("sent"));
    Files.createFile(folder.resolve("fixed"));
    assertExits(0, "resume");
    assertEquals("started\n", Files.readString(folder.resolve("history")));
  }

  @Gate
  @ParameterizedTest
  @ValueSource(strings = {"restart.upgplan", "restart-c755b9d1.upgplan", "restart-0.2.0.upgplan",
      "restart-0.3.0.upgplan", "restart-0.4.0.upgplan"})
  void aPlanRunsAndItsRunResumesWithTheStoredLibrary(String plan) throws Exception {
    copy(folder, "restart.upg", "hosts.ini", plan);
    Files.createFile(folder.resolve("up"));
    assertExits(3, "run", plan);
    Files.createFile(folder.resolve("fixed"));
    assertExits(0, "resume");
    assertEquals("stopped\nstarted\n", Files.readString(folder.resolve("history")));
  }

  private void assertExits(int status, String... arguments) throws Exception {
    try (var upg = UpgProcess.start(folder, arguments)) {
      assertEquals(status, upg.end(), upg::seen);
    }
  }

  private static void copy(Path to, String... names) throws IOException {
    for (var name : names) {
      Files.copy(STORED.resolve(name), Files.createDirectories(to).resolve(name));
    }
  }
}
