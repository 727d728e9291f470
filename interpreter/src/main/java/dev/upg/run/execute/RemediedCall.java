package dev.upg.run.execute;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.check.Mark;
import dev.upg.language.tree.Expression;
import dev.upg.language.value.Value;
import dev.upg.run.effect.Failure;
import dev.upg.run.eval.Calls;
import dev.upg.run.eval.Frame;
import dev.upg.run.event.ClusterStatus.Option;
import dev.upg.transport.host.ShellQuote;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** A call of a function that may be marked {@code @remedies PROBE}. If it fails, that probe says which options lead past the failure. */
record RemediedCall(CheckedFunction function, List<Value> arguments, Expression.Call call, Frame frame) {
  Value run(Supplier<Value> body) {
    var probe = function.marks().get(Mark.Kind.REMEDIES).flatMap(mark -> function.module().function(mark.rest()));
    if (probe.isEmpty()) {
      return body.get();
    }
    try {
      return body.get();
    } catch (Failure failure) {
      throw isOwn(failure) ? failure.withRemedies(remedies(probe.get())) : failure;
    }
  }

  /** A lost node, a guard and an open question have their own advice, and an inner call knows more about its failure. */
  private static boolean isOwn(Failure failure) {
    return !failure.isDecided() && !failure.isGuard() && failure.unreachableNode().isEmpty()
        && failure.goneNode().isEmpty() && failure.remedies().isEmpty();
  }

  private List<Option> remedies(CheckedFunction probe) {
    try {
      var remedies = ((Value.Items) Calls.call(probe, arguments, call, frame.unrecorded())).values();
      return IntStream.range(0, remedies.size()).mapToObj(at -> option(remedies.get(at), at == 0)).toList();
    } catch (Failure unavailable) {
      return List.of();
    }
  }

  private static Option option(Value remedy, boolean isFirst) {
    var text = ShellQuote.words(words(field(remedy, "options")));
    return new Option(text, field(remedy, "remark").show(), isFirst, Optional.empty(),
        words(field(remedy, "also_for")));
  }

  private static Value field(Value remedy, String name) {
    return Objects.requireNonNull(((Value.Fields) remedy).values().get(name));
  }

  private static List<String> words(Value list) {
    return ((Value.Items) list).values().stream().map(Value::show).toList();
  }
}
