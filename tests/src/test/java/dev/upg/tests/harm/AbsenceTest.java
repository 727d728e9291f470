package dev.upg.tests.harm;

import static dev.upg.tests.harm.Installation.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.upg.Gate;
import dev.upg.transport.host.ShellQuote;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Nothing is removed or overwritten because a probe, a mark or a list is missing. */
@Gate
final class AbsenceTest {
  private static final String SERVER = "let server = service.Service(node, \"kv\", node.home, [])\n";
  private static final String RELEASE = """
      let release = service.Release(version("1"), kind: "restart", files: ["${node.home}/../next=%s"], is_recorded: true)
      """;
  private static final String ROLL_BACK = SERVER
      + "server.install(service.Release(version(\"1\"), kind: \"restart\", restores: \"first\"))";

  private Installation kv;

  @BeforeEach
  void install(@TempDir Path folder) throws Exception {
    kv = new Installation(folder, "package", "report", "service");
    kv.setPrelude("HOME=" + ShellQuote.word(folder.toString()));
    kv.shell("text=new file ../next");
  }

  @ParameterizedTest
  @ValueSource(strings = {"kv@a\\x2db.conf", "-a $b 'c' \"d\" [*?]\t "})
  void aFileWithAnOddNameIsReplacedAndRestored(String name) throws Exception {
    var file = Files.writeString(kv.home().resolve(name), "precious\n");
    assertHas(replace(name), "replaced");
    assertEquals("new\n", Files.readString(file));
    assertHas(kv.run(ROLL_BACK), "restored");
    assertEquals("precious\n", Files.readString(file));
  }

  @Test
  void anAddedFileIsRemovedAndEachOfItsVersionsIsKept() throws Exception {
    replace("conf");
    assertHas(kv.run(ROLL_BACK), "removed HOME/conf");
    kv.shell("text=edited file conf");
    kv.run(ROLL_BACK);
    assertFalse(Files.exists(kv.home().resolve("conf")));
    assertEquals("new\nedited", kv.shell("cat ../.upg/files/*before-RUN ../.upg/files/*before-RUN.2*"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"true", "file one/conf"})
  void aLinkThatHasMovedIsNotFollowed(String before) throws Exception {
    kv.shell("mkdir one; ln -s one current; text=precious file two/conf; " + before);
    replace("current/conf");
    kv.shell("ln -sfn two current");
    assertHas(kv.run(ROLL_BACK), "a link has changed");
    assertEquals("precious", kv.shell("cat two/conf"));
  }

  /** The mark of 0.4.0 is empty. */
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      true                             | false
      text=precious file conf          | true
      mv conf real; ln -s real conf    | true
      file "${mark%none}20260101-1200" | true
      """)
  void anUnprovenMarkRemovesOnlyWhatTheRunHasCreated(String layout, boolean stays) throws Exception {
    replace("conf");
    kv.shell("mark=$(ls ../.upg/files/*.none); : > \"$mark\"; " + layout);
    assertHas(kv.run(ROLL_BACK), stays ? "not undone" : "removed");
    assertEquals(stays, Files.exists(kv.home().resolve("conf")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"ln -s disk/kv conf", "ln -s /dev/null conf", "mkdir conf"})
  void whatIsNeitherAFileNorAbsentIsRefused(String layout) throws Exception {
    kv.shell(layout);
    assertHas(kv.run(SERVER + RELEASE.formatted("conf")
        + "report.require_none(service.check_release([server], release, room: 0B))"), "[bad-target]");
    assertHas(kv.run("let _ = package.sha256_on(node, \"${node.home}/conf\")"), "can't read HOME/conf");
    kv.run(SERVER + "server.keep_copy(\"${node.home}/conf\")");
    assertEquals("", kv.shell("ls ../.upg/files"));
  }

  @Test
  void outputThatIsNoChecksumIsNoAbsence() throws Exception {
    kv.setPrelude("sha256sum() { echo 0123; }");
    assertHas(kv.run("let _ = package.sha256_on(node, \"${node.home}/../next\")"), "printed no checksum");
  }

  @Test
  void anInterruptedSwapWithoutItsNewFilesKeepsTheOldOnes() throws Exception {
    kv.pack("program bin/kv; file lib/kv.jar");
    kv.shell("program .packages/swap/old/bin/kv; echo bin > .packages/swap/entries");
    assertHas(kv.run("package.replace(node, archive, node.home)"), "the missing files are in .packages/swap/old");
    assertHas(kv.shell("cat .packages/swap/old/bin/kv"), "old");
  }

  @Test
  void aMountBelowAnEscapedNameIsNotEmptied() throws Exception {
    kv.pack("program bin/kv; file lib/kv.jar");
    var output = kv.runWithMounts(
        """
            disk='a\\b/.packages/old-1/disk'; mkdir -p "$disk"; mount -t tmpfs none "$disk"; text=precious file "$disk/table"
            """,
        "package.replace(node, archive, \"${node.home}/a\\\\b\", keep: 0)", "cat \"$disk/table\" a?b/lib/kv.jar");
    assertHas(output, "precious\nnew");
  }

  /** Installs the file as the run {@code first}. */
  private String replace(String name) throws Exception {
    var literal = name.replace("\\", "\\\\").replace("\"", "\\\"").replace("\t", "\\t");
    var output = kv.run(SERVER + RELEASE.formatted(literal) + "server.stage(release)\nserver.install(release)");
    kv.shell("cd ../.upg/files; for one in *RUN*; do mv -- \"$one\" \"${one%RUN*}first${one##*RUN}\"; done");
    return output;
  }
}
