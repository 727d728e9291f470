package dev.upg.run.execute;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.library.LibrarySource;
import dev.upg.language.meaning.ChangeMeaning;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Statement;
import dev.upg.language.tree.WaitUntil;
import dev.upg.language.value.Value;
import dev.upg.run.effect.Failure;
import dev.upg.run.effect.Limits;
import dev.upg.run.effect.RunServices;
import dev.upg.run.eval.Calls;
import dev.upg.run.eval.Frame;
import dev.upg.run.eval.Interlocks;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Moment;
import dev.upg.run.journal.Place;
import dev.upg.run.journal.Reason;
import dev.upg.run.journal.Step;
import dev.upg.run.state.Rerun;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Keeps the check of an interlock next to the change that relies on it. Thread-safe.
 *
 * <p>A call of a function marked {@code @interlock FIRST, LATER} covers the rest of the calling block. Its check is out of date after a wait, a
 * prompt, a change, a resume, a suspension, or a few seconds. The probe FIRST then runs before the block's first change, and LATER before each later
 * one that drains a server or takes it down. In the statement after the call, an unknown command counts as one.
 * If the probe fails, the change is not sent. Restoring a setting is never held up.
 *
 * <p>All calls that cover a change are kept current. A call replaces only an earlier one of the same function with equal arguments.
 */
final class LastChecks {
  private final RunServices run;
  private final Questions questions;
  /** By block, its calls in their order. */
  private final Map<Place, List<Check>> checks = new ConcurrentHashMap<>();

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
    var place = frame.place();
    var check = new Check(new HealthCheck.Gate(function, arguments, call, frame), probes,
        run.ledger().history().isKnown(place));
    checks.merge(place.parent(), List.of(check), (earlier, added) -> Stream
        .concat(earlier.stream().filter(other -> other.place().isBefore(place)), added.stream()).toList());
    var start = run.clock().now();
    var result = body.get();
    if (!check.mayBeReplayed) {
      check.passed(start, around(place));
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
      renew(covering, frame, meaning.get());
    }
    for (var check : covering) {
      check.isCurrent = false;
      check.isUsed = true;
    }
  }

  private static void renew(List<Check> covering, Frame change, ChangeMeaning meaning) {
    var due = covering.stream().filter(check -> covering.stream().noneMatch(later -> later.replaces(check)))
        .filter(check -> check.appliesTo(change.place(), meaning)).toList();
    // One check may wait, which outdates the others.
    while (due.stream().anyMatch(Check::isOutdated)) {
      for (var check : due) {
        if (check.isOutdated()) {
          check.repeat(change, covering);
        }
      }
    }
  }

  /** The calls in the blocks around a place, the outermost first. */
  private List<Check> around(Place place) {
    var found = new ArrayList<Check>();
    for (int depth = 0; !checks.isEmpty() && depth < place.depth(); depth++) {
      found.addAll(checks.getOrDefault(place.first(depth), List.of()));
    }
    return found;
  }

  private final class Check {
    private final HealthCheck.Gate call;
    private final List<String> probes;
    private final boolean mayBeReplayed;
    private volatile boolean isCurrent;
    /** Whether this process has sent a change since the call. */
    private volatile boolean isUsed;
    private Instant began = Instant.EPOCH;
    private Instant ended = Instant.EPOCH;
    private int prompts;

    Check(HealthCheck.Gate call, List<String> probes, boolean mayBeReplayed) {
      this.call = call;
      this.mayBeReplayed = mayBeReplayed;
      this.probes = probes;
    }

    Place place() {
      return call.frame().place();
    }

    boolean replaces(Check other) {
      return other.place().isBefore(place()) && call.function().equals(other.call.function())
          && call.arguments().equals(other.call.arguments());
    }

    /** Its own time doesn't age the other checks. Otherwise two slow ones would repeat each other without end. */
    void passed(Instant start, List<Check> others) {
      others.forEach(other -> other.extend(run.clock().since(start)));
      // An interlock for the first change alone, such as a hook, doesn't clear a server for its stop.
      if (probes.size() > 1) {
        var nodes = call.singledOut().stream().sorted().toList();
        run.ledger().write(now -> new Moment.LastCheck(now, nodes));
      }
      synchronized (this) {
        began = start;
        ended = run.clock().now();
        prompts = questions.prompts();
        isCurrent = true;
      }
    }

    private synchronized void extend(Duration length) {
      ended = ended.plus(length);
    }

    boolean appliesTo(Place change, ChangeMeaning meaning) {
      boolean takesOut = meaning.takesDown() || meaning.kind() == ChangeMeaning.Kind.DRAINS
          || (meaning.mayTakeDown() && isInNextStatement(change));
      return isFirst(change) || (takesOut && probes.size() > 1);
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

    synchronized boolean isOutdated() {
      return !isCurrent || prompts != questions.prompts() || run.clock().wokeSince(began)
          || run.clock().since(ended).compareTo(Limits.LAST_CHECK) > 0;
    }

    void repeat(Frame change, List<Check> others) {
      boolean isFirst = isFirst(change.place());
      var probe = call.function().module().function(isFirst ? probes.getFirst() : probes.getLast()).orElseThrow();
      // At the change's place, a wait in the probe outdates every check around the change.
      var frame = call.frame().unguarded().calling(call.function()).at(change.position().unrecorded());
      var start = run.clock().now();
      try (var observation = frame.freshObservation()) {
        Calls.call(probe, call.arguments(), call.call(), frame.in(observation));
      } catch (Failure failure) {
        if (isFirst && wasPassedOver()) {
          run.ledger().settle(now -> new Entry.Dropped(now, place(), Reason.LAST_CHECK));
          throw new Rerun(List.of(place()));
        }
        // It is about the cluster, so it puts no earlier command in doubt.
        var judged = failure.judged(failure.bare());
        // Before the first change, it fails as the call would have. Later, a `rescue` may have work to finish.
        throw isFirst ? judged.ofLastCheck(place()) : judged;
      }
      passed(start, others);
    }

    /** Whether a resume has skipped this call of the library on its way to a scope. Unlike its probe, the call can move leadership. */
    private boolean wasPassedOver() {
      return mayBeReplayed && LibrarySource.contains(call.function().declaration().span())
          && run.ledger().history().isActedOn(place()) && !place().isOfScope();
    }
  }
}
