package dev.upg.run.eval;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Names;
import dev.upg.language.meaning.Availability;
import dev.upg.language.meaning.Availability.Proof;
import dev.upg.language.meaning.Availability.Transition;
import dev.upg.language.meaning.ChangeMeaning;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Statement;
import dev.upg.language.value.Value;
import dev.upg.run.bind.Bound;
import dev.upg.run.effect.Failure;
import dev.upg.run.eval.Frame.Turn;
import dev.upg.run.event.RunEvent;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Moment;
import dev.upg.run.state.Notes;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The interlock of a rollback. The nodes that the undone run may have left down go first, then those that a loop finds down. No other server may go
 * down until a check has found each of them up, unless the playbook's own {@link Interlocks} have decided about it. A plan and a run tell it the
 * same events. Its state is in the run's notes, so it outlasts a resume.
 */
public record DownNodes(Frame frame) {
  private static final String ACCEPT = "may-be-down";
  private static final String FOUND = "found down";
  private static final String HEALTH = "down\t";
  private static final String FAILS = "fails a check\t";
  private static final String BEFORE_FAILURE = "before its failure\t";
  private static final String AVAILABILITY = "availability\t";

  /** When a loop takes an item. Items of different ranks never run together. */
  public enum Rank {
    STILL_DOWN, LEFT_DOWN, FOUND_DOWN, OTHER
  }

  /** What this rollback has seen of a node. */
  private enum Health { UNTOUCHED, CHANGED, FAILED, UP }

  /** What it starts with. */
  public record Start(List<String> nodes, Interlocks interlocks) {}

  /** Empty unless this is a rollback. The library of an earlier release lacks the mark {@code @interlock}. */
  static Optional<Start> of(Bound bound) {
    return bound.undone().filter(any -> !bound.program().hasOtherLibrary())
        .map(run -> new Start(run.down(), Interlocks.of(bound.program())));
  }

  /** The nodes that these entries, of a run's rollbacks in their order, have changed without finding them up. */
  public static List<String> unchecked(List<Entry> entries) {
    var nodes = new LinkedHashSet<String>();
    for (var entry : entries) {
      if (entry instanceof Moment.Noted note && note.key().startsWith(HEALTH)) {
        var node = note.key().substring(HEALTH.length());
        if (note.value().equals(Health.UP.name())) {
          nodes.remove(node);
        } else {
          nodes.add(node);
        }
      }
    }
    return List.copyOf(nodes);
  }

  /** A playbook with an interlock of its own finds and orders its nodes itself. */
  private boolean leads() {
    return frame.program().down().filter(start -> !start.interlocks().exist()).isPresent();
  }

  private List<String> leftDown() {
    return frame.program().down().map(Start::nodes).orElse(List.of());
  }

  /** The nodes that may be down by the record, and have also failed a loop's checks. Others may be running, as after a stop that failed. */
  private List<String> stillDown() {
    var unconfirmed = frame.program().bound().undone().map(Bound.Undone::unconfirmed).orElse(List.of());
    return all().stream().filter(node -> leftDown().contains(node) || unconfirmed.contains(node))
        .filter(node -> noted(FAILS + node).isPresent()).toList();
  }

  private List<String> foundDown() {
    return frame.program().down().flatMap(applies -> noted(FOUND)).map(names -> List.of(names.split("\t", -1)))
        .orElse(List.of());
  }

  private List<String> all() {
    return Stream.concat(leftDown().stream(), foundDown().stream()).toList();
  }

  public Rank rank(Value item) {
    var names = item.nodes().stream().map(Value.NodeRef::name).toList();
    if (names.stream().anyMatch(stillDown()::contains)) {
      return Rank.STILL_DOWN;
    }
    if (leads() && names.stream().anyMatch(leftDown()::contains)) {
      return Rank.LEFT_DOWN;
    }
    return names.stream().anyMatch(foundDown()::contains) ? Rank.FOUND_DOWN : Rank.OTHER;
  }

