package dev.upg.run.worstcase;

import dev.upg.language.check.CheckedModule;
import dev.upg.language.check.Resolution;
import dev.upg.language.meaning.Term;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Expression.BinaryOperator;
import dev.upg.language.tree.TemplatePart;
import dev.upg.language.value.Value;
import dev.upg.run.effect.Failure;
import dev.upg.run.effect.Limits;
import dev.upg.run.effect.RetryPolicy;
import dev.upg.run.eval.Arithmetic;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** What expressions give, and how long that takes. */
record Expressions(Analysis analysis) {
  Evaluated evaluate(Expression expression, Place place) {
    return switch (expression) {
      case Expression.BoolLiteral(var span, var bool) -> constant(Value.bool(bool));
      case Expression.IntLiteral(var span, var number) -> constant(new Value.Int(number));
      case Expression.FloatLiteral(var span, var number) -> constant(new Value.Float(number));
      case Expression.DurationLiteral(var span, var duration) -> constant(new Value.Time(duration));
      case Expression.SizeLiteral(var span, var bytes) -> constant(new Value.Size(bytes));
      case Expression.PercentLiteral(var span, var share) -> constant(new Value.Percent(share));
      case Expression.NoneLiteral ignored -> constant(Value.NONE);
      case Expression.Template template -> new Evaluated(
          template.constant().map(Value::text).map(AbstractValue::of).orElseGet(() -> Texts.unknown(template.span())),
          template(template, place));
      case Expression.NameUse(var span, var name) -> Evaluated.at(place.names().get(name));
      case Expression.Member(var span, var target, var name, var optional) -> {
        var from = evaluate(target, place);
        var value = member(from.value(), name.text());
        yield new Evaluated(optional && includesNone(from.value()) ? orNone(value) : value, from.time());
      }
      case Expression.Call call -> call(call, place);
      case Expression.Index index -> index(index, place);
      case Expression.Unary unary -> unary(unary, place);
      case Expression.Binary binary -> binary(binary, place);
      case Expression.Conditional conditional -> conditional(conditional, place);
      case Expression.ListLiteral list -> list(list, place);
      case Expression.MapLiteral map -> new Evaluated(Texts.unknown(map.span()),
          time(map.entries().stream().flatMap(entry -> Stream.of(entry.key(), entry.value())), place));
      case Expression.Lambda lambda ->
        Evaluated.at(new AbstractValue.Function(lambda, place.module(), new HashMap<>(place.names())));
      case Expression.RemoteCommand command -> new Evaluated(Texts.unknown(command.span()), command(command, place));
    };
  }

  TimeBound time(Expression expression, Place place) {
    if (analysis.findsOnlyQuestions && !Children.any(expression, part -> Term.of(part, place.module()).isChange())) {
      return TimeBound.ZERO;
    }
    return evaluate(expression, place).time();
  }

  TimeBound time(Optional<Expression> expression, Place place) {
    return expression.map(given -> time(given, place)).orElse(TimeBound.ZERO);
  }

  private TimeBound time(Stream<Expression> expressions, Place place) {
    return Evaluated.total(expressions.map(expression -> evaluate(expression, place)).toList());
  }

  /** A default value, which sees no names. */
  Evaluated defaultValue(Expression expression, CheckedModule module) {
    return evaluate(expression, Place.of(module, Map.of(), Place.Around.NOTHING));
  }

  /** The longest time that a duration stands for. Computing it takes its own time. */
  TimeBound duration(Expression expression, Place place) {
    var duration = evaluate(expression, place);
    return duration.time().plus(duration.value().asTime());
  }

  private static Evaluated constant(Value value) {
    return Evaluated.at(AbstractValue.of(value));
  }

  private TimeBound template(Expression.Template template, Place place) {
    return time(template.parts().stream().filter(TemplatePart.Hole.class::isInstance)
        .map(hole -> ((TemplatePart.Hole) hole).expression()), place);
  }

