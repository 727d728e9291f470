package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Gate;
import dev.upg.cli.terminal.Exit;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which commands a resumed run repeats, in which order, and which it never does. */
@Gate
final class RepeatedWorkTest extends ServersInFolders {
  /** Whoever stops a server again has to start it again. */
  @ParameterizedTest
  @CsvSource({"on resume rerun, on resume rerun", "on resume rerun, ''"})
  void noServerIsStoppedAgainAndNotStarted(String stop, String start) throws IOException {
    Files.delete(folder.resolve("a/broken-2"));
    failing("""
        foreach node in db { remote node in node.home %s timeout 5s "./db stop" }
        foreach node in db {
          remote node in node.home %s timeout 5s "./db start"
          wait until has(node, "up") timeout 2s
        }
        require db.all(node -> has(node, "joined"))
        """.formatted(stop, start));
    assertEquals(Exit.STOPPED, run("resume").code());
    assertTrue(Files.exists(folder.resolve("a/up")));
    write("a/joined", "");
    write("b/joined", "");
    assertEquals(Exit.FINE, run("resume").code());
    assertEquals("stop start", log("a"));
  }

  @Test
  void aStopIsKeptWithTheStartThatNobodyCanBeAskedAbout() throws IOException {
    failing("""
        foreach node in db {
          remote node in node.home on resume rerun timeout 5s "./db stop"
          remote node in node.home timeout 5s "./db start"
          require has(node, "joined")
        }
        """);
    var kept = run("resume");
    assertEquals(Exit.STOPPED, kept.code());
    assertEquals("stop start", log("a"));
    assertTrue(kept.out().contains("= not repeated: a: ./db start exited"), kept.out());
    write("a/joined", "");
    write("b/joined", "");
    assertEquals(Exit.FINE, run("resume", "--rerun").code());
  }

  @Test
  void allNodesOfABatchHaveTheirWorkRepeated() throws IOException {
    failing(
        """
            foreach node in [db[0]] { remote node in node.home timeout 5s "./db prepare" }
            foreach node in [db[1]] { remote node in node.home timeout 5s "./db prepare" }
            foreach node in db batch 2 {
              remote node in node.home timeout 5s "./db restart"
              require (probe node in node.home timeout 5s "touch asked; until [ -e ../a/asked ] && [ -e ../b/asked ]; do sleep 0.01; done; grep -c prepare log").stdout.trim() == "2"
            }
            """);
    var resumed = run("resume", "--rerun");
    assertEquals(Exit.FINE, resumed.code(), resumed.toString());
    assertEquals("prepare restart prepare restart", log("a"));
    assertEquals("prepare restart prepare restart", log("b"));
  }

  /** A check in a block of its own is asked again, too, when what it confirmed is done again. */
  @Test
  void whatIsRepeatedIsCheckedAgain() throws IOException {
    failing("""
        foreach node in db {
          remote node in node.home timeout 5s "./db prepare; test -e rotten || touch ready"
          step "check" { wait until has(node, "ready") every 20ms timeout 40ms }
          remote node in node.home timeout 5s "./db migrate"
          require has(node, "joined")
        }
        """);
    Files.delete(folder.resolve("a/ready"));
    write("a/rotten", "");
    assertEquals(Exit.STOPPED, run("resume", "--rerun").code());
    assertEquals("prepare migrate prepare", log("a"));
  }

  /** The server isn't well; that says nothing of what the command answered. */
  @ParameterizedTest
  @ValueSource(strings = {"if said.stdout.trim() == \"3.1\" { if not has(node, \"joined\") { fail \"not joined\" } }",
      "let now = joined(node, said.stdout.trim())\n say now"})
  void aCommandThatAnsweredWellIsNotRepeatedUnasked(String judged) throws IOException {
    failing("""
        probe joined(node: node { home: path }, version: string) -> string {
          require has(node, "joined") else "${version} hasn't joined"
          return "joined"
        }
        foreach node in db {
          let said = remote node in node.home timeout 5s "./db migrate; echo 3.1"
          %s
        }
        """.formatted(judged));
    assertEquals(Exit.STOPPED, run("resume").code());
    assertEquals("migrate", log("a"));
  }

  /** It may have answered while its node's disk was full. */
  @ParameterizedTest
  @ValueSource(strings = {"let number = said.stdout.trim().int()", "say \"${said.stdout.trim().int()}\""})
  void aCommandWhoseAnswerCannotBeUsedIsRepeatedOnlyOnRequest(String use) throws IOException {
    write("a/answer", "none");
    write("b/answer", "2");
    failing("""
        foreach node in db {
          let said = remote node in node.home timeout 5s "./db migrate; cat answer"
          %s
        }
        """.formatted(use));
    write("a/answer", "1");
    var unasked = run("resume");
    assertEquals("3 migrate", unasked.code() + " " + log("a"));
    assertTrue(unasked.out().contains("\nor           upg resume --rerun"), unasked.out());
    assertTrue(run("show").out().matches("(?s).*\nor +upg resume --rerun.*"));
    assertEquals(Exit.FINE, new Session(folder).answering("yes").run("resume").code());
    assertEquals("migrate migrate", log("a"));
    assertEquals("migrate", log("b"));
  }

