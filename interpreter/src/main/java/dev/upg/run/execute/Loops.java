package dev.upg.run.execute;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Names;
import dev.upg.language.diagnostic.Note;
import dev.upg.language.source.Lines;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Foreach;
import dev.upg.language.value.Value;
import dev.upg.machines.clock.Clock;
import dev.upg.machines.clock.WorkLatch;
import dev.upg.run.effect.Failure;
import dev.upg.run.effect.Hosts;
import dev.upg.run.effect.RunServices;
import dev.upg.run.effect.Stopped;
import dev.upg.run.effect.Stopping;
import dev.upg.run.eval.Batches;
import dev.upg.run.eval.Evaluator;
import dev.upg.run.eval.Frame;
import dev.upg.run.eval.LoopItems;
import dev.upg.run.event.Reporter;
import dev.upg.run.event.RunEvent;
import dev.upg.run.execute.LoopList.Item;
import dev.upg.run.execute.NodeFailures.NodeFailure;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Place;
import dev.upg.run.journal.Step;
import dev.upg.run.state.Ledger;
import dev.upg.run.state.Rerun;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** {@code foreach}: one item at a time, or batches side by side; nothing new starts after one failure too many. */
final class Loops {
  private final Hosts hosts;
  private final Clock clock;
  private final Reporter reporter;
  private final Ledger ledger;
  private final Stopping stopping;
  private final NodeFailures nodeFailures;
  private final Pause pause;

  Loops(RunServices run, NodeFailures nodeFailures, Pause pause) {
    this.hosts = run.hosts();
    this.clock = run.clock();
    this.reporter = run.reporter();
    this.ledger = run.ledger();
    this.stopping = run.stopping();
    this.nodeFailures = nodeFailures;
    this.pause = pause;
  }

  Optional<Value> run(Foreach loop, Frame frame) {
    var list = new LoopList(loop, frame);
    if (frame.looks() || !frame.position().recorded()) {
      var items = list.ofProbeFunction();
      return run(new Work(loop, items, failuresAllowed(loop, frame), frame, item -> true), items, List.of(), 0);
    }
    var all = list.items();
    var left = new ArrayList<Item>();
    for (var item : all) {
      if (LoopItems.isInLimit(item.value(), frame) && !ledger.history().isDone(item.place())) {
        list.goneNode(item.value()).ifPresentOrElse(node -> ledger.progress().leftOut(item.place(), node),
            () -> left.add(item));
      }
    }
    var order = new LoopOrder(ledger, loop, frame, left, !ledger.history().started(frame.place()).isEmpty());
    var begun = order.begun();
    var chosen = order.chosen();
    var items = Stream.concat(begun.stream(), chosen.stream()).toList();
    long limit = failuresAllowed(loop, frame);
    if (items.stream().anyMatch(item -> item.value() instanceof Value.NodeRef)) {
      requireFailuresLeft(loop, limit, values(all), frame);
    }
    var work = new Work(loop, all, limit, frame, order::isStillWanted);
    announce(work, items, order.others(), ledger.history().planned(frame.place()));
    if (begun.isEmpty() || !list.clausesProbe()) {
      return run(work, items, begun, 0);
    }
    // While a begun node is down, the cluster may answer differently.
    return run(work.of(items.size()), begun, begun, 0).or(() -> {
      var rest = order.chosen();
      if (!rest.equals(chosen)) {
        announce(work, rest, order.others(), Optional.empty());
      }
      return run(work, rest, List.of(), begun.size());
    });
  }