  /** A server may have gone down unrecorded. So a loop first probes all its nodes, also those outside the limit. */
  public void probe(Foreach loop, List<Value> items) {
    if (!leads() || frame.looks() || frame.isInOtherWork()) {
      return;
    }
    var servers = items.stream().filter(item -> Turn.of(loop, item).isPresent()).toList();
    var outliers = Outliers.among(servers, loop, frame);
    for (var item : servers) {
      var node = Turn.of(loop, item).orElseThrow().node();
      if (outliers.contains(item)) {
        failsCheck(new Turn(loop, node));
      } else if (foundDown().contains(node) || (leftDown().contains(node) && !isInLimit(node))) {
        verify(new Turn(loop, node), frame.forItem(loop, item));
      }
    }
  }

  private void failsCheck(Turn turn) {
    note(failedKey(turn), "yes");
    note(FAILS + turn.node(), "yes");
    if (!all().contains(turn.node())) {
      note(FOUND, String.join("\t", Stream.concat(foundDown().stream(), Stream.of(turn.node())).toList()));
      say(turn.node() + " fails a check of the loop at line " + turn.loop().span().line() + ", so it may be down");
    }
  }

  private void say(String text) {
    frame.reporter().report(now -> new RunEvent.Said(now, Optional.empty(), text));
  }

  /** Runs a loop's body for an item, in this frame. */
  public Optional<Value> turn(Foreach loop, Value item, Supplier<Optional<Value>> body) {
    var own = turnOf(loop, item);
    if (own.isEmpty()) {
      return body.get();
    }
    var turn = own.get();
    if (health(turn.node()) == Health.FAILED && frame.section().turns().size() == 1) {
      // What has failed runs again now.
      set(turn.node(), noted(BEFORE_FAILURE + turn.node()).map(Health::valueOf).orElse(Health.CHANGED));
    }
    Optional<Value> returned;
    try {
      returned = body.get();
    } catch (Failure failure) {
      failed(turn);
      throw failure;
    }
    verify(turn, frame);
    return returned;
  }

  /** The {@code where} of a loop has left out these items. That doesn't say whether a node is back, or too broken to be due. */
  public void excluded(Foreach loop, Stream<Value> items) {
    items.forEach(item -> turnOf(loop, item).ifPresent(turn -> verify(turn, frame.forItem(loop, item))));
  }

  /** An earlier process has finished these items, perhaps with a {@code rescue}. */
  public void finishedEarlier(Foreach loop, Stream<Value> items) {
    items.forEach(item -> turnOf(loop, item).ifPresent(turn -> verify(turn, frame.forItem(loop, item))));
  }

  private Optional<Turn> turnOf(Foreach loop, Value item) {
    return all().isEmpty() || frame.looks() || frame.section().isOfScope()
        ? Optional.empty()
        : Turn.of(loop, item).filter(turn -> all().contains(turn.node()));
  }

  /** Somebody may have repaired a node that a loop hasn't changed. Then it passes the checks with which that loop ends a turn. */
  private void verify(Turn turn, Frame inside) {
    if (health(turn.node()) == Health.UP) {
      return;
    }
    var state = availability(turn.node())
        .orElseGet(() -> ClosingChecks.followStop(turn.loop(), inside) ? Availability.DISRUPTED : Availability.STARTED);
    if (ClosingChecks.hold(turn.loop().body(), (check, at) -> state.isUpAfter(proof(check, hasFailed(turn), at)),
        inside)) {
      up(turn.node());
    }
  }

  /** A {@code wait until}, {@code require} or {@code ensure} has ended. Outside of turns, it counts for what was changed before it. */
  public void checked(Statement check, boolean holds) {
    if (all().isEmpty() || frame.section().isOfScope() || !ClosingChecks.showsUp(check, frame)) {
      return;
    }
    if (!holds) {
      failed();
      return;
    }
    var turns = frame.section().turns();
    var proof = proof(check,
        turns.stream().anyMatch(turn -> hasFailed(turn) && ClosingChecks.include(check, turn.loop(), frame)), frame);
    var nodes = turns.isEmpty()
        ? all().stream().filter(node -> health(node) == Health.CHANGED)
        : Stream.of(turns.getLast().node()).filter(node -> health(node) != Health.UNTOUCHED);
    nodes.filter(node -> availability(node).orElseGet(this::asLeft).isUpAfter(proof)).forEach(this::up);
  }

