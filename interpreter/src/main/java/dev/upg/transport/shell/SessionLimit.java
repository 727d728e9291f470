package dev.upg.transport.shell;

import dev.upg.transport.host.HostFailure;
import dev.upg.transport.shell.SessionSource.Refused;
import dev.upg.transport.shell.SessionSource.Session;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * One connection with what is known of how many sessions its server allows there: {@code MaxSessions} of sshd_config(5), ten by
 * default, which no server tells. What it refuses while others are open is beyond its limit. Thread-safe.
 */
final class SessionLimit {
  private static final long FIRST_WAIT_MILLIS = 5;
  /** The server lets go of a closed session a moment after it has said so. What it still refuses after these waits isn't for that. */
  private static final long WAIT_AT_LIMIT_MILLIS = 160;
  private static final long LONGEST_WAIT_MILLIS = 2000;

  private final SessionSource connection;
  private int open;
  private boolean isRetired;
  private int most = Integer.MAX_VALUE;

  SessionLimit(SessionSource connection) {
    this.connection = connection;
  }

  /**
   * @return empty when the server allows no more than are open now
   * @throws Refused when it allows none at all
   */
  Optional<Session> open() throws Refused, HostFailure, InterruptedException {
    for (long waitMillis = FIRST_WAIT_MILLIS; hasRoom(); waitMillis *= 2) {
      try {
        var session = connection.open();
        count(1);
        session.closed().thenRun(() -> count(-1));
        return Optional.of(session);
      } catch (Refused e) {
        if (waitMillis > WAIT_AT_LIMIT_MILLIS && learn()) {
          return Optional.empty();
        }
        if (waitMillis > LONGEST_WAIT_MILLIS) {
          throw e;
        }
      }
      TimeUnit.MILLISECONDS.sleep(waitMillis);
    }
    return Optional.empty();
  }

  void close() {
    connection.close();
  }

  /** Closes it as soon as nothing runs over it. */
  void retire() {
    synchronized (this) {
      isRetired = true;
    }
    count(0);
  }

  private synchronized boolean hasRoom() {
    return open < most;
  }

  private void count(int more) {
    boolean isOver;
    synchronized (this) {
      open += more;
      isOver = isRetired && open == 0;
    }
    if (isOver) {
      connection.close();
    }
  }

  /** @return whether those that are open are the reason for the refusal; then there can't be more */
  private synchronized boolean learn() {
    if (open > 0) {
      most = open;
    }
    return open > 0;
  }
}
