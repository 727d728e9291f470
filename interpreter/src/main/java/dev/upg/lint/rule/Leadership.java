package dev.upg.lint.rule;

import dev.upg.language.meaning.Term;
import dev.upg.language.meaning.Vocabulary;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Expression.BinaryOperator;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Node;
import dev.upg.language.type.Type;
import java.util.function.ToIntFunction;

/** Tells the leader from its followers, by the names in an expression. */
final class Leadership {
  private Leadership() {}

  /** 1 if a condition, key, list or node stands for the leader, -1 if it stands for the followers, and otherwise 0. */
  static int of(Term term) {
    ToIntFunction<Expression> role = part -> of(term.at(part));
    return switch (term.node()) {
      case Expression.Unary not -> -role.applyAsInt(not.operand());
      case Expression.Binary test when test.operator() == BinaryOperator.NOT_EQUAL || test.operator() == BinaryOperator.EQUAL ->
        (test.operator() == BinaryOperator.EQUAL ? 1 : -1) * (test.right() instanceof Expression.BoolLiteral literal && !literal.value() ? -1 : 1)
            * Integer.signum(2 * (named(test.right()) != 0 || term.at(test.right()).declaration() instanceof Foreach ? named(test.right()) : role.applyAsInt(test.right())) + (test.right() instanceof Expression.IntLiteral ? 0 : named(test.left())));
      case Expression.Binary both when both.operator() == BinaryOperator.AND -> Integer.signum(role.applyAsInt(both.left()) + role.applyAsInt(both.right()));
      case Expression.Binary fallback when fallback.operator() == BinaryOperator.OR_ELSE -> role.applyAsInt(fallback.left());
      case Expression.Conditional choice when choice.then() instanceof Expression.IntLiteral then && choice.otherwise() instanceof Expression.IntLiteral otherwise ->
        role.applyAsInt(choice.condition()) * Long.signum(then.value() - otherwise.value());
      case Expression.ListLiteral list when list.items().size() == 1 -> role.applyAsInt(list.items().getFirst());
      case Expression.Index index -> role.applyAsInt(index.target());
      case Expression.Call ignored when term.calls("where") -> of(term.arguments().getLast().lambdaBody());
      case Expression.Call ignored when term.calls("first", "last") -> of(term.arguments().getFirst());
      case Expression.Call call when term.called().filter(function -> function.signature().result() != Type.Simple.INT).isPresent() -> named(call.callee());
      case Foreach loop -> Integer.signum(loop.where().map(role::applyAsInt).orElse(0) * 2 + role.applyAsInt(loop.items()));
      case Expression.NameUse use when term.declaration() instanceof Foreach loop && loop.body().span().contains(use.span()) -> of(term.at(loop));
      case Expression.NameUse use -> named(use) != 0 || term.value().node() instanceof Expression.NameUse ? named(use) : of(term.value());
      case Expression.Member member -> named(member);
      default -> 0;
    };
  }

  private static int named(Node node) {
    var text = node.span().text();
    return (Vocabulary.LEADER.names(text) ? 1 : 0) - (Vocabulary.FOLLOWER.names(text) ? 1 : 0);
  }
}