  /** Closing checks that the node has failed while others passed them are as good as a gate. Any other may ask only for the installed files. */
  private static Proof proof(Statement check, boolean hasFailedBefore, Frame at) {
    var proof = ClosingChecks.proof(check, at);
    if (hasFailedBefore && proof != Proof.NONE && !proof.isAtLeast(Proof.GATE)) {
      return Proof.GATE;
    }
    return ClosingChecks.isOfHealth(check, at) ? proof : Proof.NONE;
  }

  private boolean hasFailed(Turn turn) {
    return noted(failedKey(turn)).isPresent();
  }

  /** Empty while the node is {@link #asLeft}. */
  private Optional<Availability> availability(String node) {
    return noted(AVAILABILITY + node).map(Availability::valueOf);
  }

  /** A playbook without a start that upg recognizes must bring the node back with some other command. */
  private Availability asLeft() {
    return frame.program().changes().transitions().hasKnownStart() ? Availability.STOPPED : Availability.IN_DOUBT;
  }

  private void follow(String node, Transition change) {
    var before = availability(node).orElseGet(this::asLeft);
    if (before.after(change) != before || change.beginsOutage()) {
      note(AVAILABILITY + node, before.after(change).name());
    }
  }

  private void up(String node) {
    note(AVAILABILITY + node, Availability.UP.name());
    set(node, Health.UP);
  }

  /** A change or a check has failed, whatever the playbook makes of that. */
  void failed() {
    ownTurns().forEach(this::failed);
  }

  private void failed(Turn turn) {
    var before = health(turn.node());
    if (before != Health.UNTOUCHED && before != Health.FAILED) {
      note(BEFORE_FAILURE + turn.node(), before.name());
      set(turn.node(), Health.FAILED);
    }
  }

  /** A function is called. An interlock decides about the node whose turn it is, or else about those that it is given. */
  void calls(CheckedFunction function, List<Value> arguments) {
    if (!Interlocks.isOne(function) || all().isEmpty()) {
      return;
    }
    var turns = frame.section().turns();
    var nodes = turns.isEmpty()
        ? arguments.stream().filter(Value.NodeRef.class::isInstance).map(node -> ((Value.NodeRef) node).name())
        : turns.stream().map(Turn::node);
    nodes.forEach(node -> note(interlockKey(node), "yes"));
  }

  private List<Turn> ownTurns() {
    return frame.section().turns().stream().filter(turn -> all().contains(turn.node())).toList();
  }

  /** @throws Failure if the change may take a second server down */
  void admit(Value.NodeRef target, Supplier<ChangeMeaning> classify, Span at) {
    if (all().isEmpty()) {
      return;
    }
    var meaning = classify.get();
    // Restoring is never refused.
    if (frame.shielded() && frame.section().isOfScope()) {
      ownTurns().forEach(turn -> follow(turn.node(), meaning.transition()));
      return;
    }
    var turns = frame.section().turns();
    boolean isSetting = frame.section().isOfScope() || frame.changesCluster()
        || (!turns.isEmpty() && InnerLoops.supportsOthers(turns.getFirst(), frame));
    var own = turns.isEmpty()
        ? Stream.of(target.name()).filter(all()::contains).toList()
        : ownTurns().stream().map(Turn::node).toList();
    boolean mayTakeOther = own.isEmpty()
        ? meaning.takesDown() || (meaning.mayTakeDown() && !isSetting && !meaning.onlyPrepares())
        : meaning.takesDown() && !all().contains(target.name()) && frame.program().bound().isInLimit(target);
    var node = own.isEmpty() && !turns.isEmpty() ? turns.getFirst().node() : target.name();
    if (mayTakeOther && !isInterlocked(node, at)) {
      requireUp(all(), node, at);
    }
    // A node that only fails a check, or was only left down, may still serve.
    if (meaning.mayTakeDown() && !isSetting && !own.isEmpty() && own.stream().noneMatch(stillDown()::contains)) {
      requireUp(stillDown(), own.getFirst(), at);
      if (foundDown().containsAll(own)) {
        requireUp(leftDown(), own.getFirst(), at);
      }
    }
    own.forEach(one -> follow(one, meaning.transition()));
    if (isSetting && !meaning.takesDown()) {
      return;
    }
    boolean outdatesChecks = meaning.takesDown() || meaning.kind() == ChangeMeaning.Kind.STARTS;
    own.stream().filter(one -> health(one) == Health.UNTOUCHED || (health(one) == Health.UP && outdatesChecks))
        .forEach(one -> set(one, Health.CHANGED));
  }

