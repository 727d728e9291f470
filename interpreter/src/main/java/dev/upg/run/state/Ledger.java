package dev.upg.run.state;

import dev.upg.machines.clock.Clock;
import dev.upg.machines.host.Connector;
import dev.upg.run.event.Reporter;
import dev.upg.run.event.RunEvent;
import dev.upg.run.journal.Answer;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.History;
import dev.upg.run.journal.Journal;
import dev.upg.run.journal.StatusReader;
import dev.upg.run.journal.StoreException;

import java.io.IOException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

/** What a run writes into its journal, and what it knows from there. Thread-safe. */
public final class Ledger {
  /** The part of a {@code with} that its scopes are around. */
  private static final String BODY = "/body/";

  private final Journal journal;
  private volatile History history;
  /** Held by who revises the history: the nodes of a batch do so side by side. */
  private final Object revision = new Object();
  private final Reporter reporter;
  private final Clock clock;
  private final boolean repeatsAll;
  private volatile boolean aborting;
  private final StatusReader status = new StatusReader();
  private final Progress progress = new Progress();
  private final Map<String, AtomicInteger> counts = new ConcurrentHashMap<>();
  /** The scopes of earlier processes, by place. */
  private final Map<String, String> unreached = new ConcurrentHashMap<>();
  /** Changes that weren't made again although their text was edited. */
  private final Set<String> edited = ConcurrentHashMap.newKeySet();
  /** Why the journal couldn't be written, the first time: from then on nothing is changed but to put it back. */
  private final AtomicReference<IOException> failure = new AtomicReference<>();
  private final Set<String> changes = ConcurrentHashMap.newKeySet();
  /** Places that are left half done although the run goes on: nothing around them is done. */
  private final Set<String> unfinished = ConcurrentHashMap.newKeySet();
  /** Of loops that went on after a node had failed. */
  private final Set<String> failedItems = ConcurrentHashMap.newKeySet();
  private final Verdicts verdicts;
  private final Rollbacks rollbacks = new Rollbacks(this);
  private final JobFolders jobs;

  /** @param connector reaches the machines that have job folders */
  public Ledger(Recording recording, Connector connector, Reporter reporter, Clock clock) {
    try {
      recording.journal().entries().forEach(status::on);
    } catch (IOException e) {
      // Then only what this process does is known.
    }
    this.journal = recording.journal().heardBy(status::on);
    this.history = recording.history();
    this.repeatsAll = recording.rerun();
    this.reporter = reporter;
    this.clock = clock;
    this.verdicts = new Verdicts(this, reporter::hideSecrets);
    this.jobs = new JobFolders(this, recording.name(), connector);
  }

  /** From now on only what was done before counts: where something new would begin, scopes are left. */
  public void abort() {
    aborting = true;
  }

  public boolean isAborting() {
    return aborting;
  }

  public boolean repeatsAll() {
    return repeatsAll;
  }

  /** How the cluster is, as far as this run and the processes before it know. */
  public StatusReader status() {
    return status;
  }

  public Progress progress() {
    return progress;
  }

  public History history() {
    return history;
  }

  /** The key of the next effect at a place: a statement may have several, always in the same order. */
  public String key(Place place) {
    return place.path() + "#" + count(place.path() + "#");
  }

  /** The place of the next call of a function at a place. */
  public Place call(Place place, String function) {
    return place.recorded() ? place.part(function + "~" + count(place.path() + "/" + function + "~")) : place;
  }

  private int count(String path) {
    return counts.computeIfAbsent(path, key -> new AtomicInteger()).getAndIncrement();
  }

  /** From now on it isn't sure that nothing was changed by the effect with this key. */
  public void mayHaveChanged(String key) {
    changes.add(key);
  }

  /** Whether this process may have changed something under a place. */
  public boolean mayHaveChanged(Place place) {
    return !place.recorded() || changes.stream().anyMatch(key -> History.isUnder(key, place.path()));
  }

