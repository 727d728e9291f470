package dev.upg.transport.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.upg.Executable;
import dev.upg.Thorough;
import dev.upg.transport.host.Command;
import dev.upg.transport.host.CommandResult;
import dev.upg.transport.host.HostFailure;
import dev.upg.transport.host.JobAnswer;
import dev.upg.transport.host.NodeScript;
import dev.upg.transport.host.OutputListener;
import dev.upg.transport.host.SudoLogin;
import dev.upg.transport.host.Upload;
import java.io.ByteArrayInputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Jobs that share a shell behave as if each had its own. */
final class ResidentShellTest {
  private static final Duration LONG = Duration.ofMinutes(5);
  /** Also stops when the test's directory is gone. */
  private static final String AWAIT_GATE = "while [ -d bin ] && [ ! -e gate ]; do sleep 0.1; done";

  @TempDir
  Path home;

  @Test
  void itsScriptIsNeitherOnItsCommandLineNorInAJobsEnvironment() throws Exception {
    try (var machine = new ProcessMachine(home, "dash")) {
      var runner = machine.runner();
      var commandLine = run(runner, "a", "ps -ww -o args= -p $(ps -o ppid= -p $PPID)");
      assertTrue(commandLine.endsWith(" upg\n") && commandLine.length() < 200, commandLine);
      assertEquals("", run(runner, "b", "printf %s \"$upg_x$upg_k$upg_o$upg_w$upg_u\""));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"dash", "bash", "busybox", "ksh"})
  void keepsJobsApart(String shell) throws Exception {
    try (var machine = new ProcessMachine(home, shell)) {
      var runner = machine.runner();
      var surroundings = "pwd; umask; ls /proc/self/fd; grep SigIgn /proc/self/status; cat; echo \"$A\"";
      var expected = runner.execute(Command.of(surroundings, LONG), OutputListener.NONE).stdout();
      int sessions = machine.sessions.size();
      var text = "-" + IntStream.range(1, 300).mapToObj(c -> (char) c + "7").collect(Collectors.joining()) + "升级😀";
      var withInput = new Command("cat; printf %s \"$A\" >&2; cd /; umask 0; exit 3", Optional.empty(),
          Optional.empty(), Map.of("A", "x\n'升级'"), Optional.of(text + "\0" + 1), Optional.empty(), LONG,
          Optional.of("a"));
      var result = runner.execute(withInput, OutputListener.NONE);
      assertEquals(List.of(text + "\0" + 1, "x\n'升级'", 3), List.of(result.stdout(), result.stderr(), result.code()));
      var quoted = text.replace("'", "");
      assertEquals(quoted, run(runner, "b", "printf %s '" + quoted + "'"));
      assertEquals("\1upg-end x 9 fresh\n\1upg-", run(runner, "c", "printf '\\1upg-end x 9 fresh\\n\\1upg-'"));
      run(runner, "d", "{ " + AWAIT_GATE + "; echo late; : >printed; } &");
      assertEquals("", run(runner, "e", ": >gate; until [ -e printed ]; do sleep 0.1; done"));
      long before = Instant.now().getEpochSecond();
      assertEquals(expected, run(runner, "f", surroundings));
      long start = Long.parseLong(Files.readString(home.resolve(".upg/jobs/f/start")).strip());
      assertTrue(before - 1 <= start && start <= Instant.now().getEpochSecond() + 1, before + " " + start);
      assertTrue(runner.forget(List.of("a", "b", "c", "d", "e", "f")));
      assertEquals(0, home.resolve(".upg/jobs").toFile().list().length);
      assertEquals(sessions, machine.sessions.size());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"dash", "bash", "busybox", "ksh"})
  void keepsInputAndBothOutputsWhole(String shell) throws Exception {
    try (var machine = new ProcessMachine(home, shell)) {
      var runner = machine.runner();
      for (var input : List.of("x", "a\0\n\1upg-err x\n\1upg-e", "x".repeat(4096), "x".repeat(4097))) {
        var result = runner.execute(
            new Command("cat /dev/stdin >in; cat in; printf %300000s >&2; cat in >&2", Optional.empty(),
                Optional.empty(), Map.of(), Optional.of(input), Optional.empty(), LONG,
                Optional.of("j" + input.length())),
            OutputListener.NONE);
        assertEquals(input, result.stdout());
        assertEquals(" ".repeat(300_000) + input, result.stderr());
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"dash", "bash", "busybox", "ksh"})
  void managesLocksWithoutAnotherSession(String shell) throws Exception {
    try (var machine = new ProcessMachine(home, shell)) {
      var runner = machine.runner();
      var settings = "umask; echo \"$UPG_LOCK_DIR\"";
      var before = run(runner, "a", settings);
      assertEquals("0 ours\n", lock(runner, "hold", "ann", ""));
      assertEquals("0 ours\n", lock(runner, "hold", "ann", ""));
      assertEquals("0 held\nnow=T\nrun=ann\ndoing=it's  升级 \\n %s\nrenewed=T\n", lock(runner, "hold", "bo", ""));
      assertEquals("0 ours\n", lock(runner, "take", "bo", "ann"));
      var file = home.resolve("upg-lock/key");
      for (var run : List.of("ann", "bo")) {
        assertTrue(Files.exists(file));
        assertEquals("0 ", lock(runner, "release", run, ""));
      }
      assertEquals(List.of("record"), List.of(file.getParent().toFile().list()));
      assertEquals("0 last\nnow=T\nrun=bo\ndoing=it's  升级 \\n %s\nrenewed=T\n", lock(runner, "last", "", ""));
      Files.createDirectory(file);
      assertEquals("90 " + file + " is a directory\n", lock(runner, "hold", "ann", ""));
      assertEquals(before, run(runner, "b", settings));
      assertEquals(1, machine.sessions.size());
    }
  }

  private String lock(CommandRunner runner, String action, String run, String former) throws Exception {
    var text = NodeScript.LOCK
        .with(List.of(action, "key", "record", run, former, "run=" + run + "\ndoing=it's  升级 \\n %s\n"));
    var result = runner.execute(new Command(text, Optional.empty(), Optional.empty(),
        Map.of("UPG_LOCK_DIR", home.toString()), Optional.empty(), Optional.empty(), LONG, Optional.empty()),
        OutputListener.NONE);
    return result.code() + " " + result.stdout().replaceAll("=\\d{10}\n", "=T\n") + result.stderr();
  }

  @Thorough
  @Test
  void worksWithALoginThatWaitsForTheEndOfItsInput() throws Exception {
    Files.writeString(home.resolve(".bashrc"), "cat >input; exec <input");
    try (var machine = new ProcessMachine(home, "dash")) {
      assertEquals("hi\n", machine.runner().execute(Command.of("echo hi", LONG), OutputListener.NONE).stdout());
    }
  }

  @Test
  void theNextJobSeesAnUploadedLoginFile() throws Exception {
    try (var machine = new ProcessMachine(home, "dash")) {
      var runner = machine.runner();
      var file = Files.writeString(home.resolve("upload"), "export DB_HOME=/new");
      runner.execute(new Command("touch -t 200001010000 .bashrc.part; mv .bashrc.part .bashrc", Optional.empty(),
          Optional.empty(), Map.of(), Optional.empty(),
          Optional.of(new Upload(file, ".bashrc.part")), LONG, Optional.of("a")), OutputListener.NONE);
      assertEquals("/new\n", run(runner, "b", "echo $DB_HOME"));
    }
  }

  @Test
  void theNextJobSeesAChangedLoginEnvironment() throws Exception {
    try (var machine = new ProcessMachine(home, "dash")) {
      var runner = machine.runner();
      run(runner, "a", "echo export DB_HOME=/new >.bashrc");
      assertEquals("/new\n", run(runner, "b", "echo $DB_HOME"));
    }
  }

  @Test
  void concurrentJobsReuseTheirShellsUntilOneChangesTheLogin() throws Exception {
    try (var machine = new ProcessMachine(home, "dash")) {
      var runner = machine.runner();
      var first = started(machine, runner, "a");
      run(runner, "b", ":");
      run(runner, "c", ": >gate");
      first.get();
      assertEquals(2, machine.sessions.size());
      run(runner, "d", "echo export DB_HOME=/new >.bashrc");
      assertEquals("/new\n", run(runner, "e", "echo $DB_HOME"));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"dash", "bash", "busybox", "ksh"})
  void devStdinHasOnlyTheInput(String shell) throws Exception {
    assumeTrue(System.getProperty("user.name").equals("root"), "only root can always use sudo");
    try (var machine = new ProcessMachine(home, shell)) {
      // sudo would look for `sh` on a PATH of its own.
      Executable.make(Files
          .writeString(home.resolve("bin/sudo"), "#!/bin/sh\nshift 4\nexec " + ProcessMachine.installed("sudo")
              + " -n -u nobody -- env PATH=\"$PATH\" \"$@\"\n"));
      assertTrue(home.toFile().setExecutable(true, false));
      var runner = machine.runner();
      for (var input : List.of("", "\0\1", " -n \\n %s\t升级\r\n\n", "x".repeat(4096), "x".repeat(4097),
          "x".repeat(100_000))) {
        for (var environment : List.of(Map.<String, String>of(), Map.of("A", "b\nc"))) {
          for (var user : List.of(Optional.<String>empty(), Optional.of("nobody"))) {
            var result = runner.execute(new Command("wait; /bin/cat /dev/stdin; printenv upg_u", user, Optional.of("/"),
                environment, Optional.of(input),
                Optional.empty(), LONG, Optional.of(UUID.randomUUID().toString())), OutputListener.NONE);
            assertEquals(input, result.stdout() + result.stderr(), user + " " + environment);
          }
        }
      }
    }
  }

  @Test
  void givesUpItsSessionWhenTheServerIsShortOfThem() throws Exception {
    try (var machine = new ProcessMachine(home, "dash")) {
      var runner = machine.runner();
      run(runner, "a", ":");
      machine.isShortOfSessions = true;
      assertEquals(0, machine.sessions.getLast().waitFor());
      assertEquals("next\n", run(runner, "b", "echo next"));
      assertFalse(machine.sessions.getLast().isAlive());
    }
  }

  @Thorough
  @ParameterizedTest
  @ValueSource(strings = {"dash", "bash", "busybox", "ksh"})
  void aJobOutlivesItAndDoesNotBlockOthers(String shell) throws Exception {
    try (var machine = new ProcessMachine(home, shell)) {
      var runner = machine.runner();
      var first = started(machine, runner, "a");
      var resident = machine.sessions.getLast();
      var second = started(machine, runner, "b");
      run(runner, "c", "kill -9 -" + resident.pid());
      assertInstanceOf(HostFailure.ConnectionLost.class, assertThrows(ExecutionException.class, first::get).getCause());
      run(runner, "d", ": >gate");
      var attached = assertInstanceOf(JobAnswer.Finished.class,
          runner.attach("a", LONG, SudoLogin.NONE, OutputListener.NONE));
      for (var result : List.of(attached.result(), second.get())) {
        assertEquals("one\ntwo\n4", result.stdout() + result.code());
      }
    }
  }

  /** A directory in place of the file {@code more} makes the check fail as a full disk does. */
  @Test
  void keepsCheckingTheDiskAfterTheConnectionIsLost() throws Exception {
    try (var machine = new ProcessMachine(home, "dash")) {
      var runner = machine.runner();
      var shell = machine.start(JobLaunch.resident(runner.profile()).commandLine(), Machine.Purpose.WORK);
      shell.send(stream("upg-request t run a - none 0 \"timeout 60 sh -c 'cd .upg/jobs/a;"
          + " until [ -e full ]; do rm -f more; mkdir more; sleep 0.1; done'\"\n"));
      shell.ended().get();
      var result = assertInstanceOf(JobAnswer.Finished.class,
          runner.attach("a", LONG, SudoLogin.NONE, OutputListener.NONE)).result();
      assertEquals("0 true", result.code() + " " + result.truncated());
    }
  }

  @Test
  void aLineThatWasCutOffDoesNotRun() throws Exception {
    try (var machine = new ProcessMachine(home, "dash")) {
      var profile = machine.runner().profile();
      var lines = Map.of(JobLaunch.resident(profile).commandLine(), "upg-request t run a - none 0 'touch ran'",
          profile.aheadCommandLine(), "touch ran", profile.waitingCommandLine(), "touch ran");
      for (var line : lines.entrySet()) {
        for (var end : List.of("", "\n")) {
          var shell = machine.start(line.getKey(), Machine.Purpose.WORK);
          shell.send(stream(line.getValue() + end));
          shell.ended().get();
          assertEquals(!end.isEmpty(), Files.deleteIfExists(home.resolve("ran")));
        }
      }
    }
  }

  @Test
  void findsTheEndOfAResponseWhereverItIsSplit() throws Exception {
    var output = "a\n\1en\1\1end 41\n\1e";
    var all = output + "\1end 42 0 fresh\n";
    for (int split = 1; split < all.length(); split++) {
      var head = all.substring(0, split);
      var whole = new ResponseStream(new SequenceInputStream(stream(head), stream(all.substring(split))), "\1end 42");
      assertEquals(output, new String(whole.readAllBytes(), StandardCharsets.UTF_8));
      assertEquals(Optional.of("0 fresh"), whole.trailer().get());
      var cut = new ResponseStream(stream(head), "\1end 42");
      cut.readAllBytes();
      assertEquals(Optional.empty(), cut.trailer().get());
    }
  }

  @Test
  void anErrorInTheListenerEndsTheRequest() throws Exception {
    try (var machine = new ProcessMachine(home, "dash")) {
      var runner = machine.runner();
      assertThrows(StackOverflowError.class,
          () -> runner.execute(Command.of("echo one", LONG).asJob("a"), (stream, line) -> {
            throw new StackOverflowError();
          }));
      assertEquals("two\n", run(runner, "b", "echo two"));
    }
  }

  private static Future<CommandResult> started(ProcessMachine machine, CommandRunner runner, String job)
      throws InterruptedException {
    var printed = new CountDownLatch(1);
    var command = Command.of("echo one; " + AWAIT_GATE + "; echo two; exit 4", LONG).asJob(job);
    var result = machine.threads.submit(() -> runner.execute(command, (stream, line) -> printed.countDown()));
    printed.await();
    return result;
  }

  private static String run(CommandRunner runner, String job, String text) throws Exception {
    var result = runner.execute(Command.of(text, LONG).asJob(job), OutputListener.NONE);
    assertEquals("0", result.code() + result.stderr());
    return result.stdout();
  }

  private static ByteArrayInputStream stream(String text) {
    return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
  }
}
