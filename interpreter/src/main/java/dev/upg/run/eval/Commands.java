package dev.upg.run.eval;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.OnResume;
import dev.upg.language.tree.TemplatePart;
import dev.upg.language.value.Value;
import dev.upg.run.effect.CommandEffect;
import dev.upg.run.effect.Failure;
import dev.upg.run.effect.Limits;
import dev.upg.run.effect.RemoteRequest;
import dev.upg.run.effect.RetryPolicy;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Evaluates and quotes {@code remote} and {@code probe} commands; {@link Effects} takes them from there. */
final class Commands {
  private Commands() {}

  static Value run(Expression.RemoteCommand command, Frame frame) {
    var effects = frame.context().effects();
    if (!command.changes()) {
      return effects.look(effect(command, frame), frame, command.span());
    }
    // A change is only as certain as the values in its command, so both are traced together.
    return frame.context().interpreter().traced(() -> effects.change(effect(command, frame), frame,
        command.span(), command.onResume().orElse(OnResume.ASK))).value();
  }

  private static CommandEffect effect(Expression.RemoteCommand command, Frame frame) {
    var request = request(command, frame);
    var policy = command.retry().map(retry -> retry(retry, frame)).orElse(RetryPolicy.NONE);
    return command.isSecret()
        ? CommandEffect.withSecretOutput(request, policy)
        : new CommandEffect(request, "", () -> !OutputUse.isUnread(command, frame.module().unit()), policy);
  }

  private static RetryPolicy retry(Expression.Retry retry, Frame frame) {
    long count = ((Value.Int) Evaluator.evaluate(retry.count(), frame)).value();
    if (count < 0) {
      throw Failure.of(Code.BAD_VALUE, "Invalid number of retries", retry.count().span(),
          "expected 0 or more, found " + count);
    }
    return new RetryPolicy(count, retry.every()
        .map(every -> Evaluator.positiveDuration(every, frame, "The pause before a retry"))
        .orElse(RetryPolicy.DEFAULT_PAUSE));
  }

  private static RemoteRequest request(Expression.RemoteCommand command, Frame frame) {
    var node = (Value.NodeRef) Evaluator.evaluate(command.node(), frame);
    if (command.changes()) {
      LoopItems.requireInLimit(node, command.node(), frame);
    }
    return new RemoteRequest(node, text(command.command(), frame),
        command.user().map(user -> Evaluator.evaluate(user, frame) instanceof Value.Str(var name) ? name : null),
        command.directory().map(directory -> Evaluator.text(directory, frame)),
        environment(command, frame),
        command.stdin().map(stdin -> Evaluator.revealed(Evaluator.evaluate(stdin, frame))), Optional.empty(),
        command.timeout().map(timeout -> Evaluator.positiveDuration(timeout, frame, "A command's timeout"))
            .orElse(Limits.COMMAND),
        command.accept().map(accept -> codes(Evaluator.evaluate(accept, frame), accept.span())).orElse(Set.of(0)),
        Optional.empty());
  }

  private static String text(Expression.Template template, Frame frame) {
    var pieces = new ArrayList<>(List.of(""));
    var values = new ArrayList<Interpolation.Inserted>();
    for (var part : template.parts()) {
      switch (part) {
        case TemplatePart.Text(var span, var piece) -> pieces.add(pieces.removeLast() + piece);
        case TemplatePart.Hole(var span, var hole, var raw) when raw ->
          pieces.add(pieces.removeLast() + Evaluator.evaluate(hole, frame).show());
        case TemplatePart.Hole(var span, var hole, var raw) -> {
          var value = Evaluator.evaluate(hole, frame);
          var items = value instanceof Value.Items(var all) ? all : List.of(value);
          values.add(new Interpolation.Inserted(items.stream().map(Value::show).toList(), span));
          pieces.add("");
        }
      }
    }
    return Interpolation.of(pieces, values);
  }

  /** The secrets in them are already masked: what is put together around one may be seen. */
  private static Map<String, String> environment(Expression.RemoteCommand command, Frame frame) {
    var variables = new LinkedHashMap<String, String>();
    for (var expression : Stream.concat(command.inherited().stream(), command.environment().stream()).toList()) {
      ((Value.Entries) Evaluator.evaluate(expression, frame)).values()
          .forEach((name, value) -> variables.put(name.show(), Evaluator.revealed(value)));
    }
    return variables;
  }

  private static Set<Integer> codes(Value accept, Span at) {
    var codes = new TreeSet<Integer>();
    var values = accept instanceof Value.Items(var items) ? items : List.of(accept);
    for (var value : values) {
      long code = ((Value.Int) value).value();
      if (code < 0 || code > 255) {
        throw Failure.of(Code.BAD_VALUE, "Invalid exit code", at,
            "expected a number from 0 to 255, found " + code);
      }
      codes.add((int) code);
    }
    return codes;
  }
}