  private static AbstractValue member(AbstractValue target, String name) {
    return switch (target) {
      case AbstractValue.Known(var possible) -> {
        var present = present(possible);
        var fields = present.stream().flatMap(value -> member(value, name).stream()).toList();
        yield fields.size() == present.size()
            ? AbstractValue.oneOf(fields)
            : new AbstractValue.Unknown("the default of `" + name + "`");
      }
      case AbstractValue.Fields(var values) -> values.get(name);
      case AbstractValue.Named(var text) -> new AbstractValue.Named(text + "." + name);
      case AbstractValue.Unknown unknown -> unknown;
      default -> throw new IllegalStateException("no field " + name + " in " + target.getClass());
    };
  }

  private static Optional<Value> member(Value target, String name) {
    return switch (target) {
      case Value.NodeRef node -> switch (name) {
        case "name" -> Optional.of(Value.text(node.name()));
        case "host" -> Optional.of(Value.text(node.host()));
        default -> Optional.ofNullable(node.variables().get(name));
      };
      case Value.Fields(var type, var fields) -> Optional.ofNullable(fields.get(name));
      case Value other -> throw new IllegalStateException("no field " + name + " in " + other);
    };
  }

  /** The checker has seen that what isn't there isn't used: the program looked before. */
  private static List<Value> present(Map<Object, Value> possible) {
    return possible.values().stream().filter(value -> !(value instanceof Value.None)).toList();
  }

  private static boolean includesNone(AbstractValue value) {
    return value instanceof AbstractValue.Known(var possible) && possible.containsValue(Value.NONE);
  }

  private static AbstractValue orNone(AbstractValue value) {
    return AbstractValue.either(value, AbstractValue.of(Value.NONE));
  }

  private Evaluated call(Expression.Call call, Place place) {
    var arguments = arguments(place.module().resolution(call), place);
    return call.isOptional() ? optionalCall(call, arguments, place) : call(call, arguments, place);
  }

  private Evaluated optionalCall(Expression.Call call, List<Evaluated> arguments, Place place) {
    var receiver = arguments.getFirst();
    var given = new ArrayList<>(arguments);
    boolean mayBeNone = receiver.value() instanceof AbstractValue.Named
        || receiver.value() instanceof AbstractValue.Unknown;
    if (receiver.value() instanceof AbstractValue.Known(var possible)) {
      if (present(possible).isEmpty()) {
        return receiver;
      }
      mayBeNone = includesNone(receiver.value());
      given.set(0, new Evaluated(AbstractValue.oneOf(present(possible)), receiver.time()));
    }
    var called = call(call, given, place);
    return mayBeNone ? new Evaluated(orNone(called.value()), called.time()) : called;
  }

  private Evaluated call(Expression.Call call, List<Evaluated> arguments, Place place) {
    var resolution = place.module().resolution(call);
    var values = Evaluated.values(arguments);
    var called = resolution.function()
        .map(function -> Calls.fixed(function, values, place.module())
            .orElseGet(() -> analysis.calls.call(function, values, call.span(), place.around())))
        .orElseGet(() -> {
          var function = evaluate(call.callee(), place);
          return analysis.calls.apply(function.value(), values, call.span(), place.around()).after(function.time());
        });
    return called.after(Evaluated.total(arguments));
  }

  /** In the order of the parameters, defaults filled in. */
  List<Evaluated> arguments(Resolution resolution, Place place) {
    var values = new ArrayList<Evaluated>();
    for (int i = 0; i < resolution.arguments().size(); i++) {
      var given = resolution.arguments().get(i);
      if (given.isPresent()) {
        values.add(evaluate(given.get(), place));
      } else {
        var function = resolution.function().orElseThrow();
        values.add(defaultValue(function.parameters().get(i).defaultValue().orElseThrow(), function.module()));
      }
    }
    return values;
  }

