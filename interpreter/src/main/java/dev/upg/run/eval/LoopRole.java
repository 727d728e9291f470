package dev.upg.run.eval;

import dev.upg.language.check.CheckedModule;
import dev.upg.language.check.Mark;
import dev.upg.language.meaning.Changes;
import dev.upg.language.meaning.Checks;
import dev.upg.language.meaning.Term;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Node;
import dev.upg.language.tree.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** What a loop does to its nodes, and so whether a limit may empty it while other nodes are changed. */
public enum LoopRole {
  /** It changes nothing. */
  READS,
  /** It stops or starts servers, or reports their versions. */
  ROLLS,
  /** It makes unknown changes and checks the result, as a loop over servers does, and some over load balancers. */
  UNCLEAR,
  /** It makes only other changes, as one over load balancers does. */
  SUPPORTS;

  /** Classifies a loop of this module by its body. */
  public static LoopRole of(Foreach loop, CheckedModule module) {
    var body = Term.of(loop.body(), module);
    if (!Children.any(loop.body(), part -> body.at(part).isChange())) {
      return READS;
    }
    if (stopsOrStarts(body) || body.reaches(function -> function.qualifiedName().equals("report.version"))) {
      return ROLLS;
    }
    return has(body, LoopRole::checksHealth) ? UNCLEAR : SUPPORTS;
  }

  /** Whether it only passes each server to an action of an interface, which has the whole turn. */
  public static boolean delegatesTurns(Foreach loop, CheckedModule module) {
    var body = loop.body().statements();
    return body.size() == 1 && body.getFirst() instanceof Statement.Evaluate call
        && Term.of(call.expression(), module).calls(turn -> !turn.module().unit().members().isEmpty())
        && of(loop, module) == ROLLS;
  }

  /** Whether its body itself takes each server up to the last step of a turn, as a module's repair does. */
  public static boolean finishesTurns(Foreach loop, CheckedModule module) {
    var body = Term.of(loop.body(), module);
    return Children.any(loop.body(),
        part -> body.at(part).calls(step -> step.marks().step().equals(Optional.of(Mark.Step.VERIFY))))
        && of(loop, module) == ROLLS;
  }

  /** Whether a mark or the table of commands says that this code stops or starts a server. */
  static boolean stopsOrStarts(Term code) {
    return code.reaches(function -> function.marks().has(Mark.Kind.DISRUPTS) || function.marks().has(Mark.Kind.STARTS))
        || has(code, part -> part.node() instanceof Expression.RemoteCommand command && Changes.stopsOrStarts(command));
  }

  private static boolean checksHealth(Term part) {
    return part.node() instanceof Statement statement && ClosingChecks.condition(statement)
        .filter(condition -> Checks.meaning(part.at(condition), true).suggestsUp()).isPresent();
  }

  /** Searches the user's own functions too. */
  private static boolean has(Term code, Predicate<Term> isWanted) {
    return Children.any(code.node(), part -> isWanted.test(code.at(part))
        || code.at(part).callee().filter(callee -> has(callee, isWanted)).isPresent());
  }

  /** Whether it is one of two loops over the same list that have a loop over another between them, as a drain and its reversal do. */
  public static boolean isPaired(Foreach loop, CheckedModule module) {
    var around = around(loop, module);
    var loops = Children.all(around.isEmpty() ? module.unit() : around.getFirst(), Foreach.class);
    var list = loop.items().span().text();
    var same = loops.stream().filter(other -> other.items().span().text().equals(list)).toList();
    return loops.stream().filter(other -> !same.contains(other))
        .anyMatch(other -> same.getFirst().span().end() <= other.span().start()
            && other.span().end() <= same.getLast().span().start());
  }

  /** Whether this declares an action of a playbook with a loop that restarts servers. Its statements count as the playbook's own. */
  public static boolean isRollingAction(Node code, CheckedModule module) {
    return module.isPlaybook() && code instanceof Declaration.Function
        && Children.any(code, part -> part instanceof Foreach loop && of(loop, module) == ROLLS);
  }

  static boolean isNested(Foreach loop, CheckedModule module) {
    return !around(loop, module).isEmpty();
  }

  /** The loops, {@code with} statements and declarations that contain it, the outermost first. */
  static List<Node> around(Foreach loop, CheckedModule module) {
    var around = new ArrayList<Node>();
    Children.walk(module.unit(), outer -> {
      boolean nests = outer instanceof Statement.With || outer instanceof Foreach || outer instanceof Declaration;
      if (nests && !outer.span().equals(loop.span()) && outer.span().contains(loop.span())) {
        around.add(outer);
      }
    });
    return around;
  }
}
