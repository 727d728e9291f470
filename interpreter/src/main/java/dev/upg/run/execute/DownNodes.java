package dev.upg.run.execute;

import dev.upg.run.journal.Entry;
import dev.upg.run.journal.History;
import dev.upg.run.journal.Place;
import dev.upg.run.journal.StatusReader;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the servers that a run has taken down and has yet to bring back, as between a loop that stops all and one that starts all. */
final class DownNodes {
  /** A command without a {@code @disrupts} mark is judged by the last of these words in it. */
  private static final Pattern VERB = Pattern
      .compile("(?i)(?<![a-z])(?:(stop|shutdown|p?kill|killall|down|halt|poweroff)|start|restart|up)(?![a-z])");

  private DownNodes() {}

  /** Whether there is one, or a node whose work was cut off after an unchecked change. */
  static boolean any(List<Entry> entries) {
    var history = History.of(entries);
    var status = StatusReader.of(entries);
    return !of(history, status, key -> true).isEmpty() || !history.givenUp().keySet().containsAll(status.mayBeDown());
  }

  /** The nodes that such a change took down, unless they were given up. */
  static List<String> of(History history, StatusReader status, Predicate<Place> by) {
    var stopped = new LinkedHashMap<String, Place>();
    // A check right after the stop may only wait for the server to be gone.
    var changedSince = new HashSet<String>();
    for (var entry : history.all(Entry.class).toList()) {
      if (entry instanceof Entry.Intent change && !change.key().isOfScope()) {
        var node = change.key().itemName().or(change::node).orElse("");
        changedSince.add(node);
        for (var verb : VERB.matcher(change.what()).results().toList()) {
          if (verb.group(1) == null) {
            stopped.remove(node);
          } else if (change.impact().isEmpty()) {
            stopped.put(node, change.key());
            changedSince.remove(node);
          }
        }
      } else if (entry instanceof Entry.Gate gate && gate.verdict() == Entry.Gate.Verdict.HELD
          && !gate.place().isOfScope() && !gate.condition().startsWith("not ")) {
        stopped.entrySet().removeIf(
            stop -> changedSince.contains(stop.getKey()) && (gate.place().itemNames().anyMatch(stop.getKey()::equals)
                || gate.place().branch().equals(stop.getValue().branch())));
      }
    }
    stopped.values().removeIf(by.negate());
    return Stream.concat(status.disrupted(by).stream(), stopped.keySet().stream()).distinct()
        .filter(node -> !history.givenUp().containsKey(node)).toList();
  }
}
