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

/** Playbooks that go back to the old version when the new one fails; their runs are resumed when the cause is mended. */
@Gate
final class RollbackTest extends ServersInFolders {
  /** What holds with the old version says nothing of the new one. */
  @ParameterizedTest
  @ValueSource(strings = {
      "INSTALL\n wait until has(node, \"up\") every 20ms timeout 40ms else { BACK\n fail \"back on 1\" }",
      "INSTALL\n if not has(node, \"up\") { BACK\n fail \"back on 1\" }",
      "INSTALL\n if not has(node, \"up\") { back(node) }",
      "INSTALL\n if has(node, \"up\") { say \"up\" } else { step \"roll back\" { back(node) } }",
      "try { INSTALL\n require has(node, \"up\") } rescue problem { BACK\n fail \"back on 1: ${problem}\" }",
      "try { with drained(node) { INSTALL\n require has(node, \"up\") } } rescue problem { BACK\n fail problem }"})
  void whatWentBackIsUpgradedAgain(String body) throws IOException {
    failing("""
        action back(node: node { home: path }) { BACK
          fail "back on 1" }
        foreach node in db {
          %s
        }
        """.formatted(body));
    assertEquals("1", read("a/version"));
    Files.delete(folder.resolve("a/broken-2"));
    var resumed = run("resume");
    assertEquals(Exit.FINE, resumed.code(), resumed.toString());
    assertEquals("2 2", read("a/version") + " " + read("b/version"));
    assertEquals("install 2 start", log("b"), "only once");
    assertEquals("100", read("a/weight"));
  }

  /** Its `if` doesn't end in a failure, so it is no rollback, and its commands have exited with 0. */
  @Test
  void whatWentBackBeforeALaterFailureIsUpgradedAgainOnRequest() throws IOException {
    failing("""
        action upgraded(node: node { home: path }) -> bool {
          INSTALL
          return has(node, "up")
        }
        foreach node in db {
          let fine = upgraded(node)
          if not fine { BACK }
          require fine
        }
        """);
    Files.delete(folder.resolve("a/broken-2"));
    assertEquals("3 1", run("resume").code() + " " + read("a/version"));
    assertEquals("0 2", run("resume", "--rerun").code() + " " + read("a/version"));
  }

  /** It was looked up before the work, and the rollback stopped half-way. */
  @ParameterizedTest
  @ValueSource(strings = {"try { INSTALL\n require has(node, \"up\") } rescue problem { RESTORE }",
      "INSTALL\n wait until has(node, \"up\") every 20ms timeout 40ms else { RESTORE }"})
  void theOldVersionIsWhatItWasBeforeTheRun(String body) throws IOException {
    write("a/full-later", "");
    failing("foreach node in db { let before = version_of(node)\n " + body.replace("RESTORE", """
        remote node in node.home timeout 5s "test ! -e full-later"
        remote node in node.home timeout 5s "./db install ${before}"
        fail "back on ${before}"
        """) + " }");
    Files.delete(folder.resolve("a/full-later"));
    var back = run("resume");
    assertTrue(back.out().contains("back on 1"), back.out());
    assertEquals("1", read("a/version"));
  }

  /** The node is on the old version, and well: that says nothing of the new one. */
  @Test
  void aRollbackThatWasCutInATryIsNoSuccess() throws IOException {
    failing("""
        foreach node in db {
          try {
            INSTALL
            wait until has(node, "up") every 20ms timeout 40ms else { BACK
              fail "back on 1" }
          } rescue problem { fail problem }
        }
        """);
    var lines = Files.readAllLines(journal());
    int back = lines.indexOf(lines.stream().filter(line -> line.contains("install 1")).findFirst().orElseThrow());
    int ended = back + 1;
    while (!lines.get(ended).contains("\"result\"")) {
      ended++;
    }
    Files.write(journal(), lines.subList(0, ended + 1));
    Files.delete(folder.resolve("a/broken-2"));
    assertEquals(Exit.FINE, run("resume").code());
    assertEquals("2 2", read("a/version") + " " + read("b/version"));
  }

  /** A kill at any entry after the rollback's command. */
  @Test
  void aRollbackIsRecordedWholeOrNotAtAll() throws IOException {
    failing("""
        foreach node in [db[0]] {
          INSTALL
          wait until has(node, "up") every 20ms timeout 40ms else { BACK
            fail "back on 1" }
        }
        """);
    var lines = Files.readAllLines(journal());
    Files.delete(folder.resolve("a/broken-2"));
    int first = lines.indexOf(lines.stream().filter(line -> line.contains("\"dropped\"")).findFirst().orElseThrow());
    for (int end = first; end < first + 3; end++) {
      Files.write(journal(), lines.subList(0, end));
      write("a/log", "");
      write("a/version", "1");

      assertEquals(Exit.FINE, run("resume").code());
      assertEquals("install 2 start", log("a"));
    }
  }

  /** It follows every end, so it takes nothing back. */
  @Test
  void afterAnAlwaysConfirmedNodesStayAsTheyAre() throws IOException {
    Files.move(folder.resolve("a/broken-2"), folder.resolve("b/broken-2"));
    failing("""
        try {
          foreach node in db { INSTALL
            wait until has(node, "up") every 20ms timeout 40ms }
        } always { remote db[0] in db[0].home timeout 5s "./db balancer on" }
        """);
    write("b/up", "");
    assertEquals(Exit.FINE, run("resume").code());
    assertEquals("install 2 start balancer on balancer on", log("a"));
    assertEquals("install 2 start", log("b"));
  }

