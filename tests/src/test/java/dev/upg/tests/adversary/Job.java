package dev.upg.tests.adversary;

/** The command during which the events happen. */
enum Job {
  UPGRADE,
  /** The second member's stop has failed, and the operator has restarted the first since. */
  RESUME,
  /** The second member is down, because its start has failed. */
  RESUME_START,
  /** Of an upgrade that has left the second member down. */
  ROLLBACK
}
