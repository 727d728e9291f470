package dev.upg.transport.shell;

import dev.upg.transport.host.HostFailure;

/** A place where command lines can be started. Thread-safe. */
public interface Machine {
  /** As the inventory calls it. */
  String name();

  /** Whether starting takes so long that it pays to have shells started before there is a command for them. */
  boolean isFar();

  /** Whether the server's session limit has been reached before, so that an idle shell could keep a command waiting. */
  default boolean isShortOfSessions() {
    return false;
  }

  /** How many more commands can start without waiting for their turn. Negative if some are waiting already. */
  default int freeSessions() {
    return Integer.MAX_VALUE;
  }

  /**
   * Starts a line for the user's login shell.
   *
   * @param purpose what for: work may have to wait for its turn, ending a command may not; a shell ahead of its command has a
   *     turn of its own, so that it takes none from work
   */
  StartedCommand start(String commandLine, Purpose purpose) throws HostFailure, InterruptedException;

  enum Purpose { WORK, ENDING, AHEAD }
}
