package dev.upg.run.state;

import dev.upg.run.clock.Clock;
import dev.upg.run.event.Reporter;
import dev.upg.run.event.RunEvent;
import dev.upg.run.history.History;
import dev.upg.run.history.RunState;
import dev.upg.run.journal.Answer;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Moment;
import dev.upg.run.journal.Place;
import dev.upg.run.journal.Reason;
import dev.upg.run.journal.Step;
import dev.upg.run.journal.StoreException;
import dev.upg.transport.host.Connector;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Stream;

/** What a run writes into its journal, and what it knows from there. Thread-safe. */
public final class Ledger {
  private final Recording recording;
  private volatile History history;
  /** Held while the history is revised: the nodes of a batch do so side by side. */
  private final Object revision = new Object();
  /** What the history lacks. It is built anew for them when it is next needed, which takes as long for one as for many. */
  private final Queue<Entry> settled = new ConcurrentLinkedQueue<>();
  private final Reporter reporter;
  private final Clock clock;
  private final RunState state;
  private final Notes notes = new Notes();
  private volatile Optional<Ledger> leader = Optional.empty();
  /** By the first key or call of a kind in a statement, how many there have been. */
  private final Map<Place, AtomicInteger> counts = new ConcurrentHashMap<>();
  /** The scopes of earlier processes that this one hasn't reached. */
  private final Set<Place> unreached = ConcurrentHashMap.newKeySet();
  /** The first error of the journal: from then on, only settings are restored. */
  private final AtomicReference<IOException> failure = new AtomicReference<>();
  /** The places that were left out because they need a node that is gone, and that node. */
  private final Map<Place, String> leftOut = new ConcurrentHashMap<>();
  /** Scopes that stay, and failed items, that the run has continued past: nothing around them is done. */
  private final Set<Place> unfinished = ConcurrentHashMap.newKeySet();
  private final Verdicts verdicts;
  private final Rollbacks rollbacks = new Rollbacks(this);
  private final Results results;
  private final JobFolders jobs;

  /** @param connector reaches the machines that have job directories */
  public Ledger(Recording recording, Connector connector, Reporter reporter, Clock clock) {
    var earlier = earlier(recording);
    earlier.forEach(notes::inherit);
    this.state = new RunState(earlier);
    this.recording = recording;
    this.history = recording.history();
    this.reporter = reporter;
    this.clock = clock;
    this.verdicts = new Verdicts(this, reporter::hideSecrets);
    this.results = new Results(this, reporter);
    this.jobs = new JobFolders(this, recording.name(), connector);
    history.scopes().forEach(scope -> unreached.add(scope.place()));
  }

  private static List<Entry> earlier(Recording recording) {
    try {
      return recording.journal().entries();
    } catch (IOException e) {
      return recording.history().all(Entry.class).toList();
    }
  }

  public Instant time() {
    return clock.now();
  }

  public Instructions instructions() {
    return recording.instructions();
  }

  /** What this process and those before it have done so far. */
  public RunState state() {
    return state;
  }

  /** For a thread that probes ahead of this run: it must take the same way, so it knows the run's notes and its given-up nodes. */
  public void follow(Ledger run) {
    leader = Optional.of(run);
    notes.follow(run.notes);
  }

  public Notes notes() {
    return notes;
  }

  public void leftOut(Place place, String node) {
    leftOut.put(place, node);
  }

  /** The nodes for which something under a place was left out. */
  public List<String> leftOut(Place around) {
    return leftOut.keySet().stream().filter(place -> place.isUnder(around)).map(leftOut::get).distinct().sorted()
        .toList();
  }

  public boolean isLeftOut(Place place) {
    return leftOut.keySet().stream().anyMatch(place::isUnder);
  }

  /** Records the nodes that a {@code where} has left out. */
  public void excluded(List<String> nodes) {
    if (!nodes.isEmpty()) {
      write(now -> new Moment.Excluded(now, List.copyOf(nodes)));
    }
  }

  /** What earlier processes did. */
  public History history() {
    if (!settled.isEmpty()) {
      synchronized (revision) {
        history = settled.isEmpty() ? history : history.with(List.copyOf(settled));
        settled.clear();
      }
    }
    return history;
  }

