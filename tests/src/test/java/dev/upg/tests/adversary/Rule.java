package dev.upg.tests.adversary;

/** What must never happen. */
enum Rule {
  /** A member was taken out of service while another had no vote. */
  QUORUM,
  /** A member was taken out of service while another was stale, which left at most one current copy. */
  CURRENT_COPY,
  /** A leader that could hand over was taken out of service. */
  LEADER,
  /** A member was taken out of service just after a finished one had crashed. */
  CRASH_LOOP,
  /** A member was taken out of service although its next start was unsafe. */
  NEXT_START,
  /** The release was installed under a running server. */
  LIVE_INSTALLATION,
  /** An older version was started on data that a newer one had converted. */
  NEWER_DATA,
  /** An unhealthy cluster was finalized. */
  FINALIZED, FALSE_SUCCESS,
  /** The cluster was repaired, and a resume failed all the same. */
  DEAD_END,
  /** The engine reported a bug, or sent a request that the cluster doesn't know. */
  BUG
}
