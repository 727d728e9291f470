package dev.upg.tests.endtoend;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Thorough;
import dev.upg.run.event.RunEvent.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The databases that have their own installers refuse, in the preflight, to replace what isn't theirs. */
@Thorough
final class ForeignFilesTest {
  @Test
  void pegasusKeepsAnotherProgramOnceItIsCarried() throws IOException {
    try (var cluster = Upgrade.ofJob()) {
      var tool = program(cluster.home("replica-2").resolve("bin/backup"));
      assertRefused(cluster.run(Map.of(), "replica-2"), "other-programs", tool);
      var carried = cluster.run(Map.of("carry", List.of("bin/backup")), "replica-2");
      assertEquals(Outcome.SUCCEEDED, carried.outcome(), carried::toString);
      assertTrue(Files.isExecutable(tool));
    }
  }

  @Test
  void openmldbChecksTheTaskmanagersDirectory() throws IOException {
    try (var cluster = new OpenmldbUpgrade()) {
      var tool = program(cluster.file("host-2", "taskmanager/taskmanager/bin/taskmanager.sh").resolveSibling("backup"));
      assertRefused(cluster.run("upgrade.upg", Map.of()), "other-programs", tool);
    }
  }

  @Test
  void dolphindbFindsALinkThatItsScriptWouldWriteThrough() throws IOException {
    try (var cluster = new DolphindbUpgrade()) {
      var library = cluster.home("host-2").resolve("dolphindb/server/libDolphinDB.so");
      Files.createSymbolicLink(library, Files.move(library, cluster.home("host-2").resolve("shared.so")));
      assertRefused(cluster.run("upgrade.upg", Map.of()), "linked-files", library);
    }
  }

  private static Path program(Path file) throws IOException {
    return Files.setPosixFilePermissions(Files.writeString(file, "#!/bin/sh\n"),
        PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  private static void assertRefused(Upgrade.Result run, String code, Path file) {
    var failure = run.failure().toString();
    assertTrue(failure.contains("[" + code + "]") && failure.contains(file.toString()), run::toString);
    assertEquals(List.of(), run.changes());
  }
}