  /** The same with what this process has done, to replay it. Reads the whole journal; empty if that isn't possible. */
  public Optional<History> now() {
    try {
      return Optional.of(reread());
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  public Verdicts verdicts() {
    return verdicts;
  }

  public Rollbacks rollbacks() {
    return rollbacks;
  }

  public Recording recording() {
    return recording;
  }

  public Results results() {
    return results;
  }

  public JobFolders jobs() {
    return jobs;
  }

  /** The key of a statement's next effect. */
  public Place key(Position at) {
    return at.place().then(new Step.Effect(count(at.place().then(new Step.Effect(0)))));
  }

  /** The position of a statement's next call of a function. */
  public Position call(Position at, String function) {
    return at.recorded() ? at.then(new Step.Call(function, count(at.place().then(new Step.Call(function, 0))))) : at;
  }

  private int count(Place first) {
    return counts.computeIfAbsent(first, key -> new AtomicInteger()).getAndIncrement();
  }

  /** Whether this process may have changed something there. */
  public boolean mayHaveChanged(Position at) {
    return state.hasProcessChanged(at::contains);
  }

  /** The same for any process. */
  public boolean hasChanged(Position at) {
    return at.recorded() && state.mayHaveChanged(at.place());
  }

  /** The same for a rollback, unless an earlier process has already recorded what that undid. */
  boolean hasRolledBack(Position branch) {
    return (mayHaveChanged(branch) && state.hasUndropped(branch.place()))
        || (hasChanged(branch) && verdicts.isRollbackCut(branch));
  }

  /** Whether this process has repeated something that a pause waits for; entering a scope doesn't count. */
  public boolean needsPauseAgain(Position pause) {
    return state.hasProcessChanged(key -> !key.isOfScope() && key.isSameBranch(pause.place()));
  }

  /** Whether a resume has to come back to a scope or an item, whatever else succeeds. */
  public void unfinished(Place place, boolean isUnfinished) {
    if (isUnfinished) {
      unfinished.add(place);
    } else {
      unfinished.remove(place);
    }
  }

  /** Whether this process has continued past a scope that is still in force. */
  public boolean hasPassedScope() {
    return unfinished.stream().anyMatch(place -> !place.isItem());
  }

  public Set<Place> unreached() {
    return Set.copyOf(unreached);
  }

  /** This process takes charge of a scope. Returns whether it is in force already. */
  public boolean reach(Place scope) {
    unreached.remove(scope);
    return unfinished.remove(scope) || history().scope(scope).isPresent();
  }

  public boolean isDone(Position at) {
    return at.recorded() && history().isDone(at.place());
  }

  /** Whether all that is under a position has completed. */
  public boolean isComplete(Position at) {
    return unfinished.stream().noneMatch(at::contains);
  }

  public void done(Position at) {
    if (at.recorded() && isComplete(at)) {
      write(now -> new Entry.Done(now, at.place()));
    }
  }

  /** The error with which a {@code try} continues in its {@code rescue}. */
  public Optional<String> rescued(Position attempt) {
    return attempt.recorded() ? history().rescued(attempt.place().then(Step.Part.RESCUE)) : Optional.empty();
  }

  public void rescued(Position attempt, String text) {
    if (attempt.recorded() && unfinished.stream().noneMatch(place -> !place.isItem() && attempt.contains(place))) {
      write(now -> new Entry.Rescued(now, attempt.place().then(Step.Part.RESCUE), text));
    }
  }

  /**
   * A {@code try} has failed: a resume tries its body again, and then its other blocks.
   *
   * @param isStopped a {@code rescue} that was only stopped is continued
   */
  public void notRescued(Position attempt, boolean isStopped) {
    if (!attempt.recorded()) {
      return;
    }
    var rescue = attempt.then(Step.Part.RESCUE);
    boolean hasScopes = state.isAnyNotRestored(attempt.place()) || unreached.stream().anyMatch(attempt::contains);
    if (!hasScopes && !isStopped && hasRolledBack(rescue)) {
      var entries = new ArrayList<>(rollbacks.entries(attempt, rescue));
      entries.addAll(drops(List.of(attempt.place()), Reason.UNDONE));
      keep(entries);
    } else {
      var always = attempt.place().then(Step.Part.ALWAYS);
      keep(drops(isStopped ? List.of(always) : List.of(always, rescue.place()), Reason.TRY_FAILED));
    }
  }

  /**
   * A check doesn't hold. If it is only repeated, that may be because its scopes were left.
   *
   * @throws Rerun to enter them again first
   */
  public void requireScopes(Position gate) {
    if (gate.recorded() && history().isAskedAgain(gate.place())) {
      settle(now -> new Entry.Dropped(now, gate.place(), Reason.SCOPES_FIRST));
      throw new Rerun(List.of(gate.place().around(Step.Part.BODY::equals).getFirst().parent()));
    }
  }

  public boolean isGivenUp(String node) {
    return history().givenUp().containsKey(node) || leader.filter(run -> run.isGivenUp(node)).isPresent();
  }

  /** Whether a loop's work on the node has sent a change, and hasn't ended. */
  public boolean isUnfinished(String node) {
    var own = leader.orElse(this).state;
    return own.unfinished().stream().map(own::node).anyMatch(node::equals);
  }

  public void giveUp(String node, String by, String reason, List<String> notRestored) {
    settle(now -> new Entry.GivenUp(now, node, by, reporter.hideSecrets(reason), notRestored));
  }

  /** Adds to what couldn't be restored without a node that was given up. */
  public void notRestored(String node, String setting) {
    var before = history().givenUp().get(node);
    giveUp(node, before.by(), before.reason(),
        Stream.concat(before.notRestored().stream(), Stream.of(reporter.hideSecrets(setting))).distinct().toList());
  }

  /** Whether everything that was to be written is in the journal. */
  public boolean isWhole() {
    return failure.get() == null;
  }

  private History reread() throws IOException {
    return History.of(recording.journal().entries(), instructions().rerun());
  }

  public void result(Place key, Answer answer) {
    var stored = results.stored(answer);
    keep(now -> new Entry.Result(now, key, stored));
  }

  public void failed(Place key, String why) {
    keep(now -> new Entry.Failed(now, key, reporter.hideSecrets(why)));
  }

  /** The node never received a change, so nothing of it counts. */
  public void neverTold(Place key) {
    keep(now -> new Entry.Dropped(now, key, Reason.NOT_SENT));
  }

  /** Writes what a later process can do without. If that fails, the run says so and continues. */
  public void write(Function<Instant, Entry> entry) {
    try {
      recording.journal().write(applied(entry));
    } catch (IOException e) {
      warn(e);
    }
  }

  /** The same, on the disk when this returns. The next change is refused if that isn't possible. */
  public void keep(Function<Instant, Entry> entry) {
    try {
      recording.journal().keep(applied(entry));
    } catch (IOException e) {
      warn(e);
    }
  }

  /** The same for the entries of one decision: all of them count, or none. */
  public void keep(List<? extends Entry> entries) {
    if (!entries.isEmpty()) {
      keep(now -> entries.size() == 1 ? entries.getFirst() : new Entry.Group(now, List.copyOf(entries)));
    }
  }

  /** The entries that void these places. The last comes first, because a check stays valid while a change after it does. */
  public List<Entry> drops(List<Place> places, Reason why) {
    return places.reversed().stream().<Entry>map(place -> new Entry.Dropped(clock.now(), place, why)).toList();
  }

  /** The run's state takes an entry first, so it also has those that can't be written. */
  private Entry applied(Function<Instant, Entry> made) {
    var entry = made.apply(clock.now());
    entry.parts().forEach(state::apply);
    return entry;
  }

  private void warn(IOException e) {
    if (failure.compareAndSet(null, e)) {
      reporter.report(now -> new RunEvent.Said(now, Optional.empty(), writeError()));
    }
  }

  /** Why the journal isn't whole. */
  public String writeError() {
    var e = failure.get();
    return "Can't write the journal: " + Optional.ofNullable(e.getMessage()).orElse(e.getClass().getSimpleName());
  }

  /** What to do about that. */
  public String writeHelp() {
    return failure.get() instanceof StoreException store
        ? store.help()
        : "Free some space on this machine's disk, then run `upg resume`.";
  }

  /** Keeps an entry, and treats it as if an earlier process had written it. */
  public void settle(Function<Instant, Entry> found) {
    settle(List.of(found.apply(clock.now())));
  }

  public void settle(List<Entry> found) {
    synchronized (revision) {
      settled.addAll(found);
    }
    keep(found);
  }

  /** What began here starts over in this process. */
  public void forget(Position at) {
    if (at.recorded()) {
      synchronized (revision) {
        history().forget(at.place());
      }
    }
  }

  /** A scope of an earlier process was restored outside its {@code with}. If this process reaches it, it enters it again. */
  public void leftOutOfPlace(Place scope) {
    synchronized (revision) {
      history().replace(scope, History.none());
    }
  }

  /** The same as {@link #forget}, for later processes too. */
  public void repeat(Place place, Reason why) {
    if (history().isKnown(place)) {
      settle(now -> new Entry.Dropped(now, place, why));
    }
  }

  /** Whether the operator has skipped the statement here. */
  public boolean isSkipped(Position at) {
    return at.recorded() && history().answer(at.place()).isPresent();
  }

  public void skip(Position at, String shown, String why) {
    settle(
        now -> new Entry.Skipped(now, at.place(), Optional.of(reporter.hideSecrets(shown)), reporter.hideSecrets(why)));
  }

  /** Before the replay begins: what this process has done so far counts as an earlier one's. */
  public void startOver() {
    now().ifPresent(all -> {
      settled.clear();
      history = all;
      counts.clear();
      unfinished.clear();
      unreached.clear();
      all.scopes().forEach(scope -> unreached.add(scope.place()));
    });
  }

  /** Statements are tried again: what has completed there stays, as if the run were resumed. */
  public void again(List<Position> statements) throws IOException {
    var now = reread();
    for (var statement : statements) {
      synchronized (revision) {
        history().replace(statement.place(), now);
      }
      counts.keySet().removeIf(statement::contains);
    }
  }
}
