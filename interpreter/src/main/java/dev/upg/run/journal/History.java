package dev.upg.run.journal;

import dev.upg.language.meaning.ChangeMeaning;
import dev.upg.language.meaning.CheckMeaning;
import dev.upg.run.journal.Entry.Intent;
import dev.upg.run.journal.Step.Part;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What the earlier processes of a run did, as far as it still counts. {@link HistoryReader} has the rules. Thread-safe. */
public final class History {
  final Map<Place, Answer> answers = new HashMap<>();
  final Map<Place, Entry.Look> probes = new LinkedHashMap<>();
  /** The latest intent at each key. */
  final Map<Place, Intent> intents = new LinkedHashMap<>();
  final Map<Place, Intent> open = new LinkedHashMap<>();
  final Map<String, Intent> jobs = new LinkedHashMap<>();
  final Set<String> begunJobs = new HashSet<>();
  final Set<Place> done = new HashSet<>();
  final Map<Place, String> rescues = new HashMap<>();
  final Map<Place, Entry.Listed> lists = new HashMap<>();
  /** The scopes that are in force, in the order of their entering. */
  final Map<Place, Entry.ScopeEntered> scopes = new LinkedHashMap<>();
  /** How many changes were begun in each item. */
  final Map<Place, Integer> started = new LinkedHashMap<>();
  /** Items with a change after their last end. */
  final Set<Place> unfinished = new LinkedHashSet<>();
  final Map<Place, Judged> gates = new HashMap<>();
  final Map<Place, Entry.Gate> unsure = new LinkedHashMap<>();
  /** Checks that held, and are repeated because nothing came after them. */
  final Set<Place> askedAgain = new HashSet<>();
  /** Each failed {@code try} whose {@code always} has run since its last change. */
  final Set<Place> cleanedUp = new HashSet<>();
  /** Changes and lists from before the operator last accepted other sources or inputs. */
  final Set<Place> earlier = new HashSet<>();
  /** Changes that have run, or may have, and are to be repeated without a rollback. */
  final Set<Place> pendingRepeats = new LinkedHashSet<>();
  /** Failed changes that keep the values from before them. */
  final Set<Place> keepingValues = new HashSet<>();
  final Map<String, Entry.GivenUp> givenUp = new LinkedHashMap<>();
  final Map<Place, Entry.Edited> edited = new LinkedHashMap<>();
  final Map<String, String> files = new LinkedHashMap<>();
  final Map<String, Entry.Node.State> nodes = new LinkedHashMap<>();
  final Map<Place, List<String>> planned = new HashMap<>();
  /** The index of the last intent that isn't a scope's leaving. */
  int lastChange = -1;
  boolean isRevised;
  private final List<Entry> entries;
  private final boolean probesAgain;
  private final Map<Place, History> replaced = new LinkedHashMap<>();
  private final Set<Place> forgotten = new HashSet<>();

  /** @param at the index of its entry */
  record Judged(Entry.Gate gate, int at) {
    boolean held() {
      return gate.verdict() == Entry.Gate.Verdict.HELD;
    }
  }

  private History(List<Entry> entries, boolean probesAgain) {
    this.entries = List.copyOf(entries);
    this.probesAgain = probesAgain;
  }

  /** Of a new run. */
  public static History none() {
    return of(List.of());
  }

  public static History of(List<Entry> entries) {
    return of(entries, false);
  }

  /** @param probesAgain whether values are probed again that only a failed change depended on */
  public static History of(List<Entry> entries, boolean probesAgain) {
    var history = new History(entries, probesAgain);
    new HistoryReader(history, probesAgain).read(entries);
    return history;
  }

  /** The same with every answer and list that was ever recorded: enough to retrace the run, but not to continue it. */
  public History withAllAnswers() {
    var all = of(entries);
    all.all(Entry.Look.class).forEach(look -> all.answers.put(look.key(), look.answer()));
    all.all(Entry.Result.class).forEach(result -> all.answers.put(result.key(), result.answer()));
    all.all(Entry.Listed.class).forEach(list -> all.lists.put(list.place(), list));
    return all;
  }