  private Evaluated index(Expression.Index index, Place place) {
    var target = evaluate(index.target(), place);
    var at = evaluate(index.index(), place);
    var value = switch (target.value()) {
      case AbstractValue.Listed(var count, var item) -> item;
      case AbstractValue.Named(var text) -> new AbstractValue.Named(text + "[" + Texts.oneLine(index.index().span())
          + "]");
      case AbstractValue.Known(var possible) when possible.values().stream().allMatch(Value.Items.class::isInstance) ->
        item(possible.values().stream().map(Value.Items.class::cast).toList(), at.value());
      case AbstractValue.Known ignored -> Texts.unknown(index.span());
      case AbstractValue.Unknown unknown -> unknown;
      default -> throw new IllegalStateException("no places in " + target.value().getClass());
    };
    return new Evaluated(value, target.time().plus(at.time()));
  }

  private static AbstractValue item(List<Value.Items> lists, AbstractValue at) {
    return AbstractValue.oneOf(lists.stream().flatMap(list -> at.only()
        .map(place -> place instanceof Value.Int(var number) && number >= 0
            ? list.values().stream().skip(number).limit(1)
            : Stream.<Value>empty())
        .orElseGet(() -> list.values().stream())).toList());
  }

  private Evaluated unary(Expression.Unary unary, Place place) {
    var operand = evaluate(unary.operand(), place);
    if (!(operand.value() instanceof AbstractValue.Known(var possible))) {
      return new Evaluated(Texts.unknown(unary.span()), operand.time());
    }
    return new Evaluated(AbstractValue.oneOf(present(possible).stream().<Value>map(value -> switch (value) {
      case Value.Bool(var bool) -> Value.bool(!bool);
      case Value.Int(var number) -> new Value.Int(-number);
      case Value.Float(var number) -> new Value.Float(-number);
      case Value other -> throw new IllegalStateException("- of " + other);
    }).toList()), operand.time());
  }

  private Evaluated binary(Expression.Binary binary, Place place) {
    var left = evaluate(binary.left(), place);
    if (decides(binary.operator(), left.value())) {
      return left;
    }
    var right = evaluate(binary.right(), place);
    var value = switch (binary.operator()) {
      case AND, OR -> logical(binary, left.value(), right.value());
      case OR_ELSE -> orElse(left.value(), right.value());
      default -> computed(binary, left.value(), right.value());
    };
    return new Evaluated(value, left.time().plus(right.time()));
  }

  /** Whether the right side isn't asked. */
  private static boolean decides(BinaryOperator operator, AbstractValue left) {
    return switch (operator) {
      case AND -> left.truth().equals(Optional.of(false));
      case OR -> left.truth().equals(Optional.of(true));
      case OR_ELSE -> left instanceof AbstractValue.Known(var possible)
          && present(possible).size() == possible.size();
      default -> false;
    };
  }

  /** The left side doesn't decide. Either side alone could. */
  private static AbstractValue logical(Expression.Binary binary, AbstractValue left, AbstractValue right) {
    boolean areKnown = left.truth().isPresent() && right.truth().isPresent();
    return areKnown || decides(binary.operator(), right) ? right : Texts.unknown(binary.span());
  }

  private static AbstractValue orElse(AbstractValue left, AbstractValue right) {
    if (!(left instanceof AbstractValue.Known(var possible))) {
      return left instanceof AbstractValue.Named ? AbstractValue.either(left, right) : left;
    }
    return AbstractValue.either(AbstractValue.oneOf(present(possible)), right);
  }

  private AbstractValue computed(Expression.Binary binary, AbstractValue left, AbstractValue right) {
    if (left instanceof AbstractValue.Unknown || right instanceof AbstractValue.Unknown) {
      return left instanceof AbstractValue.Unknown ? left : right;
    }
    if (binary.operator() == BinaryOperator.ADD
        && (left instanceof AbstractValue.Listed || right instanceof AbstractValue.Listed)) {
      return analysis.limited.madeOf(List.of(left, right), binary.span());
    }
    if (isLarge(left) || isLarge(right)) {
      return Texts.unknown(binary.span());
    }
    if (left instanceof AbstractValue.Known(var lefts) && right instanceof AbstractValue.Known(var rights)
        && (long) lefts.size() * rights.size() <= AbstractValue.MANY) {
      return AbstractValue.oneOf(lefts.values().stream().flatMap(one -> rights.values().stream()
          .filter(other -> accepts(binary.operator(), one, other)).flatMap(other -> result(binary, one, other)))
          .toList());
    }
    var leftText = left.shown();
    var rightText = right.shown();
    return leftText.isPresent() && rightText.isPresent() && binary.operator().symbol().matches("[-+*/]")
        ? new AbstractValue.Named("(" + leftText.get() + " " + binary.operator().symbol() + " " + rightText.get() + ")")
        : Texts.unknown(binary.span());
  }

