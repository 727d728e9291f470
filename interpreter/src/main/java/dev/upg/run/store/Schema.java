package dev.upg.run.store;

import dev.upg.run.journal.StoreException;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/**
 * Creates and migrates the schema {@code upg}. A migration should only add things that older versions can ignore. One that can't must raise
 * {@code oldest_client}, which makes older versions refuse the store.
 */
final class Schema {
  /** Append only: a schema's version is the number of migrations applied to it. */
  static final List<String> MIGRATIONS = List.of("""
      CREATE TABLE upg.schema_version (version integer PRIMARY KEY, oldest_client integer NOT NULL);
      INSERT INTO upg.schema_version VALUES (0, 1);
      CREATE TABLE upg.runs (
        name text COLLATE "C" PRIMARY KEY,
        cluster bytea NOT NULL,
        created timestamptz NOT NULL DEFAULT clock_timestamp(),
        entries integer NOT NULL DEFAULT 0,
        outcome text,
        summary bytea,
        fence bigint NOT NULL DEFAULT 1,
        token uuid NOT NULL,
        holder bytea NOT NULL,
        holder_system bytea NOT NULL,
        holder_pid bigint NOT NULL,
        lease_until timestamptz,
        holder_lost boolean NOT NULL DEFAULT false);
      CREATE INDEX ON upg.runs (cluster, created);
      CREATE TABLE upg.chunks (
        run text COLLATE "C" REFERENCES upg.runs ON DELETE CASCADE,
        file text COLLATE "C",
        number bigint,
        data bytea NOT NULL,
        PRIMARY KEY (run, file, number))""");

  /** The advisory lock for migrations: "upg" in ASCII. */
  private static final long LOCK = 0x757067;

  private record Version(int current, int oldestClient) {}

  private Schema() {}

  /**
   * @param create whether to create a missing schema; commands that only read don't
   * @return whether the schema exists
   */
  static boolean prepare(Database database, List<String> migrations, boolean create) throws StoreException {
    var version = database.retrying(Schema::version);
    if (version.current == 0 && !create) {
      return false;
    }
    if (version.current < migrations.size()) {
      version = database.retrying(connection -> migrate(connection, migrations));
    }
    if (version.oldestClient > migrations.size()) {
      throw new StoreException("The store " + database.address() + " needs a newer version of upg",
          "Its schema has version " + version.current + ", and this upg knows version " + migrations.size()
              + ". Upgrade upg.");
    }
    return true;
  }

  private static Version version(Connection connection) throws SQLException {
    if (!finds(connection,
        "SELECT FROM pg_catalog.pg_tables WHERE schemaname = 'upg' AND tablename = 'schema_version'")) {
      return new Version(0, 0);
    }
    return Database.rows(connection, "SELECT max(version), max(oldest_client) FROM upg.schema_version",
        row -> new Version(row.getInt(1), row.getInt(2))).getFirst();
  }

  /** A failure closes the connection, which rolls everything back. */
  private static Version migrate(Connection connection, List<String> migrations) throws SQLException {
    connection.setAutoCommit(false);
    try (var statement = connection.createStatement()) {
      // Whoever waited for the lock must see what its holder committed, and a paused holder must not block everyone.
      statement.execute(
          "SET TRANSACTION ISOLATION LEVEL READ COMMITTED; SET LOCAL idle_in_transaction_session_timeout = '30s'");
      statement.execute("SELECT pg_advisory_xact_lock(" + LOCK + "), " + Database.DURABLE);
      // IF NOT EXISTS would require the CREATE privilege on the database even if the schema exists.
      if (!finds(connection, "SELECT FROM pg_catalog.pg_namespace WHERE nspname = 'upg'")) {
        statement.execute("CREATE SCHEMA upg");
      }
      for (int applied = version(connection).current; applied < migrations.size(); applied++) {
        statement.execute(migrations.get(applied));
        statement.execute("UPDATE upg.schema_version SET version = version + 1");
      }
    }
    connection.commit();
    connection.setAutoCommit(true);
    return version(connection);
  }

  private static boolean finds(Connection connection, String sql) throws SQLException {
    return !Database.rows(connection, sql, row -> true).isEmpty();
  }
}
