package dev.upg.language.meaning;

/**
 * What a change does to its server.
 *
 * @param isMarked whether the marks say if it takes the server down. Otherwise the kind is a guess from the table of commands
 */
public record ChangeMeaning(Kind kind, boolean isMarked) {
  public static final ChangeMeaning UNKNOWN = new ChangeMeaning(Kind.UNKNOWN, false);
  /** A change in a function that is marked {@code @disrupts}. */
  public static final ChangeMeaning DISRUPTS = new ChangeMeaning(Kind.STOPS, true);

  /** A script that does several of these means the first. */
  public enum Kind {
    STOPS,
    /** Returns before the server is back. */
    REBOOTS, RESTARTS, STARTS, DESTROYS_DATA, FINALIZES, DRAINS, UNKNOWN, HARMLESS
  }

  public boolean takesDown() {
    return kind == Kind.STOPS || kind == Kind.REBOOTS || kind == Kind.RESTARTS;
  }

  /** A guess rules that out only for a command that manages another service, such as an exporter. */
  public boolean mayTakeDown() {
    return takesDown() || (!isMarked && kind != Kind.HARMLESS);
  }
}
