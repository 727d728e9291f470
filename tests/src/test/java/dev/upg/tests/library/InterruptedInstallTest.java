package dev.upg.tests.library;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Thorough;
import dev.upg.tests.check.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A resume finishes an installation without a question. Unlike a new run, it doesn't repeat the commands before the interrupted one. */
class InterruptedInstallTest {
  private static final String REPLACE = "package.replace(node, \"${node.home}/2.tar\", node.home, [\"bin/conf\"])\n";
  private static final String PUT_BACK = """
      let old = package.previous(node, node.home) ?? ""
      require (probe node in node.home accept [0, 1] "test -e running").code == 1 else "it is running"
      package.put_back(node, old, node.home, ["bin/conf"])
      """;

  @TempDir
  private Path folder;

  @Test
  void aSwapThatHasTakenTheUnpackedFilesIsFinished() throws Exception {
    var home = home(false);
    var run = new ResumableStatements(home, "package", REPLACE);
    assertNotEquals("", run.run(killAfterRename("[ \"$2\" = .packages/swap.part/new ]")));
    assertEquals("", run.run(""));
    assertInstalled(home, "2");
  }

  @Thorough
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aSwapIsFinishedAfterAnyRename(boolean isRollback) throws Exception {
    int count = 0;
    while (true) {
      var home = home(isRollback);
      var run = new ResumableStatements(home, "package", isRollback ? PUT_BACK : REPLACE);
      count++;
      if (run
          .run(
              killAfterRename("echo >> '%1$s'; [ $(wc -l < '%1$s') = %2$d ]".formatted(home.resolve("renames"), count)))
          .isEmpty()) {
        break;
      }
      assertEquals("", run.run(""), "rename " + count);
      assertInstalled(home, isRollback ? "1" : "2");
    }
    assertTrue(count > 10, count + " renames");
  }

  @Test
  void anInterruptedRollbackChecksAgainThatTheServerIsStopped() throws Exception {
    var home = home(true);
    var run = new ResumableStatements(home, "package", PUT_BACK);
    assertNotEquals("", run.run(killAfterRename("[ \"$2\" = ./bin ]")));
    Files.createFile(home.resolve("running"));
    assertTrue(run.run("").startsWith("it is running"));
    Files.delete(home.resolve("running"));
    assertEquals("", run.run(""));
    assertInstalled(home, "1");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aFailedStartIsRepeatedAndTheFilesStay(boolean isRollback) throws Exception {
    var home = home(isRollback);
    var run = new ResumableStatements(home, "package", (isRollback ? PUT_BACK : REPLACE) + """
        remote node in node.home on resume rerun "[ ! -e fixed ] || touch up"
        require (probe node in node.home accept [0, 1] "test -e up").code == 0 else "it is down"
        """);
    assertTrue(run.run("").startsWith("it is down"));
    Files.createFile(home.resolve("fixed"));
    assertEquals("", run.run(""));
    assertInstalled(home, isRollback ? "1" : "2");
  }

  @Test
  void dolphindbsScriptIsRepeatedAfterItHasDeletedThePackageButNotUnderARunningNode() throws Exception {
    var demo = Files.createDirectories(folder.resolve("clusterDemo"));
    Files.copy(Programs.ROOT.resolve("interpreter/clusters/src/main/resources/practice/dolphindb/upgrade.sh"),
        demo.resolve("upgrade.sh"));
    try (var zip = new ZipOutputStream(Files.newOutputStream(demo.resolve("DolphinDB_Linux64_V3.00.1.zip")))) {
      zip.putNextEntry(new ZipEntry("server/dolphindb"));
      zip.write('2');
    }
    var run = new ResumableStatements(folder, "dolphindb_server",
        "dolphindb_server.upgrade(node, version(\"3.00.1\"))");
    assertNotEquals("", run.run("bash() { command bash \"$@\"; kill -KILL $$; }"));
    shell(folder, "cp /bin/sh dolphindb; chmod +x dolphindb");
    var server = new ProcessBuilder("./dolphindb", "-c", "read line", "-mode", "single").directory(folder.toFile())
        .start();
    try {
      var refusal = run.run("");
      assertTrue(refusal.contains("so its files can't be copied or replaced"), refusal);
    } finally {
      server.destroyForcibly().waitFor();
    }
    assertEquals("", run.run(""));
    assertEquals("2", Files.readString(folder.resolve("dolphindb")));
    assertFalse(Files.exists(demo.resolve("DolphinDB_Linux64_V3.00.1.zip.upg-kept")));
  }

  private static String killAfterRename(String condition) {
    return "mv() { command mv \"$@\" || return; if " + condition + "; then kill -KILL $$; fi; }";
  }

  private Path home(boolean isUpgraded) throws Exception {
    var home = Files.createTempDirectory(folder, "home");
    shell(home, """
        mkdir bin lib
        printf 2 | tee bin/server bin/conf > lib/x
        tar cf 2.tar bin lib
        printf 1 | tee bin/server > lib/x
        printf mine > bin/conf
        """);
    if (isUpgraded) {
      assertEquals("", new ResumableStatements(home, "package", REPLACE).run(""));
    }
    return home;
  }

  private static void shell(Path directory, String script) throws Exception {
    assertEquals(0, new ProcessBuilder("sh", "-ec", script).directory(directory.toFile()).start().waitFor());
  }

  private static void assertInstalled(Path home, String version) throws IOException {
    assertEquals(version, Files.readString(home.resolve("bin/server")));
    assertEquals(version, Files.readString(home.resolve("lib/x")));
    assertEquals("mine", Files.readString(home.resolve("bin/conf")));
    try (var files = Files.list(home.resolve(".packages"))) {
      assertEquals(version.equals("2") ? 1 : 2,
          files.filter(file -> file.getFileName().toString().startsWith("old-")).count(), "one kept version a swap");
    }
  }
}
