package dev.upg.run.execute;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Names;
import dev.upg.language.diagnostic.Note;
import dev.upg.language.library.LibrarySource;
import dev.upg.language.source.Lines;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Foreach;
import dev.upg.language.value.Value;
import dev.upg.run.effect.Failure;
import dev.upg.run.effect.RunServices;
import dev.upg.run.eval.Batches;
import dev.upg.run.eval.DownNodes;
import dev.upg.run.eval.Evaluator;
import dev.upg.run.eval.Frame;
import dev.upg.run.eval.InnerLoops;
import dev.upg.run.eval.LoopItems;
import dev.upg.run.eval.Slots;
import dev.upg.run.event.RunEvent;
import dev.upg.run.execute.LoopList.Item;
import dev.upg.run.execute.NodeFailures.NodeFailure;
import dev.upg.run.execute.Turns.Work;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Place;
import dev.upg.run.journal.Step;
import dev.upg.run.state.Ledger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** {@code foreach}: one item at a time, or several side by side; nothing new starts after one failure too many. */
record Loops(RunServices run, Ledger ledger, NodeFailures nodeFailures, Turns turns) {
  private static final String GIVEN_UP = "If the cluster can do without it, remove it from the inventory and run `upg resume --accept-changes`. Otherwise, run `upg abort`.";

  Loops(RunServices run, NodeFailures nodeFailures, Pause pause, WindowCheck window) {
    this(run, run.ledger(), nodeFailures, new Turns(run, nodeFailures, pause, window));
  }

  Optional<Value> run(Foreach loop, Frame frame) {
    var list = new LoopList(loop, frame);
    if (frame.looks() || !frame.position().recorded()) {
      var items = list.ofProbeFunction();
      var work = new Work(loop, items, failuresAllowed(loop, frame), frame, item -> true);
      if (loop.hasSlots()) {
        var last = LoopItems.last(loop, values(items), frame.unrecorded());
        return fill(work, items, slots(work, items, last::contains), 0);
      }
      return run(work, items, List.of(), 0);
    }
    var all = list.items();
    var left = new ArrayList<Item>();
    for (var item : all) {
      if (LoopItems.isInLimit(loop, item.value(), frame) && !ledger.history().isDone(item.place())) {
        list.goneNode(item.value()).ifPresentOrElse(node -> ledger.leftOut(item.place(), node),
            () -> left.add(item));
      }
    }
    var present = values(all).stream().filter(item -> list.goneNode(item).isEmpty()).toList();
    InnerLoops.requireWhole(loop, present, frame.unrecorded());
    InnerLoops.emptied(loop, present, frame)
        .ifPresent(warning -> run.reporter().report(now -> new RunEvent.Said(now, frame.node(), warning)));
    new DownNodes(frame).probe(loop, present);
    new DownNodes(frame).finishedEarlier(loop,
        all.stream().filter(item -> ledger.history().isDone(item.place())).map(Item::value));
    var order = new LoopOrder(ledger, loop, frame, left, !ledger.history().started(frame.place()).isEmpty());
    var begun = order.begun();
    var chosen = order.chosen();
    var items = Stream.concat(begun.stream(), chosen.stream()).toList();
    long limit = failuresAllowed(loop, frame);
    if (items.stream().anyMatch(item -> item.value().isInventoryNode())) {
      requireFailuresLeft(loop, limit, values(all), frame);
    }
    var work = new Work(loop, all, limit, frame, order::isStillWanted);
    if (loop.hasSlots()) {
      return runInSlots(work, order, chosen, list.clausesProbe());
    }
    announce(work, items, order.others(), 0, List.of());
    if (begun.isEmpty() || !list.clausesProbe()) {
      return run(work, items, begun, 0);
    }
    // While a begun node is down, the cluster may answer differently.
    return run(work.of(items.size()), begun, begun, 0).or(() -> {
      var rest = order.chosen();
      if (!rest.equals(chosen)) {
        announce(work, rest, order.others(), begun.size(), List.of());
      }
      return run(work, rest, List.of(), begun.size());
    });
  }

  /** What was begun finishes first: while it is down, the cluster may answer differently. */
  private Optional<Value> runInSlots(Work work, LoopOrder order, List<Item> chosen, boolean probes) {
    var begun = order.begun();
    if (!begun.isEmpty()) {
      var items = Stream.concat(begun.stream(), chosen.stream()).toList();
      announce(work, items, order.others(), 0, List.of());
      var returned = turns.run(work.of(items.size()), begun, Slots.begun(work.loop(), values(begun)), List::of, 0);
      if (returned.isPresent()) {
        return returned;
      }
    }
    var items = probes && !begun.isEmpty() ? order.chosen() : chosen;
    var slots = slots(work, items, order::isLast);
    var waves = slots.copy().waves(downItems(work)).stream()
        .map(wave -> wave.items().stream().map(Value::show).toList()).toList();
    var places = new HashMap<String, Integer>();
    waves.stream().flatMap(List::stream).forEach(name -> places.putIfAbsent(name, places.size()));
    boolean isSerial = waves.stream().allMatch(wave -> wave.size() == 1);
    if (begun.isEmpty() || !items.equals(chosen) || !isSerial) {
      announce(work, items.stream()
          .sorted(Comparator.comparing(item -> places.getOrDefault(item.value().show(), places.size()))).toList(),
          order.others(), begun.size(), isSerial ? List.of() : waves);
    }
    return fill(work, items, slots, begun.size());
  }

