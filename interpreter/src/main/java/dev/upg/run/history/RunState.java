package dev.upg.run.history;

import dev.upg.language.diagnostic.Names;
import dev.upg.language.library.LibrarySource;
import dev.upg.language.meaning.Availability;
import dev.upg.language.value.Value;
import dev.upg.run.event.ClusterStatus;
import dev.upg.run.event.ClusterStatus.Health;
import dev.upg.run.event.ClusterStatus.State;
import dev.upg.run.event.DownNow;
import dev.upg.run.event.RunEvent;
import dev.upg.run.journal.Answer;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Place;
import dev.upg.run.journal.Step;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The state of a run, kept up to date entry by entry. It holds no output of commands; {@link History} does. Thread-safe. */
public final class RunState {
  private static final Answer NO_OUTPUT = new Answer.OfValue(Value.NOTHING);

  private final Fold fold = new Fold();
  private final PlaceTree tree = fold.tree;
  private final int lastEarlierEntry;

  /** @param earlier the entries from before this process */
  public RunState(List<Entry> earlier) {
    earlier.forEach(this::apply);
    lastEarlierEntry = fold.index;
  }

  public synchronized void apply(Entry entry) {
    fold.apply(switch (entry) {
      case Entry.Look look ->
        new Entry.Look(look.at(), look.key(), NO_OUTPUT, look.request(), look.owner(), look.use());
      case Entry.Result result -> new Entry.Result(result.at(), result.key(),
          result.answer().exitStatus().<Answer>map(code -> new Answer.OfCommand(code, "", "", false))
              .orElse(NO_OUTPUT));
      default -> entry;
    });
  }

  Processes processes() {
    return fold.processes;
  }

  /** Empty for a run without a journal. */
  public synchronized Optional<Entry.Opened> opened() {
    return fold.opened;
  }

  /** The SHA-256 of each local file that the run has read, by name. */
  public synchronized Map<String, String> files() {
    return new LinkedHashMap<>(fold.files);
  }

  // Changes

  /** Whether a change under this place may have reached a node. */
  public synchronized boolean hasSent(Place place) {
    return tree.is(place, state -> state.sent > 0);
  }

  /** The same, unless its scope has been restored. */
  public synchronized boolean mayHaveChanged(Place place) {
    return tree.attempts(place).anyMatch(ChangeAttempt::mayHaveChanged);
  }

  /** The same for the changes of this process with such a key. */
  public synchronized boolean hasProcessChanged(Predicate<Place> key) {
    return fold.attempts.reversed().stream().takeWhile(attempt -> attempt.index > lastEarlierEntry)
        .anyMatch(attempt -> attempt.mayHaveChanged() && key.test(attempt.key));
  }

  /** Whether this process has sent a change or made a check under a place. */
  public synchronized boolean hasProcessWorked(Place place) {
    return tree.under(place).stream().anyMatch(state -> (state.check != null && state.check.index() > lastEarlierEntry)
        || state.lastAttempt().filter(attempt -> attempt.index > lastEarlierEntry).isPresent());
  }

  /** Whether a change was sent under a place, whatever its result, and no check has held since. */
  public synchronized boolean isUnchecked(Place place) {
    return tree.attempts(place).anyMatch(attempt -> attempt.wasSent() && attempt.isUnchecked);
  }

  /** The changes under a place that were sent, whatever their result, and haven't been dropped. */
  public synchronized List<Entry.Intent> begun(Place place) {
    return tree.attempts(place).filter(attempt -> !attempt.isVoid).map(attempt -> attempt.intent).toList();
  }

  /** Whether a change under a place still counts, or was skipped. */
  public synchronized boolean hasUndropped(Place place) {
    return tree.attempts(place).anyMatch(attempt -> !attempt.isVoid || attempt.outcome == Change.Outcome.SKIPPED);
  }

