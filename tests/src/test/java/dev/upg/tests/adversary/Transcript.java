package dev.upg.tests.adversary;

import dev.upg.run.clock.Clock;
import java.util.Optional;

/** What has happened in a trial, up to its first violation. Thread-safe. */
final class Transcript {
  private final Clock clock;
  private final StringBuilder text = new StringBuilder();
  private Optional<Rule> broken = Optional.empty();

  Transcript(Clock clock) {
    this.clock = clock;
  }

  synchronized void add(String line) {
    if (broken.isEmpty()) {
      text.append("  ").append(clock.since(TrialClock.START).toSeconds()).append("s ").append(line).append('\n');
    }
  }

  synchronized void violation(Rule rule, String details) {
    add("VIOLATION " + rule + ": " + details);
    broken = broken.or(() -> Optional.of(rule));
  }

  synchronized Optional<Rule> broken() {
    return broken;
  }

  @Override
  public synchronized String toString() {
    return text.toString();
  }
}
