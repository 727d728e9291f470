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
import org.junit.jupiter.params.provider.ValueSource;

/** What becomes of scopes when the work in them fails. */
@Gate
final class DrainedServersTest extends ServersInFolders {
  @Test
  void aServerWhoseProcessRunsStaysDrainedUntilItIsHealthy() throws IOException {
    failing("""
        foreach node in db {
          with drained(node) {
            remote node in node.home timeout 5s "./db start"
            require has(node, "up")
            wait until has(node, "joined") every 20ms timeout 40ms
          }
        }
        """);
    assertEquals("0", read("a/weight"));
    assertEquals(Exit.FINE, run("abort").code());
    assertEquals("100", read("a/weight"));
  }

  /** The loop went on, and so did what is around it. */
  @Test
  void aNodeThatFailedInABlockIsTriedAgain() throws IOException {
    write("a/joined", "");
    failing("""
        with quiet(db[0]) {
          step "restart all" {
            foreach node in db stop after 2 failures {
              remote node in node.home timeout 5s "./db start"
              require has(node, "joined")
            }
          }
        }
        """);
    assertEquals(Exit.STOPPED, run("resume").code());
    write("b/joined", "");
    assertEquals(Exit.FINE, run("resume").code());
    assertEquals("start", log("b"));
  }

  /** Its check held for the old version only. */
  @Test
  void whatEarlierLoopsHadFinishedIsNotCheckedAgain() throws IOException {
    Files.move(folder.resolve("a/broken-2"), folder.resolve("b/broken-2"));
    failing("""
        with quiet(db[0]) {
          foreach node in db { require version_of(node) == "1" }
          foreach node in db { INSTALL
            wait until has(node, "up") every 20ms timeout 40ms }
        }
        """);
    write("b/up", "");
    var resumed = run("resume");
    assertEquals(Exit.FINE, resumed.code(), resumed.toString());
    assertEquals("quiet install 2 start loud quiet loud", log("a"));
  }

  @Test
  void aServerThatWasRolledBackAndIsHealthyServesAgain() throws IOException {
    failing("""
        foreach node in db {
          with drained(node) {
            try { INSTALL
              wait until has(node, "up") every 20ms timeout 40ms
            } rescue problem { BACK
              wait until has(node, "up") every 20ms timeout 2s
              fail problem }
          }
        }
        """);
    assertEquals("100", read("a/weight"));
  }

  /** The scope was left with the failure, and clients have come back since. */
  @Test
  void whatWasWaitedForInAScopeIsWaitedForAgain() throws IOException {
    write("a/idle", "");
    write("a/stuck", "");
    failing("""
        foreach node in db {
          with quiet(node) {
            wait until has(node, "idle") every 20ms timeout 40ms
            remote node in node.home timeout 5s "./db stop; test ! -e stuck"
          }
        }
        """);
    Files.delete(folder.resolve("a/idle"));
    Files.delete(folder.resolve("a/stuck"));
    assertEquals(Exit.STOPPED, run("resume").code());
    assertEquals("quiet stop loud quiet loud", log("a"));
  }

  /** What it was entered with came from a command whose work was rolled back since. */
  @Test
  void anAbortAfterARollbackKnowsWhatTheScopeWasEnteredWith() throws IOException {
    failing("""
        scope held(node: node { home: path }, ticket: string) {
          enter { remote node in node.home timeout 5s "./db hold ${ticket}" }
          leave on failure skip { remote node in node.home timeout 5s "./db release ${ticket}" }
        }
        foreach node in db {
          let ticket = (remote node in node.home timeout 5s "echo t1").stdout.trim()
          with held(node, ticket) { INSTALL
            wait until has(node, "up") every 20ms timeout 40ms else { BACK
              fail "back on 1" } }
        }
        """);
    var abort = run("abort");
    assertEquals(Exit.FINE, abort.code(), abort.toString());
    assertEquals("hold t1 install 2 start install 1 start release t1", log("a"));
  }

  /** One server's weight can't be restored; the others' is. */
  @Test
  void anAbortComesToEachDrainedServer() throws IOException {
    write("b/broken-2", "");
    failing("""
        foreach node in db stop after 3 failures {
          with drained(node) { INSTALL
            require has(node, "up") }
        }
        """);
    assertEquals("0 0", read("a/weight") + " " + read("b/weight"));
    Files.delete(folder.resolve("a/weight"));
    Files.createDirectory(folder.resolve("a/weight"));
    assertEquals(Exit.STOPPED, run("abort").code());
    assertEquals("100", read("b/weight"));
    Files.delete(folder.resolve("a/weight"));
    assertEquals(Exit.FINE, run("abort").code());
    assertEquals("100", read("a/weight"));
  }

