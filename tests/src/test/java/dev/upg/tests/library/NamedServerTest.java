package dev.upg.tests.library;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A server that {@code service} finds by its PID file or port: a real process that has nothing to do with its {@code home}. */
final class NamedServerTest {
  private static final OnThisMachine MACHINE = new OnThisMachine("""
      playbook "Named"
      use report
      use service
      inventory { group host { nodes 1..; home: path } }
      %s
      """);
  /** On SIGTERM it gives up its port and PID file, but it exits only at the end of its input. */
  private static final String SERVER = """
      use IO::Socket::INET;
      $| = 1;
      $socket = IO::Socket::INET->new(LocalAddr => "127.0.0.1", Listen => 1) or die;
      open($file, ">", $ENV{PID_FILE}) or die; print $file $$; close $file;
      $SIG{TERM} = sub { close $socket; unlink $ENV{PID_FILE}; print "closed\\n" };
      print $socket->sockport, "\\n";
      1 until defined sysread(STDIN, $byte, 1);
      """;
  private static final String FINDINGS = "say report.texts(server.check_control()).join(\"; \")";

  @TempDir
  private Path folder;
  private Path home;
  private final List<Process> started = new ArrayList<>();

  @BeforeEach
  void install() throws IOException {
    home = Files.createDirectories(folder.resolve("the home"));
  }

  @AfterEach
  void stopAll() {
    started.forEach(Process::destroyForcibly);
  }

  private record Server(Process process, String port) {
    String pids() {
      return "[" + process.pid() + "]";
    }
  }

  private Server start(Path pidFile) throws IOException {
    var builder = new ProcessBuilder("perl", "-e", SERVER).directory(folder.toFile());
    builder.environment().put("PID_FILE", pidFile.toString());
    var process = builder.start();
    started.add(process);
    return new Server(process, process.inputReader().readLine());
  }

  private String run(String fields, String statements) throws IOException {
    return run("", fields, statements);
  }

  private String run(String prelude, String fields, String statements) throws IOException {
    return String.join("\n", MACHINE.said(home, "HOME='" + folder + "'\n" + prelude, """
        let server = service.Service(host[0], "kv", host[0].home, ["perl"], start_command: "sh start", %s)
        %s""".formatted(fields, statements)));
  }

  private static void assertHas(String part, String text) {
    assertTrue(text.contains(part), text);
  }

  @ParameterizedTest
  @ValueSource(strings = {"pid_file: \"kv.pid\"", "port: PORT"})
  void itRunsUntilItsProcessHasExited(String name) throws Exception {
    var own = start(home.resolve("kv.pid"));
    var other = start(folder.resolve("other.pid"));
    var fields = name.replace("PORT", own.port());
    assertEquals("\n" + own.pids(), run(fields, FINDINGS + "; say \"${server.pids()}\""));
    assertHas("is still running after 1s", run(fields, "server.stop(1s)"));
    assertEquals("closed", own.process().inputReader().readLine());
    assertEquals(own.pids(), run(fields, "say \"${server.pids()}\""), "in a later run");
    own.process().getOutputStream().close();
    assertEquals("[]", run(fields, "server.stop(); say \"${server.pids()}\""));
    assertTrue(Files.exists(folder.resolve("other.pid")) && other.process().isAlive());
  }

  @Test
  void aShutdownThatUpgDidNotRequestIsSeenToo() throws IOException {
    var own = start(home.resolve("kv.pid"));
    assertEquals("true\ntrue", run("pid_file: \"kv.pid\"", """
        say "${server.running()}"
        remote host[0] in host[0].home "rm kv.pid"
        say "${server.running()}"
        """));
    assertTrue(own.process().isAlive());
  }

  @Test
  void aServerThatHasNoPidFileYetIsAliveAndNotStartedTwice() throws IOException {
    Files.writeString(home.resolve("start"), "cd /; perl -e 'sleep 100' > /dev/null 2>&1 < /dev/null &\n");
    assertEquals("1\n0", run("pid_file: \"kv.pid\"", """
        server.start()
        wait until server.alive() timeout 1m
        server.start()
        say "${server.pids().size()}"
        server.stop()
        say "${server.pids().size()}"
        """));
  }

  @Test
  void theProcessOfAStalePidFileIsNotSignalled() throws IOException {
    var otherProgram = new ProcessBuilder("cat").start();
    started.add(otherProgram);
    var file = Files.writeString(home.resolve("kv.pid"), otherProgram.pid() + "\n");
    assertHas("found no kv process with the PID file kv.pid",
        run("pid_file: \"kv.pid\"", "server.stop(); " + FINDINGS));
    assertTrue(otherProgram.isAlive());

    var otherServer = start(folder.resolve("other.pid"));
    Files.writeString(file, otherServer.process().pid() + "\n");
    Files.setLastModifiedTime(file, FileTime.from(Instant.now().minusSeconds(3600)));
    assertHas("has started after kv.pid was written", run("pid_file: \"kv.pid\"", "server.stop()"));
    assertTrue(Files.exists(folder.resolve("other.pid")));
  }

  @Test
  void anotherProgramOnThePortIsNotTheServer() throws IOException {
    try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      assertEquals("false", run("port: " + socket.getLocalPort(), "say \"${server.running()}\""));
    }
  }

  @Test
  void aSearchThatFailsIsNoStoppedServer() throws IOException {
    var own = start(home.resolve("kv.pid"));
    var running = "say \"${server.running()}\"";
    assertHas("can't inspect the process that listens on port",
        run("ls() { case $* in */fd/*) return 2 ;; esac; command ls \"$@\"; }\n", "port: " + own.port(), running));
    Files.writeString(home.resolve("kv.pid"), "-1\n");
    assertHas("kv.pid doesn't start with a process ID", run("pid_file: \"kv.pid\"", running));
    Files.createDirectory(home.resolve("run"));
    assertHas("can't read run", run("pid_file: \"run\"", running));
  }
}
