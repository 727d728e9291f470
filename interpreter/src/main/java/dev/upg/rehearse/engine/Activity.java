package dev.upg.rehearse.engine;

import dev.upg.rehearse.RehearsalListener;
import dev.upg.rehearse.plan.Trace;
import dev.upg.run.clock.TimeText;
import dev.upg.run.event.RunEvent;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reports what the runs in progress are waiting for: the oldest open wait or pause, or else the oldest change. Thread-safe. */
final class Activity {
  /** In the order of precedence. */
  private enum Type { WAIT, PAUSE, CHANGE }

  private record Key(Object process, Type type, long id) {}

  private final RehearsalListener listener;
  private final Map<Key, String> open = new LinkedHashMap<>();

  Activity(RehearsalListener listener) {
    this.listener = listener;
  }

  /** @param process distinguishes the runs, whose events have the same IDs */
  synchronized void on(Object process, RunEvent event) {
    // A pause has no event for its end, so that time is its ID.
    List.copyOf(open.keySet()).stream()
        .filter(
            key -> key.type() == Type.PAUSE && key.process().equals(process) && key.id() <= event.at().toEpochMilli())
        .forEach(this::remove);
    switch (event) {
      case RunEvent.Sleeping e -> put(new Key(process, Type.PAUSE, e.at().plus(e.duration()).toEpochMilli()), e.node(),
          "pausing for " + TimeText.of(e.duration()));
      case RunEvent.WaitStarted e ->
        put(new Key(process, Type.WAIT, e.id()), e.node(), waiting(e.text(), e.condition()));
      case RunEvent.WaitPolled e ->
        put(new Key(process, Type.WAIT, e.id()), e.node(), waiting(e.text(), e.condition()));
      case RunEvent.WaitEnded e -> remove(new Key(process, Type.WAIT, e.id()));
      case RunEvent.CommandStarted e when e.changes() ->
        put(new Key(process, Type.CHANGE, e.id()), Optional.of(e.node()), "running " + Trace.quoted(e.text()));
      case RunEvent.CommandEnded e -> remove(new Key(process, Type.CHANGE, e.id()));
      default -> {
      }
    }
  }

  synchronized void startingCluster(Object process) {
    put(new Key(process, Type.CHANGE, 0), Optional.empty(), "starting the practice cluster");
  }

  /** A killed process doesn't report the end of its waits. */
  synchronized void ended(Object process) {
    open.keySet().removeIf(key -> key.process().equals(process));
    report();
  }

  private static String waiting(String text, String condition) {
    return text.isEmpty() ? "waiting until " + condition : text;
  }

  private void put(Key key, Optional<String> node, String text) {
    open.put(key, node.map(name -> name + ": ").orElse("") + text);
    report();
  }

  private void remove(Key key) {
    if (open.remove(key) != null) {
      report();
    }
  }

  private void report() {
    listener.waiting(open.entrySet().stream().min(Comparator.comparing(entry -> entry.getKey().type()))
        .map(Map.Entry::getValue));
  }
}