  /** The old version runs again, and another server has died since. */
  @ParameterizedTest
  @ValueSource(strings = {"require db.all(other -> has(other, \"up\"))",
      "wait until db.all(other -> has(other, \"up\")) every 20ms timeout 40ms"})
  void whatComesBeforeTheWorkIsCheckedAgainAfterARollback(String check) throws IOException {
    failing("foreach node in db { " + check + """

          INSTALL
          wait until has(node, "up") every 20ms timeout 40ms else { BACK
            fail "back on 1" }
        }
        """);
    Files.delete(folder.resolve("b/up"));
    assertEquals(Exit.STOPPED, run("resume").code());
    assertEquals("install 2 start install 1 start", log("a"));
  }

  /** The rollback had started the old version, and then its last command failed. */
  @Test
  void aRollbackThatFailedHalfWayIsOneToo() throws IOException {
    failing("""
        foreach node in db {
          remote node in node.home timeout 5s "./db install 2"
          require version_of(node) == "2"
          remote node in node.home timeout 5s "./db start"
          wait until has(node, "up") every 20ms timeout 40ms else {
            remote node in node.home timeout 5s "./db install 1; ./db start; exit 1"
            fail "back on 1"
          }
        }
        """);
    Files.delete(folder.resolve("a/broken-2"));
    assertEquals(Exit.FINE, run("resume").code());
    assertEquals("2 2", read("a/version") + " " + read("b/version"));
  }

  @ParameterizedTest
  @ValueSource(strings = {
      "INSTALL\n wait until has(node, \"up\") every 20ms timeout 40ms else { BACK\n fail \"back\" }",
      "try { INSTALL\n require has(node, \"up\") } rescue problem { BACK\n fail problem }"})
  void aServerThatTheRollbackStartedIsStoppedBeforeTheNextTry(String work) throws IOException {
    failing("foreach node in db { remote node in node.home timeout 5s \"./db stop\"\n" + work + " }");
    Files.delete(folder.resolve("a/broken-2"));
    assertEquals(Exit.FINE, run("resume").code());
    assertEquals("stop install 2 start install 1 start stop install 2 start", log("a"));
  }

  @Test
  void nodesThatARollbackOnlyUsedStayDone() throws IOException {
    Files.move(folder.resolve("a/broken-2"), folder.resolve("b/broken-2"));
    failing("""
        foreach node in db { INSTALL
          wait until has(node, "up") every 20ms timeout 40ms else { BACK
            remote db[0] in db[0].home timeout 5s "./db forget ${node.name}"
            fail "back on 1" }
        }
        """);
    Files.delete(folder.resolve("b/broken-2"));
    assertEquals(Exit.FINE, run("resume").code());
    assertEquals("install 2 start forget b", log("a"));
  }

  @Test
  void aRollbackRepeatsNothingOnOtherMachines() throws IOException {
    failing("""
        remote db[0] in db[0].home timeout 5s "./db migrate"
        try { remote db[1] in db[1].home timeout 5s "./db upgrade; test -e joined" } rescue problem {
          remote db[1] in db[1].home timeout 5s "./db start"
          fail problem
        }
        """);
    write("b/joined", "");
    assertEquals(Exit.FINE, run("resume").code());
    assertEquals("migrate, upgrade start upgrade", log("a") + ", " + log("b"));
  }

  /** The loop inside was about other servers, and its checks had held. */
  @Test
  void whatALoopInsideHadFinishedStaysDone() throws IOException {
    failing("""
        foreach node in [db[0]] {
          foreach other in [db[1]] { remote other in other.home timeout 5s "./db restart"
            wait until has(other, "up") timeout 2s }
          INSTALL
          wait until has(node, "up") every 20ms timeout 40ms else { BACK
            fail "back on 1" }
        }
        """);
    Files.delete(folder.resolve("a/broken-2"));
    assertEquals(Exit.FINE, run("resume").code());
    assertEquals("2 restart", read("a/version") + " " + log("b"));
  }

  @Test
  void nodesThatWentBackAreNotDone() throws IOException {
    Files.move(folder.resolve("a/broken-2"), folder.resolve("b/broken-2"));
    var failed = failing("""
        try {
          foreach node in db { INSTALL
            require has(node, "up") }
        } rescue problem {
          foreach node in db { BACK }
          fail "all are back on 1"
        }
        """);
    assertFalse(failed.out().contains(": done"), failed.out());
  }

  /** A rescue may go on with what a rollback has left: then nothing is done again. */
  @Test
  void aRollbackThatWasRescuedIsTheEnd() throws IOException {
    failing("""
        foreach node in db {
          INSTALL
          try {
            wait until has(node, "up") every 20ms timeout 40ms else { BACK
              fail "back on 1" }
          } rescue problem { say problem }
          remote node in node.home timeout 5s "test -e joined"
        }
        """);
    write("a/joined", "");
    write("b/joined", "");
    assertEquals(Exit.FINE, run("resume").code());
    assertEquals("install 2 start install 1 start", log("a").replace("; ", " "));
  }

  /** The playbook had gone on with the old version there. */
  @Test
  void aPersonCanHaveTheWorkDoneAgainOnTheNodesThatALastCheckNames() throws IOException {
    failing("""
        foreach node in db {
          try { INSTALL
            require has(node, "up") } rescue problem { BACK }
        }
        require db.all(node -> version_of(node) == "2")
        """);
    Files.delete(folder.resolve("a/broken-2"));
    assertEquals(Exit.STOPPED, run("resume").code());
    assertEquals(Exit.FINE, run("resume", "--rerun").code());
    assertEquals("2", read("a/version"));
    assertEquals("install 2 start", log("b"));
  }
}
