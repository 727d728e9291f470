package dev.upg.run.execute;

import dev.upg.language.diagnostic.Note;
import dev.upg.language.tree.Foreach;
import dev.upg.language.value.Value;
import dev.upg.run.clock.WorkLatch;
import dev.upg.run.effect.Failure;
import dev.upg.run.effect.RunServices;
import dev.upg.run.effect.Stopped;
import dev.upg.run.eval.DownNodes;
import dev.upg.run.eval.Frame;
import dev.upg.run.eval.Slots;
import dev.upg.run.event.RunEvent;
import dev.upg.run.execute.LoopList.Item;
import dev.upg.run.execute.NodeFailures.NodeFailure;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Place;
import dev.upg.run.state.Rerun;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Runs a loop's items, a batch or a slot at a time, and turns their failures into one. */
record Turns(RunServices run, NodeFailures nodeFailures, Pause pause, WindowCheck window) {
  /**
   * A loop at work.
   *
   * @param limit with how many failed nodes nothing new starts
   * @param isWanted is asked at an item's turn
   * @param total how many items it goes through
   * @param finished how many others were finished before a resume or a retry
   * @param asked whether an item has ended at a question that nobody could answer
   */
  record Work(Foreach loop, List<Item> all, long limit, Frame frame, Predicate<Item> isWanted, int total,
      int finished, LoopPositions positions, AtomicBoolean asked) {
    Work(Foreach loop, List<Item> all, long limit, Frame frame, Predicate<Item> isWanted) {
      this(loop, all, limit, frame, isWanted, 0,
          (int) all.stream().filter(item -> frame.ledger().isDone(frame.position().at(item.place())))
              .count(),
          new LoopPositions(loop, frame, all), new AtomicBoolean());
    }

    Work of(int count) {
      return new Work(loop, all, limit, frame, isWanted, count, finished, positions, asked);
    }
  }

  /** Returns the value of a {@code return}, which ends the loop. {@code index} is that of the batch's first item. */
  Optional<Value> run(Work work, List<Item> batch, int index) {
    batch.forEach(work.positions::assign);
    var admitted = window.admit(work, batch);
    if (admitted.size() < batch.size()) {
      var rest = batch.stream().filter(Predicate.not(admitted::contains)).toList();
      return run(work, admitted, index).or(() -> run(work, rest, index + admitted.size()));
    }
    var returned = batch.size() == 1 ? alone(work, batch.getFirst(), index) : together(work, batch, index);
    if (returned.isPresent()) {
      done(work.frame.place(), work.frame);
    }
    return returned;
  }

  private Optional<Value> alone(Work work, Item item, int index) {
    try {
      return one(work, item, index, work.frame, () -> {});
    } catch (Failure failure) {
      throw failure.unanswered().isPresent() ? failure : ended(List.of(item.value()), List.of(failure));
    }
  }

  /** @param onFailure runs when a failure ends the loop, before the node counts as ended */
  private Optional<Value> one(Work work, Item item, int index, Frame frame, Runnable onFailure) {
    return window.time(work, item, () -> turn(work, item, index, frame, onFailure));
  }

  private Optional<Value> turn(Work work, Item item, int index, Frame frame, Runnable onFailure) {
    run.stopping().checkpoint(frame);
    if (!work.isWanted.test(item)) {
      work.positions.release(item);
      run.ledger().excluded(item.value().nodes().stream().map(Value.NodeRef::name).toList());
      return Optional.empty();
    }
    var inside = frame.forItem(work.loop, item.value()).at(frame.position().at(item.place()));
    work.positions.set(item, inside);
    Optional<Value> returned;
    try {
      if (item.value() instanceof Value.NodeRef node && node.isInventoryNode()) {
        // Probing a node is no work on it, and doesn't make it done.
        returned = frame.looks() && work.limit == 1
            ? inside.onNode(node.name()).run(work.loop.body())
            : onNode(work, node, index, inside, onFailure);
      } else {
        returned = body(work, item.value(), inside);
      }
    } catch (Failure failure) {
      // The operator has just given it up.
      var gone = failure.goneNode()
          .filter(name -> item.value().nodes().stream().anyMatch(node -> node.name().equals(name)))
          .orElseThrow(() -> failure);
      run.ledger().leftOut(item.place(), gone);
      return Optional.empty();
    }
    // Last, because a resume skips an item that is done.
    if (returned.isEmpty()) {
      done(item.place(), frame);
    }
    return returned;
  }

  private static Optional<Value> body(Work work, Value item, Frame inside) {
    inside.context().interpreter().beforeTurn(work.loop, inside);
    return new DownNodes(inside).turn(work.loop, item, () -> inside.run(work.loop.body()));
  }