  /** A scope put back what it had changed. */
  public void undone(Place scope) {
    changes.removeIf(key -> History.isUnder(key, scope.path()));
  }

  /** Who goes on with the run has to come here again, whatever else of it succeeds. */
  public void unfinished(Place place) {
    if (place.recorded()) {
      unfinished.add(place.path());
    }
  }

  boolean isUnfinished(Place place) {
    return place.recorded() && unfinished.stream().anyMatch(path -> History.isUnder(path, place.path()));
  }

  /** What earlier processes entered has to be left by this one. */
  public void mustLeave() {
    unreached.putAll(history.enteredScopes());
  }

  /** The same by place. */
  public Map<String, String> unreachedPlaces() {
    return Map.copyOf(unreached);
  }

  public void leftByHand(String place, String shown) {
    unreached.remove(place);
    keep(now -> new Entry.ScopeLeft(now, place, shown, false, true));
  }

  /** The scopes of earlier processes at which this one hasn't arrived, as written in the playbook. */
  public Collection<String> unreached() {
    return unreached.values();
  }

  /** Whether this process has to come to a place still, to leave a scope there. */
  public boolean leadsToScope(Place place) {
    return place.recorded() && unreached.keySet().stream().anyMatch(scope -> History.isUnder(scope, place.path()));
  }

  /** Whether an earlier process entered the scope at which this one arrives. */
  public boolean isEntered(Place scope) {
    unreached.remove(scope.path());
    boolean stayed = unfinished.remove(scope.path());
    return scope.recorded() && (stayed || history.isEntered(scope.path()));
  }

  public boolean isDone(Place place) {
    return place.recorded() && history.isDone(place.path());
  }

  /** Whether a change was begun in a loop's item. */
  public boolean isStarted(Place item) {
    return item.recorded() && history.isStarted(item.path());
  }

  /** The nodes that the loop here had left in an earlier process; none when it hadn't begun. */
  public Optional<List<String>> planned(Place loop) {
    return loop.recorded() ? history.planned(loop.path()) : Optional.empty();
  }

  /** Whether a node failed in the loop's item here, and the loop went on. */
  public void failedItem(Place item, boolean failed) {
    if (!item.recorded()) {
      return;
    }
    if (failed) {
      failedItems.add(item.path());
    } else {
      failedItems.remove(item.path());
    }
  }

  /** Whether all that is under a place came to its end: who goes on with the run needn't come here again. */
  public boolean isComplete(Place place) {
    return !isUnfinished(place) && (!place.recorded() || failedItems.stream().noneMatch(item -> History.isUnder(item,
        place.path())));
  }

  public void done(Place place) {
    if (place.recorded() && isComplete(place)) {
      write(now -> new Entry.Done(now, place.path()));
    }
  }

  /** The text with which a {@code try} goes on in its {@code rescue}. */
  public Optional<String> rescued(Place place) {
    return place.recorded() ? history.rescued(place.part("rescue").path()) : Optional.empty();
  }

  public void rescued(Place place, String text) {
    if (place.recorded() && !isUnfinished(place)) {
      write(now -> new Entry.Rescued(now, place.part("rescue").path(), text));
    }
  }

  /**
   * A {@code try} failed in the end: who goes on tries the whole again. What its body had finished stays, unless {@code rescue} or
   * {@code always} has changed something since: that may be what they took back.
   *
   * @param isStopped a {@code rescue} that was only stopped is gone on with
   */
  public void notRescued(Place place, boolean isStopped) {
    if (!place.recorded()) {
      return;
    }
    var handlers = isStopped ? List.of(place.part("always")) : List.of(place.part("rescue"), place.part("always"));
    // Who is to leave a scope inside has to find the way there.
    boolean isLeft = progress.notPutBackBelow(place.path()).isEmpty()
        && unreached.keySet().stream().noneMatch(scope -> History.isUnder(scope, place.path()));
    if (isLeft && !isStopped && hasChanged(place.part("rescue"))) {
      rollbacks.rolledBack(place, place.part("rescue"));
      keep(now -> new Entry.Dropped(now, place.path(), Entry.Dropped.UNDONE));
    } else {
      if (isLeft && hasChanged(place.part("always"))) {
        // That follows every end: nodes that were done stay done.
        verdicts.outsideOfLoops(place).forEach(key -> keep(now -> new Entry.Dropped(now, key, Entry.Dropped.UNDONE)));
      }
      handlers.forEach(part -> write(now -> new Entry.Dropped(now, part.path(), "the `try` failed")));
    }
  }

