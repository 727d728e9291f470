package dev.upg.run.eval;

import dev.upg.language.diagnostic.Note;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Statement;
import dev.upg.language.value.Value;
import dev.upg.run.effect.Failure;
import dev.upg.run.effect.Stopped;
import dev.upg.run.journal.Answer;
import dev.upg.run.journal.Place;
import dev.upg.run.journal.Reason;
import dev.upg.run.journal.Step;
import dev.upg.run.state.Request;
import java.util.List;
import java.util.Optional;

/** {@code try}, {@code rescue} and {@code always}, in a run and in a plan. */
public final class Tries {
  private Tries() {}

  public static Optional<Value> run(Statement.Try attempt, Frame frame) {
    Optional<Value> returned = Optional.empty();
    Optional<RuntimeException> failed = Optional.empty();
    var rollbacks = frame.ledger().rollbacks();
    if (attempt.rescue().isPresent()) {
      rollbacks.attempt(frame.position());
    }
    try {
      returned = attemptOrRescue(attempt, frame);
    } catch (RuntimeException e) {
      failed = Optional.of(e);
    }
    if (attempt.always().isPresent()) {
      if (!frame.looks() && failed.orElse(null) instanceof Failure failure) {
        failure.reportBeforeRestoring(frame.reporter(), frame.node());
      }
      try {
        var last = frame.stopping()
            .undisturbed(() -> frame.then(Step.Part.ALWAYS).shield().run(attempt.always().get()));
        returned = last.isPresent() ? last : returned;
      } catch (Failure | Stopped second) {
        failed = Optional.of(failed.map(first -> beside(first, second)).orElse(second));
      }
    }
    rollbacks.attempted(frame.position(), failed.filter(Failure.class::isInstance).isPresent());
    if (failed.isPresent()) {
      frame.ledger().notRescued(frame.position(), failed.get() instanceof Stopped);
      throw failed.get();
    }
    if (attempt.always().isPresent() && !frame.ledger().isComplete(frame.position())) {
      // A loop in it went on without a node: whoever tries that again needs what was set before, and the `always` after it.
      frame.ledger().notRescued(frame.position(), true);
    }
    return returned;
  }

  private static Optional<Value> attemptOrRescue(Statement.Try attempt, Frame frame) {
    var ledger = frame.ledger();
    var rescued = attempt.rescue().flatMap(rescue -> rescued(frame));
    if (rescued.isPresent()) {
      return rescue(attempt.rescue().get(), rescued.get(), frame);
    }
    if (!frame.looks() && frame.position().recorded()) {
      // A `rescue` isn't recorded as such while a scope of the body stays. What it did belongs to that attempt.
      ledger.repeat(frame.place().then(Step.Part.RESCUE), Reason.TRY_REPEATED);
    }
    try {
      return (attempt.rescue().isPresent() ? frame.unattended() : frame).run(attempt.body());
    } catch (Failure failure) {
      if (attempt.rescue().isEmpty() || failure.isRefusal() || isStillBroken(failure, frame)
          || failure.isOfLastCheckOutside(frame.place())) {
        throw failure;
      }
      if (!frame.looks() && isRollback(attempt.rescue().get(), frame)) {
        failure.reportBeforeRestoring(frame.reporter(), frame.node());
      }
      var text = frame.reporter().hideSecrets(failure.text());
      if (!frame.looks()) {
        ledger.rescued(frame.position(), text);
      } else if (frame.position().recorded()) {
        ledger.results().probed(errorKey(frame), errorRequest(frame), frame.position().purpose(),
            new Answer.OfValue(Value.text(text)));
      }
      return rescue(attempt.rescue().get(), text, frame);
    }
  }

  /** Whether it makes a change, and ends with a failure. */
  private static boolean isRollback(Statement.Rescue rescue, Frame frame) {
    var statements = rescue.body().statements();
    return !statements.isEmpty() && statements.getLast() instanceof Statement.Fail
        && ClosingChecks.changes(rescue.body(), frame)
        && !Children.any(rescue.body(), Statement.Return.class::isInstance);
  }

  /** The recorded error of a {@code try}. In a probe function it is an answer, and is kept as long as the others. */
  public static Optional<String> rescued(Frame frame) {
    var position = frame.position();
    var results = frame.ledger().results();
    var kept = frame.ledger().rescued(position).filter(text -> !frame.looks() || !position.purpose().isCheck());
    return frame.looks() && position.recorded()
        ? results.probe(errorKey(frame), errorRequest(frame), position.purpose()).flatMap(results::value)
            .map(Value::show).or(() -> kept)
        : kept;
  }

  private static Place errorKey(Frame frame) {
    return frame.place().then(Step.Part.RESCUE).then(new Step.Effect(0));
  }

  private static Request errorRequest(Frame frame) {
    return frame.ledger().results().request("", "rescue", List.of());
  }

  private static Optional<Value> rescue(Statement.Rescue rescue, String text, Frame frame) {
    var inner = frame.then(Step.Part.RESCUE).with(frame.environment().handler());
    inner.environment().set(rescue.error().text(), Value.text(text));
    return inner.run(rescue.body());
  }

  /** A guard around the {@code try}: what rescues may not go on, either. */
  private static boolean isStillBroken(Failure failure, Frame frame) {
    return frame.guards().stream().anyMatch(failure::isOf);
  }

  /** What went wrong in {@code always} is told beside what went wrong first, never in its place. */
  private static RuntimeException beside(RuntimeException first, RuntimeException second) {
    if (!(second instanceof Failure other)) {
      return first;
    }
    return first instanceof Failure failure
        ? failure.beside(other, new Note("also", other.getMessage()))
        : first instanceof Stopped ? second : first;
  }
}
