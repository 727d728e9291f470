package dev.upg.transport.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.transport.host.Command;
import dev.upg.transport.host.HostFailure;
import dev.upg.transport.host.JobAnswer;
import dev.upg.transport.host.NodeScript;
import dev.upg.transport.host.OutputListener;
import dev.upg.transport.host.ShellQuote;
import dev.upg.transport.host.SudoLogin;
import java.io.ByteArrayInputStream;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class NodeScriptTest {
  private static final Duration LONG = Duration.ofMinutes(5);

  @TempDir
  Path home;

  @Test
  void shellcheckFindsNothing() throws Exception {
    var words = new ArrayList<>(List.of(ProcessMachine.installed("shellcheck").toString(), "--shell=sh",
        "--severity=warning", "--external-sources", "--check-sourced"));
    Stream.of(NodeScript.values()).map(NodeScript::file).forEach(words::add);
    assertSucceeds(new ProcessBuilder(words).directory(new File("src/main/resources/node")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"dash", "bash", "busybox", "ksh"})
  void compactedScriptsParse(String shell) throws Exception {
    var sh = Files.createSymbolicLink(home.resolve("sh"), ProcessMachine.installed(shell));
    for (var script : NodeScript.values()) {
      // On one line, a comment would hide the rest of the script.
      assertFalse(script.text().contains(" #"), script.file());
      assertSucceeds(new ProcessBuilder(sh.toString(), "-n", "-c", script.text()));
    }
    Files.delete(sh);
  }

  @Test
  void startingAndAttachingAJobReportTheBootId() throws Exception {
    var heard = new ArrayList<String>();
    var listener = new OutputListener() {
      @Override
      public void line(OutputListener.Stream stream, String line) {}

      @Override
      public void connected(String bootId) {
        heard.add(bootId);
      }
    };
    try (var machine = new ProcessMachine(home, "dash")) {
      var command = Command.of("cat /proc/sys/kernel/random/boot_id", LONG).asJob("job");
      var boot = machine.runner().execute(command, listener).stdout().strip();
      machine.runner().attach("job", LONG, SudoLogin.NONE, listener);
      assertEquals(List.of(boot, boot), heard);
    }
  }

  @Test
  void resumesAJobThatTheFirstReleaseStarted() throws Exception {
    var text = "echo x >>count; echo one; while [ -d bin ] && [ ! -e gate ]; do sleep 0.1; done; echo two >&2; exit 5";
    try (var machine = new ProcessMachine(home, "dash")) {
      var old = startAsReleased(machine, "0", "whole", text);
      assertEquals("\1upg\none\n", new String(old.stdout().readNBytes(9), StandardCharsets.UTF_8));
      machine.sessions.getLast().destroyForcibly().waitFor();
      var runner = machine.runner();
      var running = runner.attach("old", LONG, SudoLogin.NONE, (stream, line) -> home.resolve("gate").toFile().mkdir());
      var repeated = runner.execute(Command.of(text, LONG).asJob("old"), OutputListener.NONE);
      for (var result : List.of(assertInstanceOf(JobAnswer.Finished.class, running).result(), repeated)) {
        assertEquals("one\n two\n 5", result.stdout() + " " + result.stderr() + " " + result.code());
      }
      assertEquals("x\n", Files.readString(home.resolve("count")));
      assertTrue(runner.forget(List.of("old")));
    }
  }

  @Test
  void noticesThatAnUploadOfTheFirstReleaseWasCutOff() throws Exception {
    try (var machine = new ProcessMachine(home, "dash")) {
      var old = startAsReleased(machine, "100", "flow", "cat >/dev/null");
      old.send(new ByteArrayInputStream(new byte[99]));
      old.ended().get();
      var runner = machine.runner();
      var unknown = assertInstanceOf(JobAnswer.Unknown.class,
          runner.attach("old", LONG, SudoLogin.NONE, OutputListener.NONE));
      assertTrue(unknown.known().contains("was cut off"), unknown.known());
      assertTrue(unknown.known().contains("exit status 0"), unknown.known());
      var failure = assertThrows(HostFailure.EndUnknown.class,
          () -> runner.execute(Command.of("echo twice", LONG).asJob("old"), OutputListener.NONE));
      assertEquals(unknown.known(), failure.getMessage());
    }
  }

  /** The resources are the scripts that version 0.1.0 sends. */
  private static StartedCommand startAsReleased(ProcessMachine machine, String bytes, String inputKind, String text)
      throws Exception {
    var released = Path.of("src/test/resources/node-0.1.0");
    return machine.start("exec sh -c " + ShellQuote.words(List.of(Files.readString(released.resolve("start")),
        "upg", "old", "-", bytes, inputKind, Files.readString(released.resolve("keeper")), "sh", "-c", text)),
        Machine.Purpose.WORK);
  }

  private static void assertSucceeds(ProcessBuilder command) throws Exception {
    var process = command.redirectErrorStream(true).start();
    var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), output);
  }
}
