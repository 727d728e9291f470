package dev.upg.run.history;

import dev.upg.language.value.Value;
import dev.upg.run.history.PlaceState.Check;
import dev.upg.run.journal.Answer;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.JournalFile;
import dev.upg.run.journal.OlderFormats;
import dev.upg.run.journal.Place;
import dev.upg.run.journal.Step;
import dev.upg.run.journal.Step.Part;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The replay: what earlier processes have recorded, and which of their answers still count. Thread-safe.
 *
 * <p>A resume runs the playbook again from its first statement, and asks this class about each place that it reaches:
 *
 * <ol>
 * <li>The constructor applies all entries, in their order, to one tree of places. {@link Reopening} removes the results of work that must be repeated.
 * <li>{@link KeptProbes} then removes the answers of probes on which no begun change depends, so those probes are sent again.
 * <li>A probe or a change that still has an answer gets that answer, and nothing is sent. For a change, the request must be the recorded one.
 * <li>A loop that has begun gets its recorded list, and doesn't repeat its finished items.
 * <li>Whatever has no answer is sent to the node and recorded, as in a new run.
 * </ol>
 *
 * <p>A change that was sent but has no result is settled first: upg reads the result from the node. If that is lost, {@code on resume} or the
 * operator decides.
 */
public final class History {
  private final List<Entry> entries;
  private final boolean probesAgain;
  private final Fold fold = new Fold();
  private final PlaceTree tree = fold.tree;
  private final Map<Place, History> replaced = new LinkedHashMap<>();
  private final Set<Place> forgotten = new HashSet<>();
  /** The probes and changes whose statements an edit has removed. */
  private final List<Place> removed;

  /**
   * The work in an item ended at a failed check, and an earlier check had held since its last change. The node was left in good order.
   *
   * @param probes the fingerprints of the probes on which the check failed
   * @param checks what has completed there since the last change, such as a pause
   */
  public record Refusal(List<String> probes, List<Place> checks) {}

  private History(List<Entry> entries, boolean probesAgain) {
    this.entries = List.copyOf(entries);
    this.probesAgain = probesAgain;
    entries.forEach(fold::apply);
    tree.all().forEach(fold.reopening::stopLeaving);
    this.removed = tree.all().stream().filter(state -> isRevised() && state.place.isRemoved()).map(state -> state.place)
        .toList();
    new KeptProbes(tree, probesAgain).forgetOthers();
  }

  /** Of a new run. */
  public static History none() {
    return of(List.of());
  }

  public static History of(List<Entry> entries) {
    return of(entries, false);
  }

  /** With {@code probesAgain}, values are probed again that only a failed change depended on. */
  public static History of(List<Entry> entries, boolean probesAgain) {
    return new History(entries, probesAgain);
  }

  /** The same with every answer and list that was ever recorded: enough to retrace the run, but not to continue it. */
  public History withAllAnswers() {
    var all = of(entries);
    all(Entry.Look.class).forEach(look -> all.tree.at(look.key()).answer = look.answer());
    all(Entry.Result.class).forEach(result -> all.tree.at(result.key()).answer = result.answer());
    all(Entry.Listed.class).forEach(list -> all.tree.at(list.place()).list = list);
    return all;
  }

  /** The same with more entries, as if the earlier process had written them. */
  public synchronized History with(List<Entry> more) {
    var history = of(Stream.concat(entries.stream(), more.stream()).toList(), probesAgain);
    replaced.forEach(history::replace);
    forgotten.forEach(history::forget);
    return history;
  }

  /** What was written under this place doesn't count for this process. */
  public synchronized void forget(Place place) {
    forgotten.add(place);
    tree.forget(place);
    tree.under(place).forEach(state -> state.sent = 0);
  }

  /** Takes over what a later history has under a place. */
  public synchronized void replace(Place place, History later) {
    replaced.keySet().removeIf(older -> older.isUnder(place));
    replaced.put(place, later);
    forgotten.removeIf(older -> older.isUnder(place));
    tree.replace(place, later.tree);
  }

  // The run

  public boolean isEmpty() {
    return entries.isEmpty();
  }

  public <T extends Entry> Stream<T> all(Class<T> kind) {
    return entries.stream().filter(kind::isInstance).map(kind::cast);
  }

  /** Whether the operator has ever accepted other sources or inputs. */
  public boolean isRevised() {
    return fold.isRevised;
  }

  public boolean hasVerdicts() {
    return OlderFormats.format(entries) > 1;
  }

  public Map<String, Entry.GivenUp> givenUp() {
    return Collections.unmodifiableMap(fold.givenUp);
  }

  // Probes and changes

  /** What an effect answered that isn't to be repeated. */
  public synchronized Optional<Answer> answer(Place key) {
    return tree.find(key).map(state -> state.answer);
  }

  public synchronized Optional<Entry.Look> probe(Place key) {
    return tree.find(key).map(state -> state.probe).map(probe -> probe.look);
  }