  private Slots slots(Work work, List<Item> items, Predicate<Value> isLast) {
    var down = downItems(work);
    var done = work.all().stream().filter(item -> ledger.history().isDone(item.place())).toList();
    return Slots.of(work.loop(), values(items), isLast, down, items.size() + past(work),
        done.stream().anyMatch(item -> !down.contains(item.value())), work.frame().unrecorded());
  }

  private Optional<Value> fill(Work work, List<Item> items, Slots slots, int first) {
    var returned = turns.run(work.of(first + items.size()), items, slots, () -> downItems(work), first);
    var heldBack = returned.isPresent() ? Map.<String, String>of() : slots.heldBack(downItems(work));
    if (!heldBack.isEmpty()) {
      var diagnostic = Slots.failure(work.loop(), heldBack);
      var failed = nodeFailures.down(names(values(work.all())));
      throw Failure.of(failed.isEmpty()
          ? diagnostic.help(GIVEN_UP)
          : diagnostic.withNotes(failed.stream().map(NodeFailures::note).toList()));
    }
    return returned;
  }

  private List<Value> downItems(Work work) {
    // This is asked before each item of a list that may be long.
    if (!work.loop().hasSlots() && !nodeFailures.isAnyDown() && ledger.history().givenUp().isEmpty()) {
      return List.of();
    }
    var all = values(work.all());
    var down = down(all);
    return all.stream().filter(item -> down.contains(item.show())
        || (work.loop().hasSlots() && item.nodes().stream().anyMatch(node -> ledger.isGivenUp(node.name())))).distinct()
        .toList();
  }

  /** How many items the loop is through with. */
  private int past(Work work) {
    return (int) work.all().stream()
        .filter(item -> ledger.history().isDone(item.place()) || ledger.isLeftOut(item.place())).count();
  }

  /**
   * @param asked the items that {@code where} was asked about
   * @param before how many items this process has finished since it first announced the loop
   */
  private void announce(Work work, List<Item> items, List<Item> asked, int before, List<List<String>> waves) {
    if (!LoopItems.areNodes(values(work.all()))) {
      return;
    }
    var place = work.frame().place();
    var names = shown(items.stream().filter(item -> item.value().isInventoryNode()));
    var skipped = shown(asked.stream().filter(item -> item.value().isInventoryNode())
        .filter(Predicate.not(new HashSet<>(items)::contains)));
    drift(place, names, skipped).stream().filter(text -> before == 0)
        .forEach(text -> run.reporter().report(now -> new RunEvent.Drifted(now, text)));
    boolean isAuxiliary = Purposes.isHelper(work.loop(), work.frame())
        || !Purposes.maySend(work.loop().body(), work.frame().module());
    ledger.write(now -> new Entry.Planned(now, place, names));
    ledger.excluded(skipped);
    run.reporter().report(now -> new RunEvent.LoopStarted(now,
        "foreach " + work.loop().variable().text() + " in " + Lines.oneLine(work.loop().items().span().text()), names,
        skipped, isAuxiliary, waves,
        skipped.stream().filter(node -> ledger.verdicts().isUpToDate(place, node)).toList(),
        work.finished() + before, LoopItems.role(work.loop(), work.frame())));
  }

  /**
   * A sentence for each node that differs from what an earlier process of the run found in a loop.
   *
   * @param wanted the nodes that the loop takes now
   * @param skipped those that {@code where} leaves out
   */
  private List<String> drift(Place loop, List<String> wanted, List<String> skipped) {
    var history = ledger.history();
    var before = history.planned(loop).orElse(List.of());
    var told = new ArrayList<String>();
    for (var node : before) {
      var item = loop.then(new Step.Item(node, 0));
      if (history.isDone(item) || ledger.isGivenUp(node) || wanted.contains(node)) {
        continue;
      }
      told.add(node + (skipped.contains(node)
          ? " is now skipped: the loop's `where` excludes it"
          : (run.hosts().addresses().containsKey(node)
              ? " is no longer in the loop's list"
              : " was removed from its inventory group") + "; it was "
              + (history.isStarted(item) ? "unfinished" : "not touched")));
    }
    wanted.stream()
        .filter(node -> history.planned(loop).isPresent() && !before.contains(node)
            && !history.isStarted(loop.then(new Step.Item(node, 0))))
        .forEach(node -> told.add(
            node + (history.all(Entry.Opened.class).anyMatch(opened -> opened.identity().containsKey("node " + node))
                ? " is now included in the loop"
                : " was added since the run started")));
    return told;
  }