  /** The nodes that changes under a place may have reached, also by way of this machine. */
  public synchronized Set<String> changedNodes(Place place) {
    return tree.attempts(place).filter(ChangeAttempt::wasSent)
        .flatMap(attempt -> Stream.concat(attempt.intent.node().stream(), attempt.actsOn().stream()))
        .collect(Collectors.toSet());
  }

  /** The index of the entry with which the last change under a place has ended. */
  synchronized int lastResult(Place place) {
    return tree.attempts(place)
        .mapToInt(attempt -> attempt.endIndex == PlaceState.NEVER ? Integer.MAX_VALUE : attempt.endIndex)
        .max().orElse(Integer.MAX_VALUE);
  }

  /** Whether the node reported that a job began. */
  public synchronized boolean hasBegun(String job) {
    return fold.startedJobs.contains(job);
  }

  public synchronized CompletedChanges completed() {
    return new CompletedChanges(this, fold.attempts);
  }

  /** The changes with an unknown result, in the order of the run. */
  public synchronized List<Entry.Intent> open(Place place) {
    return fold.open(tree.under(place)).toList();
  }

  public synchronized List<RunEvent.Remarked> remarks() {
    return List.copyOf(fold.remarks.remarks);
  }

  public synchronized List<RunEvent.Measured> longest() {
    return List.copyOf(fold.remarks.longest.values());
  }

  /** The completed changes that were edited and not repeated. */
  public synchronized List<Entry.Edited> edited() {
    return List.copyOf(fold.edited.values());
  }

  // Nodes

  /** The item of the innermost loop over nodes, or else the outermost that holds one; the root outside of those. */
  public synchronized Place work(Place place) {
    return tree.work(place);
  }

  /** The node of that work; may be empty. */
  public synchronized String node(Place place) {
    return tree.node(place);
  }

  /** The node that its loop takes next. */
  public synchronized Optional<String> nextNode(Place place) {
    var item = tree.work(place);
    return item.itemName().flatMap(node -> tree.find(item.parent()).map(loop -> loop.planned)
        .flatMap(planned -> planned.stream().dropWhile(name -> !name.equals(node)).skip(1)
            .filter(name -> !tree.isFinished(item.parent().then(new Step.Item(name, 0)))).findFirst()));
  }

  /** The items that were begun, and neither completed nor rescued nor skipped. */
  public synchronized List<Place> unfinished() {
    return tree.all().stream().filter(item -> item.isUnfinished).map(item -> item.place).toList();
  }

  /**
   * In the order of the inventory.
   *
   * @param isRunning whether a process works on the run
   */
  public List<NodeState> nodes(boolean isRunning) {
    return nodes(false, isRunning);
  }

  /** Those that loops have taken or that were given up, in that order. */
  public List<NodeState> loopNodes(boolean isRunning) {
    return nodes(true, isRunning);
  }

  private synchronized List<NodeState> nodes(boolean onlyInLoops, boolean isRunning) {
    return fold.nodes.states(onlyInLoops, isRunning, fold.remaining.nodes(false),
        scopes().stream().flatMap(scope -> scope.node().stream()).collect(Collectors.toSet()));
  }

  /** Empty before the node's first command, and in journals up to 0.2.0. */
  public synchronized Optional<Machine> machine(String node) {
    return Optional.ofNullable(fold.machines.get(node));
  }

  public synchronized List<RunEvent.Accepted> accepted() {
    return List.copyOf(fold.accepted);
  }

  public synchronized List<Entry.GivenUp> givenUp() {
    return List.copyOf(fold.givenUp.values());
  }

  /** Whether no loop is known to have other nodes left; with an empty name, any. */
  public synchronized boolean isAllDoneBut(String node) {
    return fold.remaining.nodes(true).stream().allMatch(name -> name.equals(node) || fold.givenUp.containsKey(name));
  }

  /** The servers that aren't known to be up. */
  public synchronized List<Outage> outages() {
    return fold.outages.all().toList();
  }

  /** The nodes of those that are known to have gone down, without the nodes that were given up. */
  public synchronized List<String> down(Predicate<Outage> isWanted) {
    return fold.outages.all().filter(outage -> outage.state().isOutage() && isWanted.test(outage)).map(Outage::node)
        .filter(node -> !fold.givenUp.containsKey(node)).distinct().toList();
  }