  /** Whether this process or one before it has begun a change under a place. */
  boolean hasChanged(Place place) {
    return mayHaveChanged(place) || history.mayHaveChanged(place.path());
  }

  /** What gates say of what was written here. */
  public Verdicts verdicts() {
    return verdicts;
  }

  /** Whether a gate is asked again only to see that all is well still: the scopes around it were left, and aren't in force. */
  boolean isOnlyAskedAgain(Place gate) {
    return gate.recorded() && gate.path().contains(BODY) && history.isAskedAgain(gate.path());
  }

  /**
   * Such a gate doesn't hold. That may be as its scopes aren't in force.
   *
   * @throws Rerun to enter them again first
   */
  public void requireScopes(Place gate) {
    if (isOnlyAskedAgain(gate)) {
      settle(now -> new Entry.Dropped(now, gate.path(), Entry.Dropped.SCOPES_FIRST));
      throw new Rerun(List.of(gate.path().substring(0, gate.path().indexOf(BODY))));
    }
  }

  /** The folders that commands leave on their nodes. */
  public JobFolders jobs() {
    return jobs;
  }

  /** Whether everything that was to be written is in the journal. */
  public boolean isWhole() {
    return failure.get() == null;
  }

  /** What comes of failed checks. */
  public Rollbacks rollbacks() {
    return rollbacks;
  }

  /** All that was written so far. */
  List<Entry> entries() throws IOException {
    return journal.entries();
  }

  /** Whether this process may have changed something on the way to a place, or in a loop below it. */
  boolean mayHaveChangedBeside(Place place) {
    return changes.stream().anyMatch(key -> History.isSameBranch(key, place.path()));
  }

  /** Whether this process has started something again that a pause waits for; scopes that it entered again don't count. */
  public boolean needsPauseAgain(Place pause) {
    return changes.stream().anyMatch(key -> !key.contains("/enter/") && !key.contains("/leave/") && History
        .isSameBranch(key, pause.path()));
  }

  /** What an effect answered in a process before this one. */
  public Optional<Answer> known(String key) {
    return history.answer(key);
  }

  /**
   * The same of a change. After a person accepted changed sources or inputs it has to be one on the same node; that its text is another
   * one now doesn't make it run again, and is told.
   *
   * @param what as in its intent
   */
  public Optional<Answer> known(String key, String node, String what) {
    var answer = known(key);
    if (answer.isEmpty()) {
      return history.moved(key, node, what).flatMap(from -> moved(from, key));
    }
    var earlier = history.earlier(key);
    if (answer.isEmpty() || earlier.isEmpty()) {
      return answer;
    }
    boolean isSameText = earlier.get().what().equals(what);
    if (!earlier.get().node().equals(Optional.of(node)) || !isSameText && history.isUnsure(key)) {
      return Optional.empty();
    }
    if (!isSameText && !aborting && edited.add(key)) {
      reporter.report(now -> new RunEvent.Drifted(now, "Not repeated: " + earlier.get().what() + " already ran on "
          + node + "; skipping the edited command: " + what));
    }
    return answer;
  }

