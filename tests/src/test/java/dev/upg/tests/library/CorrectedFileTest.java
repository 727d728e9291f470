package dev.upg.tests.library;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.upg.Gate;
import dev.upg.cli.Session;
import dev.upg.cli.terminal.Exit;
import java.io.IOException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A server refuses one of {@code files}, and the operator corrects it on this machine. */
class CorrectedFileTest extends ToyJobs {
  private Session.Result failed;

  /** {@code a} takes the file, and {@code b} doesn't. */
  @BeforeEach
  void shipATypo() throws IOException {
    shell("for node in a b c; do echo old > $node/toy.conf; done");
    write("next", "first\ntypo\n");
    write("b/start", "if grep -q typo toy.conf; then echo 'FATAL: toy.conf, line 2'; exit 1; fi\n" + read("b/start"));
    failed = run("restart.upg", on("a,b,c", "files=DIR/next=toy.conf"));
    write("events", "");
    write("next", "corrected");
  }

  @Test
  void oneEnterRepairsTheServerAndLeavesTheFinishedOne() throws IOException {
    assertEnds(failed, FAILED, "Check line 2 of " + folder.resolve("next"), "upg resume --accept-changes");
    var resumed = session.answering("").run("resume");
    assertEnds(resumed, 0, "Finished, and not restarted: a.", "beginning with b? [Y/n]");
    assertOnlyUnfinishedServersAreCorrected(resumed);
  }

  @Test
  @Gate
  void withoutATerminalTheAdviceIsEnough() throws IOException {
    assertEnds(session.run("resume"), Exit.REFUSED, " --accept-changes`");
    var resumed = session.run("resume", "--accept-changes");
    assertEnds(resumed, 0, "Finished with the former content, and not restarted: a");
    assertOnlyUnfinishedServersAreCorrected(resumed);
  }

  @Test
  @Gate
  void theEndOfTheInputIsNoAnswer() throws IOException {
    assertEnds(session.answering().run("resume"), Exit.REFUSED);
    assertEquals("", events());
  }

  @Test
  @Gate
  void aFinishedServerGetsItOnRequestAndAfterTheRepair() throws IOException {
    assertEnds(session.run("resume", "--accept-changes", "--edited", "rerun"), 0);
    assertEquals("corrected", read("a/toy.conf"));
    assertEquals("start-b stop-a start-a stop-c start-c", events());
  }

  @Test
  @Gate
  void aSecondTypoCanBeCorrectedToo() throws IOException {
    write("next", "typo");
    var again = session.run("resume", "--accept-changes");
    assertEnds(again, FAILED, "This run has installed " + folder.resolve("next"));
    assertFalse(again.seen().contains("Check line"), again.seen());
    write("next", "corrected");
    var resumed = session.run("resume", "--accept-changes");
    assertEnds(resumed, 0);
    assertOnlyUnfinishedServersAreCorrected(resumed);
  }

  @Test
  @Gate
  void theQuestionStaysOneAfterAResumeWithoutTheCorrection() throws IOException {
    write("next", "first\ntypo\n");
    var unchanged = session.run("resume");
    assertEnds(unchanged, FAILED, "Check line 2 of ");
    assertFalse(unchanged.seen().contains("Repeating: re"), unchanged.seen());
    write("next", "corrected");
    var resumed = session.answering("").run("resume");
    assertEnds(resumed, 0);
    assertOnlyUnfinishedServersAreCorrected(resumed);
  }

  private void assertOnlyUnfinishedServersAreCorrected(Session.Result resumed) throws IOException {
    assertEquals("start-b stop-c start-c", events());
    assertEquals("first\ntypo corrected corrected",
        read("a/toy.conf") + " " + read("b/toy.conf") + " " + read("c/toy.conf"));
    assertEquals(1, resumed.seen().lines().filter(line -> line.contains("what completed on a before")).count(),
        resumed.seen());
    assertFalse(resumed.seen().contains("Repeating: re"), resumed.seen());
  }
}
