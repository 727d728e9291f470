package dev.upg.rehearse.plan;

import dev.upg.language.check.CheckedModule;
import dev.upg.language.check.CheckedProgram;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Block;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Node;
import dev.upg.language.tree.Statement;
import dev.upg.language.tree.WaitUntil;
import dev.upg.language.type.Effect;
import dev.upg.run.journal.Place;
import dev.upg.run.journal.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds what the journal refers to in the sources. */
public final class SourceMap {
  private final CheckedProgram program;

  public SourceMap(CheckedProgram program) {
    this.program = program;
  }

  /** The innermost statement of the playbook itself that contains a place. */
  public Optional<Span> statement(Place place) {
    Optional<Statement> found = Optional.empty();
    Step part = Step.Part.BODY;
    for (var step : place.steps()) {
      if (step instanceof Step.Statement(var index)) {
        var block = found.isEmpty()
            ? program.unit().statements()
            : block(found.get(), part).map(Block::statements).orElse(List.of());
        if (index >= block.size()) {
          break;
        }
        found = Optional.of(block.get(index));
      } else if (!(step instanceof Step.Part || step instanceof Step.Item)) {
        break;
      }
      part = step;
    }
    return found.map(Statement::span);
  }

  /** The statements of the playbook itself that make a change, whether or not a run reaches them. Those with a block are left out. */
  Stream<Span> changes() {
    var found = new ArrayList<Statement>();
    program.unit().statements().forEach(top -> Children.walk(top, node -> {
      if (node instanceof Statement statement && !Children.any(node, Block.class::isInstance)
          && Children.any(node, part -> isChange(part, program.module()))) {
        found.add(statement);
      }
    }));
    return found.stream().map(Statement::span);
  }

  public static boolean isChange(Node node, CheckedModule module) {
    return node instanceof Expression.RemoteCommand command && command.changes()
        || node instanceof Expression.Call call && module.resolution(call).effect() == Effect.ACTION;
  }

  private static Optional<Block> block(Statement statement, Step part) {
    return switch (statement) {
      case Foreach loop -> Optional.of(loop.body());
      case Statement.With with -> Optional.of(with.body());
      case Statement.Step step -> Optional.of(step.body());
      case Statement.Guard guard -> Optional.of(guard.body());
      case Statement.Ensure ensure -> Optional.of(ensure.body());
      case Statement.If branch -> part == Step.Part.ELSE ? branch.otherwise() : Optional.of(branch.then());
      case WaitUntil wait ->
        part == Step.Part.ELSE ? wait.otherwise() : wait.repeating().map(WaitUntil.Repeating::body);
      case Statement.Try attempt when part == Step.Part.RESCUE -> attempt.rescue().map(Statement.Rescue::body);
      case Statement.Try attempt -> part == Step.Part.ALWAYS ? attempt.always() : Optional.of(attempt.body());
      default -> Optional.empty();
    };
  }
}
