package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A plan and an unfinished run of 0.3.0, whose lambda binds a name twice. Never edit these files: they contain checksums. */
final class ReleasedRunTest extends CommandsInFolder {
  private static final Path STORED = Path.of("src/test/resources/run-0.3.0");

  @BeforeEach
  void copyProject() throws IOException {
    copy(folder, "upgrade.upg", "rollback.upg", "kv.upg", "hosts.ini", "upgrade.upgplan");
  }

  @Test
  void aNewRunIsRefused() {
    assertEnds(run("run", "upgrade.upg", "-i", "hosts.ini"), 2, "UPG2006", "`a` is already declared");
  }

  @Test
  void theRunResumesWithoutRepeatingItsRemark() throws IOException {
    copyRun();
    var resumed = run("resume", "--yes");
    assertEnds(resumed, 0, "picked 2");
    assertEquals(1, resumed.seen().lines().filter(line -> line.contains("check the clients")).count());
  }

  @Test
  void theRunResumesAfterACorrection() throws IOException {
    copyRun();
    write("upgrade.upg", Files.readString(folder.resolve("upgrade.upg")).replace("(a, a)", "(a, b)"));
    assertEnds(run("resume", "--yes", "--accept-changes"), 0, "picked 1");
  }

  @Test
  void theRunIsRolledBackWithWhatItRecorded() throws IOException {
    copyRun();
    assertEnds(run("rollback", "--yes"), 0, "config [a_1_b_2]");
  }

  @Test
  void thePlanRunsAndItsRollbackGetsTheFirstValueWithItsTabsAndNewlines() {
    assertEnds(run("run", "upgrade.upgplan", "--yes"), 0, "picked 2");
    assertEnds(run("rollback", "--yes"), 0, "config [aTAB1LFb__2]");
  }

  private void copyRun() throws IOException {
    copy(folder.resolve(".upg/runs/20270102-022749-7951"), "journal", "sources.json");
  }

  private static void copy(Path to, String... names) throws IOException {
    for (var name : names) {
      Files.copy(STORED.resolve(name), Files.createDirectories(to).resolve(name));
    }
  }
}
