package dev.upg.run.execute;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Names;
import dev.upg.language.diagnostic.Note;
import dev.upg.language.source.Lines;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Foreach;
import dev.upg.language.type.Effect;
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
import dev.upg.run.execute.NodeFailures.NodeFailure;
import dev.upg.run.journal.Entry;
import dev.upg.run.state.Ledger;
import dev.upg.run.state.Place;
import dev.upg.run.state.Rerun;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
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
    // Which nodes there are, and what they need, is asked anew by a run that goes on.
    var header = frame.unrecorded();
    var all = ((Value.Items) Evaluator.evaluate(loop.items(), header)).values();
    var items = new ArrayList<Value>();
    var skipped = new ArrayList<String>();
    var left = all.stream().filter(item -> LoopItems.isInLimit(item, frame) && !ledger.isDone(place(item, frame)))
        .toList();
    var asked = left.stream().filter(item -> !ledger.isStarted(place(item, frame))).toList();
    var wanted = LoopItems.wanted(loop, asked, header).iterator();
    for (var item : left) {
      if (ledger.isStarted(place(item, frame)) || wanted.next()) {
        items.add(item);
      } else if (item instanceof Value.NodeRef node) {
        skipped.add(node.name());
      }
    }
    var mayBeDown = new LoopOrder(ledger, loop, header).resume(items, frame);
    var limit = failuresAllowed(loop, frame);
    if (items.stream().anyMatch(Value.NodeRef.class::isInstance)) {
      requireFailuresLeft(loop, limit, all, frame);
    }
    if (all.stream().allMatch(Value.NodeRef.class::isInstance)) {
      var names = items.stream().map(Value::show).toList();
      Drift.of(ledger.planned(frame.place()), all.stream().map(Value::show).toList(), names, skipped, name -> ledger
          .isDone(frame.place().item(name)), name -> ledger.isStarted(frame.place().item(name)))
          .forEach(text -> reporter.report(now -> new RunEvent.Drifted(now, text)));
      ledger.progress().planned(names, skipped);
      ledger.write(now -> new Entry.Planned(now, frame.place().path(), names));
      reporter.report(now -> new RunEvent.LoopStarted(now, "foreach " + loop.variable().text() + " in "
          + Lines.oneLine(loop.items().span().text()), names, skipped));
    }
    var work = new Work(loop, items.size(), limit, frame);
    var batches = new Batches(loop, items, mayBeDown, frame);
    int begun = 0;
    Optional<RuntimeException> aborted = Optional.empty();
    while (!batches.isEmpty()) {
      var down = down(all);
      var batch = batches.next(all.stream().filter(item -> down.contains(item.show())).toList());
      if (batch.isEmpty()) {
        throw noRoom(loop, down);
      }
      approach(batches.waiting(batch.size()));
      try {
        var returned = batch.size() == 1 ? alone(work, batch.getFirst(), begun) : together(work, batch, begun);
        if (returned.isPresent()) {
          ledger.done(frame.place());
          return returned;
        }
      } catch (Stopped | Failure ended) {
        if (!stopping.abortGoesOnTo(frame.place())) {
          throw ended;
        }
        aborted = Optional.of(ended);
      }
      begun += batch.size();
    }
    if (aborted.isPresent()) {
      throw aborted.get();
    }
    return Optional.empty();
  }

  /** Nodes of the loop that failed, here or in an earlier one, while the run went on. */
  private Set<String> down(List<Value> all) {
    return NodeFailures.names(nodeFailures.down(names(all))).collect(Collectors
        .toCollection(LinkedHashSet::new));
  }

  private static Set<String> names(List<Value> all) {
    return all.stream().filter(Value.NodeRef.class::isInstance).map(Value::show).collect(Collectors.toSet());
  }

  private Failure noRoom(Foreach loop, Set<String> down) {
    var clauses = Stream.concat(loop.batch().map(batch -> "`" + Lines.oneLine(batch.span().text()) + "`").stream(),
        loop.spreadBy().map(key -> "`spread by " + Lines.oneLine(key.span().text()) + "`").stream()).toList();
    return Failure.of(NodeFailures.together(nodeFailures.down(down)).with(new Note("batch",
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

  private static Place place(Value item, Frame frame) {
    return frame.place().item(item.show());
  }

  /**
   * A loop at work.
   *
   * @param total how many items it goes through
   * @param limit with how many failed nodes nothing new starts
   */
  private record Work(Foreach loop, int total, long limit, Frame frame) {}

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
        : loop.batch().isEmpty() && !frame.place().isInHandler() && changes(loop, frame)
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

  private static boolean changes(Foreach loop, Frame frame) {
    return Children.any(loop.body(), node -> node instanceof Expression.RemoteCommand command && command.changes()
        || node instanceof Expression.Call call && frame.module().resolution(call).effect() == Effect.ACTION);
  }

  private Optional<Value> alone(Work work, Value item, int index) {
    try {
      return one(work, item, index, work.frame, () -> {});
    } catch (Failure failure) {
      throw ended(List.of(item), List.of(failure));
    }
  }

  /** @param onFailure is told of one that ends the loop, before the node counts as ended */
  private Optional<Value> one(Work work, Value item, int index, Frame frame, Runnable onFailure) {
    stopping.checkpoint(frame);
    if (!(item instanceof Value.NodeRef node)) {
      var returned = body(work.loop, item, frame);
      if (returned.isEmpty()) {
        ledger.done(place(item, frame));
      }
      return returned;
    }
    pause.await(node.name(), frame);
    var start = clock.now();
    reporter.report(now -> new RunEvent.NodeStarted(now, node.name(), index + 1, work.total));
    boolean succeeded = false;
    boolean goesOn = false;
    boolean stopped = false;
    Optional<Value> returned = Optional.empty();
    try {
      ledger.write(now -> new Entry.Node(now, node.name(), Entry.Node.State.STARTED));
      var onNode = frame.onNode(node.name());
      returned = body(work.loop, item, work.limit > 1 ? onNode.unattended() : onNode);
      succeeded = true;
      ledger.failedItem(place(item, frame), false);
      nodeFailures.recovered(node.name());
      ledger.jobs().forgetOn(hosts.address(node));
    } catch (Stopped | Rerun stop) {
      stopped = true;
      throw stop;
    } catch (Failure failure) {
      goesOn = isTolerated(failure, node.name(), work.limit);
      if (!goesOn) {
        throw failure;
      }
      ledger.progress().tolerated(node.name());
      ledger.failedItem(place(item, frame), true);
      reporter.report(now -> new RunEvent.Failed(now, Optional.of(node.name()), failure.diagnostic()));
      return Optional.empty();
    } finally {
      boolean ended = succeeded;
      boolean unfinished = stopped;
      if (!ended && !goesOn) {
        onFailure.run();
      }
      ledger.write(now -> new Entry.Node(now, node.name(),
          ended ? Entry.Node.State.DONE : Entry.Node.State.FAILED));
      ledger.progress().ended(node.name(), ended);
      reporter.report(now -> new RunEvent.NodeEnded(now, node.name(), ended, unfinished, Duration.between(start, now)));
    }
    // Last, as nobody comes here again after that.
    if (returned.isEmpty()) {
      ledger.done(place(item, frame));
    }
    return returned;
  }

  private Optional<Value> body(Foreach loop, Value item, Frame frame) {
    return frame.forItem(loop, item).at(place(item, frame)).run(loop.body());
  }

  /** A broken guard, and a setting that wasn't put back, are more than a matter of one node. */
  private boolean isTolerated(Failure failure, String node, long limit) {
    return !failure.isGuard() && ledger.progress().notPutBack().isEmpty()
        && nodeFailures.tolerate(new NodeFailure(node, failure), limit);
  }

  /** A batch: when one fails and the loop isn't to go on, the others finish their statement and stop. */
  private Optional<Value> together(Work work, List<Value> batch, int first) {
    var cancelled = new AtomicBoolean();
    // By place in the batch: which failure comes first in the report doesn't depend on chance.
    var outcomes = new ConcurrentSkipListMap<Integer, RuntimeException>();
    var results = new ConcurrentHashMap<Integer, Value>();
    var running = new WorkLatch(clock, batch.size());
    for (int i = 0; i < batch.size(); i++) {
      int at = i;
      var thread = Thread.ofVirtual().name("upg-" + batch.get(i).show()).unstarted(() -> {
        try {
          // An abort comes to each node's scopes, whatever it finds on the others.
          var own = ledger.isAborting() ? work.frame : work.frame.cancelledBy(cancelled);
          one(work, batch.get(at), first + at, own, () -> cancelled.set(true))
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
    var returned = settle(outcomes, results, batch);
    if (interrupted) {
      throw new Stopped();
    }
    return returned;
  }

  private Optional<Value> settle(Map<Integer, RuntimeException> outcomes, Map<Integer, Value> results,
      List<Value> batch) {
    var items = new ArrayList<Value>();
    var failures = new ArrayList<Failure>();
    var again = new LinkedHashSet<String>();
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
