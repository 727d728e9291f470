package dev.upg.language.check;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.source.Lines;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Expression.Binary;
import dev.upg.language.tree.Expression.BinaryOperator;
import dev.upg.language.type.Type;
import dev.upg.language.type.Type.Simple;
import dev.upg.language.type.Types;

import java.util.Map;
import java.util.Optional;

/** Which operators fit which types, units included. */
final class Operators {
  private record Sides(Type left, Type right) {}

  /** In either order. A percentage times something is a share of it. */
  private static final Map<Sides, Type> MULTIPLY = Map.of(new Sides(Simple.DURATION, Simple.INT), Simple.DURATION,
      new Sides(Simple.SIZE, Simple.INT), Simple.SIZE, new Sides(Simple.DURATION, Simple.PERCENT), Simple.DURATION,
      new Sides(Simple.SIZE, Simple.PERCENT), Simple.SIZE, new Sides(Simple.INT, Simple.PERCENT), Simple.FLOAT,
      new Sides(Simple.FLOAT, Simple.PERCENT), Simple.FLOAT);
  private static final Map<Sides, Type> DIVIDE = Map.of(new Sides(Simple.DURATION, Simple.INT), Simple.DURATION,
      new Sides(Simple.DURATION, Simple.DURATION), Simple.FLOAT, new Sides(Simple.SIZE, Simple.INT), Simple.SIZE,
      new Sides(Simple.SIZE, Simple.SIZE), Simple.FLOAT);

  private Operators() {}

  /** The type of {@code left op right}; reports what doesn't fit. */
  static Type type(Binary binary, Type left, Type right, Context context) {
    if (left == Simple.UNKNOWN || right == Simple.UNKNOWN) {
      return Simple.UNKNOWN;
    }
    if (left == Simple.NEVER || right == Simple.NEVER && binary.operator() != BinaryOperator.OR_ELSE) {
      return switch (binary.operator()) {
        case AND, OR, EQUAL, NOT_EQUAL, LESS, LESS_OR_EQUAL, GREATER, GREATER_OR_EQUAL, IN, NOT_IN, MATCHES ->
          Simple.BOOL;
        case ADD, SUBTRACT, MULTIPLY, DIVIDE, OR_ELSE -> Simple.NEVER;
      };
    }
    if (binary.operator() == BinaryOperator.DIVIDE && isZero(binary.right())) {
      context.report(Diagnostic.warning(Code.BAD_OPERANDS, "Division by zero", binary.right().span(),
          "this would fail at run time"));
    }
    var type = result(binary, left, right);
    if (type.isEmpty()) {
      context.report(mismatch(binary, left, right));
    }
    return type.orElse(Simple.UNKNOWN);
  }

  private static boolean isZero(Expression divisor) {
    return switch (divisor) {
      case Expression.IntLiteral number -> number.value() == 0;
      case Expression.FloatLiteral number -> number.value() == 0;
      case Expression.DurationLiteral duration -> duration.value().isZero();
      case Expression.SizeLiteral size -> size.bytes() == 0;
      default -> false;
    };
  }

  /** @return empty when they don't fit */
  private static Optional<Type> result(Binary binary, Type left, Type right) {
    return switch (binary.operator()) {
      case AND, OR -> boolIf(left == Simple.BOOL && right == Simple.BOOL);
      case ADD -> sum(left, right);
      case SUBTRACT -> difference(left, right);
      case MULTIPLY -> product(left, right, MULTIPLY).or(() -> product(right, left, MULTIPLY));
      case DIVIDE -> product(left, right, DIVIDE);
      case EQUAL, NOT_EQUAL -> comparable(left, right).<Type>map(common -> Simple.BOOL);
      case LESS, LESS_OR_EQUAL, GREATER, GREATER_OR_EQUAL ->
        comparable(left, right).filter(Types::isOrdered).<Type>map(common -> Simple.BOOL);
      case IN, NOT_IN -> boolIf(contains(left, right));
      case MATCHES -> boolIf(Types.isText(left) && Types.isText(right));
      case OR_ELSE -> orElse(left, right);
    };
  }

  private static Optional<Type> boolIf(boolean fits) {
    return fits ? Optional.of(Simple.BOOL) : Optional.empty();
  }

  private static Optional<Type> comparable(Type left, Type right) {
    return number(left) && number(right) ? Optional.of(left) : alike(left, right);
  }

  /** The common type of values that can be equal. A string never equals a secret. */
  private static Optional<Type> alike(Type left, Type right) {
    return mixesSecrets(left, right) ? Optional.empty() : Types.common(left, right);
  }

  /** Whether one type may have a secret where the other has a string. */
  static boolean mixesSecrets(Type left, Type right) {
    var other = Types.present(right);
    return switch (Types.present(left)) {
      case Type.ListOf(var item) -> other instanceof Type.ListOf(var inner) && mixesSecrets(item, inner);
      case Type.MapOf(var key, var value) ->
        other instanceof Type.MapOf(var k, var v) && (mixesSecrets(key, k) || mixesSecrets(value, v));
      case Type one -> !Types.isOpen(one) && !Types.isOpen(other)
          && (Types.isSecret(one) ? Types.isText(other) : Types.isText(one) && Types.isSecret(other));
    };
  }

  static boolean isComparison(BinaryOperator operator) {
    return switch (operator) {
      case EQUAL, NOT_EQUAL, LESS, LESS_OR_EQUAL, GREATER, GREATER_OR_EQUAL, IN, NOT_IN -> true;
      case AND, OR, MATCHES, ADD, SUBTRACT, MULTIPLY, DIVIDE, OR_ELSE -> false;
    };
  }

