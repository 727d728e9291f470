package dev.upg.language.check;

import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Expression.Binary;
import dev.upg.language.type.Type;
import dev.upg.language.type.Types;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * What a condition tells of names and their fields that may be {@code none}. A name never changes its value, and neither do
 * the fields of a record or the variables of a node, so what was found out stays true.
 */
final class Narrowing {
  private Narrowing() {}

  /** What is known where the condition holds, and where it doesn't: types by {@link #path}. */
  record Facts(Map<String, Type> whenTrue, Map<String, Type> whenFalse) {
    private static final Facts NONE = new Facts(Map.of(), Map.of());

    private Facts negated() {
      return new Facts(whenFalse, whenTrue);
    }
  }

  /** The condition has been checked already: nothing is reported here. */
  static Facts of(Expression condition, Context context) {
    return switch (condition) {
      case Expression.Unary(var span, var operator, var operand) when operator == Expression.UnaryOperator.NOT ->
        of(operand, context).negated();
      case Binary binary -> switch (binary.operator()) {
        case NOT_EQUAL -> differsFromNone(binary, context);
        case EQUAL -> differsFromNone(binary, context).negated();
        case AND -> {
          var left = of(binary.left(), context);
          var right = of(binary.right(), context.knowing(left.whenTrue()));
          yield new Facts(either(left.whenTrue(), right.whenTrue()), both(left.whenFalse(), right.whenFalse()));
        }
        case OR -> {
          var left = of(binary.left(), context);
          var right = of(binary.right(), context.knowing(left.whenFalse()));
          yield new Facts(both(left.whenTrue(), right.whenTrue()), either(left.whenFalse(), right.whenFalse()));
        }
        case ADD, SUBTRACT, MULTIPLY, DIVIDE, LESS, LESS_OR_EQUAL, GREATER, GREATER_OR_EQUAL, IN, NOT_IN, MATCHES,
            OR_ELSE ->
          Facts.NONE;
      };
      case Expression ignored -> Facts.NONE;
    };
  }

  private static Facts differsFromNone(Binary binary, Context context) {
    var other = binary.right() instanceof Expression.NoneLiteral ? binary.left() : binary.right();
    return binary.left() instanceof Expression.NoneLiteral || binary.right() instanceof Expression.NoneLiteral
        ? new Facts(present(other, context), Map.of())
        : Facts.NONE;
  }

  /** What follows if a value is not {@code none}: if {@code a?.b} isn't, neither is {@code a}. */
  private static Map<String, Type> present(Expression value, Context context) {
    Map<String, Type> own = type(value, context).orElse(null) instanceof Type.OptionalOf(var item)
        ? Map.of(path(value).orElseThrow(), item)
        : Map.of();
    var access = value instanceof Expression.Call call ? call.callee() : value;
    return access instanceof Expression.Member member && member.optional()
        ? either(own, present(member.target(), context))
        : own;
  }

  /** {@code server.zone}: a name, or a field of one; what is computed anew each time has none. */
  static Optional<String> path(Expression expression) {
    return switch (expression) {
      case Expression.NameUse(var span, var name) -> Optional.of(name);
      case Expression.Member(var span, var target, var name, var optional) ->
        path(target).map(path -> path + "." + name.text());
      case Expression ignored -> Optional.empty();
    };
  }

  private static Optional<Type> type(Expression expression, Context context) {
    return switch (expression) {
      case Expression.NameUse(var span, var name) -> context.variables().find(name).map(Variables.Variable::type);
      case Expression.Member(var span, var target, var name, var optional) -> path(expression)
          .flatMap(context.variables()::narrowed)
          .or(() -> type(target, context).map(type -> optional ? Types.present(type) : type)
              .map(MemberChecker::fields).map(fields -> fields.get(name.text())));
      case Expression ignored -> Optional.empty();
    };
  }

  private static Map<String, Type> either(Map<String, Type> some, Map<String, Type> others) {
    if (some.isEmpty() || others.isEmpty()) {
      return some.isEmpty() ? others : some;
    }
    var all = new HashMap<>(some);
    all.putAll(others);
    return all;
  }

  private static Map<String, Type> both(Map<String, Type> some, Map<String, Type> others) {
    var shared = new HashMap<>(some);
    shared.keySet().retainAll(others.keySet());
    return shared;
  }
}
