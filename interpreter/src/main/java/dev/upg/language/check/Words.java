package dev.upg.language.check;

import dev.upg.language.tree.Expression;
import dev.upg.language.type.Type;
import dev.upg.language.type.Types;

import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Texts of the program that are compared with a union of words: one that isn't among them is a slip of the pen. */
final class Words {
  private Words() {}

  /** The union that a value is of, when there is a value. */
  static Optional<Type.Literals> of(Type type) {
    return Types.present(type) instanceof Type.Literals literals ? Optional.of(literals) : Optional.empty();
  }

  /** Reports a word that the other side can never be. {@code item}: of what is looked for in a list. */
  static boolean compared(Expression.Binary binary, Type left, Type item, Context context) {
    var others = of(item);
    var some = binary.left().constant().map(text -> Type.Literals.of(List.of(text))).or(() -> of(left));
    if (some.isEmpty() || others.isEmpty()) {
      return true;
    }
    boolean leftIsWritten = isWritten(binary.left());
    if (!leftIsWritten && !isWritten(binary.right())
        && !Collections.disjoint(some.get().values(), others.get().values())) {
      return true;
    }
    var wanted = leftIsWritten ? others.get() : some.get();
    var given = leftIsWritten ? some.get() : others.get();
    if (wanted.values().containsAll(given.values())) {
      return true;
    }
    context.report(TypeErrors.wrongType(leftIsWritten ? binary.left() : binary.right(), wanted, given,
        "this comparison"));
    return false;
  }

  /** Whether it can be nothing but texts that stand in it. */
  private static boolean isWritten(Expression expression) {
    return switch (expression) {
      case Expression.ListLiteral list -> !list.items().isEmpty() && list.items().stream().allMatch(Words::isWritten);
      case Expression.Conditional(var span, var condition, var then, var otherwise) ->
        isWritten(then) && isWritten(otherwise);
      case Expression other -> other.constant().isPresent();
    };
  }

  /** The part of an expression that is this word, if the expression may be that part. */
  static Optional<Expression> place(Expression expression, String word) {
    return switch (expression) {
      case Expression.ListLiteral list ->
        list.items().stream().flatMap(item -> place(item, word).stream()).findFirst();
      case Expression.Conditional choice -> place(choice.then(), word).or(() -> place(choice.otherwise(), word));
      case Expression.Binary binary when binary.operator() == Expression.BinaryOperator.OR_ELSE ->
        place(binary.right(), word);
      case Expression other -> other.constant().filter(word::equals).map(text -> other);
    };
  }
}
