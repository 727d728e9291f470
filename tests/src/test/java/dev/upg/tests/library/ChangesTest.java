package dev.upg.tests.library;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.upg.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What {@code own-steps.md} promises of {@code files} and {@code command}, and of their way back. */
class ChangesTest extends ToyJobs {
  private static final String FILES = "files=DIR/next=conf/toy.conf";
  private static final String COMMAND = "command=echo migrate-$(cat installed)-$(cat conf/toy.conf) >> ../events";
  private static final String UNDO = "undo_command=echo undo-$(cat installed)-$(cat conf/toy.conf) >> ../events";

  @BeforeEach
  void writeFiles() throws IOException {
    shell("for node in a b c; do mkdir $node/conf; echo old > $node/conf/toy.conf; done; echo new > next");
  }

  @Test
  void theyFollowAnArchiveThatBringsTheSameFileAndAreUndoneWithIt() throws IOException {
    shell("""
        chmod 600 a/conf/toy.conf
        mkdir -p toy/conf; echo 2.0 > toy/installed; echo shipped > toy/conf/toy.conf; tar -czf toy.tgz toy
        """);
    assertEnds(run("upgrade.upg",
        on("a", "version=2.0", "archive=DIR/toy.tgz", FILES + ",DIR/next=conf/libadded.so", COMMAND, UNDO)), 0);
    shell("test $(stat -c %a a/conf/toy.conf) = 600");
    assertEnds(session.run("rollback", "--yes"), 0, "what `files` has replaced");
    assertEquals("stop-a migrate-2.0-new start-a stop-a undo-1.0-old start-a", events());
    assertFalse(Files.exists(folder.resolve("a/conf/libadded.so")));
  }

  @Test
  void aRestartWithABadFileIsRolledBack() throws IOException {
    write("b/start", "grep -q old conf/toy.conf || exit 1\n" + read("b/start"));
    assertEnds(run("restart.upg", on("a,b,c", FILES, COMMAND)), FAILED, "returns b, a to the files before the run");
    write("events", "");
    assertEnds(session.run("rollback", "--yes"), 0, "not undone");
    assertEquals("start-b stop-a start-a", events());
    assertEquals("old old", read("a/conf/toy.conf") + " " + read("b/conf/toy.conf"));
  }

  @Test
  @Thorough
  void aPlainRestartOffersNoRollback() throws IOException {
    write("a/broken-1.0", "");
    var result = run("restart.upg");
    assertFalse(result.seen().contains("upg rollback"), result.seen());
    assertEnds(session.run("rollback", "--yes"), 2, "only a run with `files` or `undo_command`");
  }

  @Test
  @Thorough
  void aFileThatAResumeAddsIsRolledBackAndReachesNoEarlierServer() throws IOException {
    write("b/broken-1.0", "");
    assertEnds(run("restart.upg"), FAILED);
    Files.delete(folder.resolve("b/broken-1.0"));
    assertEnds(session.run("resume", "--set", FILES.replace("DIR", folder.toString()), "--accept-changes"), 0);
    assertEquals("new", read("c/conf/toy.conf"));
    assertEnds(session.run("rollback", "--yes"), 0);
    assertEquals("old old", read("a/conf/toy.conf") + " " + read("c/conf/toy.conf"));
  }

  @Test
  @Thorough
  void eachRunHasItsOwnCopyAndALaterEditIsKept() throws IOException {
    assertEnds(run("restart.upg", on("a", FILES)), 0);
    write("a/conf/toy.conf", "second");
    assertEnds(run("restart.upg", on("a", FILES)), 0);
    write("a/conf/toy.conf", "edited");
    var result = session.run("rollback", "--yes");
    assertEnds(result, 0);
    assertEquals("second", read("a/conf/toy.conf"));
    assertEquals("edited", read(pathAfter("that version is", result.seen())));
  }

  @Test
  @Thorough
  void aCommandThatNeverRanIsNotUndone() throws IOException {
    assertEnds(upgrade(INSTALL + "; test $VERSION = 1.0", on("a", FILES, COMMAND, UNDO)), FAILED);
    assertEnds(session.run("rollback", "--yes"), 0, "`undo_command` is skipped");
    assertEquals("stop-a start-a", events());
  }

