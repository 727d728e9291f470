package dev.upg.run.history;

import dev.upg.run.journal.Answer;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Place;
import dev.upg.run.journal.Step;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What is known about one place of the program, and about the places inside it. An index is the position of an entry in the journal. */
final class PlaceState {
  static final int NEVER = -1;

  enum Leaving { NO, AFTER_SUCCESS, AFTER_FAILURE }

  static final class Probe {
    final Entry.Look look;
    final int index;
    /** Its answer stays or goes with its place, whatever {@link KeptProbes} would say. */
    boolean isPinned;
    /** It came after a change that is to run again. Only work that has begun with its value keeps it. */
    boolean isOutdated;
    /** It is in a completed block, whose scope may already be restored. */
    boolean isClosed;

    Probe(Entry.Look look, int index) {
      this.look = look;
      this.index = index;
      this.isPinned = look.key().endsWith(Step.Global.class::isInstance);
    }

    boolean isCheck() {
      return look.is(Entry.Look.Use.CHECK);
    }

    Place owner() {
      return look.owner().orElse(look.key());
    }
  }

  record Check(Entry.Gate gate, int index) {
    boolean held() {
      return gate.verdict() == Entry.Gate.Verdict.HELD;
    }
  }

  record Scope(Entry.ScopeEntered entered, int index) {}

  final Place place;
  private Map<Step, PlaceState> children = new LinkedHashMap<>();

  // A probe, a change, or a skipped statement
  /** What a resume replays. */
  @Nullable
  Answer answer;
  @Nullable
  Probe probe;
  final List<ChangeAttempt> attempts = new ArrayList<>();
  /** The results that haven't been dropped. */
  int firstResult = NEVER;
  int lastResult = NEVER;
  /** It is to run again. */
  boolean isRepeated;
  /** The same without a rollback, until it completes. */
  boolean isPendingRepeat;
  /** It has completed once, and no change has begun in it since. */
  boolean wasDone;
  /** It was rolled back while its result was unknown, so that result won't count. */
  boolean isUndone;
  /** It failed, and runs again with the values of its first attempt. */
  boolean keepsValues;
  /** It, or a loop's list, is from before the operator last accepted other sources or inputs. */
  boolean isEarlier;

  // A check
  @Nullable
  Check check;
  /** It held, and is repeated outside its scopes because nothing came after it. */
  boolean isAskedAgain;

  // A scope
  /** Present until it is restored. */
  @Nullable
  Scope scope;
  /** Why the latest process couldn't restore it; may be empty. */
  String failure = "";
  /** Stays true after it is restored. */
  boolean wasEntered;
  Leaving leaving = Leaving.NO;

  // A loop
  Entry.@Nullable Listed list;
  /** The nodes that it had left when it last began. */
  @Nullable
  List<String> planned;

  // An item
  /** The node of an item that holds one. */
  @Nullable
  String holder;
  /** It has a change after its last end. */
  boolean isUnfinished;
  int lastHeld = NEVER;
  /** The last check that failed since then, with the index of the first. */
  @Nullable
  Check refusal;

  // Any block
  /** How many attempts here and inside may have reached a node. */
  int sent;
  int doneAt = NEVER;
  /** For the block of a {@code with}: when a scope was last left after it had completed. */
  int leftAt = NEVER;
  /** For the same block: its checks whose last verdict is {@code UNSURE}. */
  final List<Entry.Gate> unsure = new ArrayList<>();
  /** For a failed {@code try}: its {@code always} has run since its last change. */
  boolean isCleanedUp;
  /** For a {@code rescue}: the error that it began with. */
  @Nullable
  String rescue;

  PlaceState(Place place) {
    this.place = place;
  }

  boolean isDone() {
    return doneAt != NEVER;
  }

  Optional<ChangeAttempt> lastAttempt() {
    return attempts.isEmpty() ? Optional.empty() : Optional.of(attempts.getLast());
  }

  /** The change that is here now. */
  Optional<ChangeAttempt> change() {
    return lastAttempt().filter(attempt -> !attempt.isSuperseded);
  }

  /** Whether nobody knows the result of its last attempt. */
  boolean isOpen() {
    return lastAttempt().filter(attempt -> attempt.outcome == Change.Outcome.UNKNOWN).isPresent();
  }

  boolean isIncomplete() {
    return lastAttempt().map(attempt -> attempt.outcome)
        .filter(outcome -> outcome != Change.Outcome.COMPLETED && outcome != Change.Outcome.SKIPPED).isPresent();
  }

  Optional<PlaceState> child(Step step) {
    return Optional.ofNullable(children.get(step));
  }

  Collection<PlaceState> children() {
    return children.values();
  }

  /** This place and all inside it. */
  List<PlaceState> all() {
    var all = new ArrayList<>(List.of(this));
    for (int i = 0; i < all.size(); i++) {
      all.addAll(all.get(i).children.values());
    }
    return all;
  }

  /** Adds the child if it is new. */
  PlaceState enter(Step step) {
    return children.computeIfAbsent(step, absent -> new PlaceState(place.then(step)));
  }

  /** Copies on write, because an older {@link History} may share this place. */
  void put(PlaceState child) {
    var copy = new LinkedHashMap<>(children);
    copy.put(child.place.steps().getLast(), child);
    children = copy;
  }
}
