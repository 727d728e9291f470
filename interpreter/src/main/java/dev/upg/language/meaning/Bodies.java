package dev.upg.language.meaning;

import dev.upg.language.tree.Block;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Node;
import dev.upg.language.tree.SourceUnit;
import dev.upg.language.tree.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The bodies that paths lead through. */
public final class Bodies {
  private Bodies() {}

  /** The statements of a declaration, a playbook or a block; those of a scope up to where it is entered, with {@code enter if} as an {@code if}. */
  public static List<Statement> statements(Node body) {
    return switch (body) {
      case SourceUnit.Playbook playbook -> playbook.statements();
      case Declaration.Function function -> function.body().map(Block::statements).orElse(List.of());
      case Declaration.Scope scope -> {
        var all = new ArrayList<>(scope.before());
        scope.condition().ifPresentOrElse(
            condition -> all.add(new Statement.If(scope.enter().span(), condition, scope.enter(), Optional.empty())),
            () -> all.addAll(scope.enter().statements()));
        yield all;
      }
      case Block block -> block.statements();
      case Node ignored -> List.of();
    };
  }
}
