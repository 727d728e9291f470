package dev.upg.tests.library;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Thorough;
import java.io.IOException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Somebody else changes a member: its next step follows from what is on the node. */
@Thorough
class ObservedMemberTest extends ToyJobs {
  private static final String FILES = "files=DIR/next=conf";

  @BeforeEach
  void writeFiles() throws IOException {
    shell("for node in a b c; do echo old > $node/conf; done; echo new > next");
  }

  @Test
  void aFileThatIsCorrectedOnTheNodeStays() throws IOException {
    write("a/broken-1.0", "");
    assertEnds(run("restart.upg", on("a", FILES)), FAILED);
    shell("rm a/broken-1.0; echo corrected > a/conf");
    assertEnds(session.run("resume"), 0);
    assertEquals("corrected", read("a/conf"));
  }

  @Test
  void aServerThatRewritesItsFileIsOnlyReported() throws IOException {
    shell("echo 'echo old > conf' >> a/start");
    assertEnds(run("restart.upg", on("a", FILES)), 0, "so the next start would use that");
    assertEquals("stop-a start-a", events());
  }

  @Test
  void aServerThatTheCommandStartsIsRestartedWithoutASecondCommand() throws IOException {
    assertEnds(run("restart.upg", on("a", "command=sh start; echo command >> ../events")), 0);
    assertEquals("stop-a start-a command stop-a start-a", events());
  }

  @Test
  void aRestartRefusesAReplacedProgramOfUnknownVersion() throws IOException {
    shell("rm b/toyd; cp /bin/sh b/toyd");
    assertEnds(run("restart.upg"), FAILED, "[other-installed-version]", "b/toyd has been replaced since its start");
    assertEquals("", events());
    assertEnds(session.run("resume", "--accept", "other-installed-version=the same build"), 0);
  }

  @Test
  void aServerThatIsDowngradedDuringItsHealthCheckGetsTheReleaseAgain() throws IOException {
    editModule("and running_version(node) == none)", "and _read(node, \"running\") == _read(node, \"ill-on\"))");
    write("a/ill-on", "2.0");
    assertEnds(upgrade(INSTALL, on("a", "heal_timeout=5s")), FAILED);
    kill("a");
    shell("cd a; rm ill-on; echo 1.0 > installed; sh start");
    assertEnds(session.run("resume"), FAILED, "it reports 1.0");
    assertEnds(session.run("resume"), FAILED, "upg resume --rerun");
    assertEnds(session.run("resume", "--rerun"), 0);
    assertEquals("2.0", read("a/running"));
  }

  @ParameterizedTest
  @CsvSource({"command=false, true", "command=false, false", "command=touch broken-2.0, true",
      "command=touch broken-2.0, false"})
  void aRollbackIsRefusedIfTheLogShowsAnotherStart(String failure, boolean isStarted) throws IOException {
    editModule("stop_command: \"sh stop\"", "stop_command: \"sh stop\", log: \"log\"");
    declareConversion();
    write("a/start", "echo starting >> log\n" + read("a/start"));
    assertEnds(upgrade(INSTALL, on("a", failure)), FAILED);
    if (isStarted) {
      shell("cd a; rm -f broken-2.0; sh start");
      kill("a");
      write("a/broken-2.0", "");
    }
    assertEnds(session.run("resume"), FAILED);
    assertEnds(session.run("resume"), FAILED);
    assertEnds(session.run("rollback", "--yes"), isStarted ? 2 : 0, isStarted ? "it converts the data" : "Succeeded");
  }

  @Test
  void aRestartLeavesAServerAloneThatWasUpgradedInItsTurn() throws IOException {
    declareConversion();
    assertEnds(run("restart.upg", on("a", "command=test -e fixed")), FAILED);
    shell("cd a; touch fixed; echo 2.0 > installed; sh start; echo 1.0 > installed");
    assertEnds(session.run("resume"), FAILED, "runs 2.0 now, but ran 1.0 before its turn");
    assertEquals("stop-a start-a", events());
  }

  @Test
  void aResumeStartsNoCorrectedVersionOnConvertedData() throws IOException {
    hangOnVersionThree();
    assertEnds(session.run("resume", "--set", "version=2.0", "--accept-changes", "--rerun"), FAILED,
        "3.0 may have opened its data");
    assertEquals("3.0", read("a/running"));
  }

  @Test
  void aRunFailsIfAServerThatWasUpToDateIsDowngraded() throws IOException {
    shell("echo 2.0 | tee a/installed > a/running");
    assertEnds(upgrade(INSTALL + "; echo 1.0 > ../a/running", on("a,c")), FAILED,
        "a runs 1.0, not 2.0");
  }

