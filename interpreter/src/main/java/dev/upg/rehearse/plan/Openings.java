package dev.upg.rehearse.plan;

import dev.upg.run.event.RunEvent;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Place;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Follows a run, and finds each {@link Opening}: the start of a node's turn, and every change and pause from there to its stop. Thread-safe. */
public final class Openings {
  /** A moment that is an opening if a stop follows. */
  public record Moment(String node, String name, String text) {}

  /** A turn that hasn't reached its stop. */
  private static final class Turn {
    private final List<Moment> moments = new ArrayList<>();
    private boolean hasTakenTime;
  }

  private final Map<String, Turn> turns = new HashMap<>();
  private final Map<Place, Entry.Intent> intents = new HashMap<>();
  private final Map<List<String>, Integer> counts = new HashMap<>();
  private final List<Opening> found = new ArrayList<>();

  /** Returns the moment that the run has reached with this entry. */
  public synchronized Optional<Moment> on(Entry entry) {
    switch (entry) {
      case Entry.Node node when !node.helper() && node.state() == Entry.Node.State.STARTED -> {
        turns.put(node.node(), new Turn());
        return reach(node.node(), "turn", "when the turn of " + node.node() + " begins");
      }
      case Entry.Node node when !node.helper() -> turns.remove(node.node());
      case Entry.Intent intent when intent.meaning().takesDown() -> stop(intent);
      case Entry.Intent intent -> intents.put(intent.key(), intent);
      case Entry.Result result -> {
        var intent = intents.remove(result.key());
        if (intent != null) {
          return reach(subject(intent), "change", "after " + Trace.title(intent));
        }
      }
      default -> {
      }
    }
    return Optional.empty();
  }

  /** Returns the moment that the run has reached with this event. */
  public synchronized Optional<Moment> on(RunEvent event) {
    if (event instanceof RunEvent.CommandStarted || event instanceof RunEvent.Sleeping) {
      turns.values().forEach(turn -> turn.hasTakenTime = true);
    }
    if (event instanceof RunEvent.Sleeping pause) {
      return pause.node().flatMap(node -> reach(node, "pause", "during a pause for " + node));
    }
    return Optional.empty();
  }

  public synchronized List<Opening> found() {
    return List.copyOf(found);
  }

  private Optional<Moment> reach(String node, String kind, String text) {
    var turn = turns.get(node);
    if (turn == null) {
      return Optional.empty();
    }
    var moment = new Moment(node, kind + "-" + counts.merge(List.of(node, kind), 1, Integer::sum), text);
    turn.moments.add(moment);
    return Optional.of(moment);
  }

  private void stop(Entry.Intent intent) {
    var node = subject(intent);
    var turn = turns.remove(node);
    if (turn == null) {
      return;
    }
    boolean isFirstStop = found.stream().noneMatch(opening -> opening.node().equals(node));
    // A turn that begins with its stop may rely on the check at the end of the previous one.
    if (turn.hasTakenTime) {
      turn.moments.forEach(moment -> found.add(new Opening(node, moment.name(), moment.text(), intent.key())));
    }
    if (isFirstStop) {
      found.add(new Opening(node, Opening.RESUME, "between a kill before the stop of " + node + " and the resume",
          intent.key()));
    }
  }

  private static String subject(Entry.Intent intent) {
    return intent.target().or(intent.key()::itemName).orElse("");
  }
}
