package dev.upg.transport.shell;

import dev.upg.transport.host.HostFailure;
import dev.upg.transport.shell.SessionSource.Refused;
import dev.upg.transport.shell.SessionSource.Session;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A machine whose commands have a session each. Where its server allows fewer on one connection than are wanted at once, others go
 * over further connections; where those can't be had, commands wait for each other. Thread-safe.
 */
public final class Sessions implements Machine, AutoCloseable {
  /** Makes a further connection. */
  @FunctionalInterface
  public interface Another { SessionSource connect() throws HostFailure, InterruptedException; }

  /** How often a command asks again for a session that only the end of another one can give it. */
  private static final long LOOK_MILLIS = 100;

  private final String name;
  private final Another another;
  private final Semaphore work;
  private final Semaphore ahead;
  private final Semaphore endings = new Semaphore(1);
  private final boolean isFar;
  private final ReentrantLock connecting = new ReentrantLock();
  private final List<SessionLimit> connections = new ArrayList<>();
  private volatile boolean isAlone;
  private boolean isClosed;
  private volatile boolean isShortOfSessions;

  /**
   * Beside these, one session is for what ends commands.
   *
   * @param work how many commands may run side by side
   * @param ahead how many shells may be started ahead of theirs
   */
  public Sessions(String name, SessionSource first, Another another, int work, int ahead) {
    this.name = name;
    this.another = another;
    this.work = new Semaphore(work);
    this.ahead = new Semaphore(ahead);
    this.isFar = ahead > 0;
    connections.add(new SessionLimit(first));
  }

  @Override
  public String name() {
    return name;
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
  public int freeSessions() {
    return work.availablePermits() - work.getQueueLength();
  }

  @Override
  public StartedCommand start(String commandLine, Purpose purpose) throws HostFailure, InterruptedException {
    var turn = switch (purpose) {
      case WORK -> work;
      case ENDING -> endings;
      case AHEAD -> ahead;
    };
    turn.acquire();
    Session session = null;
    try {
      session = open(purpose);
    } finally {
      if (session == null) {
        turn.release();
      }
    }
    session.closed().thenRun(turn::release);
    try {
      return session.start(commandLine);
    } catch (IOException e) {
      throw new HostFailure.ConnectionLost(name,
          "The connection to `" + name + "` was lost while sending the command: " + e.getMessage(), e);
    }
  }

  private Session open(Purpose purpose) throws HostFailure, InterruptedException {
    while (true) {
      int tried = 0;
      for (var connection : connections()) {
        var session = open(connection, tried++ == 0);
        if (session.isPresent()) {
          return session.get();
        }
      }
      isShortOfSessions = true;
      // A shell ahead of its command isn't worth a login.
      if (purpose == Purpose.AHEAD || !connectAnother(tried) && purpose == Purpose.ENDING) {
        throw refused("session limit reached");
      }
    }
  }

  private Optional<Session> open(SessionLimit connection, boolean isFirst) throws HostFailure, InterruptedException {
    try {
      return connection.open();
    } catch (Refused e) {
      if (isFirst) {
        throw refused(e.getMessage());
      }
    } catch (HostFailure e) {
      if (isFirst) {
        throw e;
      }
    }
    forgo(connection);
    return Optional.empty();
  }

  /** @return whether there is one more than were tried; otherwise some time has passed */
  private boolean connectAnother(int tried) throws InterruptedException {
    connecting.lockInterruptibly();
    try {
      if (connections().size() > tried) {
        return true;
      }
      if (!isAlone) {
        add(another.connect());
        return true;
      }
    } catch (HostFailure e) {
      isAlone = true;
    } finally {
      connecting.unlock();
    }
    TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
    return false;
  }

  private HostFailure refused(String why) {
    return new HostFailure.CannotConnect(name, "`" + name + "` refused to open another SSH session: " + why,
        "Check `MaxSessions` in its sshd_config, and whether the host is out of memory or processes.");
  }

  private synchronized List<SessionLimit> connections() {
    return List.copyOf(connections);
  }

  private synchronized void add(SessionSource connection) {
    connections.add(new SessionLimit(connection));
    if (isClosed) {
      connection.close();
    }
  }

  /** A further connection that broke, or takes nothing, isn't made again. */
  private synchronized void forgo(SessionLimit connection) {
    connections.remove(connection);
    connection.close();
    isAlone = true;
  }

  /** The first connection has broken, and another {@code Sessions} takes over: what runs over further ones goes on. */
  public synchronized void retire() {
    connections.forEach(SessionLimit::retire);
  }

  /** Commands that run now lose their connection. */
  @Override
  public synchronized void close() {
    isClosed = true;
    connections.forEach(SessionLimit::close);
  }
}