  private Optional<Value> onNode(Work work, Value.NodeRef node, int index, Frame frame, Runnable onFailure) {
    pause.await(node.name(), frame);
    var start = run.clock().now();
    run.reporter().report(
        now -> new RunEvent.NodeStarted(now, node.name(), work.finished + index + 1, work.finished + work.total));
    var recovery = nodeFailures.recovery(node.name(), frame.place());
    boolean isHelper = Purposes.isHelper(work.loop, work.frame);
    boolean succeeded = false;
    boolean continues = false;
    boolean stopped = false;
    boolean unanswered = false;
    try {
      run.ledger().write(now -> new Entry.Node(now, node.name(), Entry.Node.State.STARTED, isHelper));
      var onNode = frame.onNode(node.name());
      var returned = body(work, node, work.limit > 1 ? onNode.unattended() : onNode);
      succeeded = true;
      run.ledger().unfinished(frame.place(), false);
      recovery.run();
      run.ledger().jobs().forgetOn(run.hosts().address(node));
      return returned;
    } catch (Stopped | Rerun stop) {
      stopped = true;
      // A node that its batch stops before it has changed anything waits for the same answer.
      unanswered = stop instanceof Rerun rerun
          ? rerun.isWaiting()
          : work.asked.get() && !run.ledger().state().hasSent(frame.place());
      throw stop;
    } catch (Failure failure) {
      unanswered = failure.unanswered().isPresent();
      work.asked.compareAndSet(false, unanswered);
      boolean isGone = failure.goneNode().equals(Optional.of(node.name()));
      continues = isGone || isTolerated(failure, node.name(), work);
      if (!continues) {
        reportToOthers(failure, work, Optional.of(node.name()));
      }
      if (isGone || !continues) {
        throw failure;
      }
      run.ledger().unfinished(frame.place(), true);
      run.reporter().report(now -> new RunEvent.Failed(now, Optional.of(node.name()), failure.diagnostic()));
      failure.markReported();
      return Optional.empty();
    } finally {
      boolean ended = succeeded;
      boolean unfinished = stopped;
      boolean waiting = unanswered;
      if (!ended && !continues) {
        onFailure.run();
      }
      run.ledger().write(
          now -> new Entry.Node(now, node.name(), ended ? Entry.Node.State.DONE : Entry.Node.State.FAILED, isHelper));
      boolean unchanged = ended && !run.ledger().state().hasSent(frame.place());
      run.reporter().report(now -> new RunEvent.NodeEnded(now, node.name(), ended, unfinished,
          Duration.between(start, now), unchanged, isHelper, waiting));
    }
  }

  /** The items beside a failed one restore their settings before the loop ends with its failure. */
  private void reportToOthers(Failure failure, Work work, Optional<String> node) {
    boolean hasOthers = work.total > 1 && (work.loop.batch().isPresent() || work.loop.hasSlots());
    if (hasOthers && !work.frame.looks() && (Purposes.mayRestore(work.loop.body(), work.frame.module())
        || run.ledger().state().hasScopeUnder(work.frame.place()))) {
      failure.reportBeforeRestoring(run.reporter(), node);
    }
  }

  private void done(Place place, Frame frame) {
    if (!frame.looks()) {
      run.ledger().done(frame.position().at(place));
    }
  }

  /** A broken guard or an unrestored setting affects the whole cluster, so neither is tolerated. Nor does a loop pass a refusal or an unanswered question. */
  private boolean isTolerated(Failure failure, String node, Work work) {
    return !failure.isGuard() && !failure.isRefusal() && failure.unanswered().isEmpty()
        && !run.ledger().state().isAnyNotRestored(Place.ROOT)
        && nodeFailures.tolerate(new NodeFailure(node, failure), work.frame.place(), work.limit);
  }

  /** When a failure in a batch ends the loop, the other items finish their statement and stop. */
  private Optional<Value> together(Work work, List<Item> batch, int first) {
    var threads = new Threads(batch);
    var cancelled = threads.cancelled;
    var running = new WorkLatch(run.clock(), batch.size());
    for (int i = 0; i < batch.size(); i++) {
      int at = i;
      spawn(work, batch.get(at),
          () -> one(work, batch.get(at), first + at, work.frame.cancelledBy(cancelled), () -> cancelled.set(true))
              .ifPresent(value -> threads.results.put(at, value)),
          outcome -> {
            // When the window closes, each item finds its own place to stop.
            if (!(outcome instanceof Stopped && window.stop().isPresent())) {
              cancelled.set(true);
            }
            threads.outcomes.put(at, outcome);
          }, running::countDown);
    }
    return threads.await(running);
  }

  /** Items that run side by side. Their ends are kept by position, so that the order of the reported failures is stable. */
  private class Threads {
    final List<Item> items;
    final AtomicBoolean cancelled = new AtomicBoolean();
    final Map<Integer, RuntimeException> outcomes = new ConcurrentSkipListMap<>();
    final Map<Integer, Value> results = new ConcurrentSkipListMap<>();

    Threads(List<Item> items) {
      this.items = items;
    }

    /** Returns the value of the first {@code return}. After an interrupt, the threads still have to leave their scopes. */
    Optional<Value> await(WorkLatch running) {
      boolean interrupted = running.awaitUninterruptibly(() -> cancelled.set(true));
      rethrow(outcomes, items);
      if (interrupted) {
        throw new Stopped();
      }
      return results.values().stream().findFirst();
    }
  }

