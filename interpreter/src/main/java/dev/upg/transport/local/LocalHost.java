package dev.upg.transport.local;

import dev.upg.transport.host.HostFailure;
import dev.upg.transport.host.Way;
import dev.upg.transport.shell.CommandRunner;
import dev.upg.transport.shell.Machine;
import dev.upg.transport.shell.RunnerHost;
import dev.upg.transport.shell.StartedCommand;
import dev.upg.transport.shell.Streams;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.ReentrantLock;

/** This machine. A subclass may start its processes differently. Thread-safe. */
public class LocalHost extends RunnerHost implements Machine {
  /** As OpenSSH waits for a connection at most where nobody says otherwise. */
  private static final int CONNECT_MILLIS = 15_000;
  protected static final ExecutorService THREADS = Executors
      .newCachedThreadPool(Thread.ofPlatform().daemon().name("upg-local-", 0).factory());

  private final ReentrantLock lock = new ReentrantLock();
  private CommandRunner runner;

  @Override
  public Way way(String host, int port) throws HostFailure {
    var socket = new Socket();
    try {
      socket.connect(new InetSocketAddress(host, port), CONNECT_MILLIS);
      socket.setTcpNoDelay(true);
      return new Relay(socket.getInputStream(), socket.getOutputStream(), socket);
    } catch (IOException e) {
      Streams.closeQuietly(socket);
      throw new HostFailure.Unreachable("localhost", "nc " + host + " " + port,
          "This machine can't connect to " + host + ":" + port + ": " + e.getMessage(), e);
    }
  }

  /** There is nothing to close: its shells and threads end by themselves when they have nothing to do. */
  @Override
  public void close() {}

  @Override
  public CommandRunner runner() throws HostFailure, InterruptedException {
    lock.lockInterruptibly();
    try {
      if (runner == null) {
        runner = CommandRunner.on(this, THREADS);
      }
      return runner;
    } finally {
      lock.unlock();
    }
  }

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
      return new ChildProcess(new ProcessBuilder("/bin/sh", "-c", commandLine).start(), THREADS);
    } catch (IOException e) {
      throw new HostFailure.CannotRun(name(), "Can't start a process on this machine: " + e.getMessage(),
          "Check the process limit and free memory (`ulimit -a`, `free`).");
    }
  }
}
