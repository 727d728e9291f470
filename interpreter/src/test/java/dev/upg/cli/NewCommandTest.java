package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Gate;
import dev.upg.cli.terminal.Exit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Execution(ExecutionMode.CONCURRENT)
class NewCommandTest {
  @TempDir
  private Path folder;

  @Gate
  @ParameterizedTest
  @CsvSource({"restart, restart", "restart.upg, restart", "a b, a b", "集群 升级, 集群 升级", "in/a/folder, in/a/folder",
      "a.b, a.b", "'say \"$x\"', 'say \"$x\"'", "back\\slash, back\\slash"})
  void whatIsWrittenChecksAndRuns(String name, String stem) throws IOException {
    var made = new Session(folder).run("new", name);
    assertEquals(Exit.FINE, made.code(), made.err());
    assertTrue(made.out().startsWith("Created " + stem + ".upg and " + stem + ".ini\n"), made.out());
    var lint = new Session(folder).run("lint", "--format", "concise", stem + ".upg");
    assertEquals("no problems in 1 file\n", lint.out());
    assertEquals(Exit.FINE, lint.code());
    var run = new Session(folder).run("run", stem + ".upg", "-i", stem + ".ini");
    assertEquals(Exit.FINE, run.code(), run.out() + run.err());
    assertTrue(run.out().contains("echo changed"), run.out());
  }

  @Test
  void tellsWhatToDoNextInWordsForAShell() {
    assertEquals("""
        Created my store.upg and my store.ini
        Created .upg-lint.yml: lint fails on what can cause an outage or lose data

        Check it:    upg lint 'my store.upg'
        Run it:      upg run 'my store.upg' -i 'my store.ini'

        The example runs on this machine and changes nothing. Add your servers to the inventory
        and your checks and commands to the playbook. Run `upg doc` to browse the library.
        """, new Session(folder).run("new", "my store").out());
  }

  @Test
  void lintFailsOnDataLossInANewProjectOnly() throws IOException {
    var flush = "playbook \"Flush\"\n\ninventory { group db { nodes 1 } }\n\nremote db[0] \"redis-cli flushall\"\n";
    Files.writeString(folder.resolve("old.upg"), flush);
    assertTrue(new Session(folder).run("new", "kv").out().contains("upg lint --profile production kv.upg"));
    assertEquals(Exit.FINE, new Session(folder).run("lint", "old.upg").code());

    var project = Files.createDirectory(folder.resolve("project"));
    new Session(project).run("new", "kv");
    Files.writeString(project.resolve("kv.upg"), flush);
    assertEquals(Exit.PROBLEMS, new Session(project).run("lint", "kv.upg").code());
  }

  @ParameterizedTest
  @ValueSource(strings = {"kv.upg", "kv.ini"})
  void whatExistsIsLeftAsItIs(String existing) throws IOException {
    Files.writeString(folder.resolve(existing), "mine\n");
    var result = new Session(folder).run("new", "kv");
    assertEquals(Exit.REFUSED, result.code());
    assertEquals("upg: `" + existing + "` already exists; nothing was written\n"
        + "Choose another name, or move the file.\n", result.err());
    assertEquals("mine\n", Files.readString(folder.resolve(existing)));
    try (var files = Files.list(folder)) {
      assertEquals(1, files.count());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " ", "folder/", ".", "..", ".upg", "a/..", "two\nlines"})
  void aNameThatIsNoneIsRefused(String name) {
    var result = new Session(folder).run("new", name);
    assertEquals(Exit.REFUSED, result.code(), result.out());
    assertTrue(result.err().startsWith("upg: `" + name + "` is not a valid file name\n"), result.err());
  }

  @Test
  void aFolderThatCannotBeMadeIsSaid() throws IOException {
    Files.writeString(folder.resolve("file"), "");
    var result = new Session(folder).run("new", "file/kv");
    assertEquals(Exit.REFUSED, result.code());
    assertEquals("upg: Can't write `file/kv.upg`: `file` is not a directory\n", result.err());
  }
}
