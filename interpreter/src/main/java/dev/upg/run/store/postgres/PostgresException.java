package dev.upg.run.store.postgres;

import java.sql.SQLException;

/** An invalid address or a failed connection attempt. Its text never contains a password. */
public final class PostgresException extends SQLException {
  private final String help;
  private final boolean temporary;

  PostgresException(String message, String help) {
    this(message, help, null, false);
  }

  PostgresException(String message, String help, String sqlState, boolean temporary) {
    super(message, sqlState);
    this.help = help;
    this.temporary = temporary;
  }

  /** What to do about it, in whole sentences. */
  public String help() {
    return help;
  }

  /** Whether the same attempt may succeed later: the server is unreachable, starting, full or a standby. */
  public boolean temporary() {
    return temporary;
  }
}