  /** A command stands elsewhere in the changed sources: there it counts from now on. */
  private Optional<Answer> moved(Entry.Intent from, String key) {
    var answer = history.answer(from.key());
    answer.ifPresent(said -> {
      keep(now -> new Entry.Intent(now, key, from.node(), from.what(), from.where(), Optional.empty(), from.accept(),
          from
              .timeoutMillis(),
          from.onResume(), Optional.empty(), from.comment()));
      keep(now -> new Entry.Result(now, key, said));
      settle(now -> new Entry.Dropped(now, from.key(), Entry.Dropped.MOVED));
    });
    return answer;
  }

  public void look(String key, Answer answer) {
    // What holds a secret is asked again instead.
    if (hidden(answer).equals(answer)) {
      write(now -> new Entry.Look(now, key, answer));
    }
  }

  public void result(String key, Answer answer) {
    keep(now -> new Entry.Result(now, key, hidden(answer)));
  }

  public void failed(String key, String why) {
    keep(now -> new Entry.Failed(now, key, reporter.hideSecrets(why)));
  }

  /** A change that its node couldn't be told of: nothing of it counts. */
  public void neverTold(String key) {
    keep(now -> new Entry.Dropped(now, key, Entry.Dropped.NEVER_TOLD));
  }

  /** Writes what a later process may do without: when that fails, the run goes on and says so. */
  public void write(Function<Instant, Entry> entry) {
    try {
      journal.write(entry.apply(clock.now()));
    } catch (IOException e) {
      warn(e);
    }
  }

  /** The same, on the disk when this returns. The next change is refused if that isn't possible. */
  public void keep(Function<Instant, Entry> entry) {
    try {
      journal.keep(entry.apply(clock.now()));
    } catch (IOException e) {
      warn(e);
    }
  }

  private void warn(IOException e) {
    if (!failure.compareAndSet(null, e)) {
      return;
    }
    reporter.report(now -> new RunEvent.Said(now, Optional.empty(), writeError()));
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

  public Answer hidden(Answer answer) {
    return switch (answer) {
      case Answer.OfCommand(var code, var stdout, var stderr, var truncated) ->
        new Answer.OfCommand(code, reporter.hideSecrets(stdout), reporter.hideSecrets(stderr), truncated);
      case Answer.OfValue value -> value;
    };
  }

  /** What became of a change that was cut: from now on it is as if the process before had written that. */
  public void settle(Function<Instant, Entry> found) {
    keep(now -> {
      var entry = found.apply(now);
      synchronized (revision) {
        history = history.with(entry);
      }
      return entry;
    });
  }

  /** What began here begins anew. */
  public void forget(Place place) {
    if (place.recorded()) {
      synchronized (revision) {
        history.forget(place.path());
      }
    }
  }

  /** The same, also for who goes on after this process. */
  public void repeat(Place place) {
    if (history.isKnown(place.path())) {
      settle(now -> new Entry.Dropped(now, place.path(), "its scope is entered again"));
    }
  }

  /** Whether a person said that the statement here needn't be carried out. */
  public boolean isSkipped(Place place) {
    return place.recorded() && history.answer(place.path()).isPresent();
  }

  /** The statement here isn't to be carried out. */
  public void skip(Place place, String shown, String why) {
    settle(
        now -> new Entry.Skipped(now, place.path(), Optional.of(reporter.hideSecrets(shown)),
            reporter.hideSecrets(why)));
  }

  /** The changes under a place that were begun, and of which this process didn't see the end. */
  public List<Entry.Intent> cut(Place place) throws IOException {
    return History.of(journal.entries()).open().stream().filter(intent -> History.isUnder(intent.key(), place.path()))
        .toList();
  }

  /** Statements are tried again: what was finished there stays, as if the run were resumed. */
  public void again(List<Place> places) throws IOException {
    var now = History.of(journal.entries());
    for (var place : places) {
      synchronized (revision) {
        history.replace(place.path(), now);
      }
      counts.keySet().removeIf(path -> History.isUnder(path, place.path()));
    }
  }
}
