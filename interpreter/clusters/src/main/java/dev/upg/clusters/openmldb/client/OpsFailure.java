package dev.upg.clusters.openmldb.client;

/** What the tool handles: it logs and ends with 0. */
class OpsFailure extends Exception {
  OpsFailure(String message) {
    super(message);
  }

  /** What it doesn't handle: a traceback, status 1, and {@code auto_failover} stays as it is. */
  static final class Crash extends RuntimeException {
    Crash(String message) {
      super(message);
    }
  }
}