  /** Where an operator can't take {@code none}, the program has ruled it out before. */
  private static boolean accepts(BinaryOperator operator, Value left, Value right) {
    return switch (operator) {
      case EQUAL, NOT_EQUAL -> true;
      case IN, NOT_IN -> right instanceof Value.Str ? left instanceof Value.Str : !(right instanceof Value.None);
      default -> !(left instanceof Value.None || right instanceof Value.None);
    };
  }

  /** Empty where computing it fails: the run ends there. */
  private static Stream<Value> result(Expression.Binary binary, Value left, Value right) {
    try {
      return Stream.of(Arithmetic.apply(binary, left, right));
    } catch (Failure failure) {
      return Stream.empty();
    }
  }

  /** A value or formula that doubles on each line isn't followed. */
  private static boolean isLarge(AbstractValue value) {
    return value instanceof AbstractValue.Named(var text) && text.length() > 10_000
        || value instanceof AbstractValue.Known(var possible) && possible.values().stream()
            .anyMatch(one -> one instanceof Value.Items(var items) && items.size() > 100_000);
  }

  private Evaluated conditional(Expression.Conditional conditional, Place place) {
    var condition = evaluate(conditional.condition(), place);
    var decided = condition.value().truth();
    if (decided.isPresent()) {
      return evaluate(decided.get() ? conditional.then() : conditional.otherwise(), place).after(condition.time());
    }
    var then = evaluate(conditional.then(), place);
    var otherwise = evaluate(conditional.otherwise(), place);
    return new Evaluated(AbstractValue.either(then.value(), otherwise.value()),
        condition.time().plus(then.time().max(otherwise.time())));
  }

  private Evaluated list(Expression.ListLiteral list, Place place) {
    var items = list.items().stream().map(item -> evaluate(item, place)).toList();
    var values = Evaluated.values(items);
    var known = values.stream().flatMap(value -> value.only().stream()).toList();
    var whole = known.size() == items.size()
        ? AbstractValue.of(new Value.Items(known))
        : new AbstractValue.Listed(new Count.AtMost(items.size()), AbstractValue.either(values));
    return new Evaluated(whole, Evaluated.total(items));
  }

  private TimeBound command(Expression.RemoteCommand command, Place place) {
    var clauses = Stream.of(command.user(), command.directory(), command.environment(), command.stdin(),
        command.accept()).flatMap(Optional::stream);
    var parts = time(clauses, place).plus(time(command.node(), place)).plus(template(command.command(), place));
    var limit = command.timeout().map(timeout -> evaluate(timeout, place))
        .orElseGet(() -> constant(new Value.Time(Limits.COMMAND)));
    var longest = limit.value().asTime();
    var once = command.changes() ? place.around().guards().plus(longest) : longest;
    var all = once;
    if (command.retry().isPresent()) {
      var retry = command.retry().get();
      var count = evaluate(retry.count(), place);
      var pause = retry.every().map(every -> evaluate(every, place))
          .orElseGet(() -> constant(new Value.Time(RetryPolicy.DEFAULT_PAUSE)));
      parts = parts.plus(count.time()).plus(pause.time());
      all = once.plus(pause.value().asTime().plus(once).times(retries(count.value(), retry)));
    }
    return parts.plus(limit.time()).plus(command.changes() ? all : place.around().probe(all));
  }

  private static Count retries(AbstractValue count, Expression.Retry retry) {
    return count instanceof AbstractValue.Known(var possible)
        ? new Count.AtMost(present(possible).stream().mapToLong(one -> ((Value.Int) one).value()).max().orElse(0))
        : new Count.Named(count.shown().orElseGet(() -> Texts.oneLine(retry.count().span())));
  }
}
