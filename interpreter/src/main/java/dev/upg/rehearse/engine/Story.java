package dev.upg.rehearse.engine;

import dev.upg.language.source.Span;
import dev.upg.rehearse.Disaster;
import dev.upg.rehearse.Outage;
import dev.upg.rehearse.TrialResult;
import dev.upg.rehearse.Violation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What happened in a trial, for the reader of a violation. Thread-safe. */
final class Story {
  private final List<String> lines = new ArrayList<>();
  private int strikes;
  private int interventions;

  synchronized void add(String line) {
    lines.add(line);
  }

  synchronized void struck(String line) {
    strikes++;
    add(line);
  }

  synchronized void intervened(String line) {
    interventions++;
    add(line);
  }

  synchronized int strikes() {
    return strikes;
  }

  synchronized TrialResult result(Optional<Disaster> disaster, boolean triggered, Set<Span> hit, Outage outage,
      List<Violation> violations, Optional<Path> run, Duration took) {
    return new TrialResult(disaster, triggered ? strikes : 0, interventions, List.copyOf(lines),
        triggered && strikes > 0 ? hit : Set.of(), outage, violations, run, took);
  }
}