  private static Optional<Type> sum(Type left, Type right) {
    if (Types.isTextOrSecret(left) && Types.isTextOrSecret(right)) {
      return Optional.of(Types.isSecret(left) || Types.isSecret(right) ? Simple.SECRET : Simple.STRING);
    }
    return left instanceof Type.ListOf && right instanceof Type.ListOf
        ? Types.common(left, right)
        : difference(left, right);
  }

  private static Optional<Type> difference(Type left, Type right) {
    boolean counts = left == Simple.INT || left == Simple.FLOAT || left == Simple.DURATION || left == Simple.SIZE
        || left == Simple.PERCENT;
    if (counts && left == right) {
      return Optional.of(left);
    }
    return number(left) && number(right) ? Optional.of(Simple.FLOAT) : Optional.empty();
  }

  private static Optional<Type> product(Type left, Type right, Map<Sides, Type> units) {
    if (number(left) && number(right)) {
      return Optional.of(left == right ? left : Simple.FLOAT);
    }
    return Optional.ofNullable(units.get(new Sides(left, right)));
  }

  private static boolean number(Type type) {
    return type == Simple.INT || type == Simple.FLOAT;
  }

  private static boolean contains(Type item, Type container) {
    return switch (container) {
      case Type.ListOf(var inner) -> alike(inner, item).isPresent();
      case Type.MapOf(var key, var value) -> alike(key, item).isPresent();
      case Type other -> Types.isText(other) && Types.isText(item);
    };
  }

  private static Optional<Type> orElse(Type left, Type right) {
    return switch (left) {
      case Type.OptionalOf(var item) -> Types.common(item, right);
      case Simple simple when simple == Simple.NONE -> Optional.of(right);
      case Type ignored -> Optional.empty();
    };
  }

  private static Diagnostic mismatch(Binary binary, Type left, Type right) {
    var symbol = binary.operator().symbol();
    boolean isOptional = left instanceof Type.OptionalOf || right instanceof Type.OptionalOf;
    if (isOptional && binary.operator() != BinaryOperator.OR_ELSE
        && result(binary, Types.present(left), Types.present(right)).isPresent()) {
      var side = left instanceof Type.OptionalOf ? binary.left() : binary.right();
      return Diagnostic.error(Code.MAY_BE_NONE, "`" + symbol + "` can't be used on a value that may be `none`",
          side.span(), "this is " + TypeErrors.a(left instanceof Type.OptionalOf ? left : right))
          .help(TypeErrors.askFirst(side));
    }
    var both = TypeErrors.a(left) + " and " + TypeErrors.a(right);
    var sides = TypeErrors.a(left) + " on the left, " + TypeErrors.a(right) + " on the right";
    return switch (binary.operator()) {
      case OR_ELSE -> left instanceof Type.OptionalOf(var item)
          ? Diagnostic.error(Code.NO_COMMON_TYPE, "The default value has the wrong type", binary.right().span(),
              TypeErrors.expected(item, right)).related(binary.left().span(), "this is " + TypeErrors.a(left))
          : Diagnostic.error(Code.BAD_OPERANDS, "Unnecessary `??`", binary.left().span(),
              "this is " + TypeErrors.a(left) + ", which is never `none`").help("Remove `?? …`.");
      case EQUAL, NOT_EQUAL, LESS, LESS_OR_EQUAL, GREATER, GREATER_OR_EQUAL -> {
        var label = alike(left, right).isPresent() ? "values of this type can't be ordered" : sides;
        yield helped(Lines.sentence(both) + " can't be compared", label, binary, left, right);
      }
      default -> helped("Can't apply `" + symbol + "` to " + both, sides, binary, left, right);
    };
  }

  private static Diagnostic helped(String title, String label, Binary binary, Type left, Type right) {
    var diagnostic = Diagnostic.error(Code.BAD_OPERANDS, title, binary.span(), label);
    if (left == Simple.DURATION && right == Simple.INT || left == Simple.INT && right == Simple.DURATION) {
      return diagnostic.help("Add a unit: `30s`, `5m`, `500ms`.");
    }
    if (binary.operator() == BinaryOperator.ADD && (Types.isText(left) || Types.isText(right))) {
      return diagnostic.help("Use string interpolation: `\"… ${value}\"`.");
    }
    if (Types.present(left) == Simple.VERSION && Types.isText(right)
        || Types.present(right) == Simple.VERSION && Types.isText(left)) {
      return diagnostic.help("Convert the string to a version: `version(\"2.5.0\")`.");
    }
    if (Types.present(left) == Simple.VERSION && number(right)
        || Types.present(right) == Simple.VERSION && number(left)) {
      var number = (number(left) ? binary.left() : binary.right()).span().text();
      return diagnostic.help("Write the version as `version(\"" + number + "\")`.");
    }
    if (left instanceof Type.NodeWith && Types.isText(right) || right instanceof Type.NodeWith && Types.isText(left)) {
      return diagnostic.help("Compare the node's name: `.name`.");
    }
    if (Types.isText(left) && right instanceof Type.ListOf(var item) && item instanceof Type.NodeWith) {
      return diagnostic.help("Compare the nodes' names: `.map(node -> node.name)`.");
    }
    if (Types.isSecret(left) && Types.isText(right) || Types.isSecret(right) && Types.isText(left)) {
      return diagnostic.help("A secret can only be compared with a secret.");
    }
    return left == Simple.JSON || right == Simple.JSON
        ? diagnostic.help("Convert it: `.int()`, `.text()`, `.bool()`.")
        : diagnostic;
  }
}
