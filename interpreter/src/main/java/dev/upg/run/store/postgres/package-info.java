/**
 * Connects to PostgreSQL with the URL, environment variables and files that libpq uses. Entry:
 * {@link dev.upg.run.store.postgres.PostgresAddress}.
 *
 * <p>The JDBC driver (42.7) does the protocol, authentication and host name matching. It has its own URL syntax, ignores most {@code PG…}
 * variables and has other TLS defaults, so those are implemented here from chapter 34 of the PostgreSQL 15 manual. {@code LibpqTest}
 * compares the result with {@code psql}.
 */
package dev.upg.run.store.postgres;
