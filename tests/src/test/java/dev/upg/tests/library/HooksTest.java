package dev.upg.tests.library;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.upg.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;

/** What "Hooks" in {@code own-steps.md} promises. */
class HooksTest extends ToyJobs {
  private static final String DRAIN = "before_each_local=echo drain-$NODE >> events";
  private static final String ENABLE = "after_each_local=echo enable-$NODE >> events";

  @Test
  void theyEncloseTheHandOverAndTheHealthCheck() throws IOException {
    write("leader", "a");
    var log = " >> " + folder.resolve("events");
    assertEnds(upgrade(INSTALL, on("a", DRAIN, ENABLE, "before_each=echo $VERSION" + log, "after_each=echo up" + log)),
        0,
        "▸ a  before_each_local", "restored  a with `echo up");
    assertEquals("drain-a 2.0 hand-over stop-a start-a up enable-a", events());
  }

  @Test
  void theLastCheckComesAfterThem() throws IOException {
    assertEnds(upgrade(INSTALL, on("a", "before_each_local=rm c/running", ENABLE, "heal_timeout=3s")), FAILED,
        "a was not stopped");
    assertEquals("enable-a", events());
  }

  @Test
  void aBrokenServerStaysDrainedUntilItIsResumed() throws IOException {
    failToStart();
    Files.delete(folder.resolve("a/broken-2.0"));
    assertEnds(session.run("resume"), 0);
    assertEquals("drain-a stop-a start-a enable-a", events());
  }

  @Test
  @Thorough
  void anAbortRunsTheSecondPair() throws IOException {
    failToStart();
    assertEnds(session.run("abort"), 0);
    assertEquals("drain-a stop-a enable-a", events());
  }

  @Test
  @Thorough
  void aRollbackEnablesTheServerOnlyOnceItIsBack() throws IOException {
    failToStart();
    assertEnds(session.run("rollback", "--yes"), 0);
    assertEquals("drain-a stop-a drain-a start-a enable-a enable-a", events());
  }

  @Test
  @Thorough
  void aFailedFirstHookStopsNothingAndCanBeCorrected() throws IOException {
    var result = upgrade(INSTALL, on("a", DRAIN, ENABLE, "before_each=false"));
    assertEnds(result, FAILED);
    assertFalse(result.seen().contains("may be down"), result.seen());
    assertEquals("drain-a enable-a", events());
    assertEnds(session.run("resume", "--set", "before_each=true", "--accept-changes"), 0);
    assertEquals("drain-a enable-a drain-a stop-a start-a enable-a", events());
  }

  @Test
  @Thorough
  void aFailedSecondHookHoldsTheNextServerAndCanBeCorrected() throws IOException {
    assertEnds(upgrade(INSTALL, on("a,b", DRAIN, "after_each_local=false")), FAILED);
    assertEquals("drain-a stop-a start-a", events());
    assertEnds(session.run("resume", "--set", ENABLE, "--accept-changes"), 0);
    assertEquals("drain-a stop-a start-a enable-a drain-b stop-b start-b enable-b", events());
  }

  @Test
  @Thorough
  void aRollbackCorrectsTheWaitingHookToo() throws IOException {
    assertEnds(upgrade(INSTALL, on("a", "after_each_local=false")), FAILED);
    assertEnds(session.run("rollback", "--yes", "--set", ENABLE), 0);
    assertEquals("stop-a start-a stop-a start-a enable-a enable-a", events());
  }

  @Test
  @Thorough
  void aMistypedHookIsFoundBeforeAnyRuns() throws IOException {
    assertEnds(upgrade(INSTALL, on("a", DRAIN, "after_each_local=./lb enable", "after_each=echo 'up")), FAILED,
        "`after_each_local` runs ./lb, which is missing", "`after_each` is not a valid shell command", "[bad-command]");
    assertEquals("", events());
  }

  @Test
  @Thorough
  void onlyTheProgramOfALaterHookMayBeMissing() throws IOException {
    var install = INSTALL + "; cp /bin/true lb";
    var program = "DIR/a/lb";
    assertEnds(upgrade(install, accepting("bad-command", on("a", "before_each=" + program))), FAILED,
        "can't be accepted");
    assertEnds(upgrade(install, accepting("bad-command", on("a", "after_each=" + program))), 0);
    assertEquals("stop-a start-a", events());
  }

  @Test
  void theCheckOfAScopeThatIsNotEnteredConfirmsNoStartInItsBlock() throws IOException {
    write("own.upg",
        """
            playbook "Own"
            inventory { group db { nodes 3; home: path } }
            probe has(node: node { home: path }, name: string) -> bool { return (probe node in node.home accept [0, 1] "test -e ${name}").code == 0 }
            scope hooked(node: node { home: path }) {
              require has(node, "start")
              enter if node.name == "other" { say "in" }
              leave { say "out" }
            }
            foreach node in db {
              with hooked(node) {
                remote node in node.home on resume rerun "if [ -e fixed ]; then touch up; fi"
                require has(node, "up")
              }
            }
            """);
    assertEnds(run("own.upg", on("a")), FAILED);
    write("a/fixed", "");
    assertEnds(session.run("resume"), 0);
  }

  @Test
  void aPlanShowsThemAndRunsNone() throws IOException {
    assertEnds(session.run("plan", "restart.upg", "-i", "hosts.ini", "--set", DRAIN, "--set", ENABLE), 0,
        "echo drain-$NODE", "echo enable-$NODE");
    assertEquals("", events());
  }

  private void failToStart() throws IOException {
    write("a/broken-2.0", "");
    assertEnds(upgrade(INSTALL, on("a", DRAIN, ENABLE)), FAILED, "still set    a: hook ");
    assertEquals("drain-a stop-a", events());
  }
}