  @Test
  void aRollbackReturnsAFinishedServerThatHangsLater() throws IOException {
    assertEnds(upgrade(INSTALL + "; [ ! -e ../a/done ] || { : > ../a/running; exit 1; }; touch done", on("a,b")),
        FAILED);
    assertEnds(session.run("rollback", "--yes", "--set", "install_command=" + INSTALL), 0);
    assertEquals("1.0 1.0", read("a/running") + " " + read("b/running"));
  }

  @Test
  void aRestartStartsNoRestoredFilesOnConvertedData() throws IOException {
    hangOnVersionThree();
    assertEnds(session.run("abort"), 0);
    kill("a");
    write("a/installed", "1.0");
    assertEnds(run("restart.upg", on("a")), FAILED, "3.0 may have opened its data");
  }

  @ParameterizedTest
  @ValueSource(strings = {"before_each", "command"})
  void aServerThatBecomesTheLastOneAsksBeforeItsStart(String failure) throws IOException {
    declareConversion();
    declareLastStart();
    assertEnds(upgrade(INSTALL, on("a", failure + "=test -e DIR/fixed")), FAILED);
    shell("touch fixed; echo 2.0 | tee b/installed b/running c/installed > c/running");
    assertTrue(session.run("resume").seen().contains("--approve finalize"));
    assertFalse(events().contains("start-a"));
    assertEnds(session.run("resume", "--approve", "finalize"), 0);
  }

  @Test
  void nobodyIsAdvisedToStartAFinishedServerWithOlderFiles() throws IOException {
    declareConversion();
    var hook = "before_each=cd DIR; [ ! -e turn ] || { echo 1.0 > a/installed; rm a/running; sleep 1; }; touch turn";
    var result = upgrade(INSTALL, on("a,b", hook));
    assertEnds(result, FAILED, "don't start it yet", "Install 2.0 again");
    assertFalse(result.seen().contains("To start it"), result.seen());
  }

  @Test
  void aRollbackRefusesTheFilesWithWhichAServerWasDown() throws IOException {
    kill("a");
    assertEnds(run("restart.upg", on("a", FILES)), 0);
    assertEnds(session.run("rollback", "--yes"), 2, "[down-before-run]");
    assertEquals("start-a", events());
  }

  @Test
  void aRepeatedInstallationWithoutEffectStartsNoFormerVersion() throws IOException {
    declareConversion();
    write("a/fsync-next", "off");
    assertEnds(upgrade("[ ! -e fsync-next ] || { mv fsync-next fsync; " + INSTALL + "; }", on("a")), FAILED);
    write("a/installed", "1.0");
    assertEnds(session.run("resume", "--rerun"), FAILED, "2.0 may have opened its data");
    assertEquals("stop-a start-a stop-a", events());
  }

  @Test
  void aRestartDoesNotStopAServerThatWasUpgradedBeforeItsTurn() throws IOException {
    assertEnds(run("restart.upg", on("a,b", "command=echo 2.0 > ../b/running")), FAILED,
        "runs 2.0 now, which no server ran at the start");
    assertEquals("stop-a start-a", events());
  }

  @Test
  void aStartThatFailsDoesNotEraseAnEarlierOne() throws IOException {
    hangOnVersionThree();
    kill("a");
    write("a/broken-3.0", "");
    assertEnds(session.run("resume"), FAILED);
    assertEnds(session.run("rollback", "--yes"), 2, "it converts the data");
  }

  @Test
  void aServerThatDiesBeforeItsTurnMayBeStartedWithItsVersion() throws IOException {
    declareConversion();
    assertEnds(upgrade(INSTALL + "; rm ../c/running", on("a", "heal_timeout=5s")), FAILED);
    assertEnds(session.run("resume"), FAILED, "c: toyd is not running. To start it");
  }

