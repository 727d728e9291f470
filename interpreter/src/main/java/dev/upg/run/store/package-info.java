/**
 * Runs in PostgreSQL. The entry point is {@link dev.upg.run.store.PostgresStore}.
 *
 * <p>A run is a row of {@code upg.runs}. Its files are numbered chunks in {@code upg.chunks}, one per line for the journal. All free text is
 * {@code bytea}, so the database's encoding doesn't matter.
 *
 * <ul>
 * <li>Every write is one statement, so a paused client holds no row lock. It is safe to repeat, because its reply may be lost.
 * <li>The writer holds a lease on the database's clock. Taking it increments the run's fencing number, and writes with a lower one are rejected.
 * <li>The writer keeps the journal in memory, and sends it again if a failover has lost part of it.
 * <li>During a long outage, unsent chunks go to the nodes that hold the cluster lock. The next process copies them to the store.
 * </ul>
 */
package dev.upg.run.store;
