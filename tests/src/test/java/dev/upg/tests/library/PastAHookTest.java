package dev.upg.tests.library;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Gate;
import dev.upg.cli.Session;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands that the screen offers after a hook has failed. Each test types them as they are printed. */
class PastAHookTest extends ToyJobs {
  private static final Pattern COMMAND = Pattern.compile("(?m)^[a-z]+ +upg ((?:\\S+ )*\\S+)");
  private static final String NEEDS_SERVER = "test -e DIR/$NODE/running && echo hook-$NODE >> DIR/events";
  private static final String ENABLE = "after_each_local=echo enable-$NODE >> DIR/events";

  @Test
  void aRollbackContinuesPastAHookOnlyForTheServerThatIsDown() throws IOException {
    failOnB("before_each=" + NEEDS_SERVER, ENABLE);
    assertEnds(session.run("rollback", "--yes"), 0, "`before_each` for b, which was down");
    assertEquals("start-b enable-b hook-a stop-a start-a enable-a enable-b", events());
  }

  @Test
  @Gate
  void aHookThatFailsAgainInARollbackIsSetOnceAndGetsNoTick() throws IOException {
    failOnB("before_each_local=test ! -e DIR/dead", "after_each_local=test ! -e DIR/dead");
    shell("touch dead");
    var failed = session.run("rollback", "--yes", "-v");
    assertEnds(failed, FAILED, "although that has failed", "ignored      the failure of `before_each_local` for b");
    var stillSet = failed.seen().substring(failed.seen().indexOf("still set"));
    assertEquals(1, stillSet.lines().filter(line -> line.contains("b: hook `")).count(), stillSet);
    assertFalse(stillSet.contains("may not have been set"), stillSet);
  }

  @Test
  @Gate
  void thePromptNamesAHookThatWasNotRestoredByItsCommand() throws IOException {
    session = session.answering("stop");
    var failed = upgrade(INSTALL, on("a", "before_each_local=false", "after_each_local=false"));
    assertEnds(failed, FAILED, "NOT restored: hook `false`");
  }

  @Test
  @Gate
  void aRollbackSaysHowToStartAServerThatItLeavesOut() throws IOException {
    failOnB();
    kill("c");
    assertEnds(session.run("rollback", "--yes"), FAILED, "c: toyd is not running. To start it, run there");
  }

  @Test
  @Gate
  void aSkippedHookOfSeveralLinesIsNotJoinedIntoOneCommand() throws IOException {
    var skipped = upgrade(INSTALL, on("a", "after_each=echo one\necho two", "skip_hooks=after_each:a"));
    assertEnds(skipped, 0, "Run its `after_each` on it, with NODE=a HOST=");
    assertFalse(skipped.seen().contains("echo one"), skipped.seen());
  }

  @Test
  @Gate
  void aRollbackStopsAtAFailingHookOfAServerThatRunsAgain() throws IOException {
    failOnB("before_each_local=test ! -e DIR/dead-$NODE");
    shell("touch dead-b; rm b/broken-2.0; cd b; sh start");
    write("events", "");
    var refused = session.run("rollback", "--yes");
    assertTrue(containing("skip_hooks", refused).contains("before_each_local:b"), refused::seen);
    assertTrue(!events().contains("stop-b"), events());
  }

  @Test
  @Gate
  void aRollbackSkipsAHookWhoseProgramIsGone() throws IOException {
    shell("cp /bin/true tool");
    failOnB("before_each=DIR/tool");
    shell("rm tool");
    var refused = session.run("rollback", "--yes");
    assertEnds(type(containing("skip_hooks", refused), ""), FAILED, "no hook was run for a");
    assertEquals("start-b", events());
  }

  @Test
  @Gate
  void aRepairSkipsAHookForTheServerThatWasDown() throws IOException {
    kill("b");
    var failed = run("restart.upg", on("a,b", "before_each=" + NEEDS_SERVER));
    assertEnds(type(containing("skip_hooks", failed), ""), 0);
    assertEquals("start-b hook-a stop-a start-a", events());
  }

  @ParameterizedTest
  @ValueSource(strings = {"after_each", "after_each_local"})
  @Gate
  void anAbortSkipsAHookThatNeedsTheServer(String hook) throws IOException {
    failOnB(hook + "=" + NEEDS_SERVER);
    var skip = containing("skip_hooks", session.run("abort"));
    assertEquals("abort --set 'skip_hooks=" + hook + ":b' --accept-changes", skip);
    var aborted = type(skip, "");
    assertEnds(aborted, 0, "skipped `" + hook + "` for b");
    assertFalse(aborted.seen().lines().anyMatch(line -> line.contains("hook-$NODE") && !line.startsWith("to do ")),
        aborted.seen());
    assertEnds(aborted, 0, "to do        b may still be out of service. Run its `" + hook + "`",
        "(set -e; export NODE=b HOST=",
        "hook-$NODE");
  }

  @ParameterizedTest
  @ValueSource(strings = {"before_each=false", "before_each_local=./lbb", "after_each=echo 'up",
      "after_each_local=false"})
  @Gate
  void theFirstAdviceIsToCorrectAMistypedHook(String setting) throws IOException {
    var failed = upgrade(INSTALL, on("a,b", setting));
    var first = commands(failed).getFirst();
    assertEquals("resume --set '" + setting.substring(0, setting.indexOf('=')) + "=COMMAND' --accept-changes", first);
    assertTrue(commands(session.run("show")).getFirst().endsWith(first.substring("resume".length())));
    assertEnds(type(first, "true"), 0);
    assertEquals("stop-a start-a stop-b start-b", events());
  }

  @ParameterizedTest
  @ValueSource(strings = {"abort", "rollback"})
  @Gate
  void theOtherCommandsCarryTheCorrection(String command) throws IOException {
    var failed = upgrade(INSTALL, on("a", "after_each_local=false"));
    assertEnds(type(containing(command, failed) + " --yes", "true"), 0);
  }

  @Test
  @Gate
  void aRollbackThatFailsOnTheWaitingHookOffersItsCorrection() throws IOException {
    failOnB("after_each_local=test $VERSION = 1.0 || test $NODE = a");
    var failed = session.run("rollback", "--yes");
    assertEnds(failed, FAILED);
    assertEnds(type(commands(failed).getFirst(), "true"), 0);
  }

  @Test
  @Gate
  void aSkipDoesNotOutlastItsRun() throws IOException {
    assertEnds(upgrade(INSTALL, on("a", "before_each=" + NEEDS_SERVER, "skip_hooks=before_each:a")), 0);
    assertEnds(session.run("rollback", "--yes"), 0);
    assertEquals("stop-a start-a hook-a stop-a start-a", events());
  }

  /** Upgrades {@code a}, and leaves {@code b} down. */
  private void failOnB(String... hooks) throws IOException {
    write("b/broken-2.0", "");
    assertEnds(upgrade(INSTALL, on("a,b", hooks)), FAILED);
    write("events", "");
  }

  private static List<String> commands(Session.Result result) {
    var commands = COMMAND.matcher(result.seen()).results().map(match -> match.group(1)).toList();
    assertFalse(commands.isEmpty(), result.seen());
    return commands;
  }

  private static String containing(String word, Session.Result result) {
    return commands(result).stream().filter(command -> command.contains(word)).findFirst()
        .orElseThrow(() -> new AssertionError(result.seen()));
  }

  private Session.Result type(String command, String hook) {
    return session.run(command.replace("'", "").replace("COMMAND", hook).split(" "));
  }
}
