package dev.upg.run.revision;

import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Node;
import dev.upg.language.tree.Statement;

/** What a statement keeps when it is edited. */
final class Edits {
  private Edits() {}

  /** Only a statement of the same kind can be the edited form of another. */
  static String kind(Part part) {
    return part.within() + kind(part.node());
  }

  /** The same with its command or call, which stays when only a timeout or the variable for the result is edited. */
  static String effect(Part part) {
    return kind(part) + effect(part.node());
  }

  private static String effect(Node node) {
    return switch (node) {
      case Statement.Let let -> effect(let.value());
      case Statement.Evaluate evaluate -> effect(evaluate.expression());
      case Expression.RemoteCommand command -> Wording.of(command.command());
      case Expression.Member member -> effect(member.target());
      default -> Wording.head(node);
    };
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

}
