package dev.upg.tests.resume;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** A playbook and what happens to its run. */
record Scenario(Playbook playbook, Story story) {
  /** The kinds of statements, options, disasters and changes in it. Failures with the same features probably have the same cause. */
  Set<String> features() {
    var features = new TreeSet<String>();
    playbook.all().filter(it -> it.kind() != Statement.Kind.WORK).forEach(it -> features.add(it.kind().name()));
    playbook.all().forEach(it -> it.options().forEach(option -> features.add(option.name())));
    story.disasters().forEach(disaster -> features.add(feature(disaster)));
    for (var round : story.rounds()) {
      round.disasters().forEach(disaster -> features.add(feature(disaster)));
      round.changes().forEach(change -> features.add(change.kind().name()));
      features.addAll(round.aborts() ? List.of("ABORT") : List.of());
    }

    features.addAll(story.limit().isEmpty() ? List.of() : List.of("LIMIT"));
    return features;
  }

  private static String feature(Story.Disaster disaster) {
    return disaster.kind().kills() ? "KILL" : disaster.kind().name();
  }

  @Override
  public String toString() {
    return Printer.print(playbook, List.of()) + "\n" + story;
  }
}
