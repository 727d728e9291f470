package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Gate;
import dev.upg.cli.terminal.Exit;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a begun change depended on is the same after a resume, however the cluster has changed. */
@Gate
final class RecordedFactsTest extends ServersInFolders {
  private static final String MENDED = "remote node in node.home timeout 5s \"test ! -e broken-2\"";

  private void resumes(String... options) throws IOException {
    Files.deleteIfExists(folder.resolve("a/broken-2"));
    Files.deleteIfExists(folder.resolve("b/broken-2"));
    var resumed = run(Stream.concat(Stream.of("resume"), Stream.of(options)).toArray(String[]::new));
    assertEquals(Exit.FINE, resumed.code(), resumed.toString());
  }

  @ParameterizedTest
  @ValueSource(strings = {"let node = leader()\n WORK", "hand_over(leader())",
      "foreach node in db.where(one -> has(one, \"leads\")) { WORK }",
      "foreach node in db { if has(node, \"leads\") { WORK } }"})
  void workStaysOnItsNodeEvenIfItsFirstCommandFailed(String statement) throws IOException {
    write("a/leads", "");
    failing(("""
        probe leader() -> node { home: path } {
          foreach one in db { if has(one, "leads") { return one } }
          fail "no leader"
        }
        action hand_over(node: node { home: path }) { WORK }
        """ + statement).replace("WORK",
        "remote node in node.home \"./db stop; rm -f leads; test ! -e broken-2\"\n remote node in node.home \"./db start\""));
    resumes();
    assertEquals("stop stop start", log("a"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "parallel 2"})
  void aPositionOutlastsAnEdit(String clause) throws IOException {
    failing("foreach node in db order by has(node, \"broken-2\") " + clause + " { " + MENDED
        + "\n remote node in node.home \"./db ${position(node)}\" }");
    write("a.upg", read("a.upg").replace("foreach", "say \"edited\"\nforeach"));
    resumes("--accept-changes");
    assertEquals(List.of("2", "1"), List.of(log("a"), log("b")));
  }

  @Test
  void aValueThatIsOnlyCheckedIsProbedAgain() throws IOException {
    failing("let node = db[0]\n let spare = has(db[1], \"up\")\n require spare\n" + MENDED);
    Files.delete(folder.resolve("a/broken-2"));
    Files.delete(folder.resolve("b/up"));
    assertTrue(run("resume").out().contains("A requirement is not met"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"[\"x\", \"y\", \"x\"]", "(probe node in node.home \"cat tasks; : > tasks\").lines"})
  void anItemIsItsPositionInTheRecordedList(String list) throws IOException {
    write("a/tasks", "x\ny\nx\n");
    failing("let node = db[0]\n foreach task in " + list
        + " { remote node in node.home \"test ${task} = x -o ! -e broken-2 && ./db ${task}\" }");
    resumes();
    assertEquals("x y x", log("a"));
  }

  @Test
  void aNodeThatDoesNotAnswerBlocksOnlyItsOwnTurn() throws IOException {
    failing("foreach node in db where version_of(node) == \"1\" order by version_of(node) { INSTALL\n" + MENDED + " }");
    Files.delete(folder.resolve("a/broken-2"));
    Files.delete(folder.resolve("b/version"));
    var blocked = run("resume");
    assertTrue(blocked.out().contains("a: done") && blocked.out().contains("A command failed on `b`"), blocked.out());
    write("b/version", "2");
    resumes();
    assertFalse(Files.exists(folder.resolve("b/log")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"foreach pair in db.map(one -> [one]) { remote pair[0] in pair[0].home \"./db restart\" }",
      "foreach at in [0, 1] { let node = db[at]\n remote node in node.home \"./db restart\" }"})
  void noLoopLeavesTheLimit(String loop) throws IOException {
    write("a.upg", HEAD + loop);
    run("run", "a.upg", "-i", "hosts.ini", "--limit", "a");
    assertEquals("restart", log("a"));
    assertFalse(Files.exists(folder.resolve("b/log")));
  }

  /** The first check was made false by the work itself, and has served its purpose. */
  @ParameterizedTest
  @ValueSource(strings = {"wait until has(node, \"empty\") every 20ms timeout 1m repeating { DRAIN }",
      "ensure has(node, \"empty\") { DRAIN }",
      "DRAIN\n wait until has(node, \"empty\") every 20ms timeout 40ms", "DRAIN\n require has(node, \"empty\")"})
  void aDrainIsRepeatedOnceItsScopeWasLeft(String drain) throws IOException {
    failing("""
        let node = db[0]
        with quiet(node) {
          remote node in node.home "true"
          require has(node, "up")
          %s
          remote node in node.home "./db stop"
          require not has(node, "broken-2")
          remote node in node.home "./db migrate"
        }
        """.formatted(drain.replace("DRAIN", "remote node in node.home on resume rerun \"./db drain; touch empty\""))
        .replace("\"./db stop\"", "on resume skip \"./db stop\""));
    Files.delete(folder.resolve("a/empty"));
    resumes();
    assertEquals("quiet drain stop loud quiet drain migrate loud", log("a"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"with drained(db[0])", "with first_drained()", "with picked(all -> all[0])"})
  void anAbortRestoresWhereTheSettingWasMade(String with) throws IOException {
    write("b/weight", "200");
    failing("""
        scope first_drained() {
          enter { remote db[0] in db[0].home "echo 0 > weight" }
          leave on failure skip { remote db[0] in db[0].home "echo 100 > weight" }
        }
        scope picked(pick: (list<node { home: path }>) -> node { home: path }) {
          enter { remote pick(db) in pick(db).home "echo 0 > weight" }
          leave on failure skip { remote pick(db) in pick(db).home "echo 100 > weight" }
        }
        let node = db[0]
        %s { %s }
        """.formatted(with, MENDED));
    var lines = Files.readAllLines(folder.resolve("hosts.ini"));
    Files.write(folder.resolve("hosts.ini"), List.of(lines.get(0), lines.get(2), lines.get(1)));
    assertEquals(Exit.FINE, run("abort", "--accept-changes").code());
    assertEquals("100 200", read("a/weight") + " " + read("b/weight"));
  }

  @Test
  void anAbortRunsAnAlwaysThatWasStillDueOnce() throws IOException {
    failing("let node = db[0]\n try { remote node in node.home \"./db off\"\n" + MENDED
        + " } always { remote node in node.home \"test ! -e broken-2 && ./db on\" }");
    Files.delete(folder.resolve("a/broken-2"));
    assertEquals(Exit.FINE, run("abort").code());
    assertEquals("off on", log("a"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"probe", "remote"})
  void aValueWithASecretIsKeptWholeOrRefused(String reading) throws IOException {
    write("secret.yml", "token: open-sesame\n");
    write("a/conf", "token=open-sesame");
    write("a.upg", HEAD + """
        param token: secret
        let node = db[0]
        let conf = (%s node in node.home "cat conf").stdout
        remote node in node.home env { TOKEN: token } "echo default > conf"
        %s
        remote node in node.home stdin conf "cat > conf"
        """.formatted(reading, MENDED));
    assertEquals(Exit.STOPPED, run("run", "a.upg", "-i", "hosts.ini", "--set-file", "secret.yml").code());
    Files.delete(folder.resolve("a/broken-2"));
    assertTrue(run("resume", "--set", "token=another", "--accept-changes").out().contains("can't be decrypted"));
    assertEquals("default", read("a/conf"));
    resumes("--accept-changes");
    assertEquals("token=open-sesame", read("a/conf"));
    assertFalse(Files.readString(journal()).contains("sesame"));
  }

  @Test
  void aResultDoesNotAnswerARequestToAnotherNode() throws IOException {
    failing("let node = db[0]\n remote node in node.home \"./db stop\"\n" + MENDED);
    write("hosts.ini", read("hosts.ini").replaceFirst("\na .*", ""));
    var diverged = run("resume", "--accept-changes");
    assertTrue(diverged.out().contains("UPG9022") && diverged.out().contains("a: ./db stop")
        && diverged.out().contains("b: ./db stop"), diverged.out());
    assertFalse(Files.exists(folder.resolve("b/log")));
    resumes("--edited", "rerun");
    assertEquals("stop", log("b"));
  }

  @Test
  void aRunWhosePlaybookNoLongerReachesABegunNodeDoesNotSucceed() throws IOException {
    failing("foreach node in db { remote node in node.home \"./db stop\"\n" + MENDED + " }");
    write("a.upg", HEAD + "say \"nothing\"");
    var audited = run("resume", "--accept-changes");
    assertEquals(Exit.STOPPED, audited.code());
    assertTrue(audited.out().contains("Work on a was begun and not finished"), audited.out());
    assertEquals(Exit.FINE, new Session(folder).answering("y").run("resume").code());
  }

  /** Killed right after the scope was left. The resume repeats the last check, which is in a finished item. */
  @ParameterizedTest
  @ValueSource(strings = {"remote node in node.home \"./db work\"", "require has(node, \"up\")"})
  void aNewCommandDoesNotRunOnAFinishedNode(String statement) throws IOException {
    failing("""
        with quiet(db[0]) { foreach node in [db[1]] {
          remote node in node.home "./db work"
          require has(node, "up")
        } }
        if has(db[0], "broken-2") { fail "killed" }
        """);
    Files.write(journal(),
        Files.readAllLines(journal()).stream().takeWhile(line -> !line.contains("\"place\":\"0\"")).toList());
    Files.delete(folder.resolve("a/broken-2"));
    write("a.upg", read("a.upg").replace(statement, statement + "\nremote node in node.home \"./db new\"")
        .replaceAll("if has.*killed.*", ""));
    resumes("--accept-changes");
    assertEquals("work", log("b"));
  }

  @Test
  void aLongListOfNodesIsRecordedOnceForAllScopes() throws IOException {
    write("hosts.ini", read("hosts.ini") + IntStream.range(0, 20)
        .mapToObj(n -> "\nspare-" + n + " ansible_connection=local home=/").collect(Collectors.joining()));
    failing("""
        scope counted(all: list<node { home: path }>) {
          enter { }
          leave on failure skip { remote all[0] in all[0].home "./db ${all.size()}" }
        }
        with counted(db), counted(db) { remote db[0] "false" }
        """);
    assertEquals(1,
        Files.readAllLines(journal()).stream().filter(line -> line.contains("\"node\":\"spare-7\"")).count());
    assertEquals(Exit.FINE, run("abort").code());
    assertEquals("22 22", log("a"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"ensure has(one, \"empty\") { DRAIN }",
      "DRAIN\n wait until has(one, \"empty\") every 20ms timeout 40ms"})
  void soIsOneInAFinishedLoopIfItHasUndoneItself(String drain) throws IOException {
    failing("""
        with quiet(db[0]) {
          foreach one in db { %s }
          require not has(db[0], "broken-2")
          foreach node in db { remote node in node.home "./db stop" }
        }
        """.formatted(drain.replace("DRAIN", "remote one in one.home on resume rerun \"./db drain; touch empty\"")));
    Files.delete(folder.resolve("b/empty"));
    resumes();
    assertEquals("drain drain stop", log("b"));
    assertEquals(1, Collections.frequency(List.of(log("a").split(" ", -1)), "drain"));
  }

  @Test
  void aFinishedNodeStartsOverForAnEditedCommand() throws IOException {
    Files.move(folder.resolve("a/broken-2"), folder.resolve("b/broken-2"));
    failing("foreach node in db { remote node in node.home \"./db stop\"\n INSTALL\n require has(node, \"up\") }");
    write("a.upg", read("a.upg").replace("install 2", "install 3"));
    resumes("--accept-changes", "--edited", "rerun");
    assertEquals("stop install 2 start stop install 3 start", log("a"));
    assertEquals("stop install 2 start install 3 start", log("b"));
  }

  @Test
  void nothingNewRunsInABlockWhoseScopeIsBeingRestored() throws IOException {
    failing("""
        scope held(node: node { home: path }) {
          enter { remote node in node.home "./db hold" }
          leave { remote node in node.home "./db release; test ! -e broken-2" }
        }
        with held(db[0]) { foreach node in db where has(node, "due") { remote node in node.home "./db compact" } }
        """);
    write("a/due", "");
    resumes();
    assertEquals("hold release release", log("a"));
  }
}
