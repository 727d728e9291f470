package dev.upg.run.effect;

import java.time.Duration;

/** The times that hold where a playbook names none. */
public final class Limits {
  /** LANGUAGE: every remote command has a limit; this is the one of those that name none. */
  public static final Duration COMMAND = Duration.ofMinutes(10);

  /** What a probe in a wait has at least, however little time the wait has left. */
  public static final Duration LAST_LOOK = Duration.ofSeconds(10);

  /** How old the answers of a last check may be. Enough to find a process: a probe that takes longer is a wait. */
  public static final Duration LAST_CHECK = Duration.ofSeconds(5);

  /** Nobody waits longer, and clocks, which count in nanoseconds, don't overflow. */
  public static final Duration FOR_EVER = Duration.ofDays(36_525);

  private Limits() {}

  /** The timeout of a probe for which only so much time is left. */
  static Duration within(Duration timeout, Duration left) {
    var longest = left.compareTo(LAST_LOOK) < 0 ? LAST_LOOK : left;
    return timeout.compareTo(longest) < 0 ? timeout : longest;
  }

  public static Duration atMostForEver(Duration duration) {
    return duration.compareTo(FOR_EVER) > 0 ? FOR_EVER : duration;
  }
}
