package dev.upg.run.store;

import dev.upg.run.clock.Clock;
import dev.upg.run.clock.TimeText;
import dev.upg.run.journal.StoreException;
import dev.upg.run.store.postgres.PostgresAddress;
import dev.upg.run.store.postgres.PostgresException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** One connection to the store, which is reopened after a failure. Thread-safe. */
final class Database implements AutoCloseable {
  /**
   * A select-list item that makes its statement's commit durable, whatever the server's default. It lasts for one transaction, so it needs no
   * session state. See "synchronous_commit" in section 19.5.1 of the PostgreSQL 12 manual.
   */
  static final String DURABLE = "CASE WHEN current_setting('synchronous_commit') IN ('off', 'local') "
      + "THEN set_config('synchronous_commit', 'on', true) END";
  static final Duration RETRY = Duration.ofMillis(500);

  /** The network timeout covers only reads. This ends a request that is stuck sending. */
  private static final Duration LONGEST_REQUEST = Duration.ofMinutes(1);
  /** SQLSTATE classes: connection, transaction rollback, insufficient resources, operator intervention. */
  private static final Pattern TEMPORARY = Pattern.compile("(08|40|53|57)...");

  private final PostgresAddress address;
  private final StoreTimeouts timeouts;
  private final Clock clock;
  private final Consumer<String> notices;
  private final ReentrantLock busy = new ReentrantLock();
  private volatile Connection connection;
  private volatile boolean hasAnswered;
  private volatile Optional<Instant> lastOutage = Optional.empty();

  @FunctionalInterface
  interface Request<T> { T on(Connection connection) throws SQLException; }

  @FunctionalInterface
  interface Row<T> { T of(ResultSet row) throws SQLException; }

  Database(PostgresAddress address, StoreTimeouts timeouts, Clock clock, Consumer<String> notices) {
    this.address = address;
    this.timeouts = timeouts;
    this.clock = clock;
    this.notices = notices;
  }

  PostgresAddress address() {
    return address;
  }

  StoreTimeouts timeouts() {
    return timeouts;
  }

  Clock clock() {
    return clock;
  }

  /** Whether the store came back so recently that a live run may not have renewed its lease yet. */
  boolean justRecovered() {
    return lastOutage.filter(at -> clock.since(at).compareTo(timeouts.lease()) < 0).isPresent();
  }

  <T> List<T> query(String sql, Row<T> row, Object... values) throws StoreException {
    return retrying(open -> rows(open, sql, row, values));
  }

  /** Waits out a short outage, unless the store has never answered: then the address is probably wrong. */
  <T> T retrying(Request<T> request) throws StoreException {
    Instant firstFailure = null;
    while (true) {
      try {
        return once(request);
      } catch (SQLException e) {
        if (!hasAnswered || !isTemporary(e) || firstFailure != null && isTooLong(firstFailure)) {
          throw failure(e);
        }
        if (firstFailure == null) {
          firstFailure = clock.now();
          continue;
        }
        if (lastOutage.filter(firstFailure::isBefore).isEmpty()) {
          notices.accept(waiting(e));
        }
        lastOutage = Optional.of(clock.now());
        try {
          clock.sleep(RETRY);
        } catch (InterruptedException stopped) {
          Thread.currentThread().interrupt();
          throw failure(e);
        }
      }
    }
  }

  void say(String text) {
    notices.accept(text);
  }

  boolean isTooLong(Instant outage) {
    return clock.since(outage).compareTo(timeouts.outage()) >= 0;
  }

  String waiting(SQLException e) {
    return "The store is unavailable; retrying for up to " + TimeText.whole(timeouts.outage()) + " (" + reason(e) + ")";
  }

  private static boolean isTemporary(SQLException e) {
    return e instanceof PostgresException login
        ? login.temporary()
        : TEMPORARY.matcher(String.valueOf(e.getSQLState())).matches();
  }

  <T> T once(Request<T> request) throws SQLException {
    busy.lock();
    var finished = new CompletableFuture<Void>();
    try {
      var open = connection;
      if (open == null) {
        open = address.connect();
        connection = open;
        open.setNetworkTimeout(Runnable::run, Math.toIntExact(timeouts.reply().toMillis()));
      }
      finished.orTimeout(LONGEST_REQUEST.toSeconds(), TimeUnit.SECONDS).exceptionallyAsync(stuck -> {
        disconnect(false);
        return null;
      });
      var result = request.on(open);
      hasAnswered = true;
      return result;
    } catch (SQLException e) {
      // Even a working connection may lead to a server that is no longer the primary.
      disconnect(false);
      throw e;
    } finally {
      finished.complete(null);
      busy.unlock();
    }
  }

  static <T> List<T> rows(Connection connection, String sql, Row<T> row, Object... values) throws SQLException {
    try (var statement = connection.prepareStatement(sql)) {
      for (int i = 0; i < values.length; i++) {
        statement.setObject(i + 1, values[i]);
      }
      var rows = new ArrayList<T>();
      if (statement.execute()) {
        for (var found = statement.getResultSet(); found.next();) {
          rows.add(row.of(found));
        }
      }
      return rows;
    }
  }

  static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  static String text(byte[] bytes) {
    return new String(bytes, StandardCharsets.UTF_8);
  }

  private StoreException failure(SQLException e) {
    if (e instanceof PostgresException login) {
      return new StoreException(login.getMessage(), login.help());
    }
    return new StoreException("Can't use the store " + address + ": " + reason(e),
        switch (String.valueOf(e.getSQLState())) {
          case "25006" -> "The database is read-only. If it is a standby, use the primary's address.";
          case "42501" -> """
              Ask the database's owner to run this, with your role for ROLE: `CREATE SCHEMA upg AUTHORIZATION ROLE`.
              If another role owns that schema, run upg once as that role, then `GRANT USAGE ON SCHEMA upg TO ROLE`
              and `GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA upg TO ROLE`.""";
          case "42P07" -> "The schema `upg` has tables that upg didn't create. Use another database.";
          default -> "Check the database server and its log, then try again.";
        });
  }

  static String reason(SQLException e) {
    if (!(e instanceof PostgresException) && e.getCause() instanceof IOException cause) {
      return cause instanceof InterruptedIOException ? "no response" : "connection lost";
    }
    return String.valueOf(e.getMessage()).lines().findFirst().orElse("").replaceFirst("^(ERROR|FATAL): ", "");
  }

  private void disconnect(boolean cleanly) {
    var open = connection;
    connection = null;
    try {
      if (open != null && cleanly) {
        open.close();
      } else if (open != null) {
        open.abort(Runnable::run);
      }
    } catch (SQLException e) {
      // The connection is unusable either way.
    }
  }

  @Override
  public void close() {
    disconnect(!busy.isLocked());
  }
}
