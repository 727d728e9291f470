package dev.upg.run.execute;

import dev.upg.language.tree.Statement;
import dev.upg.run.effect.Failure;
import dev.upg.run.effect.Limits;
import dev.upg.run.effect.RunServices;
import dev.upg.run.effect.Stopped;
import dev.upg.run.eval.Evaluator;
import dev.upg.run.eval.Frame;
import dev.upg.run.eval.NotKnown;
import dev.upg.run.eval.Watch;
import dev.upg.run.history.History;
import dev.upg.run.journal.Entry.Gate.Verdict;
import dev.upg.run.journal.Place;
import dev.upg.run.journal.Step;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * What the checks in an unfinished {@code with} have confirmed, such as a drain, may undo itself once a scope is left. A check that the block's
 * own later changes have made false has served its purpose and isn't repeated. Nor is one that a server is stopped, once a change has relied on it.
 */
final class LapsedChecks {
  private final Statement.With with;
  private final Frame body;
  private final RunServices run;
  private @Nullable Retrace retrace;

  LapsedChecks(Statement.With with, Frame frame) {
    this.with = with;
    this.body = frame.then(Step.Part.BODY);
    this.run = frame.context().run();
  }

  /** Records the checks that the rest of the block relies on. Restoring waits for their probes, but only briefly. */
  void beforeLeaving() {
    var end = run.clock().awake().plus(Limits.LAST_LOOK);
    run.ledger().now().ifPresent(history -> history.confirmations(body.place()).forEach(gate -> {
      var place = gate.place();
      var finished = place.items().stream().filter(item -> item.isUnder(body.place()) && history.isDone(item))
          .findFirst();
      boolean canLapse = !history.provesStopped(gate);
      boolean isReliedOn = finished.isEmpty()
          ? !history.isActedOn(place) || (canLapse && holds(history, place, end))
          : canLapse && retrace(history).isFollowed(finished.get().parent())
              && retrace(history).check(place)
                  .filter(check -> check.frame().environment().dependsOnItem(check.condition())).isPresent()
              && holds(history, place, end);
      if (isReliedOn) {
        run.ledger().write(now -> gate.revised(now, finished.isEmpty() ? Verdict.LAPSED : Verdict.UNSURE));
      }
    }));
  }

  /** Reopens the finished items whose checks are false now on their own account. */
  void afterEntering() {
    var history = run.ledger().history();
    for (var gate : history.unsure(body.place())) {
      retrace(history).check(gate.place()).filter(this::hasLapsed).ifPresent(check -> run.ledger()
          .settle(now -> gate.revised(now, Verdict.LAPSED)));
    }
  }

  private boolean hasLapsed(Retrace.Check check) {
    var watch = Watch.of(check.condition(), check.frame().unrecorded());
    try {
      return !Evaluator.holds(check.condition(), watch.frame())
          && check.frame().node().filter(watch::isAboutOthers).isEmpty();
    } catch (Failure | NotKnown unknown) {
      return false;
    }
  }

  private boolean holds(History history, Place place, Instant end) {
    try {
      return run.clock().awake().isBefore(end) && retrace(history).check(place)
          .filter(check -> run.stopping()
              .undisturbed(() -> Evaluator.holds(check.condition(), check.frame().unrecorded().until(end))))
          .isPresent();
    } catch (Failure | Stopped | NotKnown unknown) {
      return false;
    }
  }

  private Retrace retrace(History history) {
    if (retrace == null) {
      retrace = new Retrace(with.body().statements(), body, history);
    }
    return retrace;
  }
}