  /** The same with more entries, as if the earlier process had written them. */
  public synchronized History with(Entry... more) {
    var history = of(Stream.concat(entries.stream(), Stream.of(more)).toList(), probesAgain);
    replaced.forEach(history::replace);
    forgotten.forEach(history::forget);
    return history;
  }

  public boolean isEmpty() {
    return entries.isEmpty();
  }

  public <T extends Entry> Stream<T> all(Class<T> kind) {
    return entries.stream().filter(kind::isInstance).map(kind::cast);
  }

  /** Whether the operator has ever accepted other sources or inputs. */
  public boolean isRevised() {
    return isRevised;
  }

  boolean isOlder() {
    return OlderFormats.format(entries) < JournalFile.FORMAT;
  }

  public boolean hasGates() {
    return OlderFormats.hasVerdicts(entries);
  }

  /** A check's last verdict, unless something before it was undone since. */
  public synchronized Optional<Entry.Gate.Verdict> verdict(Place gate) {
    return Optional.ofNullable(gates.get(gate)).map(judged -> judged.gate().verdict());
  }

  /** The check that held last, if nothing has failed or changed since but by leaving scopes. */
  public synchronized Optional<Place> lastHeld() {
    return gates.values().stream().filter(judged -> !judged.gate().place().isIn(Part.LEAVE) && judged.at() > lastChange)
        .max(Comparator.comparing(Judged::at)).filter(Judged::held).map(judged -> judged.gate().place());
  }

  /** Whether a scope around a check was left after it, or was about to be. */
  public synchronized boolean isLeftAfter(Place gate) {
    return entries.stream().skip(gates.get(gate).at()).anyMatch(entry -> entry instanceof Entry.ScopeLeaving scope
        && scope.completed() && gate.isUnder(scope.place().parent().then(Part.BODY)));
  }

  public synchronized boolean isAskedAgain(Place gate) {
    return askedAgain.contains(gate);
  }

  /** The checks in a block that held on the result of a change, other than those in inner scopes that have completed. */
  public synchronized List<Entry.Gate> confirmations(Place block) {
    var changes = intents.keySet().stream().filter(key -> key.isUnder(block))
        .collect(Collectors.groupingBy(Place::branch));
    return gates.values().stream().filter(Judged::held).sorted(Comparator.comparing(Judged::at)).map(Judged::gate)
        .filter(gate -> {
          var check = gate.place();
          return check.isUnder(block) && !check.after(block.depth()).isOfScope()
              && check.around(Part.BODY::equals).stream()
                  .noneMatch(inner -> inner.isUnder(block) && isDone(inner.parent()))
              && changes.entrySet().stream().filter(item -> item.getKey().isUnder(check.branch()))
                  .flatMap(item -> item.getValue().stream())
                  .anyMatch(key -> key.isUnder(check) || key.isBefore(check) && answers.containsKey(key));
        }).toList();
  }

  /** Whether a check waits for a server to be gone: by its own meaning, or because it directly follows a stop and isn't about health. */
  public synchronized boolean provesStopped(Entry.Gate gate) {
    return gate.meaning() == CheckMeaning.STOPPED
        || (gate.meaning() != CheckMeaning.HEALTHY && intents.values().stream()
            .filter(change -> change.key().branch().equals(gate.place().branch())
                && (change.key().isBefore(gate.place()) || change.key().isUnder(gate.place())))
            .reduce((earlier, later) -> later)
            .filter(change -> change.meaning().kind() == ChangeMeaning.Kind.STOPS && !change.meaning().isMarked())
            .isPresent());
  }

  public synchronized List<Entry.Gate> unsure(Place block) {
    return unsure.values().stream().filter(gate -> gate.place().isUnder(block)).toList();
  }

  /** Whether a change after a check has completed, other than one that a later check makes in order to pass. */
  public synchronized boolean isActedOn(Place gate) {
    return completed().anyMatch(change -> follows(change, gate));
  }

