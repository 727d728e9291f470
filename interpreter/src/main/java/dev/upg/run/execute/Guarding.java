package dev.upg.run.execute;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Note;
import dev.upg.language.source.Lines;
import dev.upg.language.tree.Statement;
import dev.upg.language.value.Show;
import dev.upg.language.value.Value;
import dev.upg.run.clock.TimeText;
import dev.upg.run.effect.Failure;
import dev.upg.run.effect.RunServices;
import dev.upg.run.effect.Site;
import dev.upg.run.effect.Stopped;
import dev.upg.run.eval.Evaluator;
import dev.upg.run.eval.Failures;
import dev.upg.run.eval.Frame;
import dev.upg.run.eval.Watch;
import dev.upg.run.event.Reporter;
import dev.upg.run.event.RunEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/** One {@code guard} at work: its condition is checked all through its block, and the first breach is kept. Thread-safe. */
final class Guarding implements Site.Guard {
  private final Statement.Guard guard;
  private final Frame frame;
  private final RunServices run;
  private final Reporter reporter;
  private final long id;
  private final String condition;
  private final Duration every;
  private final AtomicBoolean over = new AtomicBoolean();
  private volatile Optional<Failure> breach = Optional.empty();
  private volatile Optional<Instant> lastHeld = Optional.empty();

  Guarding(Statement.Guard guard, Frame frame, RunServices run) {
    this.guard = guard;
    this.frame = frame.unguarded();
    this.run = run;
    this.reporter = run.reporter();
    this.id = reporter.nextId();
    this.condition = Lines.oneLine(guard.condition().span().text());
    this.every = every();
  }

  private Duration every() {
    var written = guard.every().orElseThrow();
    var value = Evaluator.duration(written, frame);
    if (!value.isPositive()) {
      throw Failure.of(Code.BAD_VALUE, "A guard's durations must be greater than zero", written.span(),
          "found " + Show.duration(value));
    }
    return value;
  }

  /** @throws Failure when it was found broken; it isn't asked now */
  @Override
  public void checkpoint() {
    var found = breach;
    if (found.isPresent()) {
      throw found.get();
    }
  }

  /** @throws Failure when it doesn't hold, or can't be asked, now or before */
  @Override
  public void ask() {
    checkpoint();
    look(frame);
    checkpoint();
  }

  /** Runs the block. The condition is checked before it, in the background meanwhile, and after its last change. */
  Optional<Value> runBlock(Frame statement) {
    ask();
    reporter.report(now -> new RunEvent.GuardEntered(now, id, frame.node(), condition, every, frame.isInLibrary()));
    var alarm = run.clock().every(every, this::lookOnce);
    Optional<Value> returned;
    try {
      returned = statement.guardedBy(this).run(guard.body());
    } catch (Failure failure) {
      throw failure.isOf(this) ? failure.withoutCalls() : withBreach(failure);
    } finally {
      over.set(true);
      alarm.close();
    }
    ask();
    reporter.report(now -> new RunEvent.GuardLeft(now, id, frame.node(), condition));
    return returned;
  }

  /** What went wrong first counts; a breach is reported beside it. */
  private Failure withBreach(Failure first) {
    return breach.map(also -> first.with(first.bare().with(new Note("also", also.getMessage())))).orElse(first);
  }

  private void lookOnce() {
    if (over.get() || breach.isPresent()) {
      return;
    }
    try {
      run.stopping().interruptibly(frame, () -> look(frame.cancelledBy(over)));
    } catch (Stopped stopped) {
      // The run stops, or the block is over: nobody waits for this answer.
      over.set(true);
    } catch (RuntimeException | Error unexpected) {
      cannotBeAsked("this is a bug in upg: " + unexpected, "this is a bug in upg");
    }
  }

  /** A probe has until the next look; a host that takes longer leaves it open whether the guard holds. */
  private void look(Frame from) {
    try (var observation = from.freshObservation()) {
      check(from.in(observation));
    }
  }

  private void check(Frame from) {
    var asked = run.clock().now();
    var watch = Watch.of(guard.condition(), from.until(run.clock().awake().plus(every)));
    try {
      if (Evaluator.holds(guard.condition(), watch.frame())) {
        held(asked);
      } else {
        var why = guard.message().map(message -> Evaluator.text(message, from)).orElse("A guard failed");
        var told = watch.facts(failed(why, lastHeld.isPresent() ? "no longer true" : "condition is false"));
        broken(told, told.title(), watch.shown());
      }
    } catch (Failure failure) {
      cannotBeAsked(failure.text(), failure.getMessage());
    }
  }

  private void cannotBeAsked(String why, String inShort) {
    var told = failed("Can't check a guard", "unknown").with(new Note("why", why));
    broken(told, "can't be checked: " + inShort, Map.of());
  }

  private Diagnostic failed(String why, String label) {
    return Failures.located(Failures.failed(Code.GUARD_BROKEN, why, guard.condition().span(), label), frame);
  }

  private synchronized void held(Instant asked) {
    lastHeld = lastHeld.filter(known -> known.isAfter(asked)).or(() -> Optional.of(asked));
  }

  /** The first breach counts: what comes later is its consequence, or the same again. */
  private void broken(Diagnostic told, String why, Map<String, String> values) {
    synchronized (this) {
      if (breach.isPresent()) {
        return;
      }
      breach = Optional.of(Failure.ofGuard(lastHeld
          .map(at -> told.with(new Note("last held", TimeText.of(run.clock().since(at)) + " earlier")))
          .orElse(told), this));
    }
    reporter
        .report(now -> new RunEvent.GuardBroken(now, id, frame.node(), condition, why, values, frame.isInLibrary()));
  }
}
