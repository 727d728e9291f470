package dev.upg.run.history;

import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Moment;
import dev.upg.run.journal.Place;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * How long the parts of a run took. Time between its processes, in a pause or at a question doesn't count. A turn is the work on one node of an
 * outermost loop over nodes, if it changed something.
 */
public final class RunTimes {
  private static final class Turn {
    final Duration start;
    @Nullable
    Place loop;
    /** How many turns on the node are open: a loop inside this one may take it again. */
    int depth;
    boolean hasFailed;
    /** It did only a part of the work, or some of it twice. */
    boolean isUnusual;

    Turn(Duration start) {
      this.start = start;
    }
  }

  private record Interval(Duration start, Duration end) {}

  private final Map<String, Turn> open = new HashMap<>();
  /** The nodes whose last turn didn't complete. */
  private final Set<String> unfinished = new HashSet<>();
  private final Map<Place, Map<String, Duration>> turns = new HashMap<>();
  private final List<Interval> inTurns = new ArrayList<>();
  private final Set<Place> otherChanges = new HashSet<>();
  private Duration worked = Duration.ZERO;
  private int questions;

  public RunTimes(List<Entry> entries) {
    long laterProcesses = entries.stream().filter(Entry.Began.class::isInstance).count();
    var last = entries.getFirst().at();
    for (var entry : entries) {
      laterProcesses -= entry instanceof Entry.Began ? 1 : 0;
      if (entry.at().isAfter(last)) {
        // What ended an earlier process has often run to its timeout.
        boolean isIdle = questions > 0 || endsIdleTime(entry) || (laterProcesses > 0 && isFailure(entry));
        worked = isIdle ? worked : worked.plus(Duration.between(last, entry.at()));
      }
      last = entry instanceof Entry.Began || entry.at().isAfter(last) ? entry.at() : last;
      apply(entry);
    }
  }

  /** Up to 0.2.0, a pause has no entry. It comes right before a node starts. */
  private static boolean endsIdleTime(Entry entry) {
    return entry instanceof Entry.Began || entry instanceof Entry.Revised
        || entry instanceof Moment.PauseEnded
        || (entry instanceof Entry.Node node && node.state() == Entry.Node.State.STARTED);
  }

  private static boolean isFailure(Entry entry) {
    return entry instanceof Entry.Failed
        || (entry instanceof Entry.Gate gate && gate.verdict() == Entry.Gate.Verdict.FAILED);
  }

  private void apply(Entry entry) {
    open.values().stream().filter(any -> isFailure(entry)).forEach(turn -> turn.hasFailed = true);
    switch (entry) {
      case Entry.Began process -> {
        questions = 0;
        List.copyOf(open.keySet()).forEach(node -> end(node, false));
      }
      case Moment.PromptOpened prompt -> {
        questions++;
        open.values().forEach(turn -> turn.isUnusual |= turn.hasFailed);
      }
      case Moment.PromptClosed prompt -> questions--;
      case Entry.Skipped skipped -> open.values().forEach(turn -> turn.isUnusual = true);
      case Entry.Node node -> turn(node);
      case Entry.Intent change -> changed(change);
      default -> {
      }
    }
  }

  private void turn(Entry.Node entry) {
    var turn = open.computeIfAbsent(entry.node(), absent -> new Turn(worked));
    turn.depth += entry.state() == Entry.Node.State.STARTED ? 1 : -1;
    if (turn.depth <= 0) {
      end(entry.node(), entry.state() == Entry.Node.State.DONE);
    }
  }

  private void changed(Entry.Intent change) {
    for (var item : change.key().items()) {
      var turn = open.get(item.itemName().orElse(""));
      if (turn != null) {
        turn.loop = item.route();
        return;
      }
    }
    if (change.within().isEmpty()) {
      otherChanges.add(change.key());
    }
  }

  private void end(String node, boolean isDone) {
    var turn = Objects.requireNonNull(open.remove(node));
    boolean isResumed = unfinished.remove(node);
    if (!isDone && (isResumed || turn.loop != null)) {
      unfinished.add(node);
    }
    if (turn.loop != null || isResumed) {
      inTurns.add(new Interval(turn.start, worked));
    }
    if (turn.loop != null) {
      var loop = turns.computeIfAbsent(turn.loop, absent -> new HashMap<>());
      if (isDone && !isResumed && !turn.isUnusual) {
        loop.put(node, worked.minus(turn.start));
      }
    }
  }

  /** By the {@link Place#route} of each loop that had turns, the time of those that did all their work at the first attempt, by node. */
  public Map<Place, Map<String, Duration>> turns() {
    return turns;
  }

  /** The time in which no turn was running. */
  public Duration rest() {
    var rest = worked;
    var covered = Duration.ZERO;
    for (var turn : inTurns.stream().sorted(Comparator.comparing(Interval::start)).toList()) {
      if (turn.end().compareTo(covered) > 0) {
        rest = rest.minus(turn.end().minus(Collections.max(List.of(turn.start(), covered))));
        covered = turn.end();
      }
    }
    return rest;
  }

  /** How many changes it made outside of turns, other than those that a check makes in order to pass. */
  public int otherChanges() {
    return otherChanges.size();
  }
}
