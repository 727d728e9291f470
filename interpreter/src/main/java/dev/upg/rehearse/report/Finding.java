package dev.upg.rehearse.report;

import dev.upg.language.source.Span;
import dev.upg.rehearse.TrialResult;
import dev.upg.rehearse.Violation;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One violation, however many runs had it.
 *
 * @param trial the simplest run that shows it
 * @param others the other runs that had it
 */
public record Finding(Violation violation, TrialResult trial, List<TrialResult> others) {
  private static final Comparator<TrialResult> SIMPLEST = Comparator.comparingInt(TrialResult::strikes)
      .thenComparingInt(trial -> trial.story().size());

  /** The message is left out, because the same mistake shows on different nodes. */
  private record Key(Violation.Invariant invariant, String subject, Optional<Span> at) {}

  static List<Finding> in(List<TrialResult> trials) {
    var groups = new LinkedHashMap<Key, Map<TrialResult, Violation>>();
    for (var trial : trials) {
      for (var violation : trial.violations()) {
        groups.computeIfAbsent(new Key(violation.invariant(), violation.subject(), violation.at()),
            key -> new LinkedHashMap<>()).putIfAbsent(trial, violation);
      }
    }
    return groups.values().stream().map(group -> {
      var sorted = group.keySet().stream().sorted(SIMPLEST).toList();
      return new Finding(group.get(sorted.getFirst()), sorted.getFirst(), sorted.subList(1, sorted.size()));
    }).toList();
  }
}
