package dev.upg.run.revision;

import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Node;
import dev.upg.language.tree.Statement;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Which of the statements that replaced another one is shown as its new form. */
final class Edits {
  private Edits() {}

  /** 0 for statements of different kinds; otherwise higher the more words they share. */
  static int likeness(Part before, Part now) {
    if (before.isScope() || !before.within().equals(now.within()) || !kind(before.node()).equals(kind(now.node()))) {
      return 0;
    }
    var shared = words(before.node());
    shared.retainAll(words(now.node()));
    return 1 + shared.size();
  }

  private static String kind(Node node) {
    return switch (node) {
      case Statement.Let let -> kind(let.value());
      case Statement.Evaluate evaluate -> kind(evaluate.expression());
      // A loop's variable may have been renamed.
      case Expression.RemoteCommand command ->
        command.changes() + (command.node() instanceof Expression.NameUse ? "" : Wording.of(command.node()));
      case Expression.Call call ->
        call.callee() instanceof Expression.Member member && !(member.target() instanceof Expression.NameUse)
            ? kind(member.target())
            : Wording.of(call.callee());
      case Expression.Member member -> kind(member.target());
      // The finished nodes of one group say nothing about another.
      case Foreach loop -> "foreach " + root(loop.items());
      default -> node.getClass().getName();
    };
  }

  private static String root(Expression list) {
    return switch (list) {
      case Expression.Call call -> root(call.callee());
      case Expression.Member member -> root(member.target());
      case Expression.NameUse name -> name.name();
      default -> "";
    };
  }

  private static Set<String> words(Node node) {
    return new HashSet<>(List.of(node.span().text().split("[^\\p{L}\\p{N}]+")));
  }
}