  /** The changes that follow a check and are to be repeated; none if a completed one follows it too. */
  public synchronized List<Intent> repeatsAfter(Place gate) {
    var repeats = intents.values().stream()
        .filter(change -> pendingRepeats.contains(change.key()) && follows(change, gate)).toList();
    return repeats.isEmpty() || isActedOn(gate) ? List.of() : repeats;
  }

  private static boolean follows(Intent change, Place gate) {
    return gate.isBefore(change.key()) && gate.isSameBranch(change.key()) && !change.key().isOfScope()
        && change.within().filter(check -> !gate.isUnder(check)).isEmpty();
  }

  /** What an effect answered that isn't to be repeated. */
  public synchronized Optional<Answer> answer(Place key) {
    return Optional.ofNullable(answers.get(key));
  }

  public synchronized Optional<Entry.Look> probe(Place key) {
    return Optional.ofNullable(probes.get(key));
  }

  /** The answered probes with this fingerprint. */
  public synchronized List<Entry.Look> probes(Predicate<String> request) {
    return probes.values().stream()
        .filter(look -> look.request().filter(request).isPresent() && answers.containsKey(look.key())).toList();
  }

  public synchronized Optional<Intent> intent(Place key) {
    return Optional.ofNullable(intents.get(key));
  }

  /** The changes that have a result. */
  public synchronized Stream<Intent> completed() {
    return intents.values().stream().filter(intent -> answers.containsKey(intent.key())).toList().stream();
  }

  public synchronized boolean isEarlier(Place place) {
    return earlier.contains(place);
  }

  public boolean keepsValues(Place change) {
    return keepingValues.contains(change);
  }

  /** Whether a statement with a block, or an item, has completed. */
  public synchronized boolean isDone(Place place) {
    return done.contains(place);
  }

  /** The same for it, or anything around it. */
  public synchronized boolean isFinished(Place place) {
    return IntStream.rangeClosed(1, place.depth()).mapToObj(place::first).anyMatch(done::contains);
  }

  /** The error with which a {@code rescue} began. */
  public synchronized Optional<String> rescued(Place place) {
    return Optional.ofNullable(rescues.get(place));
  }

  public synchronized boolean isCleanedUp(Place attempt) {
    return cleanedUp.contains(attempt);
  }

  public synchronized Optional<Entry.Listed> list(Place loop) {
    return Optional.ofNullable(lists.get(loop));
  }

  /** Whether a change was begun in an item. */
  public synchronized boolean isStarted(Place item) {
    return started.containsKey(item);
  }

  /** The items of a loop in which a change was begun. */
  public synchronized List<Place> started(Place loop) {
    return started.keySet().stream().filter(item -> item.depth() == loop.depth() + 1 && item.isUnder(loop)).toList();
  }

  /** The items that were begun, and neither completed nor rescued nor skipped. */
  public synchronized Set<Place> unfinished() {
    return new LinkedHashSet<>(unfinished);
  }

  public Optional<RefusedWork> refused(Place item) {
    return RefusedWork.of(item, entries);
  }

  /** Whether any change was begun in the work on a node. */
  public synchronized boolean hasChanged(String node) {
    return started.keySet().stream().anyMatch(item -> item.itemName().equals(Optional.of(node)));
  }

  /** Whether anything under a place still counts. */
  public synchronized boolean isKnown(Place place) {
    return Stream.of(answers.keySet(), done, rescues.keySet()).flatMap(Set::stream).anyMatch(key -> key.isUnder(place));
  }

  /** Whether something under a place may be changed; what a scope there has restored isn't. */
  public boolean mayHaveChanged(Place place) {
    // One element for each attempt.
    var changed = new ArrayList<Place>();
    for (var entry : entries) {
      if (entry instanceof Intent intent && intent.key().isUnder(place)) {
        changed.add(intent.key());
      } else if (entry instanceof Entry.Dropped dropped && dropped.is(Entry.Dropped.NEVER_TOLD)) {
        changed.remove(dropped.place());
      } else if (entry instanceof Entry.ScopeLeft left && left.succeeded()) {
        changed.removeIf(key -> key.isUnder(left.place()));
      }
    }
    return !changed.isEmpty();
  }

