package dev.upg.transport.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.upg.Executable;
import dev.upg.transport.host.Command;
import dev.upg.transport.host.HostFailure;
import dev.upg.transport.host.JobAnswer;
import dev.upg.transport.host.NodeScript;
import dev.upg.transport.host.OutputListener;
import dev.upg.transport.host.SudoLogin;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** After a pause, the resident shell runs a job only if a new login shell would give it the same environment. */
final class RecheckTest {
  private static final Duration LONG = Duration.ofMinutes(5);
  private static final String RESIDENT = "ps -o ppid= -p $PPID";

  @TempDir
  Path home;

  @ParameterizedTest
  @ValueSource(strings = {"dash", "bash", "busybox", "ksh"})
  void theShellStaysUntilTheLoginChanges(String shell) throws Exception {
    // Nothing watches this file.
    Files.writeString(home.resolve(".bashrc"), "echo Welcome; echo Warning >&2; . ./db.env");
    var settings = Files.writeString(home.resolve("db.env"), "export DB_HOME='/old\n升级'; umask 22\n");
    Files.setLastModifiedTime(home.resolve(".bashrc"), FileTime.fromMillis(0));
    try (var machine = new ProcessMachine(home, shell)) {
      var runner = machine.runner();
      int job = 0;
      var changes = Map.of("export DB_HOME=/new", "echo $DB_HOME|/new", "umask 77", "umask|0077", "ulimit -n 200",
          "ulimit -n|200", "cd /usr", "pwd|/usr");
      for (var change : changes.entrySet()) {
        var before = run(runner, "j" + job++, RESIDENT);
        machine.pause();
        assertEquals(before, run(runner, "j" + job++, RESIDENT));
        Files.writeString(settings, Files.readString(settings) + change.getKey() + "\n");
        machine.pause();
        var check = change.getValue().split("\\|");
        assertEquals(check[1] + "\n", run(runner, "j" + job++, check[0]));
      }
    }
  }

  @Test
  void aJobAfterAPauseIsPrivateAndRunsOnce() throws Exception {
    try (var machine = new ProcessMachine(home, "dash")) {
      var runner = machine.runner();
      for (var job : List.of("a", "b", "b", "a")) {
        machine.pause();
        assertEquals(job + "\n", run(runner, job, "echo " + job + " | tee -a ran"));
        for (var directory : List.of(".upg/jobs", ".upg/jobs/" + job)) {
          assertEquals("rwx------",
              PosixFilePermissions.toString(Files.getPosixFilePermissions(home.resolve(directory))));
        }
      }
      assertEquals("a\nb\n", Files.readString(home.resolve("ran")));
    }
  }

  @Test
  void renewalsUseTheShellUnlessItHasBeenSilent() throws Exception {
    try (var machine = new ProcessMachine(home, "dash")) {
      Executable.make(Files.writeString(home.resolve("bin/date"), "#!/bin/sh\ncat ~/time"));
      Files.writeString(home.resolve("time"), "1000000000");
      var runner = machine.runner();
      var renewal = new Command(NodeScript.LOCK.with(List.of("hold", "key", "", "ann", "", "run=ann\n")),
          Optional.empty(), Optional.empty(), Map.of("UPG_LOCK_DIR", home.toString()), Optional.empty(),
          Optional.empty(),
          LONG, Optional.empty());
      run(runner, "a", "echo 2000000000 >time");
      for (int i = 0; i < 3; i++) {
        machine.pause(Duration.ofSeconds(10));
        runner.execute(renewal, OutputListener.NONE);
      }
      assertEquals("run=ann\nrenewed=2000000000\n", Files.readString(home.resolve("upg-lock/key")));
      assertEquals(1, machine.sessions.size());
      machine.pause();
      assertEquals("ours\n", runner.execute(renewal, OutputListener.NONE).stdout());
      assertEquals(2, machine.sessions.size());
    }
  }

  @Test
  void aShellThatWasKilledIsReplaced() throws Exception {
    try (var machine = new ProcessMachine(home, "dash")) {
      var runner = machine.runner();
      runner.execute(Command.of("kill -9 " + run(runner, "a", RESIDENT), LONG), OutputListener.NONE);
      machine.pause();
      runner.execute(Command.of("kill -9 " + run(runner, "b", RESIDENT), LONG), OutputListener.NONE);
      // Without a pause there is no check. The run treats this like a lost connection.
      assertThrows(HostFailure.ConnectionLost.class, () -> run(runner, "c", "echo next"));
      assertEquals(new JobAnswer.NeverStarted(), runner.attach("c", LONG, SudoLogin.NONE, OutputListener.NONE));
      assertEquals("next\n", run(runner, "d", "echo next"));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"dash", "bash", "busybox", "ksh"})
  void aShellThatIsKilledAfterItTookTheRequestEndsItsChannel(String shell) throws Exception {
    try (var machine = new ProcessMachine(home, shell)) {
      var runner = machine.runner();
      assertThrows(HostFailure.ConnectionLost.class, () -> run(runner, "a", "kill -9 $(" + RESIDENT + "); echo done"));
      var answer = (JobAnswer.Finished) runner.attach("a", LONG, SudoLogin.NONE, OutputListener.NONE);
      assertEquals("done\n", answer.result().stdout());
    }
  }

  /** Nothing closes a local machine, so its shell has to exit by itself. */
  @Test
  void aLocalShellExitsInstead() throws Exception {
    try (var machine = new ProcessMachine(home, "dash")) {
      machine.isFar = false;
      var runner = machine.runner();
      run(runner, "a", ":");
      machine.pause();
      assertEquals(0, machine.sessions.getLast().waitFor());
      assertEquals("next\n", run(runner, "b", "echo next"));
    }
  }

  private static String run(CommandRunner runner, String job, String text) throws Exception {
    var result = runner.execute(Command.of(text, LONG).asJob(job), OutputListener.NONE);
    assertEquals("0", result.code() + result.stderr());
    return result.stdout();
  }
}
