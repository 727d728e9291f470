package dev.upg.run.eval;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.library.LibrarySource;
import dev.upg.language.meaning.Availability;
import dev.upg.language.meaning.Availability.Proof;
import dev.upg.language.meaning.ChangeMeaning;
import dev.upg.language.source.Lines;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Statement;
import dev.upg.language.tree.WaitUntil;
import dev.upg.language.value.Value;
import dev.upg.run.bind.Bound;
import dev.upg.run.effect.Failure;
import dev.upg.run.eval.Frame.Turn;
import dev.upg.run.event.RunEvent;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Moment;
import dev.upg.run.journal.Moment.Recovery.Progress;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The interlock of a rollback. The nodes that the undone run may have left down go first, then those that a loop finds down. No other server may go
 * down until a check has found each of them up, unless the playbook's own {@link Interlocks} have decided about it. A plan and a run tell it the
 * same events. {@link DownNode} has the state of each node.
 */
public record DownNodes(Frame frame) {
  /** When a loop takes an item. Items of different ranks never run together. */
  public enum Rank {
    STILL_DOWN, LEFT_DOWN, FOUND_DOWN, OTHER
  }

  /** What it starts with. */
  public record Start(List<String> nodes, Interlocks interlocks) {}

  /** Empty unless this is a rollback. The library of an earlier release lacks the mark {@code @interlock}. */
  static Optional<Start> of(Bound bound) {
    if (bound.program().hasOtherLibrary()) {
      return Optional.empty();
    }
    return bound.undone().map(run -> new Start(run.down(), Interlocks.of(bound.program())));
  }

