/** Runs the example in {@code playbooks/fleet} with real upg processes, OpenSSH and PostgreSQL. */
package dev.upg.tests.fleet;