  /** The servers that the run has taken down, and not found up again. */
  public synchronized DownNow downNow() {
    var titles = fold.outages.all()
        .filter(outage -> outage.state().isOutage() && !outage.mayServe() && !fold.givenUp.containsKey(outage.node()))
        .collect(Collectors.partitioningBy(outage -> outage.state() == Availability.STOPPED,
            Collectors.mapping(outage -> fold.nodes.title(outage.node(), outage.server()), Collectors.toList())));
    boolean isByLibrary = fold.outages.changes()
        .allMatch(change -> LibrarySource.contains(change.intent.where()) && !change.key.isOfScope());
    return new DownNow(titles.getOrDefault(true, List.of()), titles.getOrDefault(false, List.of()), isByLibrary);
  }

  public synchronized boolean isFinished(Place item) {
    return tree.isFinished(item);
  }

  /** The playbook has run to its end. The entry that says so is written only after the summary. */
  public synchronized void succeeded() {
    fold.nodes.hasSucceeded = true;
  }

  /**
   * The changes under these places that are due to take a server down again, each with the other servers that may be down meanwhile: the replay
   * reaches it before their unfinished work.
   */
  public synchronized Map<Entry.Intent, List<String>> repeatsBeforeOutages(List<Place> places) {
    var since = fold.outages.changes().filter(change -> !fold.givenUp.containsKey(change.server())).toList();
    var repeats = new LinkedHashMap<Entry.Intent, List<String>>();
    places.stream().flatMap(place -> tree.under(place).stream())
        .filter(state -> state.isRepeated && !tree.isFinished(state.place)).flatMap(state -> state.change().stream())
        // A server that isn't back from the first attempt takes no more room than it has.
        .filter(
            repeat -> repeat.intent.meaning().takesDown() && (!since.contains(repeat) || fold.outages.mayServe(repeat))
                && !fold.givenUp.containsKey(repeat.server()))
        // Outside of loops, only a later change shows that the replay has passed a repeat without sending it.
        .forEach(repeat -> repeats.put(repeat.intent, since.stream()
            .filter(
                later -> repeat.key.isBefore(later.key) && (repeat.branch.isItem() || later.index < repeat.droppedAt))
            .filter(later -> isOfOtherServer(later, repeat))
            .map(later -> fold.nodes.title(later.server(), later.serverId())).distinct().toList()));
    repeats.values().removeIf(List::isEmpty);
    return repeats;
  }

  /** A turn that takes several servers of its node down together may do so again. */
  private boolean isOfOtherServer(ChangeAttempt later, ChangeAttempt repeat) {
    return !later.server().equals(repeat.server())
        || (!later.serverId().overlaps(repeat.serverId()) && !tree.work(later.key).equals(tree.work(repeat.key)));
  }

  /** Whether there is a server that is {@link #down}, or a node whose work was interrupted after an unchecked change. */
  public boolean isAnyDown() {
    return !down(outage -> true).isEmpty()
        || nodes(false).stream().anyMatch(node -> node.status().state() == State.MAY_BE_DOWN);
  }

  /** With the nodes that were given up. */
  public List<String> mayBeDown() {
    return nodes(false).stream().filter(node -> node.isGivenUp() || node.status().state() == State.MAY_BE_DOWN)
        .map(NodeState::name).toList();
  }

  /** How messages name a node that may be down: with its servers in question, if it has several. */
  public List<String> titles(List<String> down) {
    var titles = nodes(false).stream().collect(Collectors.toMap(NodeState::name, node -> node.status().title()));
    return down.stream().map(node -> titles.getOrDefault(node, node)).toList();
  }

  // Scopes

  /** Those in force, in the order of their entering. */
  public synchronized List<OpenScope> scopes() {
    return fold.scopes.stream().flatMap(state -> Stream.ofNullable(state.scope)
        .map(scope -> OpenScope.of(scope.entered(), isUnsure(state.place), state.failure))).toList();
  }