  /**
   * @param asked the items that {@code where} was asked about
   * @param before the nodes that an earlier process had left
   */
  private void announce(Work work, List<Item> items, List<Item> asked, Optional<List<String>> before) {
    if (!work.all.stream().allMatch(item -> item.value() instanceof Value.NodeRef)) {
      return;
    }
    var place = work.frame.place();
    var names = shown(items.stream());
    var skipped = shown(asked.stream().filter(Predicate.not(new HashSet<>(items)::contains)));
    var history = ledger.history();
    Drift
        .of(before, shown(work.all.stream()).stream().filter(hosts.addresses()::containsKey).toList(), names, skipped,
            name -> history.isDone(place.then(new Step.Item(name, 0))) || ledger.isGivenUp(name),
            name -> history.isStarted(place.then(new Step.Item(name, 0))))
        .forEach(text -> reporter.report(now -> new RunEvent.Drifted(now, text)));
    ledger.progress().planned(names, skipped);
    ledger.write(now -> new Entry.Planned(now, place, names));
    reporter.report(now -> new RunEvent.LoopStarted(now,
        "foreach " + work.loop.variable().text() + " in " + Lines.oneLine(work.loop.items().span().text()), names,
        skipped));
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
    var work = whole.of(Math.max(whole.total, first + items.size()));
    var all = values(work.all);
    var batches = new Batches(work.loop, values(items), values(begun)::contains, work.frame);
    var waiting = new ArrayList<>(items);
    while (!batches.isEmpty()) {
      int index = first + items.size() - waiting.size();
      var down = down(all);
      var batch = new ArrayList<Item>();
      for (var value : batches.next(all.stream().filter(item -> down.contains(item.show())).distinct().toList())) {
        batch.add(waiting.remove(IntStream.range(0, waiting.size()).filter(at -> waiting.get(at).value().equals(value))
            .findFirst().orElseThrow()));
      }
      if (batch.isEmpty()) {
        throw noRoom(work.loop, down);
      }
      approach(batches.waiting(batch.size()));
      var returned = batch.size() == 1 ? alone(work, batch.getFirst(), index) : together(work, batch, index);
      if (returned.isPresent()) {
        done(work.frame.place(), work.frame);
        return returned;
      }
    }
    return Optional.empty();
  }

  private void done(Place place, Frame frame) {
    if (!frame.looks()) {
      ledger.done(frame.position().at(place));
    }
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
    var failed = nodeFailures.down(down);
    var told = failed.isEmpty()
        ? Diagnostic
            .failed(Code.NODES_FAILED,
                Names.of(List.copyOf(down)) + (down.size() == 1 ? " was" : " were") + " given up", loop.items().span(),
                "a given-up node counts as down")
            .help(
                "If the cluster can do without it, remove it from the inventory and run `upg resume --accept-changes`. Otherwise, run `upg abort`.")
        : NodeFailures.together(failed);
    return Failure.of(told.with(new Note("batch",
        String.join(" and ", clauses) + (clauses.size() == 1 ? " leaves" : " leave")
            + " no room for another node while "
            + (down.size() == 1 ? "this one" : "these") + " may be down")));
  }

  /** The next nodes are connected to while the batch before them waits. */
  private void approach(List<Value> items) {
    for (var item : items) {
      if (item instanceof Value.NodeRef node) {
        hosts.approach(node);
      }
    }
  }

  /**
   * A loop at work.
   *
   * @param limit with how many failed nodes nothing new starts
   * @param isWanted is asked at an item's turn
   * @param total how many items it goes through
   */
  private record Work(Foreach loop, List<Item> all, long limit, Frame frame, Predicate<Item> isWanted, int total) {
    Work(Foreach loop, List<Item> all, long limit, Frame frame, Predicate<Item> isWanted) {
      this(loop, all, limit, frame, isWanted, 0);
    }

    Work of(int count) {
      return new Work(loop, all, limit, frame, isWanted, count);
    }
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
    var failures = nodeFailures;
    var before = loop.stopAfter().isPresent()
        ? failures.usedUp(limit)
        : loop.batch().isEmpty() && !frame.position().isInHandler() && Purposes.changes(loop.body(), frame.module())
            ? failures.down(names(all))
            : List.<NodeFailure>of();
    if (!before.isEmpty()) {
      var names = NodeFailures.names(before).toList();
      var told = Diagnostic.failed(Code.NODES_FAILED, names.size() + (names.size() == 1 ? " node" : " nodes")
          + " failed before this loop: " + Names.of(names),
          loop.stopAfter().map(Expression::span).orElse(
              loop.items().span()),
          "this loop was not started");
      throw Failure.of(before.stream().map(NodeFailures::note).reduce(told, Diagnostic::with, (a, b) -> b));
    }
  }

