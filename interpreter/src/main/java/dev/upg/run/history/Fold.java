package dev.upg.run.history;

import dev.upg.run.event.RunEvent;
import dev.upg.run.history.Change.Outcome;
import dev.upg.run.history.PlaceState.Leaving;
import dev.upg.run.journal.Answer;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Entry.Gate.Verdict;
import dev.upg.run.journal.Moment;
import dev.upg.run.journal.Place;
import dev.upg.run.journal.Reason;
import dev.upg.run.journal.Step.Part;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Applies each entry of a journal to the tree of places, and to the parts that follow nodes, checks and processes. Not thread-safe. */
final class Fold {
  private static final Answer SKIPPED = new Answer.OfCommand(0, "", "", false);

  final PlaceTree tree = new PlaceTree();
  final Reopening reopening = new Reopening(tree);
  final RemainingNodes remaining = new RemainingNodes(tree);
  final Outages outages = new Outages();
  final Absences absences = new Absences(outages);
  final Nodes nodes = new Nodes(outages);
  final FormerStates former = new FormerStates();
  final Remarks remarks = new Remarks();
  final Processes processes = new Processes();
  final List<ChangeAttempt> attempts = new ArrayList<>();
  /** The scopes in force, in the order of their entering. */
  final Set<PlaceState> scopes = new LinkedHashSet<>();
  /** The changes whose job directories may still be on their nodes, by job. */
  final Map<String, Entry.Intent> jobs = new LinkedHashMap<>();
  final Set<String> startedJobs = new HashSet<>();
  final Map<String, Entry.GivenUp> givenUp = new LinkedHashMap<>();
  final List<RunEvent.Accepted> accepted = new ArrayList<>();
  final Map<Place, Entry.Edited> edited = new LinkedHashMap<>();
  final Map<String, String> files = new LinkedHashMap<>();
  final Map<String, Machine> machines = new HashMap<>();
  Optional<Entry.Opened> opened = Optional.empty();
  boolean isRevised;
  /** The index of the last entry. */
  int index = PlaceState.NEVER;
  private final Confirmations confirmations = new Confirmations(tree);

  void apply(Entry entry) {
    index++;
    switch (entry) {
      case Entry.Opened run -> {
        opened = Optional.of(run);
        remaining.opened(run);
      }
      case Entry.Intent intent -> began(intent);
      case Entry.Result result -> completed(result);
      case Entry.Failed failed -> tree.at(failed.key()).lastAttempt()
          .ifPresent(attempt -> attempt.end(Outcome.FAILED, failed.at(), failed.why(), index));
      case Entry.Skipped skipped -> skipped(skipped);
      case Entry.Dropped dropped -> dropped(dropped);
      case Entry.Look look -> {
        var state = tree.at(look.key());
        state.answer = look.answer();
        state.probe = new PlaceState.Probe(look, index);
        state.lastAttempt().ifPresent(attempt -> attempt.isSuperseded = true);
      }
      case Entry.Listed list -> {
        tree.at(list.place()).list = list;
        tree.at(list.place()).isEarlier = false;
        list.nodes().forEach((step, node) -> tree.at(list.place().then(Place.parse(step))).holder = node);
      }
      case Entry.Planned loop -> {
        tree.at(loop.place()).planned = loop.nodes();
        remaining.planned(loop);
      }
      case Entry.Done done -> {
        tree.at(done.place()).doneAt = index;
        tree.at(done.place()).wasDone = true;
        // An earlier process may have left this wait with a `return`.
        tree.find(done.place().outcome()).ifPresent(outcome -> outcome.answer = null);
        ended(done.place());
        if (done.place().isItem()) {
          nodes.itemEnded(done.place(), tree.attempts(done.place()));
        }
      }
      case Entry.Rescued rescued -> {
        tree.at(rescued.place()).rescue = rescued.text();
        ended(rescued.place().parent());
      }
      case Entry.ScopeEntered scope -> entered(scope);
      case Entry.ScopeLeaving scope -> leaving(scope);
      case Entry.ScopeLeft scope -> left(scope);
      case Entry.Gate gate -> checked(gate);
      case Entry.Revised revision -> revised(revision);
      case Entry.Edited edit when edit.choice() != Entry.Edited.Choice.RERUN -> edited.put(edit.key(), edit);
      case Entry.Started job -> startedJobs.add(job.job());
      case Entry.Forgotten job -> jobs.remove(job.job());
      case Entry.FileRead file -> files.put(file.file(), file.sha256());
      case Entry.GivenUp node -> givenUp.put(node.node(), node);
      case Moment.MachineSeen seen -> machines.put(seen.node(), Machine.of(seen));
      case Moment.Accepted finding -> accepted.add(Caveats.accepted(finding));
      case Moment.WentDown down -> outages.wentDown(down.node());
      case Moment.AllUp all -> outages.allUp(all);
      case Entry.Began process -> scopes.forEach(scope -> scope.failure = "");
      case Entry.Ended end when end.outcome().equals("succeeded") || end.outcome().equals("aborted") ->
        remaining.clear();
      default -> {
      }
    }
    nodes.apply(entry, index);
    absences.apply(entry);
    processes.apply(entry);
    former.apply(entry);
    remarks.apply(entry);
  }

