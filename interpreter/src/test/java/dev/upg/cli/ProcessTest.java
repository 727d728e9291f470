package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Sample;
import dev.upg.Sampled;
import dev.upg.Thorough;
import dev.upg.cli.commands.BugReport;
import dev.upg.cli.terminal.Exit;
import dev.upg.cli.terminal.StopSignals;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What only a process of its own shows: signals, the exit status, and which classes are loaded. */
@Execution(ExecutionMode.CONCURRENT)
class ProcessTest {
  private static final Map<String, String> REASONS = Map.of("INT", "Ctrl-C", "TERM", "SIGTERM", "HUP",
      "the terminal was closed");

  @TempDir
  private Path folder;

  static List<String> signals() {
    return Sample.of(1, List.of("INT", "TERM", "HUP"));
  }

  @Sampled
  @ParameterizedTest
  @MethodSource("signals")
  void aSignalFinishesTheStatementPutsBackAndExitsWithThree(String signal) throws Exception {
    playbook(finishOnGo());
    String seen;
    try (var process = Child.start(folder, "run", "a.upg", "-i", "hosts.ini", "-vv")) {
      process.readUntil("begun").signal(signal).readUntil("stopping (" + REASONS.get(signal) + ")");
      Files.createFile(folder.resolve("go"));
      assertEquals(Exit.STOPPED, process.end(), process.seen());
      seen = process.seen();
    }
    assertTrue(seen.contains("│ here  finished"), seen);
    assertTrue(seen.contains("restored quiet(here)"), seen);
    assertFalse(seen.contains("second"), seen);
    assertTrue(Files.exists(folder.resolve("put-back")));
  }

  @Test
  void theSecondSignalEndsTheCommandAndStillPutsBack() throws Exception {
    playbook("sleep 600; echo finished");
    try (var process = Child.start(folder, "run", "a.upg", "-i", "hosts.ini", "-vv")) {
      process.readUntil("begun").signal("INT").readUntil("stopping (Ctrl-C)");
      // The child has its own clock, and would take an earlier signal for a duplicate.
      Thread.sleep(StopSignals.DUPLICATE.multipliedBy(2));
      process.signal("INT");
      assertEquals(Exit.STOPPED, process.end(), process.seen());
      assertFalse(process.seen().contains("│ here  finished"), process.seen());
      assertTrue(Files.exists(folder.resolve("put-back")), process.seen());
    }
  }

  @Test
  void aStoppedPlanDoesNotSayThatTheRunWouldFail() throws Exception {
    playbook("true");
    var started = folder.resolve("started");
    assertEquals(0, new ProcessBuilder("mkfifo", started.toString()).start().waitFor());
    Files.writeString(folder.resolve("slow.upg"), """
        playbook "slow"
        inventory { group web { nodes 1.. } }
        foreach number in (probe web[0] "echo > %s; seq 3000").lines {
          say (probe web[0] "sleep 0.2; echo ${number}").stdout
        }
        """.formatted(started));
    try (var process = Child.start(folder, "plan", "slow.upg", "-i", "hosts.ini")) {
      assertEquals("\n", Files.readString(started));
      process.signal("TERM").end();
      assertTrue(process.seen().contains("The plan is incomplete. Nothing was changed."), process.seen());
      assertFalse(process.seen().contains("would fail"), process.seen());
    }
  }

  /** The command prints far more than a pipe holds. */
  @Thorough
  @ParameterizedTest
  @ValueSource(strings = {"-vv", "--format=json"})
  void outputThatNobodyReadsDoesNotPreventRestoring(String option) throws Exception {
    playbook("seq -f %070g 3000; touch " + folder + "/printed");
    try (var process = Child.start(folder, "run", "a.upg", "-i", "hosts.ini", option)) {
      while (!Files.exists(folder.resolve("printed"))) {
        Thread.sleep(20);
      }
      assertEquals(Exit.STOPPED, process.signal("TERM").endUnread());
      assertTrue(Files.exists(folder.resolve("put-back")));
    }
  }

  /** The kernel, the shell and systemd each tell of a terminal that is closed: together they are one wish. */
  @Thorough
  @Test
  void aTerminalThatClosesTwiceIsOneStop() throws Exception {
    playbook(finishOnGo());
    try (var process = Child.start(folder, "run", "a.upg", "-i", "hosts.ini", "-vv")) {
      process.readUntil("begun").signal("HUP").readUntil("stopping (the terminal was closed)").signal("HUP");
      Files.createFile(folder.resolve("go"));
      assertEquals(Exit.STOPPED, process.end(), process.seen());
      assertTrue(process.seen().contains("│ here  finished"), process.seen());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"version", "lint a.upg"})
  void aShortCommandLoadsNeitherSshNorYamlNorPractice(String command) throws Exception {
    playbook("true");
    var classes = folder.resolve("classes.txt");
    try (var process = Child.start(folder, ("-Xlog:class+load:file=" + classes + " " + command).split(" "))) {
      assertEquals(Exit.FINE, process.end(), process.seen());
    }
    try (var lines = Files.lines(classes)) {
      assertEquals(List.of(), lines.filter(line -> line.matches(
          ".*\\s(net\\.schmizz|org\\.apache\\.sshd|org\\.yaml|tools\\.jackson|org\\.slf4j|dev\\.upg\\.(practice|ssh|view\\.TextView))\\..*"))
          .toList());
    }
  }

  @Test
  void aBugIsReportedWithoutATrace() throws IOException {
    var result = new StringWriter();
    int code = BugReport.tell(new IllegalStateException("no such state\nmore"),
        new Session(folder).environment(new PrintWriter(result), new PrintWriter(result)));
    assertEquals(Exit.BUG, code);
    assertTrue(result.toString()
        .startsWith("upg: This is a bug in upg, not in your playbook: IllegalStateException: no such state\n"));
    assertFalse(result.toString().contains("\tat "));
    var file = Path.of(result.toString().replaceAll("(?s).*Details are in (\\S+)\\. Please.*", "$1"));
    assertTrue(Files.readString(file).contains("aBugIsReportedWithoutATrace"));
    Files.delete(file);
  }

  /** The final sleep leaves time for a signal that wrongly kills the command to show. */
  private String finishOnGo() {
    return "while test -d %1$s -a ! -e %1$s/go; do sleep 0.1; done; sleep 1; echo finished".formatted(folder);
  }

  private void playbook(String command) throws IOException {
    Files.writeString(folder.resolve("hosts.ini"), "[web]\nhere ansible_connection=local\n");
    Files.writeString(folder.resolve("a.upg"), """
        playbook "Stop me"

        inventory { group web { nodes 1.. } }

        scope quiet(server: node) {
          enter { remote server timeout 1m "echo quiet" }
          leave { remote server timeout 1m "touch %s/put-back" }
        }

        foreach here in web {
          with quiet(here) {
            remote here timeout 20m "echo begun; %s"
            say "second"
          }
        }
        """.formatted(folder, command));
  }
}
