package dev.upg.tests.resume;

import dev.upg.tests.resume.Story.Disaster;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One process of upg, and the disasters that await it. Once it is killed, its threads unwind but reach neither nodes nor files. Thread-safe. */
final class Invocation {
  private final Log log;
  private final List<Disaster> waiting;
  private final Map<Integer, Integer> changes = new HashMap<>();
  private Optional<Disaster.Kind> kill = Optional.empty();
  private int entriesLeft;
  private volatile boolean killed;
  private volatile boolean suspending;
  private volatile boolean storeIsDown;
  private Optional<Disaster.Kind> terminal = Optional.empty();
  private volatile Runnable ctrlC = () -> {};

  Invocation(List<Disaster> disasters, Log log) {
    this.log = log;
    this.waiting = new ArrayList<>(disasters);
    disasters.stream().filter(disaster -> disaster.statement() == Disaster.START).forEach(this::arm);
  }

  boolean isKilled() {
    return killed;
  }

  /** No thread outlives a real process either. */
  void exit() {
    killed = true;
  }

  void onCtrlC(Runnable stop) {
    ctrlC = stop;
  }

  /** Counts a change, and returns the disasters that strike at it. */
  List<Disaster.Kind> atChange(int statement) {
    var due = due(statement);
    if (due.contains(Disaster.Kind.CTRL_C)) {
      ctrlC.run();
    }
    return due;
  }

  private synchronized List<Disaster.Kind> due(int statement) {
    changes.merge(statement, 1, Integer::sum);
    changes.merge(Disaster.ANY, 1, Integer::sum);
    var due = waiting.stream().filter(one -> changes.getOrDefault(one.statement(), 0) > one.skipped()).toList();
    waiting.removeAll(due);
    due.forEach(this::arm);
    return due.stream().map(Disaster::kind).toList();
  }

  private void arm(Disaster disaster) {
    if (disaster.kind().kills()) {
      kill = Optional.of(disaster.kind());
      entriesLeft = disaster.entries();
    } else if (disaster.kind() == Disaster.Kind.SUSPENSION) {
      suspending = true;
    } else if (disaster.kind().isTerminal()) {
      terminal = Optional.of(disaster.kind());
    } else {
      storeIsDown |= disaster.kind() == Disaster.Kind.STORE_OUTAGE;
      log.note(Event.Topic.DISASTER, disaster.kind());
    }
  }

  boolean isStoreDown() {
    return storeIsDown;
  }

  synchronized boolean hasTerminal() {
    return terminal.isPresent();
  }

  /** Whether the operator does this at the prompt. It happens once. */
  synchronized boolean atPrompt(Disaster.Kind reaction) {
    if (!terminal.equals(Optional.of(reaction))) {
      return false;
    }
    terminal = Optional.empty();
    log.note(Event.Topic.DISASTER, reaction);
    return true;
  }

  void ctrlC() {
    ctrlC.run();
  }

  /** Counts a journal entry, and returns the kill that strikes at it. */
  synchronized Optional<Disaster.Kind> atEntry() {
    if (kill.isEmpty() || entriesLeft-- > 0) {
      return Optional.empty();
    }
    killed = true;
    log.note(Event.Topic.DISASTER, kill.get());
    return kill;
  }

  /** Whether the control machine is suspended now that every thread waits. */
  boolean suspends() {
    if (!suspending || killed) {
      return false;
    }
    suspending = false;
    log.note(Event.Topic.DISASTER, Disaster.Kind.SUSPENSION);
    return true;
  }
}
