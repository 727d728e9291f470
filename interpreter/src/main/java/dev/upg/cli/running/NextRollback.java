package dev.upg.cli.running;

/** Whether a rollback follows a failed run. */
enum NextRollback {
  NONE,
  /** At the failure prompt. The rollback asks again. */
  CHOSEN,
  /** By {@code --on-failure rollback}, or to end a downtime. */
  AUTOMATIC
}
