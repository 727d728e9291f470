package dev.upg.transport.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Executable;
import dev.upg.transport.host.Command;
import dev.upg.transport.host.OutputListener;
import dev.upg.transport.host.Upload;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How many processes upg starts on a node besides the command's own shell. {@code strace -ff} writes one file for each process. */
final class ProcessCountTest {
  private static final Duration LONG = Duration.ofMinutes(5);

  @TempDir
  Path home;
  @TempDir
  Path traces;

  @ParameterizedTest
  @ValueSource(strings = {"dash", "bash", "busybox", "ksh"})
  void staysWithinTheBudget(String shell) throws Exception {
    try (var machine = traced(shell)) {
      var runner = machine.runner();
      runner.execute(change(":", Map.of()), OutputListener.NONE);
      assertAtMost(0, runner, () -> Command.of("echo probe", LONG));
      assertAtMost(0, runner, () -> command("echo two\necho lines", Map.of("A", "b")));
      assertAtMost(2, runner, () -> change(":", Map.of()));
      assertAtMost(3, runner, () -> change("echo two\necho lines", Map.of()));
      assertAtMost(2, runner, () -> change(":", Map.of("A", "b")));
      assertAtMost(3, runner, () -> change("echo out; echo err >&2", Map.of("A", "b")));
      assertAtMost(3, runner, () -> withInput("printf %200000s; printf %200000s >&2", "no newline\0"));
      assertAtMost(3, runner, () -> withInput(":", "x".repeat(8000)));
      assertAtMost(3, runner, () -> change("echo two\necho lines", Map.of("A", "b")));
      assertAtMost(3, runner, () -> withInput("echo out", "\0".repeat(3500)));
      var file = Files.write(home.resolve("file"), new byte[500_000]);
      assertAtMost(3, runner, () -> upload(file));
      // The real sudo forks by itself, and doesn't run under strace without root.
      Executable.make(Files.writeString(home.resolve("bin/sudo"), "#!/bin/sh\nshift 4\nexec \"$@\"\n"));
      assertAtMost(3, runner,
          () -> new Command("echo out", Optional.of("db"), Optional.empty(), Map.of("A", "b"),
              Optional.of("select 1;\n"),
              Optional.empty(), LONG, Optional.of(UUID.randomUUID().toString())));
      var asUser = new Command("echo out", Optional.of("db"), Optional.empty(), Map.of(), Optional.empty(),
          Optional.empty(), LONG, Optional.empty());
      assertAtMost(0, runner, () -> asUser);
      assertAtMost(3, runner, () -> asUser.asJob(UUID.randomUUID().toString()));
      assertAtMost(3, runner, () -> {
        machine.pause();
        return change("echo out; echo err >&2", Map.of("A", "b"));
      });
      // The program takes the place of the command's shell.
      assertAtMost(2, runner, () -> change("sleep 0", Map.of()));
    }
  }

  /** The test sends the ticks itself, so no time has to pass. In ksh, every tenth one copies. */
  @ParameterizedTest
  @CsvSource({"dash, 30", "bash, 30", "busybox, 30", "ksh, 9"})
  void aRunningChangeStartsProcessesOnlyForNewOutput(String shell, int ticks) throws Exception {
    try (var machine = traced(shell)) {
      assertEquals(0, new ProcessBuilder("mkfifo", home.resolve("gate").toString()).start().waitFor());
      var runner = machine.runner();
      // The connection's own resident shell forks after it has sent the profile. Its response shows that it has finished.
      runner.execute(change(":", Map.of()), OutputListener.NONE);
      machine.start(JobLaunch.resident(runner.profile()).commandLine(), Machine.Purpose.WORK);
      var session = machine.sessions.getLast();
      try (var requests = new PrintStream(session.getOutputStream(), true, StandardCharsets.UTF_8)) {
        requests
            .println("upg-request t run a - none 0 \"sh -c 'echo one >&9; echo two; echo >printed; read line <gate'\"");
        var job = home.resolve(".upg/jobs/a");
        var output = session.inputReader(StandardCharsets.UTF_8);
        assertEquals(Launch.MARK, output.readLine());
        while (Files.notExists(home.resolve("printed"))) {
          Thread.sleep(5);
        }
        // Output with the same timestamp as the last copy would count as new.
        for (var file : List.of("out", "err")) {
          Files.setLastModifiedTime(job.resolve(file), FileTime.fromMillis(0));
        }
        int before = traces.toFile().list().length;
        requests.print("\n".repeat(ticks));
        // Its response shows that all ticks have been handled.
        requests.println("upg-request u lock 'exec true'");
        assertEquals("two", output.readLine());
        assertEquals(Launch.MARK, output.readLine());
        assertTrue(output.readLine().contains("upg-end u"));
        assertEquals(2 + 1, traces.toFile().list().length - before, "one for each stream, and one for the lock");
      } finally {
        Files.writeString(home.resolve("gate"), "\n");
      }
    }
  }

  /** strace stops a forked shell at every system call until it makes a traced one. Tracing {@code close} ends that early. */
  private ProcessMachine traced(String shell) throws IOException {
    return new ProcessMachine(home, shell, ProcessMachine.installed("strace").toString(), "--seccomp-bpf", "-ff", "-qq",
        "-e", "trace=execve,close", "-o", traces.resolve("process").toString());
  }

  /** Tries again because a change that takes over a second, as it may on a busy machine, also has its output checked and copied. */
  private void assertAtMost(int budget, CommandRunner runner, Supplier<Command> command) throws Exception {
    int extra = Integer.MAX_VALUE;
    for (int attempt = 0; attempt < 10 && extra > budget; attempt++) {
      int before = traces.toFile().list().length;
      assertEquals(0, runner.execute(command.get(), OutputListener.NONE).code());
      extra = traces.toFile().list().length - before - 1;
    }
    assertTrue(extra >= 0 && extra <= budget, extra + " extra processes for " + command.get());
  }

  private static Command upload(Path file) {
    var id = UUID.randomUUID().toString();
    return new Command(":", Optional.empty(), Optional.empty(), Map.of(), Optional.empty(),
        Optional.of(new Upload(file, id)), LONG, Optional.of(id));
  }

  private static Command change(String text, Map<String, String> environment) {
    return command(text, environment).asJob(UUID.randomUUID().toString());
  }

  private static Command withInput(String text, String input) {
    return new Command(text, Optional.empty(), Optional.empty(), Map.of("A", "b"), Optional.of(input), Optional.empty(),
        LONG, Optional.of(UUID.randomUUID().toString()));
  }

  private static Command command(String text, Map<String, String> environment) {
    return new Command(text, Optional.empty(), Optional.empty(), environment, Optional.empty(), Optional.empty(), LONG,
        Optional.empty());
  }
}
