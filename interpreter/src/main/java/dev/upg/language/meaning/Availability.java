package dev.upg.language.meaning;

/**
 * What upg knows of one server, and the one rule for "up again": after a stop, something must start the server, and then a check must pass.
 * Neither counts alone. The less is known of the start, the more is required of the check.
 */
public enum Availability {
  UP,
  /** It got a command that upg doesn't know. */
  IN_DOUBT, STOPPED,
  /** It was stopped, and then got a command that upg doesn't know. */
  PERHAPS_STARTED,
  /** A start or a restart was sent. */
  STARTED;

  /** What a change can do to a server. */
  public enum Transition {
    NONE, MAY_STOP, MAY_STOP_OR_START, STOPS,
    /** It may be the start of another service, so it doesn't show that the server was down. */
    STARTS, RESTARTS
  }

  /** How well a check that has passed shows a server up, the weakest first. A probe's name can only lower this. */
  public enum Proof {
    NONE,
    /** A wait for a negated probe. */
    NEGATED_WAIT,
    /** A check that is made once. It may be about the installed files. */
    CHECK,
    /** A wait, or a {@code @gate}. */
    WAIT,
    /** The library's gates probe the server itself, so they also notice a start by a supervisor or an operator. */
    LIBRARY_GATE
  }

  public Availability after(Transition change) {
    return switch (change) {
      case NONE -> this;
      case MAY_STOP -> this == UP ? IN_DOUBT : this;
      case MAY_STOP_OR_START -> this == STOPPED ? PERHAPS_STARTED : after(Transition.MAY_STOP);
      case STOPS -> STOPPED;
      case STARTS -> isOutage() ? STARTED : IN_DOUBT;
      case RESTARTS -> STARTED;
    };
  }

  public boolean isUpAfter(Proof check) {
    var needed = switch (this) {
      case UP -> Proof.NONE;
      case STARTED -> Proof.NEGATED_WAIT;
      case IN_DOUBT -> Proof.CHECK;
      case PERHAPS_STARTED -> Proof.WAIT;
      case STOPPED -> Proof.LIBRARY_GATE;
    };
    return check.compareTo(needed) >= 0;
  }

  /** Whether the server is known to have gone down, and not to be back. */
  public boolean isOutage() {
    return this != UP && this != IN_DOUBT;
  }
}
