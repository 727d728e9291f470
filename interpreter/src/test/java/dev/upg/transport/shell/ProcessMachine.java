package dev.upg.transport.shell;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.upg.transport.host.HostFailure;
import dev.upg.transport.local.ChildProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;

/** A remote machine whose sessions are child processes, so that a test can count and kill them. Its login shell reads {@code ~/.bashrc}. */
final class ProcessMachine implements Machine, AutoCloseable {
  final List<Process> sessions = new CopyOnWriteArrayList<>();
  final ExecutorService threads = Executors.newCachedThreadPool();
  volatile boolean isShortOfSessions;
  /** What reads each command line. */
  volatile List<String> login = List.of("/bin/sh");
  volatile boolean isFar = true;
  private final AtomicLong nanos = new AtomicLong();
  private final Path home;
  private final List<String> wrapper;

  /**
   * @param shell what {@code sh} is
   * @param wrapper the command that each session runs under
   */
  ProcessMachine(Path home, String shell, String... wrapper) throws IOException {
    this.home = home;
    this.wrapper = List.of(wrapper);
    Files.createSymbolicLink(Files.createDirectory(home.resolve("bin")).resolve("sh"), installed(shell));
  }

  static Path installed(String name) {
    var program = Path.of("/usr/bin", name);
    assumeTrue(Files.isExecutable(program), name + " isn't installed");
    return program;
  }

  CommandRunner runner() throws HostFailure, InterruptedException {
    return CommandRunner.on(this, threads, nanos::get);
  }

  /** Lets so much time pass that every shell is due for a check. */
  void pause() {
    pause(ResidentShell.MAX_AGE);
  }

  void pause(Duration time) {
    nanos.addAndGet(time.toNanos());
  }

  @Override
  public String name() {
    return "db-1";
  }

  @Override
  public boolean isFar() {
    return isFar;
  }

  @Override
  public boolean isShortOfSessions() {
    return isShortOfSessions;
  }

  @Override
  public StartedCommand start(String commandLine, Purpose purpose) throws HostFailure {
    if (purpose == Purpose.AHEAD) {
      throw new HostFailure.CannotRun(name(), "Shells that start in the background would disturb the counts", "");
    }
    var words = new ArrayList<>(wrapper);
    words.addAll(login);
    words.addAll(List.of("-c", "[ ! -f .bashrc ] || . ./.bashrc;" + commandLine));
    var builder = new ProcessBuilder(words).directory(home.toFile());
    builder.environment().put("HOME", home.toString());
    builder.environment().put("SHELL", "/bin/sh");
    builder.environment().put("PATH", home.resolve("bin") + ":/usr/bin:/bin");
    try {
      var process = builder.start();
      sessions.add(process);
      return new ChildProcess(process, threads);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() throws IOException {
    threads.shutdownNow();
    sessions.forEach(session -> session.onExit().join());
    // JUnit warns about links that lead out of a temporary directory.
    Files.delete(home.resolve("bin/sh"));
  }
}
