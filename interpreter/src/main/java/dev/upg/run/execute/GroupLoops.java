package dev.upg.run.execute;

import dev.upg.language.check.CheckedProgram;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Statement;
import dev.upg.run.history.RemainingNodes;
import dev.upg.run.journal.Step;
import dev.upg.run.state.Position;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The loops over a whole group that a playbook is sure to reach, unless it fails before. One with {@code where} counts only as the first over its
 * group, which is another role of the nodes. Later ones typically take the nodes that the first has left out.
 */
public final class GroupLoops {
  private final CheckedProgram program;
  private final Map<String, String> groups = new LinkedHashMap<>();
  private final Set<String> changed = new HashSet<>();

  private GroupLoops(CheckedProgram program) {
    this.program = program;
  }

  /** The names of the groups by the places of the loops. */
  public static Map<String, String> of(CheckedProgram program) {
    var loops = new GroupLoops(program);
    loops.add(program.unit().statements(), Position.START);
    return loops.groups;
  }

  private void add(List<Statement> statements, Position block) {
    for (int i = 0; i < statements.size(); i++) {
      var place = block.statement(i);
      switch (statements.get(i)) {
        case Foreach loop when loop.items() instanceof Expression.NameUse name
            && program.groups().containsKey(name.name()) -> {
          boolean isFirst = Purposes.maySend(loop.body(), program.module()) && changed.add(name.name());
          if (isFirst || loop.where().isEmpty()) {
            groups.put(place.place().toString(), name.name() + (loop.where().isEmpty() ? "" : RemainingNodes.FILTERED));
          }
        }
        case Statement.Step step -> add(step.body().statements(), place);
        case Statement.Guard guard -> add(guard.body().statements(), place);
        case Statement.With with -> add(with.body().statements(), place.then(Step.Part.BODY));
        default -> {
        }
      }
    }
  }
}
