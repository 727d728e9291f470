package dev.upg.transport.shell;

import dev.upg.transport.host.HostFailure;
import dev.upg.transport.host.Way;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** A machine with one shared connection, opened on first use and again after it has broken. Thread-safe. */
public abstract class KeptConnection<C extends LoggedIn> extends RunnerHost {
  protected final ReentrantLock lock = new ReentrantLock();
  protected final Executor threads;
  private final int commandsAtOnce;
  private final int shellsAhead;
  private final List<Sessions> retired = new ArrayList<>();
  protected @Nullable C connection;
  protected @Nullable Sessions sessions;
  protected @Nullable CommandRunner runner;

  protected KeptConnection(Executor threads, int commandsAtOnce, int shellsAhead) {
    this.threads = threads;
    this.commandsAtOnce = commandsAtOnce;
    this.shellsAhead = shellsAhead;
  }

  /** Makes a new connection. */
  protected abstract C connect() throws HostFailure, InterruptedException;

  protected final Sessions sessions(C first) {
    return new Sessions(first.name(), first, this::connect, commandsAtOnce, shellsAhead);
  }

  /** For going through this machine, which needs no shell there. */
  public C connection() throws HostFailure, InterruptedException {
    lock.lockInterruptibly();
    try {
      return alive();
    } finally {
      lock.unlock();
    }
  }

  /** The caller holds the lock. */
  protected C alive() throws HostFailure, InterruptedException {
    if (connection == null || !connection.isAlive()) {
      retire();
      connection = connect();
      sessions = sessions(connection);
    }
    return connection;
  }

  @Override
  public CommandRunner runner() throws HostFailure, InterruptedException {
    lock.lockInterruptibly();
    try {
      alive();
      if (runner == null) {
        runner = CommandRunner.on(Objects.requireNonNull(sessions), threads);
      }
      return runner;
    } finally {
      lock.unlock();
    }
  }

  @Override
  public String hostKey() throws HostFailure, InterruptedException {
    return connection().hostKey();
  }

  @Override
  public Way way(String host, int port) throws HostFailure, InterruptedException {
    return over(() -> connection().way(host, port));
  }

  @Override
  public boolean hasBroken() {
    lock.lock();
    try {
      return connection != null && !connection.isAlive();
    } finally {
      lock.unlock();
    }
  }

  /** Commands that run now lose their connection. */
  @Override
  public void close() {
    lock.lock();
    try {
      retire();
      retired.forEach(Sessions::close);
      retired.clear();
    } finally {
      lock.unlock();
    }
  }

  protected void retire() {
    if (sessions != null) {
      sessions.retire();
      retired.add(sessions);
    }
    connection = null;
    sessions = null;
    runner = null;
  }
}