  /** The `rescue` goes on after a setting that couldn't be restored: an abort has to come there all the same. */
  @Test
  void anAbortComesToASettingInATryThatWasRescued() throws IOException {
    failing("""
        try {
          with drained(db[0]) { remote db[0] in db[0].home timeout 5s "rm weight; mkdir weight" }
        } rescue problem { say problem }
        """);
    Files.delete(folder.resolve("a/weight"));
    var abort = run("abort");
    assertEquals(Exit.FINE, abort.code(), abort.toString());
    assertEquals("100", read("a/weight"));
  }

  /** By the time of the resume the scope's own value is there. */
  @Test
  void anOldValueWithASecretIsNotReadAgain() throws IOException {
    write("secret.yml", "token: hunter2-hunter2\n");
    write("a/conf", "mode=rw token=hunter2-hunter2");
    write("a.upg", HEAD + """
        param token: secret
        scope read_only(node: node { home: path }) {
          let conf = (probe node in node.home timeout 5s "cat conf").stdout
          enter { remote node in node.home timeout 5s "echo mode=ro token=hunter2-hunter2 > conf" }
          leave on failure skip { remote node in node.home timeout 5s stdin conf "cat > conf" }
        }
        with read_only(db[0]) { remote db[0] in db[0].home timeout 5s "./db start"
          require has(db[0], "joined") }
        """);
    assertEquals(Exit.STOPPED, run("run", "a.upg", "-i", "hosts.ini", "--set-file", "secret.yml").code());
    write("a/joined", "");
    var resumed = run("resume", "--set-file", "secret.yml");
    assertEquals(Exit.FINE, resumed.code(), resumed.toString());
    assertEquals("mode=rw token=hunter2-hunter2", read("a/conf"));
    assertFalse(Files.readString(journal()).contains("hunter2"));
  }

  /** The first process had left the scope; the second one entered it again, when the work began anew. */
  @Test
  void anAbortComesToAServerThatWasDrainedAgain() throws IOException {
    failing("""
        foreach node in db {
          with drained(node) { remote node in node.home timeout 5s "./db stop; test ! -e stuck" }
          INSTALL
          wait until has(node, "up") every 20ms timeout 40ms else { BACK
            fail "back on 1" }
        }
        """);
    write("a/stuck", "");
    assertEquals(Exit.STOPPED, run("resume").code());
    assertEquals("0", read("a/weight"));
    assertEquals(Exit.FINE, run("abort").code());
    assertEquals("100", read("a/weight"));
  }

  /** The process died in a scope, and the work before that scope is to be repeated. */
  @Test
  void anOldValueIsReadAgainOnceItsScopeWasLeft() throws IOException {
    failing("""
        scope light(node: node { home: path }) {
          let weight = (probe node in node.home timeout 5s "cat weight").stdout.trim()
          enter { remote node in node.home timeout 5s "echo 1 > weight" }
          leave { remote node in node.home timeout 5s "echo ${weight} > weight" }
        }
        foreach node in db {
          remote node in node.home on resume rerun timeout 5s "./db start"
          with light(node) { wait until has(node, "joined") every 20ms timeout 40ms }
        }
        """);
    int before = Files.readAllLines(journal()).size();
    assertEquals(Exit.STOPPED, run("resume").code());
    var lines = Files.readAllLines(journal());
    int leaving = before;
    while (!lines.get(leaving).contains("/leave/")) {
      leaving++;
    }
    Files.write(journal(), lines.subList(0, leaving - 1));
    write("a/weight", "1\n");
    var resumed = run("resume");
    assertEquals(Exit.STOPPED, resumed.code());
    assertFalse(resumed.out().contains("is unknown"), resumed.out());
    assertEquals("100", read("a/weight"));
  }