  @Test
  @Thorough
  void aServerThatCameBackOnItsOldVersionGetsItsOldFilesToo() throws IOException {
    assertEnds(upgrade("true", on("a", FILES)), FAILED);
    assertEnds(session.run("rollback", "--yes"), 0);
    assertEquals("old", read("a/conf/toy.conf"));
  }

  @Test
  @Thorough
  void aSettingThatStoppedTheRunDoesNotStopItsRollback() throws IOException {
    assertEnds(upgrade(INSTALL, on("a", "files=DIR/next=fsync")), FAILED, "fsync was on, is new");
    assertEnds(session.run("rollback", "--yes"), 0, "fsync was new, is on");
  }

  @Test
  @Thorough
  void aRollbackRefusesAnUnsafeFileAndAMissingCopy() throws IOException {
    write("next", read("a/start"));
    write("a/start", ": --wipe\n" + read("a/start"));
    var copy = pathAfter("the old file is", run("restart.upg", on("a", "files=DIR/next=start")).seen());
    assertEnds(session.run("rollback", "--yes"), 2, "[unsafe-at-restart]");
    Files.delete(folder.resolve(copy));
    assertEnds(session.run("rollback", "--yes"), 2, "[missing-copy]");
    assertEquals("stop-a start-a", events());
    assertEnds(session.run("rollback", "--yes", "--accept", "missing-copy=restored by hand"), 0);
    assertEquals("stop-a start-a stop-a start-a", events());
  }

  @Test
  @Thorough
  void aMissingDirectoryIsCreatedOnlyIfThatIsAccepted() throws IOException {
    var options = on("a", "files=DIR/next=conf.d/toy.conf");
    assertEnds(run("restart.upg", options), FAILED, "[bad-target]");
    assertEnds(run("restart.upg", accepting("bad-target", options)), 0);
    assertEquals("new", read("a/conf.d/toy.conf"));
  }

  @Test
  @Thorough
  void aFileThatIsCorrectedForAResumeIsStillRolledBackToTheFirst() throws IOException {
    write("a/start", "if grep -q new conf/toy.conf; then exit 1; fi\n" + read("a/start"));
    assertEnds(upgrade(INSTALL, on("a", FILES)), FAILED);
    write("next", "corrected");
    assertEnds(session.run("resume", "--rerun", "--accept-changes"), 0);
    assertEquals("corrected", read("a/conf/toy.conf"));
    assertEnds(session.run("rollback", "--yes"), 0);
    assertEquals("old", read("a/conf/toy.conf"));
  }

  @Test
  @Thorough
  void aServerThatIsNotDueIsNamed() throws IOException {
    shell("echo 2.0 | tee b/installed > b/running");
    assertEnds(upgrade(INSTALL, on("a,b", FILES)), 0, "`files` on b: already on this version");
    assertEquals("new old", read("a/conf/toy.conf") + " " + read("b/conf/toy.conf"));
  }

  @Test
  @Thorough
  void aModuleWithItsOwnInstallationGetsThemToo() throws IOException {
    editModule("action hand_over", """
        action install_release(node: Member, rollout: service.Rollout) {
          remote node in node.home timeout 1m "echo ${rollout.release.version} > installed"
        }
        action hand_over""");
    assertEnds(upgrade("false", on("a", FILES, COMMAND, UNDO)), 0);
    assertEnds(session.run("rollback", "--yes"), 0);
    assertEquals("stop-a migrate-2.0-new start-a stop-a undo-1.0-old start-a", events());
  }

  @Test
  @Thorough
  void aReturnToAVersionKeepsTheFilesOfALaterRestart() throws IOException {
    assertEnds(run("upgrade.upg", on("a", "version=2.0", "install_command_local=echo $VERSION > $NODE/installed")), 0);
    assertEnds(run("restart.upg", on("a", FILES)), 0);
    assertEnds(session.run("rollback", "--to", "1.0", "--yes", "--accept-changes"), 0);
    assertEquals("1.0 new", read("a/running") + " " + read("a/conf/toy.conf"));
  }

  private static String pathAfter(String words, String output) {
    return Pattern.compile(words + "\\s+(\\S+)").matcher(output).results().findFirst()
        .orElseThrow(() -> new AssertionError(output)).group(1);
  }
}
