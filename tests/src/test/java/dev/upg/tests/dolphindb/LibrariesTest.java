package dev.upg.tests.dolphindb;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.cli.Session;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The real loader on a package whose binary is {@code true}, with one name in it changed. */
final class LibrariesTest {
  private static final Path PROGRAM = Path.of("/bin/true");

  @TempDir
  private Path home;

  private Session.Result check(String name, String replacement) throws IOException {
    Files.copy(PROGRAM, home.resolve("dolphindb"));
    var demo = Files.createDirectory(home.resolve("clusterDemo"));
    var archive = demo.resolve("DolphinDB_Linux64_V3.00.1.zip");
    try (var zip = new ZipOutputStream(Files.newOutputStream(archive))) {
      zip.putNextEntry(new ZipEntry("server/dolphindb"));
      zip.write(Files.readString(PROGRAM, ISO_8859_1).replace(name, replacement).getBytes(ISO_8859_1));
    }
    Files.writeString(home.resolve("hosts.ini"), "[host]\nm1 ansible_connection=local home=" + home + "\n");
    Files.writeString(home.resolve("a.upg"), """
        playbook "Libraries"
        use dolphindb
        inventory { group host { nodes 1; home: path } }
        foreach node in host { dolphindb.require_libraries(node, version("3.00.1")) }
        """);
    var result = new Session(home).run("run", "a.upg", "-i", "hosts.ini");
    try (var left = Files.list(demo)) {
      assertEquals(List.of(archive), left.toList());
    }
    return result;
  }

  @Test
  void aMissingLibraryIsNamed() throws IOException {
    var seen = check("libc.so.6", "libq.so.6").seen();
    assertTrue(seen.contains("needs libq.so.6"), seen);
  }

  @Test
  void aNewerCLibraryIsNamed() throws IOException {
    var seen = check("GLIBC_2.", "GLIBC_9.").seen();
    assertTrue(seen.contains("needs GLIBC_9."), seen);
  }

  @Test
  void aBinaryThatLoadsPasses() throws IOException {
    var result = check("", "");
    assertEquals(0, result.code(), result.seen());
  }
}