  /** The answered probes with this fingerprint, in the order of the run: all of them, or those that an edit has removed. */
  public synchronized List<Entry.Look> probes(boolean onlyRemoved, Predicate<String> request) {
    return places(onlyRemoved).filter(state -> state.answer != null).flatMap(state -> Stream.ofNullable(state.probe))
        .filter(probe -> probe.look.request().filter(request).isPresent())
        .sorted(Comparator.comparingInt(probe -> probe.index)).map(probe -> probe.look).toList();
  }

  public synchronized Optional<Entry.Intent> intent(Place key) {
    return tree.find(key).flatMap(PlaceState::change).map(attempt -> attempt.intent);
  }

  /** The changes that have a result. */
  public Stream<Entry.Intent> completed() {
    return completed(false);
  }

  public synchronized Stream<Entry.Intent> completed(boolean onlyRemoved) {
    return PlaceTree.changes(places(onlyRemoved).filter(state -> state.answer != null).toList()).toList().stream();
  }

  private Stream<PlaceState> places(boolean onlyRemoved) {
    return onlyRemoved ? removed.stream().flatMap(place -> tree.find(place).stream()) : tree.all().stream();
  }

  /** Whether a change or a loop's list is from before the operator last accepted other sources or inputs. */
  public synchronized boolean isEarlier(Place place) {
    return tree.is(place, state -> state.isEarlier);
  }

  /** Whether a failed change runs again with the values of its first attempt. */
  public synchronized boolean keepsValues(Place change) {
    return tree.is(change, state -> state.keepsValues);
  }

  /** The decision not to repeat a completed change that was edited. */
  public Optional<Entry.Edited> edit(Place change) {
    return Optional.ofNullable(fold.edited.get(change));
  }

  /** Whether something under a place may be changed; what a scope there has restored isn't. */
  public synchronized boolean mayHaveChanged(Place place) {
    return tree.attempts(place).anyMatch(ChangeAttempt::mayHaveChanged);
  }

  /** The changes with an unknown result, in the order of the run. */
  public synchronized List<Entry.Intent> open() {
    return fold.open(tree.all()).toList();
  }

  /** Changes whose job directories may still be on their nodes. */
  public List<Entry.Intent> jobs() {
    return fold.jobs.values().stream().filter(fold::isReachable).toList();
  }

  // Checks

  /** A check's last verdict, unless something before it was undone since. */
  public synchronized Optional<Entry.Gate.Verdict> verdict(Place gate) {
    return tree.find(gate).map(state -> state.check).map(check -> check.gate().verdict());
  }

  private Stream<Check> checks(Place block) {
    return tree.under(block).stream().flatMap(state -> Stream.ofNullable(state.check))
        .sorted(Comparator.comparingInt(Check::index));
  }

  /** The check that held last, if nothing has failed or changed since but by leaving scopes. */
  public synchronized Optional<Place> lastHeld() {
    return checks(Place.ROOT).filter(check -> !check.gate().place().isIn(Part.LEAVE)).reduce((first, last) -> last)
        .filter(check -> check.held()
            && fold.attempts.stream().noneMatch(change -> change.index > check.index() && !change.key.isIn(Part.LEAVE)))
        .map(check -> check.gate().place());
  }

  /** Whether a scope around a check was left after it, or was about to be. */
  public synchronized boolean isLeftAfter(Place gate) {
    return tree.isLeftAfter(gate);
  }

  public synchronized boolean isAskedAgain(Place gate) {
    return tree.is(gate, state -> state.isAskedAgain);
  }

  /** The checks in a block that held on the result of a change, other than those in inner scopes that have completed. */
  public synchronized List<Entry.Gate> confirmations(Place block) {
    return checks(block).filter(Check::held).map(Check::gate).filter(gate -> {
      var check = gate.place();
      return !check.after(block.depth()).isOfScope()
          && tree.scopedBlocks(check).stream().noneMatch(inner -> inner.isUnder(block) && isDone(inner.parent()))
          && tree.under(check.branch().isUnder(block) ? check.branch() : block).stream()
              .anyMatch(state -> state.change().isPresent()
                  && (state.place.isUnder(check) || (state.place.isBefore(check) && state.answer != null)));
    }).toList();
  }

  /** Whether a check waits for a server to be gone. */
  public synchronized boolean provesStopped(Entry.Gate gate) {
    return tree.provesStopped(gate);
  }

  /** The checks in a block whose last verdict is {@code UNSURE}. */
  public synchronized List<Entry.Gate> unsure(Place block) {
    return tree.under(block).stream().flatMap(state -> state.unsure.stream()).toList();
  }

  /** Whether a change after a check has completed, other than one that a later check makes in order to pass. */
  public synchronized boolean isActedOn(Place gate) {
    return tree.isActedOn(gate);
  }

  /** The changes that follow a check and are to be repeated; none if a completed one follows it too. */
  public synchronized List<Entry.Intent> repeatsAfter(Place gate) {
    var repeats = PlaceTree.changes(tree.relyingOn(gate).filter(change -> change.isPendingRepeat).toList()).toList();
    return repeats.isEmpty() || isActedOn(gate) ? List.of() : repeats;
  }