  private void began(Entry.Intent intent) {
    var key = intent.key();
    var state = tree.at(key);
    var attempt = new ChangeAttempt(intent, index, tree.node(key));
    state.lastAttempt().ifPresent(earlier -> earlier.isVoid = true);
    state.attempts.add(attempt);
    state.answer = null;
    state.isUndone = false;
    state.isRepeated = false;
    state.isEarlier = false;
    if (state.probe != null) {
      state.probe.isPinned = true;
    }
    for (var around : tree.path(key)) {
      var place = around.place;
      around.sent++;
      around.isCleanedUp = false;
      around.wasDone = false;
      // Work that a check, or restoring, repeats as needed can't be left half done.
      around.isUnfinished |= place.isItem() && !place.isOfScope() && !key.after(place.depth()).isIn(Part.LEAVE)
          && intent.within().filter(place::isUnder).isEmpty();
      around.unsure.removeIf(any -> !key.isOfScope());
    }
    // A scope that is entered again has to be left again.
    key.around(Part.ENTER::equals).reversed().stream().limit(1)
        .forEach(enter -> tree.forget(enter.parent().then(Part.LEAVE)));
    attempts.add(attempt);
    edited.remove(key);
    intent.job().ifPresent(job -> jobs.put(job, intent));
    confirmations.await(attempt);
    nodes.began(attempt);
    absences.began(attempt);
  }

  private void completed(Entry.Result result) {
    var state = tree.at(result.key());
    answered(state, result.answer());
    state.lastAttempt().ifPresent(attempt -> {
      var again = tree.path(attempt.key).stream()
          .filter(around -> around.child(Part.RESCUE).filter(handler -> handler.rescue != null).isPresent())
          .findFirst().orElse(state);
      attempt.end(new Change(attempt.intent, Outcome.COMPLETED, result.at(), "", result.answer().exitStatus(),
          again.place), index);
      confirmations.await(attempt);
      nodes.completed(attempt);
    });
  }

  private void answered(PlaceState state, Answer answer) {
    state.isPendingRepeat = false;
    if (!state.isUndone) {
      state.answer = answer;
      state.firstResult = state.firstResult == PlaceState.NEVER ? index : state.firstResult;
      state.lastResult = index;
    }
    state.isUndone = false;
  }

  private void skipped(Entry.Skipped skipped) {
    answered(tree.at(skipped.key()), SKIPPED);
    for (var state : tree.under(skipped.key())) {
      state.isUnfinished = false;
      state.lastAttempt().ifPresent(attempt -> {
        attempt.isVoid = true;
        if (state.isOpen() || state.place.equals(skipped.key())) {
          attempt.end(Outcome.SKIPPED, skipped.at(), skipped.why(), index);
        }
      });
    }
  }

  private void dropped(Entry.Dropped dropped) {
    var place = dropped.place();
    tree.at(place).lastAttempt().filter(attempt -> dropped.why().isNeverRun() && attempt.wasSent())
        .ifPresent(attempt -> {
          attempt.end(Outcome.NEVER_RAN, dropped.at(), dropped.why().word(), index);
          tree.path(place).forEach(around -> around.isUnfinished &= --around.sent > 0);
        });
    if (dropped.why() == Reason.LAST_CHECK) {
      confirmations.withdraw(place, Place.ROOT);
    }
    reopening.dropped(dropped, index);
    remaining.dropped(place);
  }

