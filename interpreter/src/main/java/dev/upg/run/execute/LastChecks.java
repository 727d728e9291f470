package dev.upg.run.execute;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.meaning.ChangeMeaning;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Statement;
import dev.upg.language.tree.WaitUntil;
import dev.upg.language.value.Value;
import dev.upg.run.effect.Failure;
import dev.upg.run.effect.RunServices;
import dev.upg.run.eval.Calls;
import dev.upg.run.eval.Frame;
import dev.upg.run.eval.Interlocks;
import dev.upg.run.journal.Moment;
import dev.upg.run.journal.Place;
import dev.upg.run.journal.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Keeps the check of an interlock next to the change that relies on it. Thread-safe.
 *
 * <p>A call of a function marked {@code @interlock FIRST, LATER} covers the rest of the calling block. Its check is out of date after a wait, a
 * prompt, a change, a resume, a suspension, or a few seconds. The probe FIRST then runs before the block's first change, and LATER before each later
 * one that drains a server or takes it down. In the statement after the call, an unknown command counts as one.
 * If the probe fails, the change is not sent. Restoring a setting is never held up.
 */
final class LastChecks {
  /** Enough to find a process. A probe that takes longer is a wait. */
  private static final Duration LIFETIME = Duration.ofSeconds(5);

  private final RunServices run;
  private final Questions questions;
  /** By block, its latest call. */
  private final Map<Place, Check> checks = new ConcurrentHashMap<>();

  LastChecks(RunServices run, Questions questions) {
    this.run = run;
    this.questions = questions;
  }

  /** Runs the body of a function. */
  Value call(CheckedFunction function, List<Value> arguments, Expression.Call call, Frame frame, Supplier<Value> body) {
    var probes = Interlocks.probesOf(function);
    if (probes.isEmpty() || !frame.position().recorded()) {
      return body.get();
    }
    var check = new Check(new HealthCheck.Gate(function, arguments, call, frame), probes);
    checks.put(check.place().parent(), check);
    boolean mayBeReplayed = run.ledger().history().isKnown(check.place());
    var start = run.clock().now();
    var result = body.get();
    if (!mayBeReplayed) {
      check.passed(start);
    }
    return result;
  }

  /**
   * Whether this is an interlock's own wait that no completed change has relied on. A resume repeats it, as it would a {@code require}. It passes
   * through an {@code enter} even on its way to a stopped server or to the {@code leave}, so there the check is repeated only before a change.
   */
  boolean startsOver(Statement statement, Frame frame) {
    return statement instanceof WaitUntil wait && Interlocks.isLastCheck(wait, frame.module())
        && !frame.place().isIn(Step.Part.ENTER) && !run.ledger().history().isActedOn(frame.place());
  }

  void beforeSleep(Frame frame) {
    around(frame.place()).forEach(check -> check.isCurrent = false);
  }

  /** Throws the {@link Failure} of a check that no longer passes. */
  void beforeChange(Frame frame, Supplier<ChangeMeaning> meaning) {
    var place = frame.place();
    var covering = around(place).stream()
        .filter(check -> !place.isUnder(check.place()) && check.place().isBefore(place)).toList();
    if (!covering.isEmpty() && !frame.shielded()) {
      covering.getLast().renew(place, meaning.get());
    }
    for (var check : covering) {
      check.isCurrent = false;
      check.isUsed = true;
    }
  }

  /** The calls in the blocks around a place, the outermost first. */
  private List<Check> around(Place place) {
    var found = new ArrayList<Check>();
    for (int depth = 0; !checks.isEmpty() && depth < place.depth(); depth++) {
      var check = checks.get(place.first(depth));
      if (check != null) {
        found.add(check);
      }
    }
    return found;
  }

  private final class Check {
    private final HealthCheck.Gate call;
    private final List<String> probes;
    private volatile boolean isCurrent;
    /** Whether this process has sent a change since the call. */
    private volatile boolean isUsed;
    private Instant began = Instant.EPOCH;
    private Instant ended = Instant.EPOCH;
    private int prompts;

    Check(HealthCheck.Gate call, List<String> probes) {
      this.call = call;
      this.probes = probes;
    }

    Place place() {
      return call.frame().place();
    }

    synchronized void passed(Instant start) {
      var nodes = call.singledOut().stream().sorted().toList();
      run.ledger().write(now -> new Moment.LastCheck(now, nodes));
      began = start;
      ended = run.clock().now();
      prompts = questions.prompts();
      isCurrent = true;
    }

    synchronized void renew(Place change, ChangeMeaning meaning) {
      boolean isFirst = isFirst(change);
      boolean takesOut = meaning.takesDown() || meaning.kind() == ChangeMeaning.Kind.DRAINS
          || (meaning.mayTakeDown() && isInNextStatement(change));
      if (!isFirst && (!takesOut || probes.size() < 2)) {
        return;
      }
      while (isOutdated()) {
        repeat(isFirst);
      }
    }

    /** A resume enters the block's scope again, whatever has completed inside it. */
    private boolean isFirst(Place change) {
      boolean entersScope = change.depth() > place().depth()
          && change.steps().get(place().depth()) instanceof Step.Scope;
      return !isUsed && (entersScope || !run.ledger().history().isActedOn(place()));
    }

    /** That statement is what the check is for. Of a {@code with} that enters a scope, only that counts. */
    private boolean isInNextStatement(Place change) {
      if (!(place().steps().getLast() instanceof Step.Statement own)) {
        return false;
      }
      var next = call.frame().position().at(place().parent()).statement(own.index() + 1);
      return next.contains(change)
          && !(next.then(Step.Part.BODY).contains(change) && run.ledger().state().hasEntered(next.place()));
    }

    private boolean isOutdated() {
      return !isCurrent || prompts != questions.prompts() || run.clock().wokeSince(began)
          || run.clock().since(ended).compareTo(LIFETIME) > 0;
    }

    private void repeat(boolean isFirst) {
      var probe = call.function().module().function(isFirst ? probes.getFirst() : probes.getLast()).orElseThrow();
      var frame = call.frame().unguarded();
      var start = run.clock().now();
      try (var observation = frame.freshObservation()) {
        Calls.call(probe, call.arguments(), call.call(), frame.in(observation));
      } catch (Failure failure) {
        // It is about the cluster, so it puts no earlier command in doubt.
        var judged = failure.judged(failure.bare());
        // Before the first change, it fails as the call would have. Later, a `rescue` may have work to finish.
        throw isFirst ? judged.ofLastCheck(place()) : judged;
      }
      passed(start);
    }
  }
}
