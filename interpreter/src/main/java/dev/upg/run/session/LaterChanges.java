package dev.upg.run.session;

import dev.upg.language.diagnostic.Names;
import dev.upg.run.clock.Clock;
import dev.upg.run.clock.TimeText;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.RunStore;
import dev.upg.run.lock.Holder;
import dev.upg.run.lock.LockFailure;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** What other runs changed since a run was last at work: continuing that one may undo it. */
final class LaterChanges {
  /** An age is the difference of two readings of a node's clock, and {@code clock.sh} may be up to a second off in each. */
  private static final Duration AGE_ERROR = Duration.ofSeconds(2);
  private static final String SETTING = "set ";

  private LaterChanges() {}

  /**
   * @param probe returns, by the name of a node, the run that changed it last
   * @param run the run whose own changes don't count
   */
  static Map<String, LockFailure.Held> of(Supplier<Map<String, LockFailure.Held>> probe, String run, Instant since,
      Clock clock) {
    // Before the probe: waiting for a slow node must not make the changes on the others seem recent.
    var now = clock.now();
    var later = new LinkedHashMap<>(probe.get());
    later.values().removeIf(change -> change.holder().run().equals(run) || !isLater(change, since, now));
    return later;
  }

  /** One sentence for each of those runs. */
  static List<String> told(Map<String, LockFailure.Held> later, RunStore store) {
    var nodes = new LinkedHashMap<String, List<String>>();
    var runs = new LinkedHashMap<String, LockFailure.Held>();
    later.forEach((node, change) -> {
      nodes.computeIfAbsent(change.holder().run(), name -> new ArrayList<>()).add(node);
      runs.merge(change.holder().run(), change, (one, other) -> one.idle().compareTo(other.idle()) < 0 ? one : other);
    });
    return runs.entrySet().stream().map(run -> told(run.getValue(), nodes.get(run.getKey()), store)).toList();
  }

  /** By the clock of whoever began that run; by the node's, too, as those may differ, and a run may be at work for long. */
  private static boolean isLater(LockFailure.Held change, Instant since, Instant now) {
    try {
      return now.minus(change.idle()).minus(AGE_ERROR).isAfter(since)
          || Instant.parse(change.holder().since()).isAfter(since);
    } catch (DateTimeException e) {
      // A file that somebody wrote by hand.
      return false;
    }
  }

  private static String told(LockFailure.Held change, List<String> nodes, RunStore store) {
    var holder = change.holder();
    return "run " + holder.run() + " by " + holder.user() + "@" + holder.host() + " (" + holder.doing()
        + settings(holder, store) + ") changed " + Names.of(nodes) + ", " + TimeText.whole(change.idle()) + " ago";
  }

  /** Everybody on a node may read what is kept there, so the values are only known where the run began. */
  private static String settings(Holder holder, RunStore store) {
    var settings = Entry.Opened.under(SETTING, LockHolderState.facts(holder, store)).entrySet().stream()
        .map(setting -> setting.getKey() + "=" + setting.getValue()).toList();
    return settings.isEmpty() ? "" : ": " + String.join(", ", settings);
  }
}