  /** Changes with an unknown result, in the order of the run. */
  public Collection<Intent> open() {
    return open.values().stream().filter(intent -> intent.node().filter(givenUp::containsKey).isEmpty()).toList();
  }

  /** Changes whose job directories may still be on their nodes. */
  public Collection<Intent> jobs() {
    return jobs.values().stream().filter(intent -> intent.node().filter(givenUp::containsKey).isEmpty()).toList();
  }

  /** Whether the node reported that a job began. */
  public boolean hasBegun(String job) {
    return begunJobs.contains(job);
  }

  /** The scopes that were entered, at least in part, and not restored. */
  public synchronized Map<Place, Entry.ScopeEntered> enteredScopes() {
    return new LinkedHashMap<>(scopes);
  }

  public synchronized boolean isEntered(Place place) {
    return scopes.containsKey(place);
  }

  /** Whether a scope in force has saved this probe's answer. The cluster now has the scope's own value. */
  public synchronized boolean isOldValue(Place key) {
    return scopes.keySet().stream().anyMatch(scope -> key.isUnder(scope) && !key.after(scope.depth()).isOfScope());
  }

  /** The nodes of the loops that began, in the order of the run. */
  public Map<String, Entry.Node.State> nodes() {
    return Collections.unmodifiableMap(nodes);
  }

  /** The nodes that a loop had left when it last began. */
  public Optional<List<String>> planned(Place loop) {
    return Optional.ofNullable(planned.get(loop));
  }

  public Map<String, Entry.GivenUp> givenUp() {
    return Collections.unmodifiableMap(givenUp);
  }

  /** The completed changes that were edited and not repeated. */
  public Map<Place, Entry.Edited> edited() {
    return Collections.unmodifiableMap(edited);
  }

  /** The SHA-256 of each local file that the run has read, by name. */
  public Map<String, String> files() {
    return Collections.unmodifiableMap(files);
  }

  /** What was written under this place doesn't count for this process. */
  public synchronized void forget(Place place) {
    forgotten.add(place);
    drop(place);
    started.keySet().removeIf(item -> item.isUnder(place));
  }

  void drop(Place place) {
    answers.keySet().removeIf(key -> key.isUnder(place) && !isOldValue(key));
    Stream.of(done, rescues.keySet(), lists.keySet()).forEach(places -> places.removeIf(key -> key.isUnder(place)));
  }

  /** Takes over what a later history has under a place. */
  public synchronized void replace(Place place, History later) {
    replaced.keySet().removeIf(older -> older.isUnder(place));
    replaced.put(place, later);
    forgotten.removeIf(older -> older.isUnder(place));
    replace(place, answers, later.answers);
    replace(place, probes, later.probes);
    replace(place, intents, later.intents);
    replace(place, rescues, later.rescues);
    replace(place, lists, later.lists);
    replace(place, scopes, later.scopes);
    replace(place, started, later.started);
    replace(place, gates, later.gates);
    replace(place, unsure, later.unsure);
    replace(place, done, later.done);
    replace(place, earlier, later.earlier);
    replace(place, unfinished, later.unfinished);
    replace(place, cleanedUp, later.cleanedUp);
    replace(place, pendingRepeats, later.pendingRepeats);
  }

  private static void replace(Place place, Set<Place> own, Set<Place> later) {
    own.removeIf(key -> key.isUnder(place));
    later.stream().filter(key -> key.isUnder(place)).forEach(own::add);
  }

  private static <T> void replace(Place place, Map<Place, T> own, Map<Place, T> later) {
    own.keySet().removeIf(key -> key.isUnder(place));
    later.keySet().stream().filter(key -> key.isUnder(place)).forEach(key -> own.put(key, later.get(key)));
  }
}