  private Optional<Value> alone(Work work, Item item, int index) {
    try {
      return one(work, item, index, work.frame, () -> {});
    } catch (Failure failure) {
      throw ended(List.of(item.value()), List.of(failure));
    }
  }

  /** @param onFailure is told of one that ends the loop, before the node counts as ended */
  private Optional<Value> one(Work work, Item item, int index, Frame frame, Runnable onFailure) {
    stopping.checkpoint(frame);
    if (!work.isWanted.test(item)) {
      item.value().nodes().forEach(node -> ledger.progress().passedOver(node.name()));
      return Optional.empty();
    }
    var inside = frame.forItem(work.loop, item.value()).at(frame.position().at(item.place()));
    Optional<Value> returned;
    try {
      if (item.value() instanceof Value.NodeRef node) {
        // Probing a node is no work on it, and doesn't make it done.
        returned = frame.looks() && work.limit == 1
            ? inside.onNode(node.name()).run(work.loop.body())
            : onNode(work, node, index, inside, onFailure);
      } else {
        returned = inside.run(work.loop.body());
      }
    } catch (Failure failure) {
      // The operator has just given it up.
      var gone = failure.goneNode()
          .filter(name -> item.value().nodes().stream().anyMatch(node -> node.name().equals(name)))
          .orElseThrow(() -> failure);
      ledger.progress().leftOut(item.place(), gone);
      ledger.progress().passedOver(gone);
      return Optional.empty();
    }
    // Last, as nobody comes here again after that.
    if (returned.isEmpty()) {
      done(item.place(), frame);
    }
    return returned;
  }

  private Optional<Value> onNode(Work work, Value.NodeRef node, int index, Frame frame, Runnable onFailure) {
    pause.await(node.name(), frame);
    var start = clock.now();
    reporter.report(now -> new RunEvent.NodeStarted(now, node.name(), index + 1, work.total));
    boolean succeeded = false;
    boolean goesOn = false;
    boolean stopped = false;
    try {
      ledger.write(now -> new Entry.Node(now, node.name(), Entry.Node.State.STARTED));
      var onNode = frame.onNode(node.name());
      var returned = (work.limit > 1 ? onNode.unattended() : onNode).run(work.loop.body());
      succeeded = true;
      ledger.unfinished(frame.place(), false);
      nodeFailures.recovered(node.name());
      ledger.jobs().forgetOn(hosts.address(node));
      return returned;
    } catch (Stopped | Rerun stop) {
      stopped = true;
      throw stop;
    } catch (Failure failure) {
      boolean isGone = failure.goneNode().equals(Optional.of(node.name()));
      goesOn = isGone || isTolerated(failure, node.name(), work.limit);
      if (isGone || !goesOn) {
        throw failure;
      }
      ledger.progress().tolerated(node.name());
      ledger.unfinished(frame.place(), true);
      reporter.report(now -> new RunEvent.Failed(now, Optional.of(node.name()), failure.diagnostic()));
      return Optional.empty();
    } finally {
      boolean ended = succeeded;
      boolean unfinished = stopped;
      if (!ended && !goesOn) {
        onFailure.run();
      }
      ledger.write(now -> new Entry.Node(now, node.name(), ended ? Entry.Node.State.DONE : Entry.Node.State.FAILED));
      ledger.progress().ended(node.name(), ended);
      reporter.report(now -> new RunEvent.NodeEnded(now, node.name(), ended, unfinished, Duration.between(start, now)));
    }
  }