  @Test
  void aNodeThatIsTriedAgainHasWhatWasSetForIt() throws IOException {
    write("a/joined", "");
    failing("""
        try {
          remote db[0] in db[0].home timeout 5s "./db off"
          foreach node in db stop after 2 failures {
            remote node in node.home timeout 5s "./db restart; test -e joined"
          }
        } always { remote db[0] in db[0].home timeout 5s "./db on" }
        """);
    write("b/joined", "");
    assertEquals(Exit.STOPPED, run("resume").code());
    assertEquals(Exit.FINE, new Session(folder).answering("y").run("resume").code());
    assertEquals("off restart on off on, restart restart", log("a") + ", " + log("b"));
  }

  /** Its process died when all was done; the check is asked again, and holds only while its scope is in force. */
  @ParameterizedTest
  @ValueSource(strings = {"require is_drained(node)", "if not is_drained(node) { fail \"takes requests\" }"})
  void aCheckThatNeedsItsScopeHasIt(String check) throws IOException {
    Files.delete(folder.resolve("a/broken-2"));
    write("a.upg", HEAD + """
        probe is_drained(node: node { home: path }) -> bool {
          return (probe node in node.home timeout 5s "cat weight").stdout.trim() == "0"
        }
        foreach node in db {
          with drained(node) {
            remote node in node.home timeout 5s "./db restart"
            %s
          }
        }
        """.formatted(check));
    assertEquals(Exit.FINE, run("run", "a.upg", "-i", "hosts.ini").code());
    var lines = Files.readAllLines(journal());
    Files.write(journal(), lines.subList(0, lines.size() - 1));
    var resumed = run("resume");
    assertEquals(Exit.FINE, resumed.code(), resumed.toString());
    assertEquals("100 100", read("a/weight") + " " + read("b/weight"));
  }

  @Test
  void aServerStaysDrainedWhereTheRunGoesOnAfterARepeatedFailure() throws IOException {
    failing("""
        foreach node in db {
          try {
            remote node in node.home on resume rerun timeout 5s "./db prepare; test ! -e stuck"
            with drained(node) { remote node in node.home on resume rerun timeout 5s "./db start"
              wait until has(node, "joined") every 20ms timeout 40ms }
          } rescue problem { say problem }
        }
        """);
    write("a/stuck", "");
    var resumed = run("resume");
    assertEquals(Exit.STOPPED, resumed.code(), resumed.toString());
    assertTrue(resumed.out().contains("still set    a: drained(node); weight was 100"), resumed.out());
    assertEquals(Exit.FINE, run("abort").code());
    assertEquals("100 100", read("a/weight") + " " + read("b/weight"));
  }

  /** The outer one was left with the failure. */
  @ParameterizedTest
  @ValueSource(strings = {"with quiet(db[0]) { with drained(node) { BODY } }",
      "with quiet(db[0]), drained(node) { BODY }"})
  void anAbortComesToADrainedServerThroughAnotherScope(String scopes) throws IOException {
    failing("foreach node in db { " + scopes.replace("BODY", "INSTALL\n require has(node, \"up\")") + " }");
    assertEquals("0", read("a/weight"));
    var abort = run("abort");
    assertEquals(Exit.FINE, abort.code(), abort.toString());
    assertEquals("100", read("a/weight"));
    assertEquals("quiet install 2 start loud", log("a"));
  }

  /** Its process died when all was done. The scope was left, and is entered once more on account of the server that died since. */
  @Test
  void aScopeThatIsEnteredOnceMoreIsLeftOnceMore() throws IOException {
    Files.delete(folder.resolve("a/broken-2"));
    write("a.upg", HEAD + """
        foreach node in db {
          with drained(node) {
            remote node in node.home on resume rerun timeout 5s "./db start"
            wait until has(node, "up") every 20ms timeout 40ms
          }
        }
        """);
    assertEquals(Exit.FINE, run("run", "a.upg", "-i", "hosts.ini").code());
    var lines = Files.readAllLines(journal());
    Files.write(journal(), lines.subList(0, lines.size() - 1));
    Files.delete(folder.resolve("b/up"));
    write("b/broken-1", "");
    for (int resumed = 0; resumed < 2; resumed++) {
      assertEquals(Exit.STOPPED, run("resume").code());
      assertEquals("0", read("b/weight"));
    }
    Files.delete(folder.resolve("b/broken-1"));
    assertEquals(Exit.FINE, run("resume").code());
    assertEquals("100 100", read("a/weight") + " " + read("b/weight"));
    assertEquals("start", log("a"));
  }
}