  private void ended(Place place) {
    tree.under(place).forEach(item -> item.isUnfinished = false);
  }

  private void entered(Entry.ScopeEntered entered) {
    var state = tree.at(entered.place());
    // From here on the cluster may hold the scope's own value.
    probes(entered.place()).forEach(probe -> probe.isPinned = true);
    state.scope = new PlaceState.Scope(entered, state.scope == null ? index : state.scope.index());
    state.failure = "";
    state.wasEntered = true;
    scopes.add(state);
    reopening.stopLeaving(state);
    reopening.returnTo(entered.place());
  }

  private void leaving(Entry.ScopeLeaving scope) {
    var body = tree.at(Reopening.body(scope.place()));
    tree.at(scope.place()).leaving = scope.completed() ? Leaving.AFTER_SUCCESS : Leaving.AFTER_FAILURE;
    if (scope.completed()) {
      body.leftAt = index;
      probes(body.place).forEach(probe -> probe.isClosed |= !probe.isCheck());
    }
    if (scope.over()) {
      body.doneAt = index;
    }
  }

  private void left(Entry.ScopeLeft left) {
    var state = tree.at(left.place());
    state.failure = left.succeeded() ? "" : left.why();
    // An interrupted change of `enter` may take effect after `leave`.
    if (!left.succeeded()
        || (!left.completed() && open(tree.under(left.place().then(Part.ENTER))).findAny().isPresent())) {
      return;
    }
    if (left.why().isEmpty() && state.leaving != Leaving.NO) {
      processes.restored.add(left.shown());
    }
    state.leaving = Leaving.NO;
    state.scope = null;
    scopes.remove(state);
    tree.attempts(left.place()).forEach(attempt -> {
      attempt.isRestored = true;
      attempt.isUnchecked = false;
    });
    if (!left.completed()) {
      reopening.withdraw(left.place());
    }
  }

  private void checked(Entry.Gate gate) {
    var place = gate.place();
    var state = tree.at(place);
    tree.path(place).forEach(block -> block.unsure.removeIf(other -> other.place().equals(place)));
    if (gate.verdict() == Verdict.UNSURE) {
      tree.at(tree.lapsedBlock(place)).unsure.add(gate);
      return;
    }
    state.check = new PlaceState.Check(gate, index);
    state.isAskedAgain = false;
    var items = tree.path(place).stream().filter(item -> item.place.isItem() && !place.isIn(Part.LEAVE));
    switch (gate.verdict()) {
      case HELD -> {
        ended(place);
        confirmations.held(place);
        outages.held(gate);
        items.forEach(item -> {
          item.lastHeld = index;
          item.refusal = null;
        });
      }
      case FAILED -> {
        confirmations.failed(place);
        items.forEach(
            item -> item.refusal = new PlaceState.Check(gate, item.refusal == null ? index : item.refusal.index()));
      }
      case LAPSED -> {
        reopening.checkAgain(place);
        confirmations.lapsed(place);
      }
      // The answers that it failed on must not be replayed when the override has ended.
      case OVERRIDDEN -> reopening.checkAgain(place);
      case UNSURE -> {
      }
    }
  }

  private void revised(Entry.Revised revision) {
    isRevised = true;
    for (var state : tree.all()) {
      // The way to a repeated check may now lead through new commands, which need its scopes.
      if (state.isAskedAgain) {
        reopening.reopen(state.place);
      }
      state.isAskedAgain = false;
      state.isEarlier |= state.change().isPresent() || state.list != null;
    }
    files.values().removeAll(revision.replacedFiles());
    remaining.revised();
  }

  private Stream<PlaceState.Probe> probes(Place place) {
    return tree.under(place).stream().flatMap(state -> Stream.ofNullable(state.probe));
  }

  /** The changes with an unknown result, in the order of the run. Nobody waits for a node that was given up. */
  Stream<Entry.Intent> open(List<PlaceState> places) {
    return PlaceTree.changes(places.stream().filter(PlaceState::isOpen).toList()).filter(this::isReachable);
  }

  boolean isReachable(Entry.Intent change) {
    return change.node().filter(givenUp::containsKey).isEmpty();
  }
}
