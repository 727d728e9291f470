package dev.upg.run.journal;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What a journal tells about a node of a loop. */
public final class NodeRecord {
  private final String name;
  private final List<Change> changes = new ArrayList<>();
  /** The attempt before the last, by key. It counts again if the last never reached the node. */
  private final Map<Place, Change> replaced = new HashMap<>();
  private State state = State.NOT_STARTED;
  private boolean hasMoreToCome;
  private boolean isInHelper;

  /** A node whose work began and changed nothing yet counts as not started. */
  public enum State {
    NOT_STARTED, HALF_DONE, DONE, GIVEN_UP
  }

  public enum Fate { MADE, FAILED, SKIPPED, CUT }

  /**
   * A change that belongs to the node's work, wherever it was made.
   *
   * @param why it failed or was skipped; empty otherwise
   */
  public record Change(Entry.Intent intent, Fate fate, Instant at, String why) {}

  NodeRecord(String name) {
    this.name = name;
  }

  public String name() {
    return name;
  }

  public State state() {
    var now = (state == State.DONE && hasMoreToCome) || (state == State.NOT_STARTED && isInHelper)
        ? State.HALF_DONE
        : state;
    return now == State.HALF_DONE && changes.isEmpty() ? State.NOT_STARTED : now;
  }

  /** In the order of the run; of one that was made again, only the last try. */
  public List<Change> changes() {
    return List.copyOf(changes);
  }

  void is(Entry.Node work) {
    boolean isOver = work.state() == Entry.Node.State.DONE;
    if (work.helper()) {
      isInHelper = !isOver;
    } else if (state != State.GIVEN_UP) {
      state = isOver ? State.DONE : State.HALF_DONE;
    }
  }

  void giveUp() {
    state = State.GIVEN_UP;
  }

  /** A loop that was begun hasn't come to the end of it. */
  void hasMoreToCome() {
    hasMoreToCome = true;
  }

  void began(Entry.Intent intent) {
    replaced.remove(intent.key());
    changes.stream().filter(change -> change.intent().key().equals(intent.key()))
        .forEach(change -> replaced.put(intent.key(), change));
    changes.removeIf(change -> change.intent().key().equals(intent.key()));
    changes.add(new Change(intent, Fate.CUT, intent.at(), ""));
  }

  /** Cut, and found out since that it needn't be asked about any more. */
  void dropped(Entry.Dropped dropped) {
    if (dropped.is(Entry.Dropped.NEVER_TOLD)) {
      changes.removeIf(change -> change.intent().key().equals(dropped.place()));
      Optional.ofNullable(replaced.remove(dropped.place())).ifPresent(changes::add);
    }
    changes.replaceAll(change -> change.fate() == Fate.CUT && change.intent().key().isUnder(dropped.place())
        ? new Change(change.intent(), Fate.FAILED, dropped.at(), dropped.why())
        : change);
  }

  void ended(Place key, Fate fate, Instant at, String why) {
    changes.replaceAll(change -> change.intent().key().equals(key)
        ? new Change(change.intent(), fate, at, why)
        : change);
  }
}