  private static List<String> shown(Stream<Item> items) {
    return items.map(item -> item.value().show()).toList();
  }

  private static List<Value> values(List<Item> items) {
    return items.stream().map(Item::value).toList();
  }

  /**
   * @param begun those that may be down
   * @param first how many items came before
   */
  private Optional<Value> run(Work whole, List<Item> items, List<Item> begun, int first) {
    var work = whole.of(Math.max(whole.total(), first + items.size()));
    var batches = new Batches(work.loop(), values(items), values(begun)::contains, work.total() + past(work),
        work.frame());
    var waiting = new ArrayList<>(items);
    while (!batches.isEmpty()) {
      int index = first + items.size() - waiting.size();
      var batch = new ArrayList<Item>();
      for (var value : batches.next(downItems(work))) {
        batch.add(waiting.remove(IntStream.range(0, waiting.size()).filter(at -> waiting.get(at).value().equals(value))
            .findFirst().orElseThrow()));
      }
      if (batch.isEmpty()) {
        throw noRoom(work.loop(), down(values(work.all())));
      }
      // The next nodes are connected to while this batch waits.
      batches.waiting(batch.size()).stream().filter(Value.NodeRef.class::isInstance).map(Value.NodeRef.class::cast)
          .forEach(run.hosts()::approach);
      var returned = turns.run(work, batch, index);
      if (returned.isPresent()) {
        return returned;
      }
    }
    return Optional.empty();
  }

  /** Nodes of the loop that were given up, or that failed while the run continued. */
  private Set<String> down(List<Value> all) {
    var names = names(all);
    return Stream
        .concat(NodeFailures.names(nodeFailures.down(names)),
            ledger.history().givenUp().keySet().stream().filter(names::contains))
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  private static Set<String> names(List<Value> all) {
    return all.stream().filter(Value.NodeRef.class::isInstance).map(Value::show).collect(Collectors.toSet());
  }

  private Failure noRoom(Foreach loop, Set<String> down) {
    var clauses = Stream.concat(loop.batch().map(batch -> "`" + Lines.oneLine(batch.span().text()) + "`").stream(),
        loop.spreadBy().map(key -> "`spread by " + Lines.oneLine(key.span().text()) + "`").stream()).toList();
    var limit = LibrarySource.contains(loop.span())
        ? "the batch size leaves"
        : String.join(" and ", clauses) + (clauses.size() == 1 ? " leaves" : " leave");
    var failed = nodeFailures.down(down);
    var diagnostic = failed.isEmpty()
        ? Diagnostic
            .failed(Code.NODES_FAILED,
                Names.of(List.copyOf(down)) + (down.size() == 1 ? " was" : " were") + " given up", loop.items().span(),
                "a given-up node counts as down")
            .help(GIVEN_UP)
        : NodeFailures.together(failed);
    return Failure.of(diagnostic.with(new Note("batch", limit + " no room for another node while "
        + (down.size() == 1 ? "this one" : "these") + " may be down")));
  }

  private long failuresAllowed(Foreach loop, Frame frame) {
    if (loop.stopAfter().isEmpty()) {
      return 1;
    }
    var written = loop.stopAfter().get();
    long limit = ((Value.Int) Evaluator.evaluate(written, frame)).value();
    if (limit < 1) {
      throw Failure.of(Code.BAD_VALUE, "`stop after` must be at least 1", written.span(),
          "found " + limit);
    }
    return limit;
  }

  /**
   * The failures are counted over the whole run: a loop that has none left doesn't begin with one node more. One that says nothing of
   * failures changes no node while another of its nodes may be down, unless it is a rollback.
   */
  private void requireFailuresLeft(Foreach loop, long limit, List<Value> all, Frame frame) {
    var before = loop.stopAfter().isPresent()
        ? nodeFailures.usedUp(limit)
        : loop.batch().isEmpty() && !loop.hasSlots() && !frame.position().isInHandler()
            && Purposes.changes(loop.body(), frame.module())
                ? nodeFailures.down(names(all))
                : List.<NodeFailure>of();
    if (!before.isEmpty()) {
      var names = NodeFailures.names(before).toList();
      var diagnostic = Diagnostic.failed(Code.NODES_FAILED, names.size() + (names.size() == 1 ? " node" : " nodes")
          + " failed before this loop: " + Names.of(names),
          loop.stopAfter().map(Expression::span).orElse(
              loop.items().span()),
          "this loop was not started");
      throw Failure.of(diagnostic.withNotes(before.stream().map(NodeFailures::note).toList()));
    }
  }
}