  /**
   * Starts each item as soon as {@code slots} has room for it. After a failure that ends the loop nothing new starts, and the running items finish:
   * stopping them would leave their servers down too.
   *
   * @param down the loop's nodes that may be down now
   */
  Optional<Value> run(Work work, List<Item> items, Slots slots, Supplier<List<Value>> down, int first) {
    var filling = new Filling(work, items, slots, down, first);
    filling.fill(Optional.empty());
    var returned = filling.await(filling.idle);
    returned.ifPresent(value -> done(work.frame.place(), work.frame));
    return returned;
  }

  /** The thread of an item that ends starts the next ones, so one is at work until the last has ended. */
  private final class Filling extends Threads {
    private final Work work;
    private final Slots slots;
    private final Supplier<List<Value>> down;
    private final WorkLatch idle = new WorkLatch(run.clock(), 1);
    private final AtomicBoolean closed = new AtomicBoolean();
    private final ReentrantLock lock = new ReentrantLock();
    private int count;

    Filling(Work work, List<Item> items, Slots slots, Supplier<List<Value>> down, int first) {
      super(items);
      this.work = work;
      this.slots = slots;
      this.down = down;
      this.count = first;
    }

    void fill(Optional<Integer> ended) {
      lock.lock();
      try {
        var now = down.get();
        ended.ifPresent(at -> slots.finished(at, !now.contains(items.get(at).value())));
        if (!closed.get() && !cancelled.get()) {
          slots.start(now).forEach(this::start);
          slots.next().forEach(item -> item.nodes().forEach(run.hosts()::approach));
        }
        if (!slots.isRunning()) {
          idle.countDown();
        }
      } finally {
        lock.unlock();
      }
    }

    private void start(int at) {
      int index = count++;
      work.positions.assign(items.get(at));
      spawn(work, items.get(at), () -> {
        window.admit(work, List.of(items.get(at)));
        one(work, items.get(at), index, work.frame.cancelledBy(cancelled), () -> closed.set(true)).ifPresent(value -> {
          closed.set(true);
          results.put(at, value);
        });
      }, outcome -> {
        closed.set(true);
        outcomes.put(at, outcome);
      }, () -> fill(Optional.of(at)));
    }
  }

  private void spawn(Work work, Item item, Runnable turn, Consumer<RuntimeException> onFailure, Runnable onEnd) {
    var thread = Thread.ofVirtual().name("upg-" + item.value().show()).unstarted(() -> {
      try {
        turn.run();
      } catch (Failure failure) {
        reportToOthers(failure, work, work.frame.node());
        onFailure.accept(failure);
      } catch (RuntimeException e) {
        onFailure.accept(e);
      } catch (Error bug) {
        onFailure.accept(new IllegalStateException(bug));
      } finally {
        onEnd.run();
        run.stopping().left(Thread.currentThread());
      }
    });
    // Before this thread waits, so that the run always has a registered thread.
    run.stopping().entered(thread, work.frame.shielded());
    thread.start();
  }

  private void rethrow(Map<Integer, RuntimeException> outcomes, List<Item> batch) {
    var items = new ArrayList<Value>();
    var failures = new ArrayList<Failure>();
    var again = new LinkedHashSet<Place>();
    Optional<RuntimeException> other = Optional.empty();
    Optional<Failure> question = Optional.empty();
    for (var outcome : outcomes.entrySet()) {
      if (outcome.getValue() instanceof Failure failure && failure.unanswered().isPresent()) {
        question = question.or(() -> Optional.of(failure));
      } else if (outcome.getValue() instanceof Failure failure) {
        items.add(batch.get(outcome.getKey()).value());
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
    if (question.isPresent() && other.filter(bug -> !(bug instanceof Stopped)).isEmpty()) {
      throw question.get();
    }
    if (!again.isEmpty() && other.filter(bug -> !(bug instanceof Stopped)).isEmpty()) {
      throw new Rerun(List.copyOf(again),
          outcomes.values().stream().anyMatch(outcome -> outcome instanceof Rerun rerun && rerun.isWaiting()));
    }
    if (other.isPresent()) {
      throw other.get();
    }
  }

  /** What ends the loop: one failure, or several reported together; a broken guard before all others. */
  private Failure ended(List<Value> items, List<Failure> failures) {
    var guard = failures.stream().filter(Failure::isGuard).findFirst();
    if (guard.isEmpty() && items.stream().allMatch(Value::isInventoryNode)) {
      var all = nodeFailures.and(IntStream.range(0, items.size())
          .mapToObj(i -> new NodeFailure(items.get(i).show(), failures.get(i))).toList());
      return all.size() == 1 ? failures.getFirst() : NodeFailures.failure(all);
    }
    var first = guard.orElse(failures.getFirst());
    var all = first;
    for (var more : failures) {
      if (!more.isGuard() && more != first) {
        all = all.beside(more, new Note("also", more.bare().title()));
      }
    }
    return all;
  }
}
