package dev.upg.transport.ssh;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.SudoServer;
import dev.upg.Thorough;
import dev.upg.transport.host.Command;
import dev.upg.transport.host.Connector;
import dev.upg.transport.host.Host;
import dev.upg.transport.host.HostAddress;
import dev.upg.transport.host.HostFailure;
import dev.upg.transport.host.JobAnswer;
import dev.upg.transport.host.OutputListener;
import dev.upg.transport.host.SudoLogin;
import dev.upg.transport.host.SudoPasswords;
import dev.upg.transport.host.Upload;
import dev.upg.transport.openssh.OpenSshConnector;
import dev.upg.transport.openssh.OpenSshOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Thorough
final class SudoPasswordTest {
  private static final Duration LONG = Duration.ofMinutes(5);
  private static final HostAddress NODE = new HostAddress("db-1", Optional.empty(), Optional.empty(), Optional.empty(),
      false);

  @TempDir
  Path folder;
  private final String id = UUID.randomUUID().toString();
  private final String password = " -%s\\n 'a\" $(b) 升" + id;
  private final List<AutoCloseable> open = new ArrayList<>();
  private SudoServer server;
  private Host host;
  private final SudoLogin login = typed(password).of("db-1");

  @AfterEach
  void close() throws Exception {
    for (var each : open.reversed()) {
      each.close();
    }
  }

  @ParameterizedTest
  @CsvSource({"dash, false", "bash, true", "busybox, false", "ksh, false"})
  void theCommandGetsOnlyItsOwnInput(String shell, boolean openSsh) throws Exception {
    start(shell);
    host = connect(openSsh).host(NODE);
    assertInputsArrive();
    assertEquals(Set.of(password), Set.copyOf(server.attempts()));
    int attempts = server.attempts().size();
    server.setRules("oper ALL=(ALL) NOPASSWD: ALL");
    assertInputsArrive();
    assertEquals(attempts, server.attempts().size());
  }

  private void assertInputsArrive() throws Exception {
    for (var input : List.of("", "\none\n\ntwo", "x\0".repeat(50_000))) {
      var command = new Command("id -un; printf %s \"$A\" >&2; cat; exit 3", Optional.of("nobody"), Optional.of("/"),
          Map.of("A", "b\nc"), Optional.of(input), Optional.empty(), LONG, Optional.empty()).with(login);
      for (var each : List.of(command, job(command))) {
        var result = host.execute(each, OutputListener.NONE);
        assertEquals("3 b\nc nobody\n" + input, result.code() + " " + result.stderr() + " " + result.stdout());
      }
    }
  }

  /** bash before 5.1 and ksh keep a here-document in a file. */
  @ParameterizedTest
  @ValueSource(strings = {"dash", "ksh"})
  void isInNoProcessListEnvironmentOrFile(String shell) throws Exception {
    start(shell);
    var search = "[" + id.charAt(0) + "]" + id.substring(1);
    // The other files of the server have the password, as /etc/shadow would.
    var text = "env; ps -eww e -o args; find /proc/[0-9]*/fd -xtype f \\( -lname \"$HOME_OF_LOGIN*\" -o -lname '/tmp/sf*'"
        + " -o -lname '/tmp/sh-thd*' -o -lname '/dev/shm/sf*' \\) -exec grep -a '" + search + "' {} + 2>/dev/null;"
        + " grep -ra '" + search + "' \"$HOME_OF_LOGIN\"; :";
    for (var input : List.of("", "x".repeat(5000), "x".repeat(20_000))) {
      var command = new Command(text, Optional.of("root"), Optional.empty(),
          Map.of("HOME_OF_LOGIN", server.home().toString()), Optional.of(input), Optional.empty(), LONG,
          Optional.empty()).with(login);
      for (var each : List.of(command, job(command))) {
        var seen = host.execute(each, OutputListener.NONE).stdout();
        assertTrue(seen.contains("sudo -S"));
        assertFalse(seen.contains(id));
      }
    }
  }

  @Test
  void uploadsAFile() throws Exception {
    start("dash");
    var file = Files.writeString(folder.resolve("file"), "\nline\n".repeat(100_000));
    var upload = new Command("cmp sent file && stat -c %U sent", Optional.of("root"), Optional.of(folder.toString()),
        Map.of(), Optional.empty(), Optional.of(new Upload(file, "sent")), LONG, Optional.empty()).with(login);
    assertEquals("root\n", host.execute(job(upload), OutputListener.NONE).stdout());
  }

