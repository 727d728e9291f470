package dev.upg.run.execute;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.check.CheckedModule;
import dev.upg.language.check.CheckedProgram;
import dev.upg.language.check.Reach;
import dev.upg.language.tree.Block;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Node;
import dev.upg.language.tree.Statement;
import dev.upg.language.tree.WaitUntil;
import dev.upg.language.type.Effect;
import dev.upg.language.type.Type;
import dev.upg.language.type.Types;
import dev.upg.run.eval.Frame;
import dev.upg.run.eval.LoopRole;
import dev.upg.run.eval.ScopeCall;
import dev.upg.run.journal.Entry.Look.Use;
import dev.upg.run.state.Position.Purpose;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Distinguishes the probes that only check something from those whose value a change can depend on. */
final class Purposes {
  private Purposes() {}

  /** The frame of a block's statement. */
  static Frame frame(List<Statement> statements, int index, Frame block) {
    var position = block.position().statement(index);
    if (block.looks() || !position.recorded()) {
      return block.at(position);
    }
    var statement = statements.get(index);
    var outer = position.purpose();
    Purpose purpose;
    if (isCheck(statement, statements.subList(index + 1, statements.size()), block.module())) {
      purpose = new Purpose(position.place(), Use.CHECK);
    } else if (outer.use() == Use.VARIABLE || outer.use() == Use.NODE) {
      purpose = outer;
    } else if (statement instanceof Statement.Let let) {
      boolean holdsNode = block.module().typeOf(let.name().span())
          .filter(type -> Types.holds(type, Type.NodeWith.class::isInstance)).isPresent();
      purpose = new Purpose(block.place(),
          holdsNode
              ? Use.NODE
              : isPassedOn(let, statements.subList(index + 1, statements.size()), block.module())
                  ? Use.VARIABLE
                  : Use.DECISION);
    } else {
      purpose = new Purpose(
          isDecisive(statement, block) ? block.place() : position.place(),
          statement instanceof Statement.If ? Use.DECISION : Use.ARGUMENT);
    }
    return block.at(position.serving(purpose));
  }

  /** Whether later changes depend on a branch even if it isn't taken. In the work on a node, it is a preparation that may be due by now. */
  private static boolean isDecisive(Statement statement, Frame block) {
    return statement instanceof Statement.If && (mayReturn(statement) || block.place().items().isEmpty());
  }

  private static boolean isCheck(Statement statement, List<Statement> later, CheckedModule module) {
    return switch (statement) {
      case Statement.Require require -> true;
      case Statement.Ensure ensure -> true;
      case Statement.Guard guard -> true;
      case WaitUntil wait -> true;
      case Statement.Say say -> true;
      case Statement.If branch ->
        endsInFailure(Optional.of(branch.then()), module) || endsInFailure(branch.otherwise(), module);
      case Statement.Let let -> isOnlyChecked(let.name().text(), later, module);
      default -> false;
    };
  }

  /** Whether no change can get a variable's value. */
  private static boolean isOnlyChecked(String name, List<Statement> later, CheckedModule module) {
    var derived = new HashSet<>(Set.of(name));
    var unused = new HashSet<>(derived);
    for (var statement : later) {
      var used = Children.all(statement, Expression.NameUse.class).stream().map(Expression.NameUse::name)
          .filter(derived::contains).toList();
      unused.removeAll(used);
      if (!used.isEmpty() && !changes(statement, module) && statement instanceof Statement.Let let) {
        derived.add(let.name().text());
        unused.add(let.name().text());
      } else if (!used.isEmpty() && (changes(statement, module) || !isCheck(statement, List.of(), module))) {
        return false;
      }
    }
    return unused.isEmpty();
  }

