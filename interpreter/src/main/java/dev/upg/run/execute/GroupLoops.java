package dev.upg.run.execute;

import dev.upg.language.check.CheckedProgram;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Statement;
import dev.upg.run.journal.Step;
import dev.upg.run.state.Position;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The loops that a playbook is sure to take all nodes of a group through, unless it fails before. */
public final class GroupLoops {
  private final CheckedProgram program;
  private final Map<String, String> groups = new LinkedHashMap<>();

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
        case Foreach loop when loop.where().isEmpty() && loop.items() instanceof Expression.NameUse name
            && program.groups()
                .containsKey(name.name()) ->
          groups.put(place.place().toString(), name.name());
        case Statement.Step step -> add(step.body().statements(), place);
        case Statement.Guard guard -> add(guard.body().statements(), place);
        case Statement.With with -> add(with.body().statements(), place.then(Step.Part.BODY));
        default -> {
        }
      }
    }
  }
}
