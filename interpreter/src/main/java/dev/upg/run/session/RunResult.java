package dev.upg.run.session;

/** What came of a request to run, resume or abort. */
public enum RunResult {
  SUCCEEDED, ABORTED, FAILED, STOPPED,
  /** Aborted, with a setting that only a given-up node could have restored. */
  PARTLY_RESTORED,
  /** Nothing was run; the front end was told why. */
  REFUSED,
  /** The same, only for want of {@code --accept-changes}. */
  UNACCEPTED,
  /** Nothing was run: another run holds the cluster, or another process holds this run. */
  HELD
}