  /** A function that may return doesn't say that its condition is a check. */
  @Test
  void aConditionWithoutAFailureConfirmsNothing() throws IOException {
    failing("""
        action migrate(node: node { home: path }) {
          let said = remote node in node.home accept [0, 1] timeout 5s "./db migrate"
          if said.code == 0 { return }
          fail "not migrated"
        }
        foreach node in db {
          remote node in node.home on resume rerun timeout 5s "./db start"
          if has(node, "old") { migrate(node) }
          wait until has(node, "joined") every 20ms timeout 40ms
        }
        """);
    assertEquals(Exit.STOPPED, run("resume").code());
    assertEquals("start start", log("a"));
  }

  @Test
  void theHealthThatIsToldIsThatOfNow() throws IOException {
    var passes = failing("""
        require db.all(node -> has(node, "up"))
        remote db[0] in db[0].home timeout 5s "./db prepare; test -e joined"
        """).out();
    assertTrue(passes.contains("health check unknown: db.all(") && passes.contains("holds, but a may be down"), passes);
    Files.delete(folder.resolve("b/up"));
    var fails = run("resume").out();
    assertTrue(fails.contains("health check FAILS: db.all(") && fails.contains("false for b"), fails);
  }

  @Test
  void theLastHealthCheckKeepsSecrets() throws IOException {
    write("secret.yml", "token: hunter2-hunter2\n");
    write("a.upg", HEAD + """
        param token: secret
        probe fine(node: node { home: path }) -> bool {
          let said = probe node in node.home accept [0, 1] timeout 5s "cat state 2>&1"
          if "token" in said.stdout { fail "bad answer: ${said.stdout}" }
          return true
        }
        foreach node in db {
          require fine(node)
          remote node in node.home timeout 5s stdin "${token}" "(echo token; cat) > state; exit 1"
        }
        """);
    var failed = run("run", "a.upg", "-i", "hosts.ini", "--set-file", "secret.yml");
    assertEquals(Exit.STOPPED, failed.code(), failed.toString());
    assertTrue(Files.readString(folder.resolve("a/state")).contains("hunter2"));
    assertFalse(failed.toString().contains("hunter2"), failed.toString());
    assertFalse(Files.readString(journal()).contains("hunter2"));
    assertFalse(run("show").out().contains("hunter2"));
  }

  @Test
  void aServerIsNotRestartedOnAccountOfAnother() throws IOException {
    Files.delete(folder.resolve("a/broken-2"));
    failing("""
        foreach node in db {
          remote node in node.home on resume rerun timeout 5s "./db start; test ${node.name} = a || rm -f ../a/up"
          wait until db.all(other -> has(other, "up")) every 20ms timeout 40ms
        }
        """);
    var blocked = run("resume");
    assertEquals(Exit.STOPPED, blocked.code());
    assertTrue(blocked.out().contains("Fix the nodes listed above"), blocked.out());
    assertEquals("start", log("b"));
    write("a/up", "");
    assertEquals(Exit.FINE, run("resume").code());
    assertEquals("start", log("b"));
  }

  /** A loop that says nothing of failures takes no further node down. */
  @Test
  void theNextLoopBeginsNothingWhileANodeMayBeDown() throws IOException {
    var failed = failing("""
        foreach node in db stop after 2 failures { INSTALL
          wait until has(node, "up") every 20ms timeout 40ms }
        foreach node in db { remote node in node.home timeout 5s "./db stop" }
        """);
    assertTrue(failed.out().contains("1 node failed before this loop: a"), failed.out());
    assertTrue(failed.out().contains("health check FAILS: has(node, \"up\") on a"), failed.out());
    assertEquals("install 2 start", log("b"));
  }

  /** What a person asks for again may lie behind the check, as the run had gone on after it. */
  @Test
  void whatCameAfterAFailedNodeIsRepeatedInItsOrder() throws IOException {
    failing("""
        foreach node in db stop after 2 failures { INSTALL
          wait until has(node, "up") every 20ms timeout 40ms }
        remote db[0] in db[0].home timeout 5s "./db finalize"
        """);
    Files.delete(folder.resolve("a/broken-2"));
    var resumed = run("resume", "--rerun");
    assertEquals(Exit.FINE, resumed.code(), resumed.toString());
    assertEquals("install 2 start finalize install 2 start finalize", log("a"));
    assertFalse(resumed.out().contains("a     failed"), resumed.out());
  }

  @Test
  void commandsThatWereMovedIntoAFunctionAreNotRepeated() throws IOException {
    Files.move(folder.resolve("a/broken-2"), folder.resolve("b/broken-2"));
    failing("foreach node in db { INSTALL\n wait until has(node, \"up\") every 20ms timeout 40ms }");
    write("b/up", "");
    var playbook = Files.readString(folder.resolve("a.upg"));
    var body = playbook.substring(playbook.indexOf("foreach node in db {") + 20);
    write("a.upg", playbook.substring(0, playbook.indexOf("foreach node in db {"))
        + "action upgrade(node: node { home: path }) {" + body + "\nforeach node in db { upgrade(node) }\n");
    var resumed = run("resume", "--accept-changes");
    assertEquals(Exit.FINE, resumed.code(), resumed.toString());
    assertEquals("install 2 start, install 2 start", log("a") + ", " + log("b"));
  }

