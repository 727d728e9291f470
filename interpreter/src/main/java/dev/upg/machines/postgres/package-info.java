/**
 * Connects to PostgreSQL with the URL, environment variables and files that libpq uses. Entry:
 * {@link dev.upg.machines.postgres.PostgresAddress}.
 */
package dev.upg.machines.postgres;
