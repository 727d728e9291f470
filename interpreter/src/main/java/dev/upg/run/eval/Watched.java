package dev.upg.run.eval;

import static org.apache.commons.lang3.StringUtils.defaultIfEmpty;

import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Expression.UnaryOperator;
import dev.upg.language.value.Value;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * What a condition came to while it was asked: the values of its parts, and which elements of a list decided them. A call of
 * {@code all}, {@code any}, {@code count} or {@code where} tells its elements; a function tells what its result tells. Of one
 * thread.
 */
final class Watched {
  private static final Value NOT_ASKED = Value.text("not checked");

  private final IdentityHashMap<Expression, Value> values = new IdentityHashMap<>();
  /** Whether a call has to be true, or to give many, so that the condition holds. */
  private final IdentityHashMap<Expression, Boolean> needed = new IdentityHashMap<>();
  /** The outermost is the condition itself; then come the functions and elements that are being asked. */
  private final Deque<Inside> asked = new ArrayDeque<>();

  /** The calls of a wait's text, each with the same call in its condition. */
  private final Map<Expression, Expression> repeated = new IdentityHashMap<>();

  private static final class Inside {
    private final Optional<Boolean> needed;
    private final Map<Expression, Reason> reasons = new IdentityHashMap<>();
    private Optional<Expression> result = Optional.empty();

    Inside(Optional<Boolean> needed) {
      this.needed = needed;
    }
  }

  Watched(Expression condition) {
    need(condition, true);
    asked.push(new Inside(Optional.of(true)));
  }

  void keep(Expression part) {
    values.put(part, NOT_ASKED);
  }

  void repeat(Map<Expression, Expression> calls) {
    repeated.putAll(calls);
    calls.values().forEach(this::keep);
  }

  /** @throws NotKnown if the condition makes this call too, but the last check didn't get its value */
  Optional<Value> recalled(Expression call) {
    var original = repeated.get(call);
    if (original == null) {
      return Optional.empty();
    }
    var seen = Optional.ofNullable(values.get(original));
    if (seen.filter(NOT_ASKED::equals).isPresent()) {
      throw new NotKnown("the next check");
    }
    return seen;
  }

  void forget() {
    values.replaceAll((part, value) -> NOT_ASKED);
    asked.peekLast().reasons.clear();
  }

  void saw(Expression expression, Value value) {
    if (values.containsKey(expression)) {
      values.put(expression, value);
    }
  }

  Value value(Expression part) {
    return values.get(part);
  }

  boolean isNeeded(Expression call) {
    return needed.getOrDefault(call, true);
  }

  /** The elements on whose account a part isn't as the condition needs it; empty when there are none to name. */
  String reason(Expression part) {
    return why(part, isNeeded(part));
  }

  /** Whether a call has just turned out to be other than the condition needs it. */
  boolean isAgainst(Expression call, Value value) {
    return needed.containsKey(call) && value instanceof Value.Bool(var truth) && truth != needed.get(call);
  }

  void tell(Expression call, Reason reason) {
    asked.peek().reasons.put(call, reason);
  }

  /** That of a function that has just returned. */
  Reason reasonOf(Expression call) {
    return asked.peek().reasons.get(call);
  }

  /** A function is about to give this back. */
  void returns(Expression result) {
    asked.peek().result = Optional.of(result);
    asked.peek().needed.ifPresent(wanted -> need(result, wanted));
  }

  /** Asks a function: what its result says of elements is said of the call. */
  Value function(Expression call, Supplier<Value> function) {
    var caller = asked.peek();
    var inside = new Inside(Optional.ofNullable(needed.get(call)));
    asked.push(inside);
    try {
      var value = function.get();
      caller.reasons.put(call,
          inside.result.map(result -> new Reason(why(result, true), why(result, false))).orElse(Reason.NONE));
      return value;
    } finally {
      asked.pop();
    }
  }

  /**
   * Asks about one element.
   *
   * @param body what is asked, in the call of a list's function
   * @param told hears the answer, and which elements inside decided it
   */
  Value element(Expression call, Expression body, Supplier<Value> question, BiConsumer<Boolean, String> told) {
    asked.push(new Inside(Optional.empty()));
    try {
      Optional.ofNullable(needed.get(call)).ifPresent(wanted -> need(body, wanted));
      var answer = question.get();
      boolean isTrue = Value.bool(true).equals(answer);
      told.accept(isTrue, why(body, !isTrue));
      return answer;
    } finally {
      asked.pop();
    }
  }

  private void need(Expression expression, boolean wanted) {
    switch (expression) {
      case Expression.Unary unary -> need(unary.operand(), wanted != (unary.operator() == UnaryOperator.NOT));
      case Expression.Binary binary -> {
        need(binary.left(), wantsMany(binary, true) == wanted);
        need(binary.right(), wantsMany(binary, false) == wanted);
      }
      case Expression.Conditional conditional -> {
        need(conditional.then(), wanted);
        need(conditional.otherwise(), wanted);
      }
      case Expression.Call call -> {
        needed.put(call, wanted);
        if (call.callee() instanceof Expression.Member(var span, var target, var name, var optional)) {
          need(target, wanted != name.text().equals("is_empty"));
        }
      }
      case Expression ignored -> {
      }
    }
  }

  /** The elements on whose account something isn't true, or isn't many, though it is wanted; or the other way round. */
  private String why(Expression expression, boolean wanted) {
    return switch (expression) {
      case Expression.Unary unary -> why(unary.operand(), wanted != (unary.operator() == UnaryOperator.NOT));
      case Expression.Binary binary -> defaultIfEmpty(why(binary.left(), wantsMany(binary, true) == wanted),
          why(binary.right(), wantsMany(binary, false) == wanted));
      case Expression.Conditional conditional ->
        defaultIfEmpty(why(conditional.then(), wanted), why(conditional.otherwise(), wanted));
      case Expression.Call call when asked.peek().reasons.containsKey(call) ->
        asked.peek().reasons.get(call).of(wanted);
      case Expression.Call(var span, Expression.Member(var at, var target, var name, var optional), var arguments) ->
        switch (name.text()) {
          case "is_empty" -> why(target, !wanted);
          case "size" -> why(target, wanted);
          default -> "";
        };
      case Expression ignored -> "";
    };
  }

  /** Whether one side of an operator is to be true, or many, so that the whole is true. */
  private static boolean wantsMany(Expression.Binary binary, boolean left) {
    var other = left ? binary.right() : binary.left();
    return switch (binary.operator()) {
      case LESS, LESS_OR_EQUAL -> !left;
      case GREATER, GREATER_OR_EQUAL -> left;
      case EQUAL -> !isNothing(other);
      case NOT_EQUAL -> isNothing(other);
      case ADD, SUBTRACT, MULTIPLY, DIVIDE, AND, OR, IN, NOT_IN, MATCHES, OR_ELSE -> true;
    };
  }

  private static boolean isNothing(Expression expression) {
    return expression instanceof Expression.IntLiteral(var span, var number) && number == 0
        || expression instanceof Expression.BoolLiteral(var at, var truth) && !truth;
  }

  /**
   * What a call tells of its elements.
   *
   * @param ifWanted those on whose account it is false, or too few; empty when there are none to name
   * @param ifUnwanted those on whose account it is true, or too many
   */
  record Reason(String ifWanted, String ifUnwanted) {
    static final Reason NONE = new Reason("", "");

    String of(boolean wanted) {
      return wanted ? ifWanted : ifUnwanted;
    }
  }
}