  /** The check before had held, so it is as it was. What was waited for there is waited for again. */
  @Test
  void aRefusedLeaderIsChangedLast() throws IOException {
    failing("""
        foreach node in db order by has(node, "leads") {
          with quiet(node) {
            step "prepare" {
              remote node in node.home timeout 5s "./db prepare; test -e ../b/log || touch leads"
              wait until (probe node in node.home timeout 5s "echo checked >> log").stdout.is_empty() timeout 2s
            }
            require not has(node, "leads") or has(db[1], "migrated")
            remote node in node.home timeout 5s "./db migrate; touch migrated"
          }
        }
        """);
    var resumed = run("resume");
    assertEquals(Exit.FINE, resumed.code(), resumed.toString());
    assertEquals("quiet prepare checked loud quiet checked migrate loud", log("a"));
    assertEquals("quiet prepare checked migrate loud", log("b"));
  }

  /** The library's last check is such a wait. */
  @ParameterizedTest
  @CsvSource({"''", "'repeating { say \"not yet\" }'"})
  void aLeaderThatAWaitsConditionRefusesIsChangedLast(String repeating) throws IOException {
    failing("""
        probe may_stop(node: node { home: path }) -> bool {
          require not has(node, "leads") or has(db[1], "migrated")
          return true
        }
        foreach node in db order by has(node, "leads") {
          remote node in node.home timeout 5s "./db prepare; test -e ../b/log || touch leads"
          wait until has(node, "log") timeout 2s
          wait until may_stop(node) timeout 2s %s
          remote node in node.home timeout 5s "./db migrate; touch migrated"
        }
        """.formatted(repeating));
    var resumed = run("resume");
    assertEquals(Exit.FINE, resumed.code(), resumed.toString());
    assertEquals("prepare migrate, prepare migrate", log("a") + ", " + log("b"));
  }

  @ParameterizedTest
  @CsvSource({"'not has(node, \"up\")', './db stop', 'test ! -e broken-2 && ./db start'",
      "'has(node, \"leads\")', './db restart; touch leads', 'test ! -e broken-2 && ./db join'"})
  void aServerThatIsNotWellComesFirst(String order, String first, String second) throws IOException {
    failing("""
        foreach node in db order by %s {
          remote node in node.home timeout 5s "%s"
          wait until %s timeout 2s
          require not has(node, "broken-2")
          remote node in node.home timeout 5s "%s"
        }
        """.formatted(order, first, order, second));
    Files.delete(folder.resolve("a/broken-2"));
    var resumed = run("resume");
    assertEquals(Exit.FINE, resumed.code(), resumed.toString());
    assertTrue(resumed.out().indexOf("▸ a") < resumed.out().indexOf("▸ b"), resumed.out());
  }

  /** An abort doesn't run the playbook, and the resumed playbook no longer has the {@code with}. */
  @ParameterizedTest
  @CsvSource({"abort, false, prepare mute work unmute unmute", "resume, true, prepare mute work unmute"})
  void aCheckInARestoreOutsideThePlaybookRepeatsNothingBeforeIt(String verb, boolean isRemoved, String log)
      throws IOException {
    var scope = """
        scope muted(node: node { home: path }) {
          enter { remote node in node.home "./db mute" }
          leave {
            remote node in node.home on resume rerun "./db unmute"
            require has(node, "heard")
          }
        }
        let node = db[0]
        remote node in node.home on resume rerun "./db prepare"
        """;
    failing(scope + "with muted(node) { remote node in node.home on resume rerun \"./db work\" }");
    if (isRemoved) {
      write("a.upg", HEAD + scope);
    }
    var failed = run(verb, "--accept-changes");
    assertEquals(Exit.STOPPED, failed.code(), failed.toString());
    assertEquals(log, log("a"));
    write("a/heard", "");
    assertEquals(Exit.FINE, run(verb, "--accept-changes").code());
  }

  @ParameterizedTest
  @ValueSource(strings = {"stop(node)", "with quiet(node) { stop(node) }",
      "with quiet(node) { step \"stop\" { with drained(node) { stop(node) } } }", "let old = stop(node)",
      "let old = stop(node); remote node in node.home on resume rerun \"echo ${old} > last\""})
  void aRepeatedCommandGetsFreshValuesInItsFunction(String work) throws IOException {
    write("a/pid", "1");
    failing("""
        action stop(node: node { home: path }) -> string {
          let pid = (probe node in node.home "cat pid").stdout.trim()
          remote node in node.home on resume rerun "echo ${pid} >> killed"
          return pid
        }
        foreach node in db {
          %s
          require has(node, "joined")
        }
        """.formatted(work));
    write("a/pid", "2");
    assertEquals(Exit.STOPPED, run("resume").code());
    assertEquals("1\n2", read("a/killed"));
  }
}
