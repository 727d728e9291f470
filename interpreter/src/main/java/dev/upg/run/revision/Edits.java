package dev.upg.run.revision;

import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Node;
import dev.upg.language.tree.Statement;
import dev.upg.language.tree.TemplatePart;

import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Whether one statement is another one that was edited. */
final class Edits {
  private Edits() {}

  /** How much two parts have in common; 0 when they are different things. */
  static int likeness(Part before, Part now) {
    if (before.node().getClass() != now.node().getClass() || !before.within().equals(now.within())) {
      return 0;
    }
    return switch (before.node()) {
      case Statement.Let let -> sameName(let, (Statement.Let) now.node())
          ? Integer.MAX_VALUE
          : likeness(let.value(), ((Statement.Let) now.node()).value());
      case Statement.Evaluate evaluate ->
        likeness(evaluate.expression(), ((Statement.Evaluate) now.node()).expression());
      case Foreach loop -> likeness(loop, (Foreach) now.node());
      // A scope with other arguments sets something else.
      case Expression scope -> 0;
      default -> 1;
    };
  }

  /** Any step passes for an edit of any other, and so does a message or a branch: that doesn't make two loops the same. */
  private static int likeness(Foreach before, Foreach now) {
    return (int) new Matching(before.body().statements(), now.body().statements()).matches().stream()
        .filter(match -> !match.isEdited() || match.before().acts()).count();
  }

  private static boolean sameName(Statement.Let before, Statement.Let now) {
    return before.name().text().equals(now.name().text());
  }

  /** A command of the same program on the same node, and a call of the same function. */
  private static int likeness(Expression before, Expression now) {
    if (before instanceof Expression.RemoteCommand was && now instanceof Expression.RemoteCommand is) {
      var old = words(was);
      var present = words(is);
      boolean isSame = was.changes() == is.changes() && Wording.of(was.node()).equals(Wording.of(is.node()))
          && old.getFirst().equals(present.getFirst());
      return isSame ? shared(new HashSet<>(old), new HashSet<>(present)) : 0;
    }
    if (before instanceof Expression.Call was && now instanceof Expression.Call is) {
      return Wording.of(was.callee()).equals(Wording.of(is.callee()))
          ? 1 + shared(arguments(was), arguments(is))
          : 0;
    }
    return 0;
  }

  private static List<String> words(Expression.RemoteCommand command) {
    var text = new StringBuilder();
    for (var part : command.command().parts()) {
      text.append(part instanceof TemplatePart.Text(var span, var piece) ? piece : part.span().text());
    }
    return Arrays.asList(text.toString().strip().split("\\s+"));
  }

  private static Set<String> arguments(Expression.Call call) {
    return wordings(call.arguments());
  }

  private static Set<String> wordings(List<? extends Node> nodes) {
    var wordings = new HashSet<String>();
    nodes.forEach(node -> wordings.add(Wording.of(node)));
    return wordings;
  }

  private static int shared(Set<String> some, Set<String> others) {
    return (int) some.stream().filter(others::contains).count();
  }
}
