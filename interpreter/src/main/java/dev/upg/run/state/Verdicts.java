package dev.upg.run.state;

import dev.upg.language.meaning.CheckMeaning;
import dev.upg.run.history.Change;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Place;
import dev.upg.run.journal.Reason;
import dev.upg.run.journal.Step;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** What gates said of the changes before them, and what was decided about those that are in doubt. Thread-safe. */
public final class Verdicts {
  private final Ledger ledger;
  private final UnaryOperator<String> hideSecrets;
  /** What this process had made itself when a person wanted something tried again. */
  private final Set<Place> earlier = ConcurrentHashMap.newKeySet();
  /** Earlier changes about which it was decided since whether they are made again. */
  private final Set<Place> settled = ConcurrentHashMap.newKeySet();
  /** Those of them that nobody could be asked about, by key: they weren't made again. */
  private final Map<Place, Change> kept = new ConcurrentSkipListMap<>();

  /** Gates that this process asked and that didn't hold, or were still waited for when it was stopped. */
  private final Set<Place> unmet = ConcurrentHashMap.newKeySet();
  /** Changes that are to be made again, as soon as the run comes to them. */
  private final Set<Place> again = ConcurrentHashMap.newKeySet();
  /** By item, the fingerprints of the probes since its last change or verdict. */
  private final Map<Place, Set<String>> probes = new ConcurrentHashMap<>();

  /** By statement, the nodes that it has probed. */
  private final Map<Place, Set<String>> probedNodes = new ConcurrentHashMap<>();

  /** By statement and node, whether any of its {@code @due} probes was true. */
  private final Map<List<Object>, Boolean> due = new ConcurrentHashMap<>();

  Verdicts(Ledger ledger, UnaryOperator<String> hideSecrets) {
    this.ledger = ledger;
    this.hideSecrets = hideSecrets;
  }

  /** What a gate says of the changes before it. One that is only gone through again says nothing new. */
  public void gate(Position gate, String condition, CheckMeaning meaning, Entry.Gate.Verdict verdict) {
    if (!gate.recorded()) {
      return;
    }
    var probed = takeProbes(gate.place().branch());
    ledger.write(now -> new Entry.Gate(now, gate.place(), hideSecrets.apply(condition), meaning, verdict,
        verdict == Entry.Gate.Verdict.FAILED ? probed : List.of()));
    if (verdict == Entry.Gate.Verdict.FAILED) {
      unmet(gate);
    } else {
      unmet.removeIf(other -> other.isSameBranch(gate.place()));
      kept.keySet().removeIf(key -> key.isSameBranch(gate.place()));
    }
  }

  public void probed(Position at, Request request) {
    probes.computeIfAbsent(at.purpose().owner().branch(), item -> ConcurrentHashMap.newKeySet())
        .add(request.digest());
    probedNodes.computeIfAbsent(at.purpose().owner(), statement -> ConcurrentHashMap.newKeySet()).add(request.node());
  }

  /** The nodes that this process has probed for a check. */
  public Set<String> probedNodes(Position check) {
    return Set.copyOf(probedNodes.getOrDefault(check.purpose().owner(), Set.of()));
  }

  public void due(Place statement, String node, boolean isDue) {
    due.merge(List.of(statement, node), isDue, Boolean::logicalOr);
  }

  /** Whether a loop's {@code where} has found that a node needs nothing. */
  public boolean isUpToDate(Place loop, String node) {
    return !due.getOrDefault(List.of(loop, node), true);
  }

  public List<String> takeProbes(Place item) {
    return Optional.ofNullable(probes.remove(item)).stream().flatMap(Set::stream).sorted().toList();
  }

  public void unmet(Position gate) {
    if (gate.recorded()) {
      unmet.add(gate.place());
    }
  }

