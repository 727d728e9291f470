package dev.upg.run.execute;

import dev.upg.language.check.CheckedProgram;
import dev.upg.language.meaning.Bodies;
import dev.upg.language.meaning.Term;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Statement;
import dev.upg.run.history.RemainingNodes;
import dev.upg.run.journal.Step;
import dev.upg.run.state.Position;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * The loops over a whole group that a playbook is sure to reach, unless it fails before. One with {@code where} counts only as the first over its
 * group, which is another role of the nodes. Later ones typically take the nodes that the first has left out.
 */
public final class GroupLoops {
  private final Map<String, String> groups = new LinkedHashMap<>();
  private final Set<String> changed = new HashSet<>();

  private GroupLoops() {}

  /** The names of the groups by the places of the loops. */
  public static Map<String, String> of(CheckedProgram program) {
    var loops = new GroupLoops();
    loops.add(Term.of(program.unit(), program.module()), Position.START);
    return loops.groups;
  }

  private void add(Term body, Position block) {
    var statements = Bodies.statements(body.node());
    for (int i = 0; i < statements.size(); i++) {
      var place = block.statement(i);
      switch (statements.get(i)) {
        case Foreach loop -> addLoop(loop, body, place);
        case Statement.Step step -> add(body.at(step.body()), place);
        case Statement.Guard guard -> add(body.at(guard.body()), place);
        case Statement.With with -> add(body.at(with.body()), place.then(Step.Part.BODY));
        case Statement.Evaluate evaluate -> addCall(body.at(evaluate.expression()), place);
        default -> {
        }
      }
      if (Purposes.mayReturn(statements.get(i))) {
        return;
      }
    }
  }

  private void addCall(Term call, Position place) {
    if (call.isChange()) {
      call.callee().filter(action -> action.module().isPlaybook())
          .ifPresent(action -> add(action, place.then(new Step.Call(call.calledName(), 0))));
    }
  }

  private void addLoop(Foreach loop, Term context, Position place) {
    if (context.at(loop.items()).source().declaration() instanceof Declaration.Group group
        && !Purposes.mayReturn(loop)) {
      var name = group.name().text();
      boolean isFirst = Purposes.maySend(loop.body(), context.module()) && changed.add(name);
      if (isFirst || loop.where().isEmpty()) {
        groups.put(place.place().toString(), name + (loop.where().isEmpty() ? "" : RemainingNodes.FILTERED));
      }
    }
  }
}
