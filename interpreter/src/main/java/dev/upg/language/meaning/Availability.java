package dev.upg.language.meaning;

/**
 * What upg knows of one server, and the one rule for "up again": after a stop, something must start the server, and then a check must pass.
 * Neither counts alone. The less is known of the start, the more is required of the check.
 */
public enum Availability {
  UP,
  /** It got a command that upg doesn't know. */
  IN_DOUBT,
  /** It got a stop, and nothing since that can start it. */
  STOPPED,
  /** It got an unknown command of a {@code @disrupts} function, which may be a stop or a restart. */
  DISRUPTED,
  /** It was stopped, and then got a command that upg doesn't know. */
  PERHAPS_STARTED,
  /** A start or a restart was sent. */
  STARTED;

  /** What a change can do to a server. */
  public enum Transition {
    NONE, MAY_STOP, MAY_STOP_OR_START, STOPS, DISRUPTS,
    /** It may be the start of another service, so it doesn't show that the server was down. */
    STARTS,
    /** Also a marked start, which does show that. */
    RESTARTS;

    /** Whether the server is known to be down afterwards, if only for a moment. */
    public boolean beginsOutage() {
      return UP.after(this).isOutage();
    }

    public boolean isStart() {
      return this == STARTS || this == RESTARTS;
    }
  }

  /** How well a check that has passed shows a server up, the weakest first. A probe's name can only lower this. */
  public enum Proof {
    NONE,
    /** A check in the library that isn't a gate. */
    RESPONSE,
    /** A wait for a negated probe, or a command that only has to succeed. */
    WEAK,
    /** A check that is made once. It may be about the installed files. */
    CHECK, WAIT, GATE,
    /** The library's gates probe the server itself, so they also notice a start by a supervisor or an operator. */
    LIBRARY_GATE;

    public boolean isAtLeast(Proof other) {
      return compareTo(other) >= 0;
    }
  }

  public Availability after(Transition change) {
    return switch (change) {
      case NONE -> this;
      case MAY_STOP -> this == UP ? IN_DOUBT : this;
      case MAY_STOP_OR_START -> lacksStart() ? PERHAPS_STARTED : after(Transition.MAY_STOP);
      case STOPS -> STOPPED;
      case DISRUPTS -> this == STOPPED ? STOPPED : DISRUPTED;
      case STARTS -> isOutage() ? STARTED : IN_DOUBT;
      case RESTARTS -> STARTED;
    };
  }

  public boolean isUpAfter(Proof check) {
    return switch (this) {
      case UP -> true;
      case IN_DOUBT -> check == Proof.RESPONSE || check.isAtLeast(Proof.CHECK);
      case STARTED -> check.isAtLeast(Proof.WEAK);
      case PERHAPS_STARTED -> check.isAtLeast(Proof.WAIT);
      case DISRUPTED -> check.isAtLeast(Proof.GATE);
      case STOPPED -> check == Proof.LIBRARY_GATE;
    };
  }

  /** Whether the server has gone down, and has got nothing since that can start it. */
  public boolean lacksStart() {
    return this == STOPPED || this == DISRUPTED;
  }

  /** Whether the server is known to have gone down, and not to be back. */
  public boolean isOutage() {
    return this != UP && this != IN_DOUBT;
  }
}
