package dev.upg.run.eval;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Statement;
import dev.upg.language.tree.TemplatePart;
import dev.upg.language.value.Show;
import dev.upg.language.value.Value;
import dev.upg.run.effect.CommandEffect;
import dev.upg.run.effect.Failure;
import dev.upg.run.effect.IncompleteOutput;
import dev.upg.run.effect.Limits;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/** Evaluates expressions. */
public final class Evaluator {
  private static final int LARGEST = 50_000_000;

  private Evaluator() {}

  public static Value evaluate(Expression expression, Frame frame) {
    var value = switch (expression) {
      // The cases are tried in order, so the most frequent come first.
      case Expression.NameUse(var span, var name) -> {
        frame.context().interpreter().used(name, frame.environment());
        var named = frame.environment().get(name);
        yield named instanceof Closure closure ? new Closure(closure.lambda(), closure.frame().usedIn(frame)) : named;
      }
      case Expression.Member member -> member(member, frame);
      case Expression.Call call -> call(call, frame);
      case Expression.BoolLiteral(var span, var bool) -> Value.bool(bool);
      case Expression.IntLiteral(var span, var number) -> new Value.Int(number);
      case Expression.FloatLiteral(var span, var number) -> new Value.Float(number);
      case Expression.DurationLiteral(var span, var duration) -> new Value.Time(duration);
      case Expression.SizeLiteral(var span, var bytes) -> new Value.Size(bytes);
      case Expression.PercentLiteral(var span, var share) -> new Value.Percent(share);
      case Expression.NoneLiteral ignored -> Value.NONE;
      case Expression.Template template -> limited(template(template, frame), template);
      case Expression.Index index -> index(index, frame);
      case Expression.Unary unary -> unary(unary, frame);
      case Expression.Binary binary -> limited(binary(binary, frame), binary);
      case Expression.Conditional conditional -> truth(conditional.condition(), frame)
          ? evaluate(conditional.then(), frame)
          : evaluate(conditional.otherwise(), frame);
      case Expression.ListLiteral list ->
        new Value.Items(list.items().stream().map(item -> evaluate(item, frame)).toList());
      case Expression.MapLiteral map -> map(map, frame);
      case Expression.Lambda lambda -> new Closure(lambda, frame);
      case Expression.RemoteCommand command -> Commands.run(command, frame);
    };
    if (frame.watched().isPresent()) {
      frame.watched().get().saw(expression, value);
    }
    return value;
  }

  private static Value call(Expression.Call call, Frame frame) {
    var recalled = frame.watched().isPresent() ? frame.watched().get().recalled(call) : Optional.<Value>empty();
    return recalled.isPresent() ? recalled.get() : Calls.call(call, frame);
  }

  /** What a function gives back. */
  public static Value result(Statement.Return back, Frame frame) {
    frame.watched().ifPresent(watched -> back.value().ifPresent(watched::returns));
    return back.value().map(result -> evaluate(result, frame)).orElse(Value.NOTHING);
  }

  private static boolean truth(Expression expression, Frame frame) {
    return ((Value.Bool) evaluate(expression, frame)).value();
  }

  /** Evaluates a condition as one observation. */
  public static boolean holds(Expression condition, Frame frame) {
    return frame.observing(observed -> truth(condition, observed));
  }

  public static String text(Expression expression, Frame frame) {
    return ((Value.Str) evaluate(expression, frame)).value();
  }

  /** How long something may take. */
  public static Duration duration(Expression expression, Frame frame) {
    return Limits.atMostForEver(((Value.Time) evaluate(expression, frame)).value());
  }

  /** @param subject what it is, for the error */
  static Duration positiveDuration(Expression expression, Frame frame, String subject) {
    var duration = duration(expression, frame);
    if (!duration.isPositive()) {
      throw Failure.of(Code.BAD_VALUE, subject + " must be greater than zero", expression.span(),
          "this is " + Show.duration(duration));
    }
    return duration;
  }

  /** The text of a value, also of a secret. */
  static String revealed(Value value) {
    return value instanceof Value.Secret(var secret) ? secret : value.show();
  }

  /** A value that doubles on each line would exhaust the memory. */
  private static Value limited(Value value, Expression expression) {
    if (value instanceof Value.Str(var text) && text.length() > LARGEST
        || value instanceof Value.Items(var items) && items.size() > LARGEST) {
      throw Failure.of(Code.BAD_VALUE, "This value is too large", expression.span(),
          "more than 50 million characters or items");
    }
    return value;
  }

