package dev.upg.transport.ssh;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.upg.Executable;
import dev.upg.Thorough;
import dev.upg.transport.host.Command;
import dev.upg.transport.host.Host;
import dev.upg.transport.host.HostFailure;
import dev.upg.transport.host.JobAnswer;
import dev.upg.transport.host.OutputListener;
import dev.upg.transport.host.ShellQuote;
import dev.upg.transport.host.SudoLogin;
import dev.upg.transport.host.Upload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Jobs on machines with other shells and tools than this one, and with unusable home folders. */
@Thorough
@Execution(ExecutionMode.CONCURRENT)
final class JobShellsTest {
  private static final Duration LONG = Duration.ofMinutes(5);
  private static final List<String> TOOLS = List.of("setsid", "cat", "date", "dd", "find", "mkdir", "ps",
      "rm", "sleep", "tr", "wc");

  @TempDir
  Path folder;

  private SshFiles files;
  private Path tools;
  private Path home;

  @BeforeEach
  void prepare() throws Exception {
    files = SshFiles.in(folder);
    files.key("id_ecdsa", "-t", "ecdsa");
    tools = Files.createDirectory(folder.resolve("tools"));
    home = Files.createDirectory(folder.resolve("home of the job"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"dash", "bash", "ksh", "busybox"})
  void runsInEachShell(String shell) throws Exception {
    installed(shell, true);
    runsEverything();
  }

  @ParameterizedTest
  @ValueSource(strings = {"dash", "bash"})
  void runsWithoutSetsid(String shell) throws Exception {
    installed(shell, false);
    runsEverything();
  }

  private void runsEverything() throws Exception {
    try (var server = server(); var connector = connector(server); var threads = Executors.newSingleThreadExecutor()) {
      var host = connector.host(SshFiles.address(server.port()));
      var result = host.execute(Command.of("echo out; echo err >&2; exit 3", LONG).asJob("a"), OutputListener.NONE);
      assertEquals("out\n err\n 3", result.stdout() + " " + result.stderr() + " " + result.code());
      assertEquals(143, execute(host, Command.of("kill -TERM $$", LONG).asJob("b")));
      assertThrows(HostFailure.KilledBySignal.class, () -> execute(host, Command.of("kill -9 $$", LONG).asJob("c")));
      var secret = new Command("cat; printf %s \"$A\"", Optional.empty(), Optional.of("/"), Map.of("A", "x\n'y'"),
          Optional.of("in\0"), Optional.empty(), LONG, Optional.of("d"));
      assertEquals("in\0x\n'y'", host.execute(secret, OutputListener.NONE).stdout());
      var file = Files.write(folder.resolve("file"), new byte[500_000]);
      var upload = new Command("n=$(wc -c <" + folder + "/sent); echo $((n))", Optional.empty(), Optional.empty(),
          Map.of(),
          Optional.empty(),
          Optional.of(new Upload(file, folder + "/sent")), LONG, Optional.of("e"));
      assertEquals("500000\n", host.execute(upload, OutputListener.NONE).stdout());
      var ready = folder.resolve("ready");
      ShortTimeout.after(ready, host, timeout -> Command.of(": >" + ready + "; sleep 320; :", timeout).asJob("f"));
      assertEquals(143, attached(host, "f").result().code());
      var gate = folder.resolve("gate");
      var begun = new CountDownLatch(1);
      var running = threads.submit(() -> host.execute(Command.of("echo begun; while [ ! -e " + gate
          + " ]; do sleep 1; done; exit 9", LONG).asJob("g"), (stream, line) -> begun.countDown()));
      begun.await();
      server.cut();
      assertThrows(ExecutionException.class, running::get);
      Files.createFile(gate);
      assertEquals(9, attached(host, "g").result().code());
      for (var job : List.of("a", "b", "c", "d", "e", "f", "g")) {
        assertTrue(host.forget(List.of(job)));
      }
      try (var left = Files.list(home.resolve(".upg/jobs"))) {
        assertEquals(List.of(), left.toList());
      }
    }
  }

  /** Who asks for the job before it begins is told that it never will, however late its shell goes on. */
  @Test
  void doesNotBeginOnceItWasAskedFor() throws Exception {
    installed("dash", true);
    var slow = Files.createFile(folder.resolve("slow"));
    var made = folder.resolve("made");
    var gate = folder.resolve("gate");
    tool("mv", "/bin/mv");
    tool("mkdir", "sh -c '/bin/mkdir \"$@\" || exit; case $* in *jobs/one) if mv \"" + slow + "\" \"" + made
        + "\" 2>/dev/null; then while [ ! -e \"" + gate + "\" ]; do sleep 0.05; done; fi ;; esac' mkdir");
    Files.createDirectories(home.resolve(".upg/jobs"));
    var ran = folder.resolve("ran");
    try (var server = server(); var connector = connector(server); var threads = Executors.newCachedThreadPool()) {
      var host = connector.host(SshFiles.address(server.port()));
      var start = threads.submit(() -> execute(host, Command.of("touch " + ran, LONG).asJob("one")));
      while (!Files.exists(made)) {
        Thread.sleep(5);
      }
      assertEquals(new JobAnswer.NeverStarted(), host.attach("one", LONG, SudoLogin.NONE, OutputListener.NONE));
      Files.createFile(gate);
      assertInstanceOf(HostFailure.CannotRun.class,
          assertThrows(ExecutionException.class, start::get).getCause());
      assertFalse(Files.exists(ran));
      assertTrue(host.forget(List.of("one")));
    }
  }

  /** A job whose folder is removed under it isn't taken for one that hasn't begun, which would be started again. */
  @Test
  void doesNotStartAgainWhatLostItsFolder() throws Exception {
    var count = folder.resolve("count");
    var command = Command.of("echo x >>" + count + "; rm -rf ~/.upg; exit 143", LONG).asJob("one");
    try (var server = server(); var connector = connector(server)) {
      var host = connector.host(SshFiles.address(server.port()));
      var failure = assertThrows(HostFailure.EndUnknown.class, () -> execute(host, command));
      assertTrue(failure.getMessage().contains("was removed while it ran"), failure.getMessage());
      assertEquals("x\n", Files.readString(count));
    }
  }

  @Test
  void refusesAHomeFolderThatIsNone() throws Exception {
    home = Files.createFile(folder.resolve("file as home"));
    refuses("Not a directory");
  }

  @Test
  void refusesAMissingHomeFolder() throws Exception {
    home = Path.of("/proc/no-home");
    refuses("No such file or directory");
  }

  @Test
  void refusesWhatCanNotBeWritten() throws Exception {
    home = Path.of("/sys/kernel");
    refuses("sys/kernel");
  }

  @Test
  void refusesAFullDisk() throws Exception {
    assumeTrue(System.getProperty("user.name").equals("root"), "only root can mount a small disk to fill");
    SshFiles.run("mount", "-t", "tmpfs", "-o", "size=64k", "tmpfs", home.toString());
    try {
      SshFiles.run("sh", "-c", "mkdir -p '" + home + "/.upg/jobs'; cat /dev/zero >'" + home
          + "/fill' 2>/dev/null; [ -s '" + home + "/fill' ]");
      refuses("cannot write to");
      try (var left = Files.list(home.resolve(".upg/jobs"))) {
        assertEquals(List.of(), left.toList());
      }
      Files.delete(home.resolve("fill"));
      Files.write(home.resolve("fill"), new byte[40 * 1024]);
      try (var server = server(); var connector = connector(server)) {
        var host = connector.host(SshFiles.address(server.port()));
        var command = new Command("touch " + folder.resolve("ran"), Optional.empty(), Optional.empty(), Map.of(),
            Optional.of("x".repeat(100_000)), Optional.empty(), LONG, Optional.of("large"));
        var failure = assertThrows(HostFailure.CannotRun.class, () -> execute(host, command));
        assertTrue(failure.getMessage().contains("of 100000 bytes"), failure.getMessage());
        assertFalse(Files.exists(folder.resolve("ran")));
      }
    } finally {
      SshFiles.run("umount", home.toString());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"dash", "bash", "ksh", "busybox"})
  void aRestoreIsRefusedAsAJobUnlessItsOutputHasSpace(String shell) throws Exception {
    assumeTrue(System.getProperty("user.name").equals("root"), "only root can mount a small disk to fill");
    installed(shell, true);
    var restore = new Command("echo restored", Optional.empty(), Optional.empty(), Map.of(), Optional.empty(),
        Optional.empty(), LONG, Optional.of("restore"), Optional.empty(), true);
    SshFiles.run("mount", "-t", "tmpfs", "-o", "size=128k,nr_inodes=99", "tmpfs", home.toString());
    try (var server = server(); var connector = connector(server)) {
      var host = connector.host(SshFiles.address(server.port()));
      assertThrows(HostFailure.NoJobDirectory.class, () -> execute(host, restore));
      assertEquals("restored\n", host.execute(restore.withoutJob(), OutputListener.NONE).stdout());
      SshFiles.run("mount", "-o", "remount,size=2m", home.toString());
      assertEquals("restored\n", host.execute(restore, OutputListener.NONE).stdout());
      assertTrue(host.forget(List.of("restore")));
      for (int inodes = 3; inodes < 18; inodes++) {
        SshFiles.run("mount", "-o", "remount,nr_inodes=" + inodes, home.toString());
        try {
          assertEquals("restored\n", host.execute(restore, OutputListener.NONE).stdout());
        } catch (HostFailure.NoJobDirectory refused) {
          assertTrue(inodes < 17, refused::getMessage);
        }
        assertTrue(host.forget(List.of("restore")));
      }
    } finally {
      SshFiles.run("umount", "-l", home.toString());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"dash", "bash", "ksh", "busybox"})
  void findsTheJobOfAnotherLogin(String shell) throws Exception {
    installed(shell, true);
    var first = home;
    String job;
    try (var server = server(); var connector = connector(server)) {
      var host = connector.host(SshFiles.address(server.port()));
      job = host.job("a");
      assertEquals(first + "/.upg/jobs/a", job);
      execute(host, Command.of("echo once", LONG).asJob(job));
    }
    home = Files.createDirectory(folder.resolve("another home"));
    try (var server = server(); var connector = connector(server)) {
      var host = connector.host(SshFiles.address(server.port()));
      assertEquals("once\n", attached(host, job).result().stdout());
      assertInstanceOf(JobAnswer.NeverStarted.class, host.attach(job + "b", LONG, SudoLogin.NONE, OutputListener.NONE));
      var hidden = assertInstanceOf(JobAnswer.Unknown.class,
          host.attach(folder + "/unmounted/.upg/jobs/a", LONG, SudoLogin.NONE, OutputListener.NONE));
      assertTrue(hidden.known().contains("another login"), hidden.known());
      assertTrue(host.forget(List.of(job, "own")));
      assertFalse(Files.exists(Path.of(job)));
    }
  }

  /** Many programs don't notice that their output isn't taken. */
  @ParameterizedTest
  @ValueSource(strings = {"dash", "bash", "ksh", "busybox"})
  void tellsThatAFullDiskHasCutTheOutput(String shell) throws Exception {
    assumeTrue(System.getProperty("user.name").equals("root"), "only root can mount a small disk to fill");
    installed(shell, true);
    SshFiles.run("mount", "-t", "tmpfs", "-o", "size=128k", "tmpfs", home.toString());
    try (var server = server(); var connector = connector(server)) {
      var host = connector.host(SshFiles.address(server.port()));
      var text = "i=0; while [ $i -lt 15000 ]; do i=$((i+1)); echo \"table $i\"; done 2>/dev/null; exit 3";
      var result = host.execute(Command.of(text, LONG).asJob("full"), OutputListener.NONE);
      assertTrue(result.truncated());
      assertTrue(result.stdout().startsWith("table 1\n"));
      assertEquals(3, result.code());
      var later = attached(host, "full").result();
      assertEquals("true 3", later.truncated() + " " + later.code());
      assertTrue(host.forget(List.of("full")));
      assertFalse(host.execute(Command.of("echo all", LONG).asJob("small"), OutputListener.NONE).truncated());
      var freed = "dd if=/dev/zero of=" + ShellQuote.word(home + "/fill") + " 2>/dev/null; until [ -e "
          + ShellQuote.word(home + "/.upg/jobs/freed/full") + " ]; do sleep 1; done; rm "
          + ShellQuote.word(home + "/fill") + "; echo end";
      assertTrue(host.execute(Command.of(freed, LONG).asJob("freed"), OutputListener.NONE).truncated());
    } finally {
      SshFiles.run("umount", home.toString());
    }
  }

  private void refuses(String why) throws Exception {
    try (var server = server(); var connector = connector(server)) {
      var host = connector.host(SshFiles.address(server.port()));
      var ran = folder.resolve("ran");
      var failure = assertThrows(HostFailure.CannotRun.class,
          () -> execute(host, Command.of("touch " + ran, LONG).asJob("job")));
      assertTrue(failure.getMessage().contains("wasn't started") && failure.getMessage().contains(why),
          failure.getMessage());
      assertTrue(failure.remedy().contains("df -h ~"), failure.remedy());
      assertFalse(Files.exists(ran));
    }
  }

  private static int execute(Host host, Command command) throws HostFailure, InterruptedException {
    return host.execute(command, OutputListener.NONE).code();
  }

  private static JobAnswer.Finished attached(Host host, String job) throws HostFailure, InterruptedException {
    return assertInstanceOf(JobAnswer.Finished.class, host.attach(job, LONG, SudoLogin.NONE, OutputListener.NONE));
  }

  private MinaServer server() throws Exception {
    var path = tools.resolve("sh").toFile().exists() ? tools.toString() : System.getenv("PATH");
    var server = new MinaServer(Map.of("HOME", home.toString(), "PATH", path, "SHELL", "/bin/sh"));
    server.authorize(files.publicKey("id_ecdsa"));
    return server;
  }

  private SshConnector connector(MinaServer server) throws IOException {
    files.know(server.port(), server.publicHostKey());
    return new SshConnector(files.options());
  }

  /** A folder of programs in which {@code sh} is this shell; busybox brings all others with it. */
  private void installed(String shell, boolean hasSetsid) throws Exception {
    var program = program(shell);
    assumeTrue(program.isPresent(), shell + " isn't installed, so jobs aren't tried in it");
    var isAll = shell.equals("busybox");
    tool("sh", program.get() + (isAll ? " sh" : ""));
    if (shell.equals("bash")) {
      tool("bash", program.get().toString());
    }
    for (var name : hasSetsid ? TOOLS : TOOLS.subList(1, TOOLS.size())) {
      tool(name, isAll ? program.get() + " " + name : program(name).orElseThrow().toString());
    }
  }

  private void tool(String name, String command) throws IOException {
    var file = Files.writeString(tools.resolve(name), "#!/bin/sh\nexec " + command + " \"$@\"\n");
    Executable.make(file);
  }

  private static Optional<Path> program(String name) {
    return List.of("/usr/bin", "/bin").stream().map(folder -> Path.of(folder, name)).filter(Files::isExecutable)
        .findFirst();
  }
}
