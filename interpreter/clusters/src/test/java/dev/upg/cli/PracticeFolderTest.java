package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Thorough;
import dev.upg.Waiting;
import dev.upg.cli.terminal.Exit;
import dev.upg.clusters.script.ScriptFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code --practice} with a directory, as a user sees it. The real registries are used by {@code RealServersTest}. */
final class PracticeFolderTest {
  private static final String BASE = "name: db\ngroups: {db: [db-1, db-2]}\n";
  private static final String SOFTWARE = "from: 1.10\nto: 1.10\nsoftware: {1.10: {maven: ['a:b:1']}}\n";
  /** One server leaves its directory and the other clears its environment. */
  private static final String SERVERS = """
      echo "$UPG_PRACTICE" >> "$TEST/work"
      (cd /; exec setsid sleep 900) & echo $! >> "$TEST/pids"
      $AS_USER env -i setsid sleep 900 & echo $! >> "$TEST/pids"
      """;

  @TempDir
  private Path folder;

  @BeforeEach
  void files() throws IOException {
    Files.createDirectories(folder.resolve("practice/faults"));
    Files.createDirectory(folder.resolve("bin"));
    cluster("");
    for (var name : List.of("install", "start", "check")) {
      script(name, ":");
    }
    playbook("say \"hello\"");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
      prots: [A]                   | Invalid key `prots`
      name: other                  | Duplicate key `name`
      ports: A                     | expected a list
      ports: [2379]                | expected a variable name
      ports: [A]]                  | Invalid YAML
      timeout: 5                   | expected a duration
      variables: {a: $ADRESS}      | `ADDRESS`
      variables: {a: 😀, b: $TO}   | `$TO` is not defined
      from: 1.0                    | listed under `software`
      tools: db-tools              | requires `archives: true`
      """)
  void anErrorInTheFileIsShownAtItsLine(String line, String message) throws IOException {
    cluster(line);
    expect(run(), Exit.REFUSED, "practice/cluster.yml:3:", message);
  }

  @Test
  void anotherShapeSharesTheScripts() throws IOException {
    Files.writeString(folder.resolve("practice/single.yml"), "name: Single\ngroups: {db: [only-1]}\n");
    script("install", "echo $HOSTS > \"$TEST/hosts\"");
    expect(session().run("run", "--practice", "practice/single.yml", "p.upg"), Exit.FINE);
    assertEquals("only-1\n", Files.readString(folder.resolve("hosts")));
    expect(run("practice/double.yml"), Exit.REFUSED, "`practice/double.yml` is not a practice directory");
  }

  @Test
  void optionsAreCheckedAgainstTheDirectory() throws IOException {
    cluster(SOFTWARE);
    expect(run("nowhere"), Exit.REFUSED, "`nowhere` is not a practice directory");
    expect(run("--speed", "2"), Exit.REFUSED, "only applies to simulations");
    expect(run("--practice-to", "3"), Exit.REFUSED, "neither a file nor a version", "1.10");
    expect(run("--practice-to", "p.upg"), Exit.REFUSED, "Expected a version in the file name");
    expect(run("--practice-tools", "1.10"), Exit.REFUSED, "no separate tools package");
    script("faults/flood", ":");
    expect(run("--fault", "flood=db-9"), Exit.REFUSED, "Unknown host `db-9`");
    script("write", ":");
    expect(run(), Exit.REFUSED, "`practice/read` is missing");
  }

  @ParameterizedTest
  @ValueSource(strings = {"p.upg --practice", "--practice p.upg", "--practice --yes p.upg", "--practice=true p.upg",
      "p.upg --practice practice", "--practice=practice p.upg", "--practice practice p.upg"})
  void theDirectoryIsOptionalInAnyPosition(String arguments) throws IOException {
    Files.writeString(folder.resolve("practice/faults/flood"), "#!/bin/sh\n# Too much water.\n");
    expect(session().run(("run " + arguments + " --fault list").split(" ")), Exit.FINE, "flood=HOST",
        "Too much water.");
  }

  @Test
  void allMissingSoftwareIsReportedBeforeAnyDownload() throws IOException {
    cluster(SOFTWARE.replace("]}", "], conda: [c]}") + "needs: {absent: 'false', present: 'true'}");
    expect(session().with("PATH", folder.resolve("bin").toString()).run("run", "p.upg", "--practice"), Exit.REFUSED,
        "absent, maven, micromamba", "apt-get install absent maven`", "--practice-from FILE");
    assertFalse(Files.exists(folder.resolve(".cache")));
  }

  @Test
  void hostsGetTheirOwnAddressesAndNothingIsLeftBehind() throws Exception {
    cluster(
        "ports: [P]\nunprivileged: true\nvariables: {port: $P, v: 15.20, text: \"it's #$$${INDEX}\"}\nmeasure: {down: test $INDEX = 1}");
    Files.writeString(folder.resolve("practice/install"), "\uFEFF#!/bin/sh\r\necho $HOST > name\r\n");
    script("start", SERVERS);
    script("stop", "touch \"$TEST/stopped-$HOST\"");
    playbook("""
        inventory { group db { port: int; v: version; text: string } }
        require db[0].host != db[1].host and db[0].port == db[1].port else "addresses"
        let result = probe db[1] timeout 1m "test $ADDRESS = ${db[1].host} && cat name"
        say "${result.stdout.trim()} ${db[1].v} ${db[1].text}"
        """);
    expect(run(), Exit.FINE, "db-2 15.20 it's #$2", "down  db-2");
    assertTrue(Files.exists(folder.resolve("stopped-db-2")));
    assertCleanedUp();
  }

  @Test
  void aFailedStartShowsTheLog() throws Exception {
    script("start", SERVERS + "echo 'port in use' > server.log; echo sorry; exit 7");
    expect(run(), Exit.REFUSED, "`start` on db-", "exit status 7", "sorry", "port in use");
    assertCleanedUp();
  }

  @Test
  void aLostWriteFailsTheRun() throws IOException {
    script("write", "echo k1 > data; echo k1; exec sleep 900");
    script("read", "cat data");
    script("faults/wipe", "echo other > data");
    expect(run("--fault", "wipe=db-1"), Exit.PROBLEMS, "Lost 1 of 1 acknowledged writes", "k1");
  }

  @Test
  @Thorough
  void aBrokenClientNeverCountsAsNothingLost() throws IOException {
    script("write", "echo refused >&2");
    script("read", "exit 4");
    expect(run(), Exit.REFUSED, "without printing a key", "refused");
    script("write", "echo k1; exec sleep 900");
    expect(run(), Exit.PROBLEMS, "not verified", "exit status 4");
    script("write", "echo $$ > ../writer; echo k1");
    script("faults/late", "while kill -0 $(cat ../writer); do sleep 0.1; done");
    expect(run("--fault", "late"), Exit.PROBLEMS, "exited before the run finished");
  }

  @Test
  void onlyCompleteAndUnchangedDownloadsAreReused() throws IOException {
    cluster(SOFTWARE);
    script("assemble", "echo \"$DOWNLOAD\" > \"$TEST/entry\"; echo $VERSION $(cat \"$DOWNLOAD\"/maven/*); exit 1");
    maven("half", 1);
    expect(run(), Exit.REFUSED, "Downloading db 1.10 failed");
    maven("first", 0);
    expect(run(), Exit.REFUSED, "1.10 first");
    maven("second", 0);
    expect(run(), Exit.REFUSED, "1.10 first");
    Files.writeString(pathIn("entry").resolve("maven/b.jar"), "frist\n");
    expect(run(), Exit.REFUSED, "Checksum mismatch", "1.10 second");
  }

  @Test
  void anArchiveReplacesTheDownload() throws IOException {
    cluster(SOFTWARE + "parameters: {version: $TO, undeclared: x}");
    var archive = "db_2.13-4.1.0-linux-x86_64.tgz";
    ScriptFiles.run("sh", "-ec", "cd \"$0\"; tar -czf $1 practice; sha512sum $1 > $1.sha512", folder.toString(),
        archive);
    script("install", "test -f \"$FROM_DIR/cluster.yml\"");
    playbook("param version: version\nsay \"to ${version}\"");
    String[] options = {"--practice-from", archive, "--practice-to", archive};
    expect(run(options), Exit.FINE, "to 4.1.0");
    ScriptFiles.halve(folder.resolve(archive));
    expect(run(options), Exit.REFUSED, "doesn't match the checksum");
    Files.delete(folder.resolve(archive + ".sha512"));
    expect(run(options), Exit.REFUSED, "Expected a complete tar or zip archive");
  }

  @Test
  void aClusterOfArchivesFindsItsToolsAndDownloadsTheRest() throws IOException {
    cluster("archives: true\ntools: db-tools\ndownloads: {keeper: {maven: ['a:b:1']}}");
    maven("downloaded", 0);
    script("install", "cat \"$TOOLS_DIR/name\" \"$SHARED/keeper/maven/b.jar\" > \"$TEST/seen-$HOST\"");
    String[] options = {"--practice-from", archive("db-server-1.2-glibc2.17"), "--practice-to", archive("db-1.3")};
    expect(run(), Exit.REFUSED, "both `--practice-from` and `--practice-to`");
    expect(run(options[0], options[1], "--practice-to", "1.3"), Exit.REFUSED, "`1.3` is not a file");
    expect(run(options), Exit.REFUSED, "Put `db-tools-1.2-glibc2.17.tgz` next to");
    archive("db-tools-1.2-glibc2.17");
    expect(run(options), Exit.FINE, "Downloading keeper with mvn");
    assertEquals("db-tools-1.2-glibc2.17\ndownloaded\n", Files.readString(folder.resolve("seen-db-1")));
    expect(run(options[0], options[1], options[2], options[3], "--practice-tools", archive("other-9.9")), Exit.FINE);
    assertEquals("other-9.9\ndownloaded\n", Files.readString(folder.resolve("seen-db-1")));
  }

  @Test
  void archivesReplaceAModelWithRealServers() throws IOException {
    ScriptFiles.run("rm", "-r", folder.resolve("practice").toString());
    var archive = archive("pegasus-server-2.4.0");
    playbook("use pegasus\nsay pegasus.remaining(1)");
    expect(run("--fault", "list"), Exit.FINE, "leader-change");
    expect(run("--practice-from", archive, "--fault", "list"), Exit.FINE, "down=HOST");
    expect(run("--practice-from", archive, "--practice-to", archive), Exit.REFUSED, "`pegasus-tools-2.4.0.tgz`");
    expect(run("--practice-from", "missing-2.4.0.tar.gz", "--practice-to", archive), Exit.REFUSED, "is not a file");
    expect(run("--practice-from", archive, "--practice-nodes", "4"), Exit.REFUSED, "only applies to simulations");
    expect(session().run("run", "dolphindb/check", "--practice", "--practice-to", archive), Exit.REFUSED,
        "`dolphindb` has only a model");
  }

  @ParameterizedTest
  @CsvSource({"KILL, 137", "TERM, 3"})
  @Thorough
  void aSignalDuringStartupLeavesNothingBehind(String signal, int status) throws Exception {
    script("start", SERVERS);
    script("check", "touch \"$TEST/waiting\"; exit 1");
    var upg = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin/java").toString(), "-cp",
        System.getProperty("java.class.path"), Main.class.getName(), "run", "p.upg", "--practice")
        .directory(folder.toFile()).start();
    try {
      while (!Files.exists(folder.resolve("waiting"))) {
        assertFalse(upg.waitFor(100, TimeUnit.MILLISECONDS), "upg exited early");
      }
      ScriptFiles.run("kill", "-" + signal, String.valueOf(upg.pid()));
      assertEquals(status, upg.waitFor());
      assertCleanedUp();
    } finally {
      upg.destroyForcibly();
    }
  }

  @Thorough
  @Test
  void settingsMayFailOnlyIfTheServerHasGoneDown() throws IOException {
    script("check", "test ! -e exited");
    script("settings", "test $INDEX = 1");
    expect(session().run("rehearse", "p.upg", "--list"), Exit.REFUSED, "`settings` on db-2", "whenever `check` does");
    script("settings", "test $INDEX = 1 || { touch exited; false; }");
    expect(session().run("rehearse", "p.upg", "--list"), Exit.FINE);
  }

  /** A zombie counts as gone: a container may have no init to collect it. */
  private void assertCleanedUp() throws Exception {
    var work = pathIn("work");
    Waiting.until(() -> !Files.exists(work));
    var pids = String.join(",", Files.readAllLines(folder.resolve("pids")));
    ScriptFiles.run("sh", "-c", "! ps -o stat=,args= -p $0 | grep -v ^Z", pids);
  }

  /** Returns the name of a new archive, whose only file has that name without the ending. */
  private String archive(String name) throws IOException {
    ScriptFiles.run("sh", "-ec", "cd \"$0\"; echo $1 > name; tar -czf $1.tgz name", folder.toString(), name);
    return name + ".tgz";
  }

  private Path pathIn(String file) throws IOException {
    return Path.of(Files.readAllLines(folder.resolve(file)).getLast());
  }

  /** Written by a shell: a file that this JVM has open for writing can't be executed while another test forks. */
  private void maven(String content, int status) throws IOException {
    ScriptFiles.run("sh", "-c", "echo \"$1\" > \"$0\"; chmod +x \"$0\"", folder.resolve("bin/mvn").toString(),
        "mkdir \"$TARGET\" && echo " + content + " > \"$TARGET/b.jar\"; exit " + status);
  }

  private void cluster(String more) throws IOException {
    Files.writeString(folder.resolve("practice/cluster.yml"), BASE + more + "\n");
  }

  private void script(String name, String body) throws IOException {
    Files.writeString(folder.resolve("practice").resolve(name), "#!/bin/sh\nTEST='" + folder + "'\n" + body + "\n");
  }

  private void playbook(String body) throws IOException {
    Files.writeString(folder.resolve("p.upg"), "playbook \"P\"\n" + body + "\n");
  }

  private Session session() {
    return new Session(folder).with("HOME", folder.toString()).with("PATH",
        folder.resolve("bin") + ":" + System.getenv("PATH"));
  }

  private Session.Result run(String... more) {
    return session()
        .run(Stream.concat(Stream.of("run", "p.upg", "--practice"), Stream.of(more)).toArray(String[]::new));
  }

  private static void expect(Session.Result result, int status, String... fragments) {
    assertEquals(status, result.code(), result.seen());
    for (var fragment : fragments) {
      assertTrue(result.seen().contains(fragment), () -> "no `" + fragment + "` in:\n" + result.seen());
    }
  }
}
