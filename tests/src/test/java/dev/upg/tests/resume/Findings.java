package dev.upg.tests.resume;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Groups failures by the broken rule and the features of the shrunk scenario. */
final class Findings {
  private record Failure(Trial.Result result, String repeat, Set<String> features) {}

  private final Map<String, List<Failure>> byRule = new TreeMap<>();

  /** @param repeat the options that repeat it */
  void add(Trial.Result result, String repeat) {
    byRule.computeIfAbsent(result.violation().orElseThrow().rule(), rule -> new ArrayList<>())
        .add(new Failure(result, repeat, result.scenario().features()));
  }

  boolean isEmpty() {
    return byRule.isEmpty();
  }

  /** The number of failures for each rule, then at most {@code most} shrunk examples for each. */
  String report(Upg upg, int most) {
    var text = new StringBuilder();
    byRule.forEach((rule, failures) -> text.append("%6d  %s%n".formatted(failures.size(), rule)));
    byRule.values().forEach(failures -> examples(upg, failures, most).values().forEach(text::append));
    return text.toString();
  }

  /** Shrinking is slow, so it passes over a failure that has all the features of an earlier example. */
  private static Map<Set<String>, String> examples(Upg upg, List<Failure> failures, int most) {
    var examples = new LinkedHashMap<Set<String>, String>();
    var left = new ArrayList<>(failures);
    left.sort(Comparator.comparingInt(failure -> failure.features.size()));
    while (!left.isEmpty() && examples.size() < most) {
      var failure = left.removeFirst();
      var shrunk = Shrinker.shrink(upg, failure.result);
      var features = shrunk.scenario().features();
      left.removeIf(other -> other.features.containsAll(features));
      examples.putIfAbsent(features, "\n=== " + features + "\nTo repeat: " + failure.repeat + "\n" + shrunk);
    }
    return examples;
  }
}
