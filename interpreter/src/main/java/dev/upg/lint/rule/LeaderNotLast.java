package dev.upg.lint.rule;

import dev.upg.language.check.Mark;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.meaning.Term;
import dev.upg.language.meaning.Vocabulary;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Expression.BinaryOperator;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Node;
import dev.upg.language.tree.SourceUnit;
import dev.upg.language.tree.Statement;
import dev.upg.language.type.Type;
import dev.upg.lint.Listeners;
import dev.upg.lint.Place;
import dev.upg.lint.Profile;
import dev.upg.lint.Rule;
import dev.upg.lint.flow.Commands;
import java.util.Optional;
import java.util.function.ToIntFunction;

/** The leader goes down before its followers, so that leadership moves more than once, and to servers that aren't upgraded yet. */
final class LeaderNotLast extends Rule {
  private static final String TITLE = "The leader isn't restarted last";

  LeaderNotLast() {
    super(Code.LEADER_NOT_LAST, Profile.STANDARD);
  }

  @Override
  public void listen(Listeners on) {
    on.each(Foreach.class, this::loop);
    on.each(SourceUnit.Playbook.class, this::playbook);
  }

  private void loop(Foreach loop, Place at) {
    var items = at.term(loop.items()).byDefault();
    var key = loop.orderBy().map(at::term)
        .or(() -> items.calls("sort_by") ? Optional.of(items.arguments().getLast().lambdaBody()) : Optional.empty());
    int order = key.map(LeaderNotLast::role).orElseGet(() -> items.node() instanceof Expression.Binary sum
        ? role(items.at(sum.right())) - role(items.at(sum.left()))
        : 0);
    if (order < 0 && Loops.disrupts(code(), loop, at)) {
      at.report(finding(TITLE, loop.orderBy().orElse(loop.items()).span(), "puts the leader first")
          .help("Reverse the order. In `order by`, `false` sorts before `true`."));
    } else if (order == 0 && role(at.term(loop)) == 0) {
      Children.walk(loop.body(),
          node -> at.term(node).called().flatMap(function -> function.marks().get(Mark.Kind.LEADER_LAST))
              .ifPresent(mark -> unordered(loop, at.term(node), mark.rest(), at)));
    }
  }

  private void unordered(Foreach loop, Term call, String leads, Place at) {
    boolean ordered = loop.orderBy()
        .filter(key -> at.term(key).parts().stream().anyMatch(part -> part.calledName().equals(leads))).isPresent();
    boolean picked = at.term(loop.items()).declaration() instanceof Statement.Let;
    if (!ordered && !picked && at.functions().commands().concerns(call, loop)) {
      at.report(finding(TITLE, loop.variable().span(), "the leader may come at any point")
          .related(call.node().span(), "triggers an election each time it hits the leader")
          .help("Add `order by " + leads + "(…)`: `false` sorts before `true`."));
    }
  }

  /** The leader is restarted by itself or in a loop of its own, and its followers later. */
  private void playbook(SourceUnit.Playbook playbook, Place at) {
    Optional<Span> leader = Optional.empty();
    for (var statement : playbook.statements()) {
      for (var change : at.functions().commands().disruptions(at.term(statement))) {
        var node = Commands.node(change).filter(one -> one.module().equals(at.module()));
        int role = node.map(LeaderNotLast::role).orElse(0);
        if (role < 0) {
          leader.ifPresent(first -> at.report(finding(TITLE, first, "the leader goes down first")
              .related(node.orElseThrow().node().span(), "its followers come later")
              .help("Restart the followers, move the leadership, then restart the old leader.")));
          return;
        }
        leader = leader.or(() -> node.filter(any -> role > 0).map(one -> one.node().span()));
      }
    }
  }

  /** 1 if a condition, key, list or node stands for the leader, -1 if it stands for the followers, and otherwise 0. */
  private static int role(Term term) {
    ToIntFunction<Expression> of = part -> role(term.at(part));
    return switch (term.node()) {
      case Expression.Unary not -> -of.applyAsInt(not.operand());
      case Expression.Binary test when test.operator() == BinaryOperator.NOT_EQUAL || test.operator() == BinaryOperator.EQUAL ->
        (test.operator() == BinaryOperator.EQUAL ? 1 : -1) * (test.right() instanceof Expression.BoolLiteral literal && !literal.value() ? -1 : 1)
            * Integer.signum(2 * named(test.right()) + (test.right() instanceof Expression.IntLiteral ? 0 : named(test.left())));
      case Expression.Binary both when both.operator() == BinaryOperator.AND -> Integer.signum(of.applyAsInt(both.left()) + of.applyAsInt(both.right()));
      case Expression.Conditional choice when choice.then() instanceof Expression.IntLiteral then && choice.otherwise() instanceof Expression.IntLiteral otherwise ->
        of.applyAsInt(choice.condition()) * Long.signum(then.value() - otherwise.value());
      case Expression.ListLiteral list when list.items().size() == 1 -> of.applyAsInt(list.items().getFirst());
      case Expression.Index index -> of.applyAsInt(index.target());
      case Expression.Call ignored when term.calls("where") -> role(term.arguments().getLast().lambdaBody());
      case Expression.Call ignored when term.calls("first", "last") -> role(term.arguments().getFirst());
      case Expression.Call call when term.called().filter(function -> function.signature().result() != Type.Simple.INT).isPresent() -> named(call.callee());
      case Foreach loop -> Integer.signum(loop.where().map(of::applyAsInt).orElse(0) * 2 + of.applyAsInt(loop.items()));
      case Expression.NameUse use when term.declaration() instanceof Foreach loop && loop.body().span().contains(use.span()) -> role(term.at(loop));
      case Expression.NameUse use -> named(use) != 0 || term.value().node() instanceof Expression.NameUse ? named(use) : role(term.value());
      case Expression.Member member -> named(member);
      default -> 0;
    };
  }

  private static int named(Node node) {
    var text = node.span().text();
    return (Vocabulary.LEADER.names(text) ? 1 : 0) - (Vocabulary.FOLLOWER.names(text) ? 1 : 0);
  }
}
