package dev.upg.transport.host;

import java.time.Duration;

/** Hears a command's output line by line while it runs; called from one thread at a time. */
@FunctionalInterface
public interface OutputListener {
  /** A longer line arrives in pieces of about this many characters, and no fewer. */
  int LONGEST_PIECE = 64 * 1024;

  /** @param line without its end; a last line without newline counts as a line */
  void line(Stream stream, String line);

  /** A job is about to be started or looked up on a machine with this boot ID, which is empty if it has none. */
  default void connected(String bootId) {}

  /** The machine says that the command begins; before its first line, and again over each new connection to a job. */
  default void begun() {}

  /** Whether it has heard enough: of each further piece of output, only the last lines are told from now on. */
  default boolean hasEnough() {
    return false;
  }

  /** So many lines weren't told, since it has heard enough. */
  default void passedOver(Stream stream, long lines) {}

  /**
   * So much of the command's upload has been sent: about once a second, from any thread, and when all of it has arrived.
   *
   * @param elapsed by the machine's clock
   */
  default void uploaded(long bytes, long totalBytes, Duration elapsed, boolean complete) {}

  enum Stream { STDOUT, STDERR }

  OutputListener NONE = (stream, line) -> {};
}