  /** A broken guard, and a setting that wasn't put back, are more than a matter of one node. */
  private boolean isTolerated(Failure failure, String node, long limit) {
    return !failure.isGuard() && ledger.progress().notPutBack().isEmpty()
        && nodeFailures.tolerate(new NodeFailure(node, failure), limit);
  }

  /** A batch: when one fails and the loop isn't to go on, the others finish their statement and stop. */
  private Optional<Value> together(Work work, List<Item> batch, int first) {
    var cancelled = new AtomicBoolean();
    // By place in the batch: which failure comes first in the report doesn't depend on chance.
    var outcomes = new ConcurrentSkipListMap<Integer, RuntimeException>();
    var results = new ConcurrentHashMap<Integer, Value>();
    var running = new WorkLatch(clock, batch.size());
    for (int i = 0; i < batch.size(); i++) {
      int at = i;
      var thread = Thread.ofVirtual().name("upg-" + batch.get(i).value().show()).unstarted(() -> {
        try {

          one(work, batch.get(at), first + at, work.frame.cancelledBy(cancelled), () -> cancelled.set(true))
              .ifPresent(value -> results.put(at, value));
        } catch (RuntimeException e) {
          cancelled.set(true);
          outcomes.put(at, e);
        } catch (Error bug) {
          cancelled.set(true);
          outcomes.put(at, new IllegalStateException(bug));
        } finally {
          running.countDown();
          stopping.left(Thread.currentThread());
        }
      });
      // Before this thread begins to wait: somebody is always at work.
      stopping.entered(thread, work.frame.shielded());
      thread.start();
    }
    // After an interrupt, the threads of the batch still have to leave their scopes.
    boolean interrupted = running.awaitUninterruptibly(() -> cancelled.set(true));
    var returned = settle(outcomes, results, values(batch));
    if (interrupted) {
      throw new Stopped();
    }
    return returned;
  }

  private Optional<Value> settle(Map<Integer, RuntimeException> outcomes, Map<Integer, Value> results,
      List<Value> batch) {
    var items = new ArrayList<Value>();
    var failures = new ArrayList<Failure>();
    var again = new LinkedHashSet<Place>();
    Optional<RuntimeException> other = Optional.empty();
    for (var outcome : outcomes.entrySet()) {
      if (outcome.getValue() instanceof Failure failure) {
        items.add(batch.get(outcome.getKey()));
        failures.add(failure);
      } else if (outcome.getValue() instanceof Rerun rerun) {
        again.addAll(rerun.places());
      } else if (!(outcome.getValue() instanceof Stopped) || other.isEmpty()) {
        other = Optional.of(outcome.getValue());
      }
    }
    if (!failures.isEmpty()) {
      throw ended(items, failures);
    }
    if (!again.isEmpty() && other.filter(bug -> !(bug instanceof Stopped)).isEmpty()) {
      throw new Rerun(List.copyOf(again));
    }
    if (other.isPresent()) {
      throw other.get();
    }
    for (int i = 0; i < batch.size(); i++) {
      if (results.containsKey(i)) {
        return Optional.of(results.get(i));
      }
    }
    return Optional.empty();
  }

  /** What ends the loop: one failure, or several told together; a broken guard before all others. */
  private Failure ended(List<Value> items, List<Failure> failures) {
    var guard = failures.stream().filter(Failure::isGuard).findFirst();
    if (guard.isEmpty() && items.stream().allMatch(Value.NodeRef.class::isInstance)) {
      var all = nodeFailures.and(IntStream.range(0, items.size())
          .mapToObj(i -> new NodeFailure(items.get(i).show(), failures.get(i))).toList());
      return all.size() == 1 ? failures.getFirst() : Failure.of(NodeFailures.together(all));
    }
    var first = guard.orElse(failures.getFirst());
    var told = first.bare();
    for (var more : failures) {
      told = more.isGuard() || more == first ? told : told.with(new Note("also", more.getMessage()));
    }
    return first.with(told);
  }
}
