package dev.upg.language.meaning;

/** What a condition shows by passing. Of two parts that must both pass, the later constant counts. */
public enum CheckMeaning {
  /** It probes nothing. */
  NONE,
  /** A probe passes that its module doesn't count among its gates. */
  RESPONDS,
  /** A probe passes, and neither a mark nor its name says what it checks. */
  UNKNOWN,
  /** Something is absent, as after a drain: leadership, traffic, or whatever a negated probe checks. */
  ABSENT, HEALTHY, STOPPED;

  /** Whether a server that was down could not be expected to pass it. */
  public boolean suggestsUp() {
    return this == RESPONDS || this == UNKNOWN || this == HEALTHY;
  }

  CheckMeaning and(CheckMeaning other) {
    return compareTo(other) >= 0 ? this : other;
  }

  CheckMeaning or(CheckMeaning other) {
    var stronger = and(other);
    if (this == other || stronger == RESPONDS) {
      return stronger;
    }
    return stronger.suggestsUp() && this != ABSENT && other != ABSENT ? UNKNOWN : ABSENT;
  }
}