  // Blocks and loops

  /** Whether a statement with a block, or an item, has completed. */
  public synchronized boolean isDone(Place place) {
    return tree.is(place, PlaceState::isDone);
  }

  /** The same for it, or anything around it. */
  public synchronized boolean isFinished(Place place) {
    return tree.isFinished(place);
  }

  /** Whether anything under a place still counts. */
  public synchronized boolean isKnown(Place place) {
    return tree.under(place).stream().anyMatch(state -> state.answer != null || state.isDone() || state.rescue != null);
  }

  /** The error with which a {@code rescue} began. */
  public synchronized Optional<String> rescued(Place place) {
    return tree.find(place).map(state -> state.rescue);
  }

  /** Whether the {@code always} of a failed {@code try} has run since its last change. */
  public synchronized boolean isCleanedUp(Place attempt) {
    return tree.is(attempt, state -> state.isCleanedUp);
  }

  public synchronized Optional<Entry.Listed> list(Place loop) {
    return tree.find(loop).map(state -> state.list);
  }

  /** The nodes that a loop had left when it last began. */
  public synchronized Optional<List<String>> planned(Place loop) {
    return tree.find(loop).map(state -> state.planned);
  }

  /** Whether a change was begun in an item. */
  public synchronized boolean isStarted(Place item) {
    return tree.is(item, state -> state.sent > 0);
  }

  /** Whether an item had completed, and is to run again. */
  public synchronized boolean isReopened(Place item) {
    return tree.is(item, state -> state.wasDone && !state.isDone());
  }

  /** Those items of a loop, in the order of their first changes. */
  public synchronized List<Place> started(Place loop) {
    return tree.find(loop).stream().flatMap(state -> state.children().stream())
        .filter(item -> item.place.isItem() && item.sent > 0)
        .map(item -> Map.entry(item.place, tree.attempts(item.place).filter(ChangeAttempt::wasSent)
            .mapToInt(attempt -> attempt.index).min().orElse(PlaceState.NEVER)))
        .sorted(Map.Entry.comparingByValue()).map(Map.Entry::getKey).toList();
  }

  /** Whether an item was begun, and neither completed nor rescued nor skipped. */
  public synchronized boolean isUnfinished(Place item) {
    return tree.is(item, state -> state.isUnfinished);
  }

  public synchronized Optional<Refusal> refusal(Place place) {
    var inside = tree.under(place);
    return tree.find(place).flatMap(item -> Optional.ofNullable(item.refusal).flatMap(refusal -> {
      // Restoring the scopes around the failed check is no further work.
      int lastChange = tree.attempts(place)
          .filter(change -> change.wasSent() && !(change.index > refusal.index() && change.key.isIn(Part.LEAVE)))
          .mapToInt(change -> change.index).max().orElse(PlaceState.NEVER);
      if (item.lastHeld <= lastChange) {
        return Optional.empty();
      }
      return Optional.of(new Refusal(refusal.gate().probes(),
          inside.stream().skip(1).filter(state -> state.doneAt > lastChange && state.sent == 0)
              .sorted(Comparator.comparingInt(state -> state.doneAt)).map(state -> state.place).toList()));
    }));
  }

  /**
   * The place under which formats 1 and 2 have recorded work on an item, if they have. Equal items shared one.
   *
   * @param equal how many equal items come before it
   */
  public Optional<Place> olderItem(Place loop, Value value, LongSupplier equal) {
    if (OlderFormats.format(entries) >= JournalFile.FORMAT) {
      return Optional.empty();
    }
    var place = loop.then(new Step.Item(value.show(), 0));
    if (!isKnown(place) && !isStarted(place)) {
      return Optional.empty();
    }
    long finished = all(Entry.Done.class).filter(done -> done.place().equals(place)).count();
    return equal.getAsLong() < Math.max(1, finished) ? Optional.of(place) : Optional.empty();
  }

  // Scopes

  /** Those that were entered, at least in part, and not restored, in that order. */
  public synchronized List<Entry.ScopeEntered> scopes() {
    return tree.all().stream().flatMap(state -> Stream.ofNullable(state.scope))
        .sorted(Comparator.comparingInt(PlaceState.Scope::index)).map(PlaceState.Scope::entered).toList();
  }

  /** The scopes that a {@code with} has ever entered, in the order in which it first reached them. */
  public synchronized List<Place> scopesOf(Place with) {
    return tree.scopesOf(with);
  }

  public synchronized Optional<Entry.ScopeEntered> scope(Place place) {
    return tree.find(place).map(state -> state.scope).map(PlaceState.Scope::entered);
  }

  /** Whether a scope in force has saved this probe's answer. The cluster now has the scope's own value. */
  public synchronized boolean isSavedValue(Place key) {
    return tree.isSavedValue(key);
  }
}
