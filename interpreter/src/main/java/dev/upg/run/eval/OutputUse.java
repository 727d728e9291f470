package dev.upg.run.eval;

import dev.upg.language.source.Span;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Node;
import dev.upg.language.tree.Statement;
import dev.upg.language.tree.SourceUnit;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the commands whose output a program never reads. A result that is passed on in any way counts as read. */
final class OutputUse {
  private OutputUse() {}

  static boolean isUnread(Expression.RemoteCommand command, SourceUnit unit) {
    if (Children.any(unit, node -> (node instanceof Statement.Evaluate alone && alone.expression().equals(command))
        || isCodeOf(node, command::equals))) {
      return true;
    }
    for (var owner : Stream.<Node>concat(unit.declarations().stream(), Stream.of(unit)).toList()) {
      for (var let : Children.all(owner, Statement.Let.class)) {
        if (let.value().equals(command)) {
          return isOnlyCodeRead(let.name().text(), Children.all(owner, Node.class));
        }
      }
    }
    return false;
  }

  /** Whether the call here is a statement of its own. */
  static boolean isDiscarded(Span call, SourceUnit unit) {
    return Children.any(unit,
        node -> node instanceof Statement.Evaluate alone && alone.expression().span().equals(call));
  }

  private static boolean isCodeOf(Node node, Predicate<Expression> result) {
    return node instanceof Expression.Member member && member.name().text().equals("code")
        && result.test(member.target());
  }

  private static boolean isOnlyCodeRead(String name, List<Node> nodes) {
    Predicate<Node> isUse = node -> node instanceof Expression.NameUse use && use.name().equals(name);
    return nodes.stream().filter(isUse).count() == nodes.stream().filter(node -> isCodeOf(node, isUse::test)).count();
  }
}
