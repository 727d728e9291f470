package dev.upg.run.eval;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Note;
import dev.upg.language.library.LibrarySource;
import dev.upg.language.source.Lines;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.WaitUntil;
import dev.upg.language.value.Show;
import dev.upg.language.value.Value;
import dev.upg.run.clock.Clock;
import dev.upg.run.effect.Failure;
import dev.upg.run.effect.Limits;
import dev.upg.run.effect.Observation;
import dev.upg.run.effect.Stopped;
import dev.upg.run.event.RunEvent;
import dev.upg.run.event.RunEvent.WaitEnded.EndedBy;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.commons.lang3.ObjectUtils;

/** One {@code wait until} at work: it checks the condition, runs what it repeats, and gives up in time. */
public final class Polling {
  /** How often a wait looks that doesn't say. */
  private static final Duration DEFAULT_INTERVAL = Duration.ofSeconds(1);
  /** The first pause is a quarter of the interval, but at most this. */
  private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);

  private final WaitUntil wait;
  private final Frame frame;
  private final Clock clock;
  private final long id;
  private final Instant start;
  private final String condition;
  private final Duration timeout;
  private final Duration every;
  private final Duration nudgeEvery;
  private final long times;
  private final Watch watch;
  private Observation observation = Observation.NONE;
  private int polls;
  private Duration lastCheckTook = Duration.ZERO;
  private Optional<Value> returned = Optional.empty();
  private long inARow;
  private boolean hasBegun;
  private Optional<Failure> lastFailure = Optional.empty();
  private Map<String, String> values = Map.of();

  public Polling(WaitUntil wait, Frame frame) {
    this.wait = wait;
    this.frame = frame;
    this.clock = frame.clock();
    this.id = frame.reporter().nextId();
    this.start = clock.awake();
    this.condition = Lines.oneLine(wait.condition().span().text());
    this.timeout = duration(wait.timeout(), Duration.ZERO);
    this.every = duration(wait.every(), DEFAULT_INTERVAL);
    this.nudgeEvery = duration(wait.repeating().flatMap(WaitUntil.Repeating::every), every);
    this.times = wait.times().map(count -> ((Value.Int) Evaluator.evaluate(count, frame)).value())
        .orElse(1L);
    this.watch = Watch.of(wait.condition(), frame.unrecorded().until(start.plus(timeout)));
    watch.watched().repeat(wait.repeatedCalls());
  }

  private Duration duration(Optional<Expression> expression, Duration otherwise) {
    return expression.map(given -> Evaluator.positiveDuration(given, frame, "A wait's timeout and interval"))
        .orElse(otherwise);
  }

  /** Looks once, beforehand. */
  public boolean begin() {
    hasBegun = true;
    inARow = look() ? 1 : 0;
    return inARow > 0;
  }

  /** Whether it has looked, and the condition was false. */
  public boolean hasFailed() {
    return polls > 0 && inARow == 0;
  }

  /** @return whether the condition held, often enough in a row, before the time was over or what it repeats returned */
  public boolean run() {
    frame.reporter().report(now -> new RunEvent.WaitStarted(now, id, frame.node(), condition, timeout,
        Caption.title(text()), frame.isDetail()));
    boolean held = false;
    var endedBy = Optional.of(EndedBy.INTERRUPTION);
    try {
      held = poll();
      endedBy = returned.isPresent() ? Optional.of(EndedBy.RETURN) : Optional.empty();
      return held;
    } catch (Failure failure) {
      endedBy = Optional.of(EndedBy.FAILURE);
      throw failure;
    } catch (Stopped stopped) {
      frame.ledger().verdicts().unmet(frame.position());
      throw stopped;
    } finally {
      reportEnd(held, endedBy);
    }
  }

  private void reportEnd(boolean held, Optional<EndedBy> endedBy) {
    frame.reporter().report(now -> new RunEvent.WaitEnded(now, id, frame.node(), condition, held, values, polls,
        elapsed(), text(), endedBy));
  }

  private Duration elapsed() {
    return Duration.between(start, clock.awake());
  }

  private boolean poll() {
    var nextNudge = start;
    while (true) {
      frame.stopping().checkpoint(frame);
      var leftBefore = timeout.minus(elapsed());
      if (!hasBegun) {
        inARow = look() ? inARow + 1 : 0;
      }
      hasBegun = false;
      if (inARow >= times) {
        return true;
      }
      if (inARow == 0) {
        frame.ledger().requireScopes(frame.position());
      }
      var elapsed = elapsed();
      var left = timeout.minus(elapsed);
      frame.reporter().report(
          now -> new RunEvent.WaitPolled(now, id, frame.node(), condition, values, elapsed, left, text()));
      if (!left.isPositive()) {
        // A check that began in time may be out of date, so one more follows, unless it has used up the time of a last one in vain.
        if (leftBefore.compareTo(wasAnswered() ? Duration.ZERO : Limits.LAST_LOOK) <= 0) {
          return false;
        }
        continue;
      }
      if (wait.repeating().isPresent() && inARow == 0 && !clock.awake().isBefore(nextNudge)) {
        var due = clock.awake().plus(nudgeEvery);
        // The block must not use answers that are older than the check's.
        observation.close();
        returned = frame.at(frame.position().settling()).run(wait.repeating().get().body());
        if (returned.isPresent()) {
          return false;
        }
        // An early check must not repeat the block before it has had an interval to take effect.
        nextNudge = ObjectUtils.max(due, clock.awake().plus(every));
      }
      var pause = ObjectUtils.min(pause(), timeout.minus(elapsed()));
      var untilNudge = Duration.between(clock.awake(), nextNudge);
      frame.sleep(inARow == 0 && checksEarly() && untilNudge.isPositive() ? ObjectUtils.min(pause, untilNudge) : pause);
    }
  }

  private boolean checksEarly() {
    return frame.program().sideBySide().checksEarly();
  }

  /**
   * The pauses double until they reach the interval, so a condition that soon holds is noticed soon. None is shorter than the check before it,
   * which spares a slow node. Checks that must pass in a row are a whole interval apart.
   */
  private Duration pause() {
    if (inARow > 0 || !checksEarly()) {
      return every;
    }
    var first = ObjectUtils.min(every.dividedBy(4), FIRST_PAUSE);
    return ObjectUtils.min(ObjectUtils.max(first, elapsed(), lastCheckTook), every);
  }

  /** A host that doesn't answer leaves the condition unknown; the wait asks again, up to its limit. */
  public boolean look() {
    polls++;
    watch.watched().forget();
    observation = frame.freshObservation();
    var began = clock.awake();
    try {
      boolean held = Evaluator.holds(wait.condition(), watch.frame().in(observation));
      if (held) {
        observation.close();
      }
      lastFailure = Optional.empty();
      values = watch.shown();
      if (held && times != 1) {
        values.put(RunEvent.WaitPolled.IN_A_ROW, (inARow + 1) + " of " + times);
      }
      return held;
    } catch (Failure failure) {
      if (!failure.isTransport()) {
        throw failure;
      }
      frame.in(observation).discardAnswers();
      lastFailure = Optional.of(failure);
      values = new LinkedHashMap<>(Map.of(RunEvent.WaitPolled.NOT_KNOWN, failure.getMessage()));
      return false;
    } finally {
      lastCheckTook = Duration.between(began, clock.awake());
    }
  }

  public Failure timedOut() {
    var on = frame.node().map(node -> " on `" + node + "`").orElse("");
    var diagnostic = Diagnostic.failed(Code.WAIT_TIMED_OUT,
        "A wait timed out" + on + (text().isEmpty() ? "" : ": " + text()), wait.condition().span(),
        "still false after " + Show.duration(timeout));
    diagnostic = Failures.located(watch.facts(diagnostic), frame);
    diagnostic = diagnostic.with(new Note("looked", polls + (polls == 1 ? " time" : " times")));
    if (lastFailure.isPresent()) {
      diagnostic = diagnostic.with(new Note("last", lastFailure.get().getMessage()));
    }
    return Failure.of(diagnostic);
  }

  public String condition() {
    return condition;
  }

  /** What its {@code as} clause says after the last check; empty if a wait of the user has none. */
  public String text() {
    var text = Caption.text(wait.text(), watch.frame());
    return text.isEmpty() && LibrarySource.contains(wait.span()) ? CheckNames.ofLibrary(frame) : text;
  }

  /** That of the last check, for the {@code else}. */
  public Observation observation() {
    return observation;
  }

  public long times() {
    return times;
  }

  public Duration every() {
    return every;
  }

  public Duration timeout() {
    return timeout;
  }

  /** The parts of the condition at the last look. */
  public Map<String, String> values() {
    return values;
  }

  /** Whether the hosts answered the last look. */
  public boolean wasAnswered() {
    return lastFailure.isEmpty();
  }

  /** The value of a {@code return} in what it repeats. */
  public Optional<Value> returned() {
    return returned;
  }
}
