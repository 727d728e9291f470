package dev.upg.machines.local;

import dev.upg.machines.host.Command;
import dev.upg.machines.host.CommandResult;
import dev.upg.machines.host.Host;
import dev.upg.machines.host.HostFailure;
import dev.upg.machines.host.JobAnswer;
import dev.upg.machines.host.OutputListener;
import dev.upg.machines.host.Way;
import dev.upg.machines.shell.CommandRunner;
import dev.upg.machines.shell.Ending;
import dev.upg.machines.shell.Machine;
import dev.upg.machines.shell.StartedCommand;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.ReentrantLock;

/** This machine. Thread-safe. */
public final class LocalHost implements Host {
  /** As OpenSSH waits for a connection at most where nobody says otherwise. */
  private static final int CONNECT_MILLIS = 15_000;

  private final ExecutorService threads = Executors
      .newCachedThreadPool(Thread.ofPlatform().daemon().name("upg-local-", 0).factory());
  private final ReentrantLock lock = new ReentrantLock();
  private CommandRunner runner;

  @Override
  public CommandResult execute(Command command, OutputListener output) throws HostFailure, InterruptedException {
    return runner().execute(command, output);
  }

  @Override
  public JobAnswer attach(String job, Duration timeout, OutputListener output)
      throws HostFailure, InterruptedException {
    return runner().attach(job, timeout, output);
  }

  @Override
  public boolean forget(List<String> jobs) throws InterruptedException {
    try {
      return runner().forget(jobs);
    } catch (HostFailure e) {
      // The folder harms nobody; the caller repeats this.
      return false;
    }
  }

  @Override
  public Way way(String host, int port) throws HostFailure {
    var socket = new Socket();
    try {
      socket.connect(new InetSocketAddress(host, port), CONNECT_MILLIS);
      socket.setTcpNoDelay(true);
      return new Relay(socket.getInputStream(), socket.getOutputStream(), socket);
    } catch (IOException e) {
      try {
        socket.close();
      } catch (IOException closing) {
        e.addSuppressed(closing);
      }
      throw new HostFailure.Unreachable("localhost", "nc " + host + " " + port,
          "This machine can't connect to " + host + ":" + port + ": " + e.getMessage(), e);
    }
  }

  /** There is nothing to close: its threads end by themselves when they have nothing to do. */
  @Override
  public void close() {}

  private CommandRunner runner() throws HostFailure, InterruptedException {
    lock.lockInterruptibly();
    try {
      if (runner == null) {
        runner = CommandRunner.on(new LocalMachine(), threads);
      }
      return runner;
    } finally {
      lock.unlock();
    }
  }

  private static final class LocalMachine implements Machine {
    @Override
    public String name() {
      return "localhost";
    }

    @Override
    public boolean isFar() {
      return false;
    }

    @Override
    public StartedCommand start(String commandLine, Purpose purpose) throws HostFailure {
      try {
        return new LocalCommand(new ProcessBuilder("/bin/sh", "-c", commandLine).start());
      } catch (IOException e) {
        throw new HostFailure.CannotRun(name(), "Can't start a process on this machine: " + e.getMessage(),
            "Check the process limit and free memory (`ulimit -a`, `free`).");
      }
    }
  }

  /** A child process. Java reports its death by signal n as exit code 128+n, like a shell. */
  private static final class LocalCommand implements StartedCommand {
    private final Process process;

    LocalCommand(Process process) {
      this.process = process;
    }

    @Override
    public void send(InputStream input) throws IOException {
      try (var stdin = process.getOutputStream()) {
        StartedCommand.copy(input, stdin);
      }
    }

    @Override
    public InputStream stdout() {
      return process.getInputStream();
    }

    @Override
    public InputStream stderr() {
      return process.getErrorStream();
    }

    @Override
    public CompletableFuture<Ending> ended() {
      return process.onExit().thenApply(ended -> new Ending.Exited(ended.exitValue()));
    }

    @Override
    public Optional<Ending> ending() {
      return process.isAlive() ? Optional.empty() : Optional.of(new Ending.Exited(process.exitValue()));
    }

    /** The streams close themselves when the last process that holds them has ended. */
    @Override
    public void close() {}
  }
}
