package dev.upg.run.state;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** What a playbook that takes its whole cluster down has said about the way back. Thread-safe. */
public final class Downtime {
  private static final String FALLBACK = "fallback without ";

  private final Notes notes;
  /** Not journaled: an operator who resumes gets the whole time again. */
  private Optional<Instant> deadline = Optional.empty();
  private String advice = "";

  Downtime(Notes notes) {
    this.notes = notes;
  }

  /** Starts the time unless it is running, and returns what is left of it. That may be negative. */
  public synchronized Duration limit(Instant now, Duration limit, String whenOver) {
    advice = whenOver;
    deadline = deadline.or(() -> Optional.of(now.plus(limit)));
    return Duration.between(now, deadline.orElseThrow());
  }

  /** When a failed run is rolled back without asking, if it still can be. */
  public synchronized Optional<Instant> deadline() {
    return deadline;
  }

  /** The help of a failure at this time, if the time is up. */
  public synchronized Optional<String> advice(Instant now) {
    return deadline.filter(last -> !now.isBefore(last)).map(_ -> advice);
  }

  /** The key of the note that {@link #fallbackWithout} reads. */
  public static String fallbackKey(String node) {
    return FALLBACK + node;
  }

  /** If the run can neither finish nor be rolled back without this node: the playbook to run instead, with its options. */
  public Optional<String> fallbackWithout(String node) {
    return notes.get(fallbackKey(node)).map(Notes.Note::value).filter(playbook -> !playbook.isEmpty());
  }
}