  @Test
  void aLaterRunStartsAServerWithTheVersionThatAnEarlierOneHasSeen() throws IOException {
    declareConversion();
    assertEnds(upgrade(INSTALL, on("a")), 0);
    kill("c");
    assertEnds(run("restart.upg", on("c")), 0);
    assertEquals("1.0", read("c/running"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theLastServerAsksBeforeItsStartIfItIsDownWithTheNewFiles(boolean wasSeen) throws IOException {
    declareConversion();
    declareLastStart();
    if (wasSeen) {
      assertEnds(run("restart.upg", on("b")), 0);
    }
    kill("a");
    shell("echo 2.0 | tee a/installed b/installed b/running c/installed > c/running");
    assertTrue(upgrade(INSTALL).seen().contains("--approve finalize"));
    assertFalse(events().contains("start-a"));
    assertEnds(session.run("resume", "--approve", "finalize"), 0);
  }

  @Test
  void aRunFailsIfAResumeChangesTheVersionOfAFinishedServer() throws IOException {
    write("b/broken-2.0", "");
    assertEnds(upgrade(INSTALL, on("a,b")), FAILED);
    assertEnds(session.run("resume", "--set", "version=2.1", "--accept-changes", "--rerun"), FAILED,
        "a runs 2.0, not 2.1");
  }

  @Test
  void aServerThatRunsTheReleaseWithOlderFilesIsReported() throws IOException {
    declareConversion();
    write("a/running", "2.0");
    assertEnds(upgrade(INSTALL, on("a")), 0, "a: the installed files have another version than 2.0");
  }

  @Test
  void aServerThatKeepsLeadingIsStoppedOnlyIfThatIsAccepted() throws IOException {
    editModule("rm -f ../leader", "true");
    write("leader", "a");
    assertEnds(upgrade(INSTALL, on("a", "heal_timeout=2s")), FAILED, "[still-leader]");
    assertFalse(events().contains("stop-a"));
    assertEnds(session.run("resume", "--accept", "still-leader=an election is fine"), 0);
  }

  @Test
  void noRunBeginsIfAllServersShareDataWithOneThatIsGivenUp() throws IOException {
    editModule("[node.shard]", "[\"all\"]");
    assertEnds(upgrade(INSTALL, "--give-up", "b", "--reason", "its disk has failed"), FAILED, "[given-up]");
    assertEquals("", events());
  }

  @Test
  void aRollbackLeavesAServerAloneThatStartsDuringItsHook() throws IOException {
    declareConversion();
    write("a/broken-2.0", "");
    var hook = "before_each=cd DIR/a; [ ! -e cured ] || { rm broken-2.0; sh start; }";
    assertEnds(upgrade(INSTALL, on("a", hook)), FAILED);
    write("a/cured", "");
    assertEnds(session.run("rollback", "--yes"), FAILED, "it converts the data");
    assertEquals("2.0", read("a/running"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"command=test -e fixed", "command=test -e fixed || touch broken-2.0"})
  void aResumeChecksTheNextStartAgain(String failure) throws IOException {
    editModule(
        "return server(node).next_options(release, \"--wipe\").map(one -> server(node).unsafe_at_restart(one.name, one.source,",
        "return _read(node, \"flags\").words().map(one -> server(node).unsafe_at_restart(one, \"flags\",");
    assertEnds(upgrade(INSTALL, on("a", failure)), FAILED);
    shell("cd a; touch fixed; rm -f broken-2.0; echo --wipe > flags");
    assertEnds(session.run("resume"), FAILED, "a was not started", "[unsafe-at-restart]");
    assertEquals("stop-a", events());
    write("a/flags", "");
    assertEnds(session.run("resume"), 0);
  }

  @Test
  void aRestartStartsNoConvertingFilesThatTheOthersRun() throws IOException {
    declareConversion();
    assertEnds(upgrade(INSTALL, on("b,c")), 0);
    kill("a");
    write("a/installed", "2.0");
    assertEnds(run("restart.upg", on("a")), FAILED, "upg last saw it run 1.0", "Use upgrade.upg");
    assertFalse(events().contains("start-a"));
  }

  @Test
  void nobodyIsAdvisedToStartAServerWithAHazardBeforeItsTurn() throws IOException {
    editModule("action hand_over", """
        fun manual_start_problems() -> list<string> { return ["its disk is empty"] }
        action hand_over""");
    var result = run("restart.upg", on("a", "before_each=rm -f DIR/b/running; sleep 1", "heal_timeout=2s"));
    assertEnds(result, FAILED, "its disk is empty");
    assertFalse(result.seen().contains("is down: start it"), result.seen());
  }

  @Test
  void aStoppedServerGoesBeforeOneThatWaitsForItsQuorum() throws IOException {
    editModule("action hand_over",
        """
            probe is_down(node: Member) -> bool { return running_version(node) == none or node.name == "a" and _read(node, "../c/running") == "" }
            action hand_over""");
    kill("c");
    assertEnds(run("restart.upg", on("a,c")), 0);
    assertEquals("start-c stop-a start-a", events().replace("stop-c ", ""));
  }

  private void hangOnVersionThree() throws IOException {
    declareConversion();
    editModule("_read(node, \"running\").find(\".+\")", "_read(node, \"running\").find(\"^[12].+\")");
    assertEnds(run("upgrade.upg", on("a", "version=3.0", "install_command=" + INSTALL, "heal_timeout=5s")), FAILED);
  }

  private void declareLastStart() throws IOException {
    editModule("action hand_over", """
        fun no_return() -> service.NoReturn { return service.NoReturn(at: "last start", needs_approval: true) }
        action hand_over""");
  }

  private void declareConversion() throws IOException {
    editModule("action hand_over", """
        probe version_in(node: Member) -> version? { return _read(node, "installed").version() }
        fun irreversible(has_run: bool) -> string? { return if has_run then "it converts the data" else none }
        action hand_over""");
  }
}