  /** The same of a {@code require} that holds, which a run that goes on asks again on its way. */
  public void met(Position gate, String condition, CheckMeaning meaning) {
    boolean isKnown = ledger.history().verdict(gate.place()).equals(Optional.of(Entry.Gate.Verdict.HELD))
        && ledger.history().isActedOn(gate.place());
    if (!isKnown && (ledger.history().hasVerdicts() || ledger.state().hasProcessChanged(gate.place()::isSameBranch))) {
      gate(gate, condition, meaning, Entry.Gate.Verdict.HELD);
    }
  }

  /** Whether a gate had failed or lapsed before this process or the person's retry. */
  public boolean hasFailed(Position gate) {
    return gate.recorded()
        && ledger.history().verdict(gate.place()).filter(verdict -> verdict != Entry.Gate.Verdict.HELD).isPresent();
  }

  /** Those of these changes that are from before this process or the person's retry, and about which nothing was decided yet. */
  public List<Change> undecided(List<Change> changes) {
    return changes.stream().filter(this::isOpenToDoubt).toList();
  }

  /** Whether a change was begun under a place, whatever became of it, and no gate has held since, or another one there doesn't. */
  public boolean isInDoubt(Position place) {
    return unmet.stream().anyMatch(gate -> gate.isUnder(place.place())) || ledger.state().isUnchecked(place.place());
  }

  private boolean isOpenToDoubt(Change change) {
    var key = change.key();
    return (earlier.contains(key) || ledger.history().answer(key).isPresent()) && !settled.contains(key);
  }

  /** Changes are to be repeated, with the checks after them. */
  public void makeAgain(List<Change> changes) {
    changes.forEach(this::settled);
    changes.forEach(change -> again.add(change.key()));
    ledger.keep(ledger.drops(changes.stream().map(Change::again).toList(), Reason.IN_DOUBT));
  }

  /** Whether a change that begins now is one of those; the next time it isn't. */
  public boolean takeRepeat(Place key) {
    probes.remove(key.branch());
    return again.remove(key);
  }

  /** Whether changes of a rollback count still: a process died before it could say what they undid. */
  public boolean isRollbackCut(Position branch) {
    return branch.recorded() && !ledger.state().begun(branch.place()).isEmpty();
  }

  /** The completed changes of a {@code try} body that its {@code always} may have undone: those on the same nodes, outside of loops and scopes. */
  public List<Change> cleanedUp(Position attempt) {
    var history = ledger.history();
    var place = attempt.place();
    if (!attempt.recorded() || !history.isCleanedUp(place)) {
      return List.of();
    }
    var machines = ledger.state().changedNodes(place.then(Step.Part.ALWAYS));
    return ledger.state().completed().all().stream()
        .filter(change -> change.intent().node().filter(machines::contains).isPresent() && change.key().isUnder(place)
            && change.key().branch().equals(place.branch())
            && !change.key().after(place.depth()).isOfScope() && isOpenToDoubt(change))
        .toList();
  }

  public void settled(Change change) {
    settled.add(change.key());
  }

  public void unsettle(Change change) {
    settled.remove(change.key());
  }

  public void kept(Change change) {
    kept.put(change.key(), change);
  }

  /** What nobody could be asked about, as far as it concerns this gate. */
  public Collection<Change> kept(Position gate) {
    return kept.entrySet().stream().filter(change -> change.getKey().isSameBranch(gate.place()))
        .map(Map.Entry::getValue)
        .toList();
  }

  /** A person wants a statement tried again, and may have changed his mind about what was done for it: on its node, or anywhere if it has none. */
  public void unsettle(Position statement) {
    var state = ledger.state();
    var node = state.node(statement.place());
    Predicate<Place> isConcerned = key -> node.isEmpty() || Set.of("", node).contains(state.node(key));
    state.completed().all().stream().map(Change::key).filter(isConcerned).forEach(earlier::add);
    settled.removeIf(isConcerned);
    kept.keySet().removeIf(isConcerned);
  }
}
