package dev.upg.run.store;

import dev.upg.run.journal.RunSummary;
import dev.upg.run.journal.StoreException;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

/** The right to write one run, and the statements that take and use it. */
final class Lease {
  private static final String EXPIRY = "clock_timestamp() + ?::bigint * interval '1 millisecond'";

  private final Database database;
  private final String run;
  private final Controller me;
  /** Lets a repeated statement recognize its own earlier success. */
  private final UUID token = UUID.randomUUID();
  private volatile long fence = 1;
  private boolean holderLost;

  /** @param expiry empty once the lease has been released; like {@code now}, on the database's clock */
  record State(Controller holder, long fence, int entries, Optional<Instant> expiry, Instant now) {
    Optional<Duration> remaining() {
      return expiry.map(end -> Duration.between(now, end));
    }

    static Database.Request<Optional<State>> of(String run) {
      return connection -> Database.rows(connection, """
          SELECT holder, holder_system, holder_pid, fence, entries, lease_until, clock_timestamp()
          FROM upg.runs WHERE name = ?""", row -> new State(
          new Controller(Database.text(row.getBytes(1)), Database.text(row.getBytes(2)), row.getLong(3)),
          row.getLong(4),
          row.getInt(5), Optional.ofNullable(row.getTimestamp(6)).map(time -> time.toInstant()),
          row.getTimestamp(7).toInstant()), run).stream().findFirst();
    }
  }

  Lease(Database database, String run, Controller me) {
    this.database = database;
    this.run = run;
    this.me = me;
  }

  long fence() {
    return fence;
  }

  void raiseAbove(long other) {
    fence = Math.max(fence, other + 1);
  }

  /** Whether the run was ever taken from a process that may only have been paused. */
  boolean holderLost() {
    return holderLost;
  }

  /** Creates the run. Returns false if its name is taken. */
  boolean create(String cluster) throws StoreException {
    return !database.query("""
        INSERT INTO upg.runs (name, cluster, token, holder, holder_system, holder_pid, lease_until)
        VALUES (?, ?, ?, ?, ?, ?, %s)
        ON CONFLICT (name) DO UPDATE SET lease_until = excluded.lease_until WHERE runs.token = excluded.token
        RETURNING %s""".formatted(EXPIRY, Database.DURABLE), row -> true, run, Database.bytes(cluster), token,
        Database.bytes(me.name()), Database.bytes(me.system()), me.pid(), millis()).isEmpty();
  }

  /** Takes over an existing run. Returns false if it is leased, or has changed since {@code seen}. */
  boolean acquire(State seen) throws StoreException {
    boolean isDead = me.knowsIsDead(seen.holder);
    raiseAbove(seen.fence);
    var taken = database.query("""
        UPDATE upg.runs SET fence = ?, token = ?, holder = ?, holder_system = ?, holder_pid = ?, lease_until = %s,
          holder_lost = holder_lost OR ?
        WHERE name = ? AND (token = ?
          OR fence = ? AND entries = ? AND (? OR lease_until IS NULL OR lease_until <= clock_timestamp()))
        RETURNING holder_lost, %s""".formatted(EXPIRY, Database.DURABLE), row -> row.getBoolean(1), fence, token,
        Database.bytes(me.name()), Database.bytes(me.system()), me.pid(), millis(), seen.expiry.isPresent() && !isDead,
        run, token, seen.fence, seen.entries, isDead);
    holderLost = taken.contains(true);
    return !taken.isEmpty();
  }

  /**
   * Writes a batch and renews the lease, in one attempt. A complete journal also replaces that of a lower fencing number, which the store has if a
   * failover lost our takeover.
   *
   * @return false if the store lacks the entries before the batch, or the run is no longer ours
   */
  boolean write(Backlog.Batch batch, Optional<RunSummary> ended, boolean release) throws SQLException {
    var chunks = batch.chunks();
    return !database.once(connection -> Database.rows(connection, """
        WITH run AS (
          UPDATE upg.runs SET fence = greatest(fence, ?), token = ?, holder = ?, holder_system = ?, holder_pid = ?,
            lease_until = %s, entries = ?, outcome = ?::text, summary = ?::bytea
          WHERE name = ? AND (token = ? AND entries BETWEEN ? AND ? OR ? AND fence < ?)
          RETURNING name),
        written AS (
          INSERT INTO upg.chunks (run, file, number, data)
          SELECT name, chunk.* FROM run, unnest(?::text[], ?::bigint[], ?::bytea[]) AS chunk
          ON CONFLICT (run, file, number) DO UPDATE SET data = excluded.data)
        SELECT %s FROM run""".formatted(EXPIRY, Database.DURABLE), row -> true, fence, token, Database.bytes(me.name()),
        Database.bytes(me.system()), me.pid(), release ? null : millis(), batch.to(),
        ended.map(RunSummary::outcome).orElse(null),
        ended.map(StoredRun::encode).orElse(null), run, token, batch.from(), batch.to(), batch.from() == 0, fence,
        chunks.stream().map(Chunk::file).toArray(String[]::new), chunks.stream().mapToLong(Chunk::number).toArray(),
        connection.createArrayOf("bytea", chunks.stream().map(Chunk::data).toArray(byte[][]::new)))).isEmpty();
  }

  /** Removes a file. Does nothing if the run is no longer ours. */
  void remove(String file) throws StoreException {
    database.query("DELETE FROM upg.chunks USING upg.runs WHERE run = name AND name = ? AND token = ? AND file = ?",
        row -> true, run, token, file);
  }

  private long millis() {
    return database.timeouts().lease().toMillis();
  }
}