  /** Whether a change makes a variable's value or can get it, other than by choosing a branch. */
  private static boolean isPassedOn(Statement.Let let, List<Statement> later, CheckedModule module) {
    var derived = new HashSet<>(Set.of(let.name().text()));
    Predicate<Node> uses = part -> Children.any(part,
        node -> node instanceof Expression.NameUse use && derived.contains(use.name()));
    return changes(let, module) || later.stream().anyMatch(statement -> Children.any(statement, node -> {
      if (node instanceof Statement.Let next && uses.test(next)) {
        derived.add(next.name().text());
      }
      return (node instanceof Foreach || entersScope(node, module) || node instanceof Statement.ScopeList
          || node instanceof Statement.Return || node instanceof Statement.Env
          || (node instanceof Expression && changes(node, module))) && uses.test(node);
    }));
  }

  static boolean changes(Node part, CheckedModule module) {
    return Children.any(part, node -> (node instanceof Expression.RemoteCommand command && command.changes())
        || (node instanceof Expression.Call call && module.resolution(call).effect() == Effect.ACTION));
  }

  /** Unlike {@link #changes}, false for an action that only checks. */
  static boolean maySend(Node part, CheckedModule module) {
    return Children.any(part, node -> (node instanceof Expression.RemoteCommand command && command.changes())
        || (node instanceof Expression.Call call && module.resolution(call).effect() == Effect.ACTION
            && module.resolution(call).function().filter(Purposes::onlyChecks).isEmpty()));
  }

  private static boolean onlyChecks(CheckedFunction function) {
    return function.declaration() instanceof Declaration.Function declared && !declared.isNative()
        && !maySend(declared, function.module());
  }

  private static boolean entersScope(Node node, CheckedModule module) {
    return node instanceof Statement.With with && !ScopeCall.unconditional(with, module).isEmpty();
  }

  /** Whether it has an unconditional scope or an {@code always}, also in an action that it calls. */
  static boolean mayRestore(Node part, CheckedModule module) {
    return Children.any(part, node -> entersScope(node, module)
        || (node instanceof Statement.Try attempt && attempt.always().isPresent())
        || (node instanceof Expression.Call call && module.resolution(call).effect() == Effect.ACTION
            && module.resolution(call).function().filter(called -> mayRestore(called.declaration(), called.module()))
                .isPresent()));
  }

  /** Whether a loop here only serves other work: that on another node, or the playbook's own loops. */
  static boolean isHelper(Foreach loop, Frame frame) {
    if (frame.node().isEmpty() && frame.isInLibrary() && LoopRole.finishesTurns(loop, frame.module())) {
      return false;
    }
    var playbook = frame.context().program().bound().program();
    return frame.node().isPresent() || (frame.isInLibraryDetail() && !LoopRole.delegatesTurns(loop, frame.module()))
        || (!frame.isInPlaybook() && frame.module().unit().members().isEmpty() && hasOwnLoop(playbook));
  }

  /** A loop in one of its actions counts only if it restarts servers: any other may well serve a module's loop. */
  private static boolean hasOwnLoop(CheckedProgram playbook) {
    return Reach.from(playbook, CheckedModule::isPlaybook).parts().stream()
        .anyMatch(part -> part.code() instanceof Statement
            ? Children.any(part.code(), node -> node instanceof Foreach own && maySend(own.body(), part.module()))
            : LoopRole.isRollingAction(part.code(), part.module()));
  }

  static boolean mayReturn(Node part) {
    return Children.any(part, Statement.Return.class::isInstance);
  }

  /** Then the condition of its {@code if} is that of a {@code require}, written in another way. */
  static boolean endsInFailure(Optional<Block> block, CheckedModule module) {
    if (block.isEmpty() || block.get().statements().isEmpty() || mayReturn(block.get())) {
      return false;
    }
    return switch (block.get().statements().getLast()) {
      case Statement.Fail fail -> true;
      case Statement.Step step -> endsInFailure(Optional.of(step.body()), module);
      case Statement.Evaluate evaluate when evaluate.expression() instanceof Expression.Call call ->
        module.resolution(call).function()
            .filter(function -> function.declaration() instanceof Declaration.Function declared
                && endsInFailure(declared.body(), function.module()))
            .isPresent();
      default -> false;
    };
  }
}