  /** A text with a secret in it is a secret. */
  private static Value template(Expression.Template template, Frame frame) {
    var text = new StringBuilder();
    boolean secret = false;
    for (var part : template.parts()) {
      switch (part) {
        case TemplatePart.Text(var span, var piece) -> text.append(piece);
        case TemplatePart.Hole(var span, var hole, var raw) -> {
          var value = evaluate(hole, frame);
          secret |= value instanceof Value.Secret;
          text.append(revealed(value));
        }
      }
    }
    return secret ? new Value.Secret(text.toString()) : Value.text(text.toString());
  }

  private static Value member(Expression.Member member, Frame frame) {
    var name = member.name().text();
    return switch (evaluate(member.target(), frame)) {
      case Value.None none when member.optional() -> none;
      // Only where a check was skipped, as when an earlier process is retraced.
      case Value.None none -> throw new NotKnown("");
      case Value.NodeRef node -> switch (name) {
        case "name" -> Value.text(node.name());
        case "host" -> Value.text(node.host());
        default -> frame.program().homes().variable(node, name, frame, member.name().span());
      };
      case Value.Fields(var type, var fields) -> {
        if (fields.get(CommandEffect.KNOWN_AFTER) instanceof Value.Str(var change) && name.equals("lines")) {
          throw new NotKnown(change);
        }
        IncompleteOutput.require(fields, name, member.name().span());
        if (!fields.containsKey(name)) {
          throw IncompleteOutput.masked(member.name().span());
        }
        yield fields.get(name);
      }
      case Value other -> throw new IllegalStateException("no field " + name + " in " + other);
    };
  }

  private static Value index(Expression.Index index, Frame frame) {
    var target = evaluate(index.target(), frame);
    var key = evaluate(index.index(), frame);
    return switch (target) {
      case Value.Items(var values) -> {
        long at = ((Value.Int) key).value();
        if (at < 0 || at >= values.size()) {
          throw Failure.of(Code.BAD_VALUE, "Index " + at + " is out of range for a list of size " + values.size(),
              index.span(),
              "indexes start at 0");
        }
        yield values.get((int) at);
      }
      case Value.Entries(var values) -> values.getOrDefault(key, Value.NONE);
      case Value other -> throw new IllegalStateException("no places in " + other);
    };
  }

  private static Value unary(Expression.Unary unary, Frame frame) {
    return switch (unary.operator()) {
      case NOT -> Value.bool(!truth(unary.operand(), frame));
      case NEGATE -> switch (evaluate(unary.operand(), frame)) {
        case Value.Int(var number) -> Arithmetic.checked(unary, () -> new Value.Int(Math.negateExact(number)));
        case Value.Float(var number) -> new Value.Float(-number);
        case Value other -> throw new IllegalStateException("- of " + other);
      };
    };
  }

  private static Value binary(Expression.Binary binary, Frame frame) {
    return switch (binary.operator()) {
      case AND -> Value.bool(truth(binary.left(), frame) && truth(binary.right(), frame));
      case OR -> Value.bool(truth(binary.left(), frame) || truth(binary.right(), frame));
      case OR_ELSE -> {
        var left = evaluate(binary.left(), frame);
        yield left instanceof Value.None ? evaluate(binary.right(), frame) : left;
      }
      case ADD -> PreflightSums.isOne(binary, frame)
          ? PreflightSums.evaluate(binary, frame)
          : Arithmetic.apply(binary, evaluate(binary.left(), frame), evaluate(binary.right(), frame));
      case SUBTRACT, MULTIPLY, DIVIDE, EQUAL, NOT_EQUAL, LESS, LESS_OR_EQUAL, GREATER, GREATER_OR_EQUAL, IN,
          NOT_IN, MATCHES ->
        Arithmetic.apply(binary, evaluate(binary.left(), frame), evaluate(binary.right(), frame));
    };
  }

  private static Value map(Expression.MapLiteral map, Frame frame) {
    var entries = new LinkedHashMap<Value, Value>();
    map.entries().forEach(entry -> entries.put(evaluate(entry.key(), frame), evaluate(entry.value(), frame)));
    return new Value.Entries(entries);
  }

  /** @param frame where the lambda was written */
  private record Closure(Expression.Lambda lambda, Frame frame) implements Value.Function {
    @Override
    public Value apply(List<Value> arguments) {
      // One that is given to a scope is also called while that is left.
      var own = frame.inner().shieldedIfRestoring();
      frame.stopping().checkpoint(own);
      for (int i = 0; i < lambda.parameters().size(); i++) {
        own.environment().set(lambda.parameters().get(i).text(), arguments.get(i));
      }
      return evaluate(lambda.body(), own);
    }
  }
}
