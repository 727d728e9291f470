/** Starts a run, a plan, a rollback or a rehearsal, and connects it to the terminal. */
package dev.upg.cli.running;