  @Test
  void aWrongPasswordIsTriedOnceForAllNodes() throws Exception {
    start("dash");
    var passwords = typed("wrong");
    var commands = IntStream.range(0, 6).<Callable<Object>>mapToObj(
        i -> () -> host.execute(job(as("root", "touch ran")).with(passwords.of("db-" + i % 3)), OutputListener.NONE))
        .toList();
    try (var threads = Executors.newCachedThreadPool()) {
      for (var result : threads.invokeAll(commands)) {
        assertInstanceOf(HostFailure.BadSudoPassword.class,
            assertThrows(ExecutionException.class, result::get).getCause());
      }
    }
    assertEquals(List.of("wrong"), server.attempts());
    assertFalse(Files.exists(server.home().resolve("ran")));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aPasswordThatChangesDuringTheRunIsTriedOnce(boolean isJob) throws Exception {
    start("dash");
    assertTrue(host.execute(as("root", "true"), OutputListener.NONE).succeeded());
    int before = server.attempts().size();
    server.setPassword("rotated");
    var command = as("root", "touch ran");
    for (int i = 0; i < 3; i++) {
      assertThrows(HostFailure.BadSudoPassword.class,
          () -> host.execute(isJob ? job(command) : command, OutputListener.NONE));
    }
    assertEquals(before + 1, server.attempts().size());
    assertFalse(Files.exists(server.home().resolve("ran")));
    assertTrue(host.execute(as("daemon", "true"), OutputListener.NONE).succeeded());
  }

  @Test
  void asksOnceAndOnlyWhenSudoDoes() throws Exception {
    start("dash");
    var asked = new ArrayList<String>();
    var passwords = new SudoPasswords(Map.of());
    passwords.askWhenNeeded(node -> {
      asked.add(node);
      return Optional.of(password);
    });
    assertEquals("daemon\n",
        host.execute(as("daemon", "id -un").with(passwords.of("a")), OutputListener.NONE).stdout());
    for (var node : List.of("b", "c")) {
      assertEquals("root\n", host.execute(as("root", "id -un").with(passwords.of(node)), OutputListener.NONE).stdout());
    }
    assertEquals(List.of("b"), asked);
  }

  @Test
  void otherRefusalsAreNotTakenForAWrongPassword() throws Exception {
    start("dash");
    Map.of(as("bin", "true"), "specific commands", as("no-such-user", "true"), "create the user",
        as("root", "true").with(SudoLogin.NONE), "Set `ansible_become_password`").forEach((command, help) -> {
          var failure = assertThrows(HostFailure.CannotRun.class,
              () -> host.execute(job(command), OutputListener.NONE));
          assertTrue(failure.remedy().contains(help), failure.getMessage() + failure.remedy());
        });
    assertTrue(host.execute(as("root", "true"), OutputListener.NONE).succeeded());
  }

  @Test
  void endsAJobOfAnEarlierProcess() throws Exception {
    start("dash");
    var command = job(as("root", "echo $$ >pid; echo begun; sleep 300; :"));
    var job = command.job().orElseThrow();
    var begun = new CountDownLatch(1);
    var first = connect(false);
    try (var threads = Executors.newCachedThreadPool()) {
      var running = threads.submit(() -> first.host(NODE).execute(command, (stream, line) -> begun.countDown()));
      begun.await();
      first.close();
      assertThrows(ExecutionException.class, running::get);
    }
    var pid = Files.readString(server.home().resolve("pid")).strip();
    var denied = assertThrows(HostFailure.TimedOut.class,
        () -> host.attach(job, Duration.ZERO, SudoLogin.NONE, OutputListener.NONE));
    assertFalse(denied.isOver(), "it can't be ended without the password");
    assertTrue(HostContract.isAlive(pid));
    var ended = assertThrows(HostFailure.TimedOut.class,
        () -> host.attach(job, Duration.ZERO, typed(password).of("db-1"), OutputListener.NONE));
    assertTrue(ended.isOver(), ended.getMessage());
    assertFalse(HostContract.isAlive(pid));
    assertEquals("begun\n",
        assertInstanceOf(JobAnswer.Finished.class, host.attach(job, LONG, SudoLogin.NONE, OutputListener.NONE)).result()
            .stdout());
  }

  private void start(String shell) throws Exception {
    server = new SudoServer(folder, password, shell);
    open.add(server);
    host = connect(false).host(NODE);
  }

  private Connector connect(boolean openSsh) {
    var connector = openSsh
        ? new OpenSshConnector(OpenSshOptions.ofUser(SshFiles.NOBODY).withConfigFile(server.sshConfig()))
        : new SshConnector(SshOptions.ofUser().withConfigFiles(List.of(server.sshConfig())));
    open.add(connector);
    return connector;
  }

  private Command as(String user, String text) {
    return new Command(text, Optional.of(user), Optional.empty(), Map.of(), Optional.empty(), Optional.empty(), LONG,
        Optional.empty()).with(login);
  }

  private static Command job(Command command) {
    return command.asJob(UUID.randomUUID().toString());
  }

  private static SudoPasswords typed(String password) {
    var passwords = new SudoPasswords(Map.of());
    passwords.useByDefault(password);
    return passwords;
  }
}
