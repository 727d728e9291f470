package dev.upg.run.execute;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.check.Mark;
import dev.upg.language.tree.Expression;
import dev.upg.language.value.Value;
import dev.upg.run.eval.Calls;
import dev.upg.run.eval.Frame;
import dev.upg.run.journal.Reason;
import java.util.List;
import java.util.function.Supplier;

/**
 * A call of a function that may be marked {@code @resumable PROBE}. What an unfinished call has done counts only while that probe is true.
 * Otherwise a resume or a retry starts the call over, so that it decides from what is on the node now.
 */
record ResumableCall(CheckedFunction function, List<Value> arguments, Expression.Call call, Frame frame) {
  Value run(Decisions decisions, Supplier<Value> body) {
    var probe = function.marks().get(Mark.Kind.RESUMABLE).flatMap(mark -> function.module().function(mark.rest()));
    var position = frame.position();
    var ledger = frame.ledger();
    if (probe.isEmpty() || !position.recorded() || ledger.isDone(position)) {
      return body.get();
    }
    // A later change that has completed would not be repeated with it: a server would be stopped again, and not started.
    var history = ledger.history();
    if (history.isKnown(position.place()) && !history.isActedOn(position.place()) && !holds(probe.get())) {
      ledger.repeat(position.place(), Reason.IN_DOUBT);
      decisions.again(List.of(position));
    }
    var result = body.get();
    ledger.done(position);
    return result;
  }

  private boolean holds(CheckedFunction probe) {
    try (var observation = frame.freshObservation()) {
      return Calls.call(probe, arguments, call, frame.unrecorded().in(observation)).equals(Value.bool(true));
    }
  }
}
