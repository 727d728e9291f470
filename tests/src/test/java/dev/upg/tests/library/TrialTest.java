package dev.upg.tests.library;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.upg.Gate;
import dev.upg.Thorough;
import dev.upg.cli.Session;
import dev.upg.clusters.script.ScriptFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The new program is tried on every node before the first stop. It is the script {@code bin/tool}. */
class TrialTest extends ToyServers {
  @BeforeEach
  void declareTheCheck() throws IOException {
    editModule("action hand_over",
        """
            probe check_program(trial: service.Trial) -> list<report.Finding> {
              let failed = trial.check_start(["tool", "--version"])
              return if failed.is_empty() then trial.check_configuration(["tool", "--check", trial.staged("fsync")], "unknown") else failed
            }

            action hand_over""");
    for (var node : List.of("a", "b", "c")) {
      tool(node, "[ $1 = --version ] || ! grep unknown $2");
    }
  }

  @Gate
  @Test
  void aFaultOnTheLastNodeStopsNoServerAndAResumeTriesAgain() throws IOException {
    Files.createFile(folder.resolve("c/old-cpu"));
    var result = install("[ ! -e old-cpu ] || { ulimit -c 0; kill -ILL $$; }");
    assertEnds(result, FAILED, "c: tool for 2.0 doesn't run", "exit status 132", "[program-fails]");
    assertEquals("", events());
    Files.delete(folder.resolve("c/old-cpu"));
    assertEnds(session.run("resume", "--approve", "finalize"), 0);
  }

  @Thorough
  @Test
  void aCorrectedArchiveIsTriedOnAllNodesAgain() throws IOException {
    assertEnds(install("case $1$PWD in --check*/b) echo unknown setting; exit 1; esac"), FAILED,
        "b: tool for 2.0 rejects its configuration: unknown setting");
    Files.move(archive("case $PWD in */a) exit 9; esac"), folder.resolve("other.tgz"));
    assertEnds(session.run("resume", "--set", "archive=" + folder.resolve("other.tgz"), "--accept-changes"), FAILED,
        "a: tool for 2.0 doesn't run: exit status 9");
    assertEquals("", events());
    assertEnds(session.run("resume", "--accept", "program-fails=it does", "--approve", "finalize"), 0);
  }

  @Thorough
  @Test
  void anArchiveThatIsCorrectedAfterAStopIsTriedInEachLaterTurn() throws IOException {
    Files.createFile(folder.resolve("b/broken-2.0"));
    assertEnds(install("true"), FAILED, "toyd on b didn't start");
    Files.delete(folder.resolve("b/broken-2.0"));
    Files.move(archive("case $PWD in */c) exit 9; esac"), folder.resolve("other.tgz"));
    assertEnds(session.run("resume", "--set", "archive=" + folder.resolve("other.tgz"), "--accept-changes"), FAILED,
        "c: tool for 2.0 doesn't run");
    assertFalse(events().contains("stop-c"), events());
  }

  @Thorough
  @Test
  void aServerThatIsDownIsRepairedFirst() throws IOException {
    kill("c");
    assertEnds(install("exit 1"), FAILED, "b: tool for 2.0 doesn't run");
    assertEquals("( start-c )", events());
  }

  @Thorough
  @Test
  void aProgramThatNeedsItsStartCommandIsNotRefused() throws IOException {
    tool("b", "exit 127");
    assertEnds(install("exit 127", "--limit", "b"), 0, "can't try tool for 2.0 on b");
    assertFalse(Files.exists(folder.resolve("a/.packages")));
  }

  @Thorough
  @Test
  void aRestartChecksTheFileThatItWillInstall() throws IOException {
    Files.writeString(folder.resolve("restart.upg"), Files.readString(folder.resolve("upgrade.upg"))
        .replace("service.Upgrade", "service.Restart").replace("for_upgrade", "for_restart"));
    var file = Files.writeString(folder.resolve("new"), "unknown\n");
    assertEnds(run("restart.upg", "--set", "files=" + file + "=fsync"), FAILED, "a: tool rejects its configuration");
    assertEquals("", events());
    assertEquals("on\n", Files.readString(folder.resolve("a/fsync")));
  }

  @Gate
  @Test
  void aPlanStagesNothingAndListsTheUploadOnce() throws IOException {
    var plan = session.run("plan", "upgrade.upg", "-i", "hosts.ini", "--set", "version=2.0", "--set",
        "archive=" + archive("exit 1"));
    assertEnds(plan, 0, "try the program");
    assertEquals(1, plan.seen().lines().filter(line -> line.contains("send 2.0.tgz")).count(), plan.seen());
    assertFalse(Files.exists(folder.resolve("a/.packages")));
  }

  private void tool(String directory, String script) throws IOException {
    ScriptFiles.run("sh", "-ec", "mkdir -p \"$0\"; cd \"$0\"; printf '#!/bin/sh\\n%s\\n' \"$1\" > tool; chmod +x tool",
        folder.resolve(directory).resolve("bin").toString(), script);
  }

  private Path archive(String script) throws IOException {
    tool("2.0", script);
    ScriptFiles.run("sh", "-ec", "cd \"$0\"; echo 2.0 > 2.0/installed; tar czf 2.0.tgz 2.0", folder.toString());
    return folder.resolve("2.0.tgz");
  }

  private Session.Result install(String script, String... options) throws IOException {
    return run("upgrade.upg", Stream.concat(Stream.of("--set", "version=2.0", "--set", "archive=" + archive(script)),
        Stream.of(options)).toArray(String[]::new));
  }
}