  /** Whether this process has failed to restore one under a place. */
  public synchronized boolean isAnyNotRestored(Place place) {
    return fold.scopes.stream().anyMatch(state -> !state.failure.isEmpty() && state.place.isUnder(place));
  }

  /** Whether a scope was being left after its block had completed. */
  public synchronized boolean isLeavingAfterSuccess(Place scope) {
    return tree.is(scope, state -> state.leaving == PlaceState.Leaving.AFTER_SUCCESS);
  }

  /** The call of each that it has restored, once for each time. */
  public synchronized List<String> restored() {
    return List.copyOf(fold.processes.restored);
  }

  /** Whether a scope's {@code enter} has sent changes, and none is known to have succeeded. */
  public synchronized boolean isUnsure(Place scope) {
    var outcomes = tree.attempts(scope.then(Step.Part.ENTER)).filter(ChangeAttempt::mayHaveChanged)
        .map(attempt -> attempt.outcome).toList();
    return !outcomes.isEmpty() && !outcomes.contains(Change.Outcome.COMPLETED);
  }

  /** Each setting that is in force, also those that only a given-up node could have restored. */
  public List<String> stillSet(Function<OpenScope, String> shown) {
    return stillSet(inherited(), scopes(), scope -> scope.withFailure(shown), givenUp());
  }

  /** A rollback sets again what the run that it undoes has left. That is one setting, and it is set even if the second attempt has failed. */
  static List<String> stillSet(List<String> inherited, List<OpenScope> scopes, Function<OpenScope, String> shown,
      List<Entry.GivenUp> givenUp) {
    var own = scopes.stream().filter(scope -> !scope.restoresNothing())
        .map(scope -> inherited.stream().anyMatch(scope::repeats) ? scope.certain() : scope).toList();
    var others = inherited.stream().filter(setting -> own.stream().noneMatch(scope -> scope.repeats(setting)));
    var lost = givenUp.stream().flatMap(node -> node.notRestored().stream()).distinct();
    return Stream.of(others, own.stream().map(shown), lost).flatMap(some -> some).toList();
  }

  /** For a rollback: what the run that it undoes still has set. */
  public synchronized List<String> inherited() {
    return List.copyOf(fold.former.inherited);
  }

  /** Empty if the playbook names no rollback, or the run has changed no node. */
  public synchronized Optional<WayBack> wayBack() {
    return fold.former.wayBack(nodes(false), fold.attempts);
  }

  /** Such as "has finalized the upgrade"; empty if the run hasn't begun to. */
  synchronized Optional<String> finalized() {
    return fold.former.finalized(fold.attempts);
  }

  public synchronized ClusterStatus status(boolean isRunning) {
    return new ClusterStatus(nodes(isRunning).stream().map(NodeState::status).toList(), stillSet(OpenScope::text),
        fold.processes.health.map(this::doubted), List.of(), stillSet(OpenScope::brief), fold.processes.serving);
  }

  /** A check that passes doesn't outweigh a node that may be down. */
  private Health doubted(Health last) {
    var down = mayBeDown();
    return last.passes().orElse(false) && !down.isEmpty()
        ? new Health(last.at(), Optional.empty(),
            last.text() + " holds, but " + Names.of(titles(down)) + " may be down")
        : last;
  }

  /** Whether the statement here is a {@code with} that has ever entered a scope. */
  public synchronized boolean hasEntered(Place statement) {
    return !fold.tree.scopesOf(statement).isEmpty();
  }

  /** Whether a place is in the block of such a {@code with}. */
  public synchronized boolean isInScopedBlock(Place place) {
    return !fold.tree.scopedBlocks(place).isEmpty();
  }

  /** Whether a scope is in force under a place. */
  public synchronized boolean hasScopeUnder(Place place) {
    return fold.scopes.stream().anyMatch(scope -> scope.place.isUnder(place));
  }

  synchronized List<Absence> absences() {
    return fold.absences.all();
  }
}
