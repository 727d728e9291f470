package dev.upg.lint.rule;

import dev.upg.language.check.Mark;
import dev.upg.language.meaning.Term;
import dev.upg.language.meaning.Vocabulary;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Expression.BinaryOperator;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Statement;
import dev.upg.language.type.Type;
import dev.upg.lint.flow.Wording;
import java.util.function.ToIntFunction;

/** Distinguishes the leader from its followers, by the words in an expression. */
enum Leadership {
  /** Also by the names of the user's functions. This may raise a suspicion, but settle only one that such a name has raised. */
  NAMED,
  /** A function of the user stands for what it returns, or for the leader if a {@code @leader-last} names it. */
  KNOWN;

  /** 1 if a condition, key, list or node stands for the leader, -1 if it stands for the followers, and otherwise 0. */
  int of(Term term) {
    ToIntFunction<Expression> role = part -> of(term.at(part));
    return switch (term.node()) {
      case Expression.Unary not -> -role.applyAsInt(not.operand());
      case Expression.Binary test when test.operator() == BinaryOperator.EQUAL ->
        ofEqual(term.at(test.left()), term.at(test.right()));
      case Expression.Binary test when test.operator() == BinaryOperator.NOT_EQUAL ->
        -ofEqual(term.at(test.left()), term.at(test.right()));
      case Expression.Binary test when this == KNOWN && test.operator() == BinaryOperator.MATCHES ->
        named(term.at(test.right()));
      case Expression.Binary test when this == KNOWN && test.operator() == BinaryOperator.IN ->
        named(term.at(test.left()));
      case Expression.Binary both when both.operator() == BinaryOperator.AND ->
        Integer.signum(role.applyAsInt(both.left()) + role.applyAsInt(both.right()));
      case Expression.Binary fallback when fallback.operator() == BinaryOperator.OR_ELSE ->
        role.applyAsInt(fallback.left());
      case Expression.Conditional choice when choice.then() instanceof Expression.IntLiteral then
          && choice.otherwise() instanceof Expression.IntLiteral otherwise ->
        role.applyAsInt(choice.condition()) * Long.signum(then.value() - otherwise.value());
      case Expression.ListLiteral list when list.items().size() == 1 -> role.applyAsInt(list.items().getFirst());
      case Expression.Index index -> role.applyAsInt(index.target());
      case Expression.Call ignored when term.calls("where") -> of(term.arguments().getLast().lambdaBody());
      case Expression.Call ignored when term.calls("first", "last") -> of(term.arguments().getFirst());
      case Expression.Call ignored when this == KNOWN && Wording.callsOwn(term) -> ofResult(term);
      case Expression.Call ignored when this == KNOWN && term.calls("starts_with") -> named(term.arguments().getLast());
      case Expression.Call call when term.called().filter(function -> function.signature().result() != Type.Simple.INT)
          .isPresent() ->
        named(term.at(call.callee()));
      case Foreach loop ->
        Integer.signum(loop.where().map(role::applyAsInt).orElse(0) * 2 + role.applyAsInt(loop.items()));
      case Expression.NameUse use when term.declaration() instanceof Foreach loop
          && loop.body().span().contains(use.span()) ->
        of(term.at(loop));
      case Expression.NameUse ignored ->
        named(term) != 0 || term.value().node() instanceof Expression.NameUse ? named(term) : of(term.value());
      case Expression.Member ignored -> named(term);
      default -> 0;
    };
  }

  private int ofEqual(Term left, Term right) {
    int ofRight = named(right) != 0 || right.declaration() instanceof Foreach ? named(right) : of(right);
    int ofLeft = this == KNOWN && Wording.callsOwn(left) ? of(left) : named(left);
    boolean isSuccess = this == KNOWN && left.isField("code|status") && right.text().matches("0|200");
    boolean isCount = right.node() instanceof Expression.IntLiteral && !isSuccess;
    int role = Integer.signum(2 * ofRight + (isCount ? 0 : ofLeft));
    return right.node() instanceof Expression.BoolLiteral literal && !literal.value() ? -role : role;
  }

  private int ofResult(Term call) {
    var probe = call.called().orElseThrow();
    if (call.module().reachableModules().stream().filter(module -> !module.isLibrary())
        .flatMap(module -> module.functions().values().stream()).anyMatch(marked -> marked.marks()
            .get(Mark.Kind.LEADER_LAST).filter(mark -> marked.refersTo(mark.words().getFirst(), probe)).isPresent())) {
      return 1;
    }
    return Integer.signum(call.callee().stream().flatMap(callee -> Children.all(callee.node(), Statement.Return.class)
        .stream().flatMap(back -> back.value().stream()).map(callee::at)).mapToInt(this::of).sum());
  }

  /** The name of the function that this calls, if it counts. */
  String nameOf(Term call) {
    return this == NAMED ? call.calledName() : Wording.libraryName(call);
  }

  private int named(Term term) {
    var text = this == NAMED ? term.node().span().text() : Wording.of(term);
    return (Vocabulary.LEADER.names(text) ? 1 : 0) - (Vocabulary.FOLLOWER.names(text) ? 1 : 0);
  }
}
