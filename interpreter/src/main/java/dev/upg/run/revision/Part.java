package dev.upg.run.revision;

import dev.upg.language.tree.Block;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Node;
import dev.upg.language.tree.Statement;
import dev.upg.language.tree.WaitUntil;
import dev.upg.run.journal.Place;
import dev.upg.run.journal.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * A statement, or a scope that a {@code with} enters.
 *
 * @param path its place in the list that it belongs to, as the journal has it
 * @param says its wording without its blocks
 * @param within the {@code ensure}, {@code rescue} and the like that it stands in: what stands there is done in its own way
 * @param around what it stands in at once; empty in the list itself
 * @param holds the wordings of all that is done in its blocks: two loops over the same nodes are told apart by it
 */
record Part(Place path, Node node, String says, String within, String around, Set<String> holds) {
  /**
   * All statements of a list, and of the blocks in them; what stands in a loop is a list of its own, since it has places of its own for
   * each item.
   */
  static List<Part> of(List<Statement> statements) {
    var parts = new ArrayList<Part>();
    add(statements, Place.ROOT, "", "", parts);
    return List.copyOf(parts);
  }

  private static void add(List<Statement> statements, Place prefix, String within, String around, List<Part> parts) {
    for (int i = 0; i < statements.size(); i++) {
      var statement = statements.get(i);
      var path = prefix.then(new Step.Statement(i));
      var head = head(statement);
      var holds = Wording.done(statement);
      parts.add(new Part(path, statement, head, within, around, holds));
      switch (statement) {
        case Statement.Ensure ensure -> add(ensure.body(), path, within + head, head, parts);
        case WaitUntil wait -> {
          wait.repeating().ifPresent(repeating -> add(repeating.body(), path, within + head, head, parts));
          wait.otherwise()
              .ifPresent(otherwise -> add(otherwise, path.then(Step.Part.ELSE), within + "else ", head, parts));
        }
        case Statement.Guard guard -> add(guard.body(), path, within, head, parts);
        case Statement.Step step -> add(step.body(), path, within, head, parts);
        case Statement.With with -> {
          for (int scope = 0; scope < with.scopes().size(); scope++) {
            var call = with.scopes().get(scope);
            parts.add(new Part(path.then(new Step.Scope(scope)), call, Wording.of(call), within, around, holds));
          }
          add(with.body(), path.then(Step.Part.BODY), within, head, parts);
        }
        case Statement.Try attempt -> {
          add(attempt.body(), path, within, head, parts);
          attempt.rescue()
              .ifPresent(rescue -> add(rescue.body(), path.then(Step.Part.RESCUE), within + "rescue ", head, parts));
          attempt.always()
              .ifPresent(always -> add(always, path.then(Step.Part.ALWAYS), within + "always ", head, parts));
        }
        case Statement.If branch -> {
          add(branch.then(), path, within, head, parts);
          branch.otherwise().ifPresent(otherwise -> add(otherwise, path.then(Step.Part.ELSE), within, head, parts));
        }
        default -> {
        }
      }
    }
  }

  private static void add(Block block, Place prefix, String within, String around, List<Part> parts) {
    add(block.statements(), prefix, within, around, parts);
  }

  /** A loop stays the same one when its batches change, say: its items do. */
  private static String head(Statement statement) {
    return statement instanceof Foreach loop
        ? "foreach " + Wording.of(loop.variable()) + Wording.of(loop.items())
        : Wording.head(statement);
  }

  boolean isLike(Part other) {
    return says.equals(other.says) && within.equals(other.within);
  }

  boolean contains(Part other) {
    return other.path.isUnder(path) && !other.path.equals(path);
  }

  boolean isScope() {
    return node instanceof Expression;
  }

  /** Whether it does something by itself, and doesn't only hold what does. */
  boolean acts() {
    return switch (node) {
      case Foreach loop -> true;
      case WaitUntil wait -> true;
      case Statement.Ensure ensure -> true;
      case Statement.Require require -> true;
      case Statement.Confirm confirm -> true;
      case Statement.Pause pause -> true;
      case Statement.Let let -> Wording.acts(let);
      case Statement.Evaluate evaluate -> Wording.acts(evaluate);
      default -> false;
    };
  }

  /** What is asked again when its text was edited: it came to its end for what it said before. */
  boolean isGate() {
    return node instanceof WaitUntil || node instanceof Statement.Ensure || node instanceof Statement.Guard
        || node instanceof Statement.Confirm || node instanceof Statement.Pause;
  }

  /** Only a statement of the same kind can be the edited form of another. */
  String kind() {
    return within + kind(node);
  }

  /** The same with its command or call, which stays when only a timeout or the variable for the result is edited. */
  String effect() {
    return kind() + effect(node);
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
