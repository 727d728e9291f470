package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.cli.terminal.Exit;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class FileModuleTest extends ServersInFolders {
  private static final String OLD = "port = 1\npassword = sesame-old";
  private static final String NEW = "port = 2\npassword = sesame-new";
  private static final String RESTART = """
      if changed {
        remote node in node.home on resume rerun "./db start"
        require not has(node, "broken-2")
      }
      """;

  @BeforeEach
  void configurations() throws IOException {
    write("a/conf", OLD + "\n");
    write("b/conf", OLD + "\n");
  }

  /** The password isn't a secret of the run, and isn't in the source, which a run keeps. */
  private Session.Result upg(String command, String turn, String... options) throws IOException {
    write("a.upg",
        HEAD.replace("file", "name").replace("inventory", "use file\nparam token: secret? = none\ninventory") + """
            foreach node in db {
              let conf = "${node.home}/conf"
              let content = "port = 2\\npassword = ses" + "ame-new\\n"
            """ + turn.replace("DIR", folder.toString()) + "\n}\n");
    return run(
        Stream.concat(Stream.of(command, "a.upg", "-i", "hosts.ini"), Stream.of(options)).toArray(String[]::new));
  }

  private String mode(String file) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve(file)));
  }

  private void assertNoTrace(Session.Result result) throws IOException {
    assertFalse(result.seen().contains("sesame"), result.seen());
    try (var files = Files.walk(folder)) {
      for (var file : files.filter(Files::isRegularFile).toList()) {
        var name = folder.relativize(file).toString();
        assertFalse(name.contains("/.upg-"), name);
        if (name.contains(".upg")) {
          try (var raw = Files.newInputStream(file); var in = name.endsWith(".gz") ? new GZIPInputStream(raw) : raw) {
            var text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            // The second is how the files start in Base64.
            assertFalse(text.contains("sesame") || text.contains("cG9ydCA9"), name);
          }
        }
      }
    }
  }

  @Test
  void aPlanShowsTheDiffAndWhatFollowsAndItsRunWritesOnce() throws IOException {
    Files.delete(folder.resolve("a/broken-2"));
    var turn = "let changed = file.write(node, conf, content, check: \"grep -q 2 $FILE\")\n" + RESTART;
    var plan = upg("plan", turn, "-v", "--out", "a.upgplan");
    assertEnds(plan, Exit.FINE, "-port = 1\n", "+port = 2\n", "-password = <hidden>\n", "./db start");
    assertNoTrace(plan);
    assertNoTrace(upg("plan", turn, "--format", "json"));
    assertEquals(OLD, read("a/conf"));
    var done = run("run", "a.upgplan", "-v");
    assertEnds(done, Exit.FINE);
    assertNoTrace(done);
    assertEquals(NEW + "\n", Files.readString(folder.resolve("b/conf")));
    assertEnds(upg("run", turn), Exit.FINE);
    assertEquals("start", log("b"));
  }

  @Test
  void aLinkAndTheModeStayAndANewSecretIsPrivate() throws IOException {
    Files.move(folder.resolve("a/conf"), folder.resolve("a/it's real"));
    Files.createSymbolicLink(folder.resolve("a/conf"), Path.of("it's real"));
    Files.setPosixFilePermissions(folder.resolve("a/conf"), PosixFilePermissions.fromString("r--r-----"));
    write("a/.upg-99999999-abcdef.it's real", "of a killed attempt");
    var done = upg("run", """
        file.write(node, conf, content)
        file.write(node, "${conf}.empty", "")
        file.write(node, "${node.home}/version", "1\\n", mode: "0750")
        if token != none { file.write(node, "${conf}.new", "x ${token}") }
        """, "--set", "token=sesame-own", "--limit", "a");
    assertEnds(done, Exit.FINE);
    assertNoTrace(done);
    assertEquals(List.of(NEW, "x sesame-own"), List.of(read("a/it's real"), read("a/conf.new")));
    assertEquals(List.of("r--r-----", "rw-r--r--", "rwxr-x---", "rw-------"),
        List.of(mode("a/conf"), mode("a/conf.empty"), mode("a/version"), mode("a/conf.new")));
  }

  @Test
  void aFailedCheckLeavesTheOldFile() throws IOException {
    var failed = upg("run", "file.write(node, conf, content, check: \"cat $FILE; test ! -e DIR/a/broken-2\")");
    assertEnds(failed, Exit.STOPPED, "its check exited with status 1", "port = 2");
    assertNoTrace(failed);
    assertEquals(OLD, read("a/conf"));
    Files.delete(folder.resolve("a/broken-2"));
    assertEnds(run("resume"), Exit.FINE);
    assertEquals(NEW, read("a/conf"));
  }

  @Test
  void aHardLinkOnALaterNodeFailsThePlanUnlessItIsWrittenInPlace() throws IOException {
    Files.createLink(folder.resolve("b/other"), folder.resolve("b/conf"));
    var plan = upg("plan", """
        file.fetch(node, conf, "saved")
        remote node "systemctl stop upg-test-db"
        file.write(node, conf, content)
        """);
    assertTrue(plan.code() != Exit.FINE && plan.seen().contains("on b: its other hard links"), plan.seen());
    assertNoTrace(upg("run", "file.write(node, conf, content, in_place: true)"));
    assertEquals(NEW, read("b/other"));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      write(node, node.home, content)                         | isn't a regular file
      write(node, "", content)                                | expected the path of a file
      write(node, "${conf}.d/x", content)                     | conf.d doesn't exist
      write(node, conf, content, mode: "u+x")                 | expected an octal
      write(node, conf, content, owner: "no-such")            | there is no user no-such
      write(node, conf, content, check: "nginx -t -c %s")     | must use $FILE
      write(node, conf, content, check: "no-such -t $FILE")   | no-such isn't found
      fetch(node, "${conf}.d", "DIR/copy")                    | it doesn't exist
      fetch(node, conf, "DIR/a")                              | a regular file in `to`
      """)
  void aWrongTargetFailsThePlan(String call, String message) throws IOException {
    var plan = upg("plan", "file." + call);
    assertNotEquals(Exit.FINE, plan.code());
    assertTrue(plan.seen().contains(message), plan.seen());
  }

  @Test
  void whatAnEarlierCommandMayRepairIsAWarning() throws IOException {
    assertEnds(
        upg("plan", "remote node \"mkdir ${conf}.d\"\nstep \"x\" { file.write(node, \"${conf}.d/x\", content) }"),
        Exit.FINE, "as of now, ", "conf.d doesn't exist", "+port = 2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"%s",
      "try { remote node on resume rerun \"true\"\n%s } rescue _ { remote node \"true\"; fail \"back\" }"})
  void theResultOutlastsALaterFailure(String shape) throws IOException {
    assertEnds(upg("run", shape.formatted("let changed = file.write(node, conf, content)\n" + RESTART)), Exit.STOPPED);
    assertEnds(run("resume"), Exit.STOPPED);
    assertEquals("start start", log("a"));
  }

  @Test
  void aResumeKeepsTheOperatorsRepair() throws IOException {
    assertEnds(upg("run", "let changed = file.write(node, conf, content)\n" + RESTART), Exit.STOPPED);
    write("a/conf", "repaired");
    assertEnds(run("resume"), Exit.STOPPED);
    assertEquals(List.of("repaired", "start start"), List.of(read("a/conf"), log("a")));
  }

  @Test
  void aCorrectedTextIsWrittenByTheAdvisedCommand() throws IOException {
    assertEnds(upg("run", "let changed = file.write(node, conf, content)\n" + RESTART), Exit.STOPPED);
    write("a.upg", read("a.upg").replace("port = 2", "port = 3"));
    Files.delete(folder.resolve("a/broken-2"));
    assertEnds(run("resume", "--accept-changes"), Exit.STOPPED, "upg resume --edited rerun");
    assertEnds(run("resume", "--edited", "rerun"), Exit.FINE);
    assertEquals(List.of(NEW.replace('2', '3'), "start start"), List.of(read("a/conf"), log("a")));
  }

  @Test
  void aRunCanBeRecordedAsATestThatSavesNoFile() throws IOException {
    assertEnds(upg("run", "file.fetch(node, conf, \"saved\")\nfile.write(node, conf, content)"), Exit.FINE);
    Files.delete(folder.resolve("saved"));
    assertEnds(run("test", "a.case", "--from-run", journal().getParent().getFileName().toString()), Exit.FINE);
    assertEnds(run("test", "a.case"), Exit.FINE);
    assertFalse(Files.exists(folder.resolve("saved")) || read("a.case").contains("sesame"));
  }

  @Test
  void aWriteIsNoHealthCheck() throws IOException {
    assertEnds(upg("lint", "remote node \"systemctl restart db\"\nfile.write(node, conf, content)"), 1, "UPG7101");
  }

  @Test
  void theResultOutlastsAKillOnceTheFileIsWritten() throws IOException {
    assertEnds(upg("run", "let changed = file.write(node, conf, content)\n" + RESTART, "--limit", "a"), Exit.STOPPED);
    var lines = Files.readAllLines(journal());
    long first = lines.stream().takeWhile(line -> !line.contains("# write ")).count();
    long last = lines.stream().takeWhile(line -> !line.contains("./db start")).count();
    assertTrue(first + 2 < last);
    for (int end = (int) first + 2; end <= last; end++) {
      Files.write(journal(), lines.subList(0, end));
      write("a/log", "");
      var resumed = run("resume");
      assertEquals("start", log("a"), lines.get(end - 1) + "\n" + resumed.seen());
    }
  }

  @Test
  void theDiffOfALocalFileIsOnlyInThePlan() throws IOException {
    write("new", NEW + "\n");
    var turn = """
        step "prepare" {
          file.show_diff(node, conf, "DIR/new")
          file.show_diff(node, node.home, "DIR/new")
          file.show_diff(node, conf, "DIR/missing")
        }
        """;
    assertEnds(upg("plan", turn, "--out", "a.upgplan"), Exit.FINE, "<server>/conf on <server>\n", "+port = 2",
        "can't be read on the node");
    write("a/conf", "port = 3\n");
    assertEnds(run("run", "a.upgplan"), Exit.FINE);
    var done = upg("run", turn, "-vv");
    assertEnds(done, Exit.FINE);
    assertFalse(done.seen().contains("a/conf"), done.seen());
    assertNoTrace(done);
  }

  @Test
  void aFetchedFileIsWholeAndPrivateAndARepeatKeepsIt() throws IOException {
    var bytes = new byte[(4 << 20) + 7];
    new Random(1).nextBytes(bytes);
    Files.write(folder.resolve("a/data"), bytes);
    Files.createFile(folder.resolve("b/data"));
    var turn = """
        file.fetch(node, "${node.home}/data", "saved/${node.name}.data")
        file.fetch(node, conf, "saved/${node.name}.conf")
        remote node on resume rerun "echo edited >> ${conf}"
        require not has(node, "broken-2")
        """;
    assertEnds(upg("plan", turn), Exit.FINE, "fetch ");
    assertFalse(Files.exists(folder.resolve("saved")));
    assertNoTrace(upg("run", turn, "-vv"));
    assertEnds(run("resume"), Exit.STOPPED, "Repeating");
    Files.delete(folder.resolve("a/broken-2"));
    assertEnds(run("resume"), Exit.FINE);
    assertArrayEquals(bytes, Files.readAllBytes(folder.resolve("saved/a.data")));
    assertEquals(List.of(OLD, "", "rw-------", "rwx------"),
        List.of(read("saved/a.conf"), read("saved/b.data"), mode("saved/a.conf"), mode("saved")));
  }
}
