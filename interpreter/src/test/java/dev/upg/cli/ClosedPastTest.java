package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.cli.terminal.Exit;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a run has completed stays completed, and a check that a server is stopped doesn't lapse. */
final class ClosedPastTest extends ServersInFolders {
  private static final String RESTART = """
      remote db[0] in db[0].home "./db stop"
      remote db[0] in db[0].home "test ! -e broken-2 && ./db start"
      """;

  /** Each preflight passes by a {@code return}, and would fail now that the run has stopped the server. */
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      probe  | wait until has(node, "never") every 10ms timeout 20ms else { return has(node, "up") }; return false
      probe  | wait until has(node, "never") or not has(node, "up") every 10ms timeout 20ms else { return true }; return false
      action | wait until not has(node, "up") every 10ms timeout 1m repeating { return true }; return false
      action | wait until not has(node, "up") every 10ms timeout 20ms else { remote node "true"; return true }; return false
      action | guard has(node, "up") every 1m { return true }
      probe  | guard has(node, "up") every 1m { pause 1ms }; return true
      probe  | try { wait until not has(node, "up") every 10ms timeout 20ms } rescue late { return true }; return false
      """)
  void aPreflightThatHasPassedStaysPassed(String kind, String body) throws IOException {
    failing("%s fine(node: node { home: path }) -> bool { %s }\nlet isFine = fine(db[0])\nrequire isFine\n"
        .formatted(kind, body) + RESTART);
    Files.delete(folder.resolve("a/broken-2"));
    var resumed = run("resume");
    assertEquals(Exit.FINE, resumed.code(), resumed.toString());
    assertEquals("stop start", log("a"));
  }

  @Test
  void anEarlierRescueIsNoRollbackOfABodyThatHasCompletedSince() throws IOException {
    failing("""
        let node = db[0]
        try {
          with drained(node) { remote node in node.home "test ! -e broken-2 && ./db start" }
        } rescue problem {
          remote node in node.home "./db collect"
        } always {
          remote db[1] in db[1].home "test ! -e full"
        }
        """);
    Files.delete(folder.resolve("a/broken-2"));
    write("b/full", "");
    assertEquals(Exit.STOPPED, run("resume").code());
    Files.delete(folder.resolve("b/full"));
    assertEquals(Exit.FINE, run("resume").code());
    assertEquals("collect start", log("a"));
  }

  @Test
  void aPreflightThatHasFailedRunsAgain() throws IOException {
    failing("""
        probe fine(node: node { home: path }) -> bool {
          wait until has(node, "ready") every 10ms timeout 20ms else { return false }
          return true
        }
        with quiet(db[0]) {
          let isFine = fine(db[0])
          require isFine
        }
        """);
    write("a/ready", "");
    assertEquals(Exit.FINE, run("resume").code());
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      STOP; wait until not has(node, "up") timeout 1s                    | --yes
      STOP; wait until not has(node, "up") timeout 1s                    | --rerun
      STOP; require not runs(node)                                       | --yes
      ensure runs(node) == false { remote node in node.home "x=stop; ./db $x" } | --yes
      """)
  void aServerThatTheOperatorHasStartedIsNotStoppedAgain(String stop, String option) throws IOException {
    failing("""
        probe runs(node: node { home: path }) -> bool { return has(node, "up") }
        foreach node in db {
          with quiet(node) {
            %s
            remote node in node.home on resume rerun "./db install 2; ./db start"
            wait until runs(node) every 20ms timeout 40ms
          }
        }
        """.formatted(stop.replace("STOP", "remote node in node.home on resume rerun \"./db stop\"")));
    write("a/up", "");
    var resumed = run("resume", option);
    assertEquals(Exit.FINE, resumed.code(), resumed.toString());
    assertEquals("quiet stop install 2 start loud quiet loud", log("a"));
  }
}
