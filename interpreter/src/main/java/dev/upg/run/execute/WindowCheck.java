package dev.upg.run.execute;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Names;
import dev.upg.language.diagnostic.Note;
import dev.upg.language.meaning.Availability;
import dev.upg.language.meaning.Term;
import dev.upg.language.source.Lines;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Children;
import dev.upg.language.value.Value;
import dev.upg.run.clock.TimeText;
import dev.upg.run.effect.RunServices;
import dev.upg.run.effect.Stopped;
import dev.upg.run.event.RunEvent;
import dev.upg.run.execute.LoopList.Item;
import dev.upg.run.execute.Turns.Work;
import dev.upg.run.history.Outage;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Place;
import dev.upg.run.journal.Step;
import dev.upg.run.state.Ledger;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Stops a run between the items of a loop when the next one isn't expected to finish inside the maintenance window. Thread-safe. */
final class WindowCheck {
  private final RunServices run;
  private final Ledger ledger;
  private final Pause pause;
  private final Schedule schedule;
  /** The running items that stand for one node. Nothing in them is a place to stop. */
  private final Set<Place> nodes = ConcurrentHashMap.newKeySet();
  /** For each item that is being timed, the last moment at which the run could have stopped in it. */
  private final Map<Place, Instant> starts = new ConcurrentHashMap<>();
  private volatile Optional<Diagnostic> stop = Optional.empty();

  WindowCheck(RunServices run, Pause pause, Schedule schedule) {
    this.run = run;
    this.ledger = run.ledger();
    this.pause = pause;
    this.schedule = schedule;
  }

  /** Stops the run if its time ran out while it waited for the lock or an answer. */
  void begin(Span title) {
    schedule.save(ledger);
    stop = schedule.lackOfTime(run.clock().now(), ledger.history().all(Entry.class).toList())
        .map(why -> Diagnostic.failed(Code.INTERRUPTED, why, title, "did not start"));
    if (stop.isPresent()) {
      throw new Stopped();
    }
    schedule.window().ifPresent(window -> say("Maintenance window " + window + ": " + schedule.left(run.clock().now())
        .map(time -> TimeText.whole(time) + " left").orElse("closed, so only work in progress is finished")));
  }

  /** Why the run stops, if the window is the reason. */
  Optional<Diagnostic> stop() {
    return stop;
  }

  /**
   * Returns the items that may start together: all, or only those that were begun earlier.
   *
   * @throws Stopped if none may
   */
  List<Item> admit(Work work, List<Item> batch) {
    if (!applies(work) || batch.stream().allMatch(item -> isBegun(work, item))) {
      return batch;
    }
    var frame = work.frame();
    if (batch.getFirst().value() instanceof Value.NodeRef node) {
      pause.await(node.name(), frame);
    }
    run.stopping().checkpoint(frame);
    var window = schedule.window().orElseThrow();
    var left = schedule.left(run.clock().now());
    var expected = schedule.expected(list(work));
    if (stop.isEmpty() && left.filter(time -> time.compareTo(expected) >= 0).isPresent()) {
      if (!frame.place().items().isEmpty() && obstacle(work).isEmpty()) {
        frame.place().items().forEach(outer -> starts.replace(outer, run.clock().now()));
      }
      return batch;
    }
    var obstacle = obstacle(work);
    if (obstacle.isPresent()) {
      say("Not stopping for the maintenance window: " + obstacle.get());
      return batch;
    }
    var begun = batch.stream().filter(item -> isBegun(work, item)).toList();
    if (!begun.isEmpty()) {
      return begun;
    }
    var names = Names
        .of(batch.stream().flatMap(item -> item.value().nodes().stream()).map(Value.NodeRef::name).distinct().toList());
    var next = names.isEmpty() ? "the next item" : names;
    stop = stop.or(() -> Optional.of(Diagnostic.failed(Code.INTERRUPTED,
        left.map(time -> "The maintenance window closes in " + TimeText.whole(time) + ", and " + next + " may take "
            + TimeText.whole(expected))
            .orElse("The maintenance window is closed"),
        work.loop().items().span(), "stopped before " + next)
        .with(new Note("reopens", window.next(run.clock().now())))));
    throw new Stopped();
  }

  /** Runs an item. Its time counts if this process did all of its work, and that succeeded. */
  Optional<Value> time(Work work, Item item, Supplier<Optional<Value>> turn) {
    if (!applies(work)) {
      return turn.get();
    }
    if (item.value().nodes().stream().distinct().count() == 1) {
      nodes.add(item.place());
    }
    if (!isBegun(work, item)) {
      starts.put(item.place(), run.clock().now());
    }
    try {
      var returned = turn.get();
      var start = starts.get(item.place());
      if (start != null && ledger.state().hasSent(item.place())
          && ledger.isComplete(work.frame().position().at(item.place()))) {
        schedule.measured(list(work), run.clock().since(start), ledger);
      }
      return returned;
    } finally {
      nodes.remove(item.place());
      starts.remove(item.place());
    }
  }

  private boolean applies(Work work) {
    var frame = work.frame();
    return schedule.window().isPresent() && frame.position().recorded() && !frame.shielded()
        && !frame.isInLibraryDetail()
        && !frame.place().isOfScope() && frame.place().items().stream().noneMatch(nodes::contains)
        && Purposes.maySend(work.loop().body(), frame.module());
  }

  private boolean isBegun(Work work, Item item) {
    return ledger.history().isStarted(item.place()) || ledger.hasChanged(work.frame().position().at(item.place()));
  }

  /** Why the run can't stop in this loop. Items that still run, or have failed, don't count: starting another wouldn't bring them back. */
  private Optional<String> obstacle(Work work) {
    var loop = work.frame().place();
    var history = ledger.now().orElse(ledger.history());
    if (loop.isIn(Step.Part.RESCUE) || loop.around(Step.Part.ELSE::equals).stream()
        .anyMatch(branch -> history.verdict(branch.parent()).isPresent())) {
      return Optional.of("this loop handles a failure");
    }
    var down = ledger.state().down(outage -> !isPassed(outage, work)
        && outage.cause().items().stream().allMatch(item -> loop.isUnder(item) || history.isFinished(item)));
    if (down.isEmpty()) {
      return Optional.empty();
    }
    boolean lacksOnlyStarts = ledger.state().down(Outage::lacksOnlyStart).containsAll(down);
    return Optional.of(
        Names.of(ledger.state().titles(down)) + " may be down" + (lacksOnlyStarts ? ". " + Outage.MARK_THE_START : ""));
  }

  /** Whether this loop has taken the server down, and no start is still to come. Its next item would only take another down. */
  private static boolean isPassed(Outage outage, Work work) {
    return outage.cause().isUnder(work.frame().place())
        && (outage.state() == Availability.STARTED || (outage.mayServe() && isLastChange(work)));
  }

  private static boolean isLastChange(Work work) {
    var code = Term.of(work.loop(), work.frame().module());
    return work.frame().place().calls().isEmpty()
        && work.frame().context().program().bound().program().unit().statements().stream().noneMatch(
            statement -> Children.any(statement,
                part -> part.span().start() >= work.loop().span().end() && code.at(part).isChange()));
  }

  private String list(Work work) {
    return run.reporter().hideSecrets(Lines.oneLine(work.loop().items().span().text()));
  }

  private void say(String text) {
    run.reporter().report(now -> new RunEvent.Said(now, Optional.empty(), text));
  }
}
