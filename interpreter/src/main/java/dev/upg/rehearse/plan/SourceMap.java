package dev.upg.rehearse.plan;

import dev.upg.language.check.CheckedProgram;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Block;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Statement;
import dev.upg.language.tree.WaitUntil;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds what the journal refers to in the sources. */
public final class SourceMap {
  private final CheckedProgram program;

  public SourceMap(CheckedProgram program) {
    this.program = program;
  }

  /** The innermost statement of the playbook itself that contains a place. */
  public Optional<Span> statement(String place) {
    Optional<Statement> found = Optional.empty();
    var part = "";
    for (var step : place.replaceAll("\\[[^]]*]|#.*", "").split("/")) {
      if (step.matches("\\d+")) {
        var block = found.isEmpty()
            ? program.unit().statements()
            : block(found.get(), part).map(Block::statements).orElse(List.of());
        if (Integer.parseInt(step) >= block.size()) {
          break;
        }
        found = Optional.of(block.get(Integer.parseInt(step)));
      } else if (!Set.of("body", "else", "rescue", "always").contains(step)) {
        break;
      }
      part = step;
    }
    return found.map(Statement::span);
  }

  private static Optional<Block> block(Statement statement, String part) {
    return switch (statement) {
      case Foreach loop -> Optional.of(loop.body());
      case Statement.With with -> Optional.of(with.body());
      case Statement.Step step -> Optional.of(step.body());
      case Statement.Guard guard -> Optional.of(guard.body());
      case Statement.Ensure ensure -> Optional.of(ensure.body());
      case Statement.If branch -> part.equals("else") ? branch.otherwise() : Optional.of(branch.then());
      case WaitUntil wait -> part.equals("else") ? wait.otherwise() : wait.repeating().map(WaitUntil.Repeating::body);
      case Statement.Try attempt when part.equals("rescue") -> attempt.rescue().map(Statement.Rescue::body);
      case Statement.Try attempt -> part.equals("always") ? attempt.always() : Optional.of(attempt.body());
      default -> Optional.empty();
    };
  }
}