  /** The nodes that these entries, of a run's rollbacks in their order, have changed without finding them up. */
  public static List<String> unchecked(List<Entry> entries) {
    var nodes = new LinkedHashSet<String>();
    for (var entry : entries) {
      if (entry instanceof Moment.Recovery recovery && recovery.progress() != Progress.UNTOUCHED) {
        var node = recovery.node();
        if (recovery.progress() == Progress.UP && !recovery.hasFailed()) {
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
        .filter(frame.ledger().notes()::isStillFailing).toList();
  }

  private List<String> foundDown() {
    if (frame.program().down().isEmpty()) {
      return List.of();
    }
    return frame.ledger().notes().failingNodes().stream().filter(node -> !leftDown().contains(node)).toList();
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
      // Without outliers, all may have failed.
      frame.ledger().notes().passesAgain(node,
          !outliers.isEmpty() && !outliers.contains(item) && stateOf(node).hasFailedCheckOf(loop));
      if (outliers.contains(item)) {
        failsCheck(new Turn(loop, node));
      } else if (foundDown().contains(node) || (leftDown().contains(node) && !stateOf(node).isInLimit())) {
        verify(new Turn(loop, node), frame.forItem(loop, item));
      }
    }
  }

  private void failsCheck(Turn turn) {
    boolean isNew = !all().contains(turn.node());
    stateOf(turn.node()).failedCheckOf(turn.loop());
    if (isNew) {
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
    if (frame.section().turns().size() == 1) {
      stateOf(turn.node()).retried();
    }
    Optional<Value> returned;
    try {
      returned = body.get();
    } catch (Failure failure) {
      stateOf(turn.node()).failed();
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
    excluded(loop, items);
  }

  private Optional<Turn> turnOf(Foreach loop, Value item) {
    return all().isEmpty() || frame.looks() || frame.section().isOfScope()
        ? Optional.empty()
        : Turn.of(loop, item).filter(turn -> all().contains(turn.node()));
  }

  /** Somebody may have repaired a node that a loop hasn't changed. Then it passes the checks with which that loop ends a turn. */
  private void verify(Turn turn, Frame inside) {
    if (stateOf(turn.node()).is(Progress.UP)) {
      return;
    }
    var state = stateOf(turn.node()).server()
        .orElseGet(() -> ClosingChecks.followStop(turn.loop(), inside) ? Availability.DISRUPTED : Availability.STARTED);
    if (ClosingChecks.hold(turn.loop().body(), (check, at) -> state.isUpAfter(proof(check, hasFailedCheck(turn), at)),
        inside)) {
      stateOf(turn.node()).foundUp();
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
        turns.stream().anyMatch(turn -> hasFailedCheck(turn) && ClosingChecks.include(check, turn.loop(), frame)),
        frame);
    var nodes = turns.isEmpty()
        ? all().stream().filter(node -> stateOf(node).is(Progress.CHANGED))
        : Stream.of(turns.getLast().node()).filter(node -> !stateOf(node).is(Progress.UNTOUCHED));
    nodes.map(this::stateOf).filter(node -> node.isUpAfter(proof)).forEach(DownNode::foundUp);
  }

  /** Closing checks that the node has failed while others passed them are as good as a gate. Any other may ask only for the installed files. */
  private static Proof proof(Statement check, boolean hasFailedBefore, Frame at) {
    var proof = ClosingChecks.proof(check, at);
    if (hasFailedBefore && proof != Proof.NONE && !proof.isAtLeast(Proof.GATE)) {
      return Proof.GATE;
    }
    return ClosingChecks.isOfHealth(check, at) ? proof : Proof.NONE;
  }

  private boolean hasFailedCheck(Turn turn) {
    return stateOf(turn.node()).hasFailedCheckOf(turn.loop());
  }

  /** A change or a check has failed, whatever the playbook makes of that. */
  void failed() {
    ownTurns().forEach(turn -> stateOf(turn.node()).failed());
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
    nodes.forEach(node -> stateOf(node).interlocked());
  }

  private List<Turn> ownTurns() {
    return frame.section().turns().stream().filter(turn -> all().contains(turn.node())).toList();
  }

  /** @throws Failure if the change may take a second server down */
  void admit(Value.NodeRef target, String command, Supplier<ChangeMeaning> classify, Span at) {
    if (all().isEmpty()) {
      return;
    }
    var meaning = classify.get();
    // Restoring is never refused.
    if (frame.shielded() && frame.section().isOfScope()) {
      ownTurns().forEach(turn -> stateOf(turn.node()).follow(meaning.transition()));
      return;
    }
    var turns = frame.section().turns();
    boolean isSetting = frame.section().isOfScope() || frame.changesCluster()
        || (!turns.isEmpty() && InnerLoops.supportsOthers(turns.getFirst(), frame));
    var own = turns.isEmpty()
        ? Stream.of(target.name()).filter(all()::contains).toList()
        : ownTurns().stream().map(Turn::node).toList();
    boolean isHarmless = meaning.onlyPrepares() && !frame.handsOver();
    boolean mayTakeOther = own.isEmpty()
        ? meaning.takesDown() || (meaning.mayTakeDown() && !isSetting && !isHarmless)
        : meaning.takesDown() && target.isInventoryNode() && !all().contains(target.name())
            && frame.program().bound().isInLimit(target);
    var node = own.isEmpty() && !turns.isEmpty() ? turns.getFirst().node() : target.name();
    var outage = new SecondOutage(frame);
    if (mayTakeOther && !isInterlocked(node, at)) {
      outage.requireUp(all(), node, meaning, at);
    }
    // A node that only fails a check, or was only left down, may still serve.
    if (meaning.mayTakeDown() && !isSetting && !own.isEmpty() && own.stream().noneMatch(stillDown()::contains)) {
      outage.requireUp(stillDown(), own.getFirst(), meaning, at);
      if (foundDown().containsAll(own)) {
        outage.requireUp(leftDown(), own.getFirst(), meaning, at);
      }
    }
    own.forEach(one -> stateOf(one).follow(meaning.transition()));
    if (!isSetting || meaning.takesDown()) {
      own.forEach(one -> stateOf(one).changed(meaning));
    }
    own.stream().filter(one -> isOnlyCheck(command, one)).forEach(one -> stateOf(one).foundUp());
  }

  /**
   * A playbook without any wait relies on exit statuses. The command whose failure has put a node in doubt then clears it, unless it
   * {@linkplain #failed fails} again. Only its numbers may differ, as a version does.
   */
  private boolean isOnlyCheck(String command, String node) {
    var failed = frame.program().bound().undone().map(run -> run.failedCommands().get(node));
    UnaryOperator<String> shape = text -> Lines.squeezed(text).replaceAll("\\d[\\d.]*", "0");
    return failed.map(shape).equals(Optional.of(shape.apply(command))) && !ownTurns().isEmpty()
        && stateOf(node).is(Progress.CHANGED) && stateOf(node).server().filter(Availability::isOutage).isEmpty()
        && !frame.ledger().notes().failingNodes().contains(node)
        && frame.program().bound().program().module().reachableModules().stream()
            .filter(module -> !LibrarySource.contains(module.unit().span()))
            .allMatch(module -> Children.all(module.unit(), WaitUntil.class).isEmpty());
  }

  /** A server that an interlock has changed is its to decide about from then on: it may have stopped them all. */
  private boolean isInterlocked(String node, Span at) {
    var interlocks = frame.program().down().orElseThrow().interlocks();
    if (Interlocks.surround(frame)) {
      stateOf(node).interlocked();
    }
    return stateOf(node).isInterlocked() || interlocks.coverLibrary(at, frame.section().turns());
  }

  /** Fails if the playbook has ended without returning one of its nodes that may be down. A later rollback would trust that it has */
  public void requireReturned() {
    if (leads()) {
      new SecondOutage(frame).requireReturned(all());
    }
  }

  private DownNode stateOf(String name) {
    return new DownNode(name, frame);
  }
}