  /** A server that an interlock has changed is its to decide about from then on: it may have stopped them all. */
  private boolean isInterlocked(String node, Span at) {
    var interlocks = frame.program().down().orElseThrow().interlocks();
    if (Interlocks.surround(frame)) {
      note(interlockKey(node), "yes");
    }
    return noted(interlockKey(node)).isPresent() || interlocks.coverLibrary(at, frame.section().turns());
  }

  private void requireUp(List<String> nodes, String next, Span at) {
    var down = unexcused(nodes.stream().filter(node -> health(node) != Health.UP));
    if (down.isEmpty()) {
      return;
    }
    var refusal = refusal(down, "`" + next + "` was not changed", at, "this could take a second server down");
    boolean isUnchecked = down.stream().anyMatch(node -> health(node) == Health.CHANGED);
    if (isUnchecked) {
      refusal = refusal.help("End each node's turn with a `wait until` that only a running server passes.")
          .help(
              "Mark a function `@starts` if upg doesn't recognize its start, or `@prepares` if it only uploads files.")
          .help("If the playbook stops all servers on purpose, mark the function that does so `@interlock`.");
    }
    if (down.stream().allMatch(node -> health(node) != Health.FAILED && isReturned(node))
        && !frame.section().turns().isEmpty()) {
      refusal = refusal.help("If a later loop " + (isUnchecked ? "checks" : "returns")
          + " it, run `upg rollback --limit " + String.join(",", down) + "` first, then `upg rollback`.");
    }
    throw withOverrides(refusal, down);
  }

  /** Fails if the playbook has ended without returning one of its nodes that may be down. A later rollback would trust that it has */
  public void requireReturned() {
    var left = unexcused(all().stream().filter(node -> leads() && isInLimit(node))
        .filter(node -> health(node) == Health.UNTOUCHED || health(node) == Health.FAILED));
    if (!left.isEmpty()) {
      throw withOverrides(refusal(left, "The rollback is not complete", frame.program().title(),
          "this playbook hasn't brought it back"), left);
    }
  }

  /** Those that the operator has neither given up nor vouched for. */
  private List<String> unexcused(Stream<String> nodes) {
    var down = nodes.filter(node -> !frame.ledger().isGivenUp(node)).toList();
    var reason = down.isEmpty() ? Optional.<String>empty() : Findings.acceptance(ACCEPT, frame);
    if (reason.isEmpty()) {
      return down;
    }
    down.forEach(node -> Findings.accept(ACCEPT, Optional.of(node), "may be down", reason.get(), frame));
    return List.of();
  }

  private static Diagnostic refusal(List<String> down, String consequence, Span at, String label) {
    return Diagnostic.failed(Code.SECOND_OUTAGE, consequence + ": " + Names.of(down) + " may still be down", at, label);
  }

  private static Failure withOverrides(Diagnostic refusal, List<String> down) {
    return Failure.ofRefusal(refusal.help("If you have started it and it is healthy, add `--accept '" + ACCEPT
        + "=REASON'`. If it is dead for good, add `--give-up " + String.join(",", down) + " --reason TEXT`."));
  }

  private boolean isInLimit(String node) {
    return frame.program().bound().limit().map(names -> names.contains(node)).orElse(true);
  }

  /** Whether this rollback or a later one has the node. */
  private boolean isReturned(String node) {
    return isInLimit(node) || frame.program().bound().undone().orElseThrow().postponed().contains(node);
  }

  private Health health(String node) {
    return noted(HEALTH + node).map(Health::valueOf).orElse(Health.UNTOUCHED);
  }

  private void set(String node, Health health) {
    note(HEALTH + node, health.name());
  }

  private void note(String key, String value) {
    frame.ledger().notes().put(key, value, frame.ledger());
  }

  private Optional<String> noted(String key) {
    return frame.ledger().notes().get(key).map(Notes.Note::value);
  }

  private static String interlockKey(String node) {
    return "interlock\t" + node;
  }

  private static String failedKey(Turn turn) {
    var loop = turn.loop().span();
    return "failed check\t" + turn.node() + "\t" + loop.file().name() + "\t" + loop.start();
  }
}
