package dev.upg.tests.dolphindb;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Thorough;
import dev.upg.cli.Session;
import dev.upg.clusters.script.ScriptFiles;
import dev.upg.tests.library.LocalRepository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
    assertTrue(seen.contains("needs libq.so.6") && seen.contains("[program-fails]"), seen);
  }

  @Test
  void aNewerCLibraryIsNamed() throws IOException {
    var seen = check("GLIBC_2.", "GLIBC_9.").seen();
    assertTrue(seen.contains("needs GLIBC_9."), seen);
  }

  @Thorough
  @ParameterizedTest
  @CsvSource({"libq.so.6, dolphindb 3.00.2 needs libq.so.6", "libc.so.6, passed"})
  void aPackageIsCheckedWithoutInstallingIt(String library, String outcome) throws Exception {
    var repository = LocalRepository.create("apt", home);
    repository.run("""
        mkdir -p "payload$root/home"
        cp /bin/true "payload$root/home/dolphindb"
        publish server 3.00.1-1; add server
        sed -i 's/libc[.]so[.]6/%s/' "payload$root/home/dolphindb"
        publish server 3.00.2-1; apt-get update""".formatted(library));
    var inventory = Files.writeString(home.resolve("hosts.ini"),
        "[host]\n" + home.getFileName() + " ansible_connection=local home=" + home + "/home\n");
    var seen = String.join("\n", repository.play(inventory, """
        playbook "Libraries"
        use dolphindb
        use service
        inventory { group host: dolphindb.Installation { nodes 1 } }
        %s
        """,
        """
            let target = service.Upgrade("3.00.2", packages: ["server"])
            dolphindb.send_files(host, dolphindb.upgrade_to(host, target, service.Pace(), dolphindb.Timing(), dolphindb.Plugins()), [])
            say "passed"
            """));
    // A failed trial leaves it.
    ScriptFiles.run("rm", "-rf", "/var/lib/upg-trial." + home.getFileName());
    assertTrue(seen.contains(outcome), seen);
    assertFalse(seen.contains("can't"), seen);
    assertEquals("server=3.00.1-1", repository.run("installed"));
  }

  @Test
  void aBinaryThatLoadsPasses() throws IOException {
    var result = check("", "");
    assertEquals(0, result.code(), result.seen());
  }
}
