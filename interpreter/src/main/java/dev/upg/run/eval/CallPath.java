package dev.upg.run.eval;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.check.CheckedModule;
import dev.upg.language.meaning.Bodies;
import dev.upg.language.meaning.Term;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Block;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Declaration;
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

/**
 * The way through the sources to a place of the journal, for a reader that has no {@link Frame}. It ends early where an edit has removed a
 * statement, or where one statement can call two functions of the recorded name.
 *
 * @param statements the playbook's innermost statement that contains the place, then that of each function and scope
 * @param calls those functions and scopes
 */
public record CallPath(List<Span> statements, List<CheckedFunction> calls) {
  public static CallPath to(Place place, CheckedModule playbook) {
    var statements = new ArrayList<Span>();
    var calls = new ArrayList<CheckedFunction>();
    // The statement that the steps have reached, or the playbook or declaration that they have just entered.
    var reached = Term.of(playbook.unit(), playbook);
    var callers = new ArrayList<Term>();
    Step part = Step.Part.BODY;
    for (var step : place.steps()) {
      if (step instanceof Step.Statement(var index)) {
        var block = block(reached.node(), part);
        if (index >= block.size()) {
          break;
        }
        if (reached.node() instanceof Statement) {
          statements.removeLast();
        }
        reached = reached.at(block.get(index));
        statements.add(reached.node().span());
      } else if (step instanceof Step.Call || step instanceof Step.Scope) {
        var candidates = step instanceof Step.Call call
            ? called(call, reached, callers)
            : entered((Step.Scope) step, reached);
        if (candidates.size() != 1) {
          break;
        }
        var function = candidates.getFirst();
        calls.add(function);
        callers.add(reached);
        reached = Term.of(function.declaration(), function.module());
      } else if (!(step instanceof Step.Part || step instanceof Step.Item)) {
        break;
      }
      part = step;
    }
    return new CallPath(List.copyOf(statements), List.copyOf(calls));
  }

  private static List<CheckedFunction> entered(Step.Scope step, Term statement) {
    return statement.node() instanceof Statement.With with && step.index() < with.scopes().size()
        ? statement.at(with.scopes().get(step.index())).called().stream().toList()
        : List.of();
  }

  /** A call that the statement doesn't have itself is in a lambda that one of its callers has passed on. */
  private static List<CheckedFunction> called(Step.Call step, Term statement, List<Term> callers) {
    var own = named(step, parts(statement));
    if (!own.isEmpty()) {
      return own;
    }
    return named(step, callers.stream().flatMap(CallPath::parts)
        .filter(part -> part.node() instanceof Expression.Lambda).flatMap(CallPath::parts));
  }

  private static List<CheckedFunction> named(Step.Call step, Stream<Term> parts) {
    return parts.filter(part -> part.calledName().equals(step.function())).flatMap(part -> part.called().stream())
        .filter(function -> function.signature().kind().effect() != Effect.PURE).distinct().toList();
  }

  /** Without its blocks, whose statements have their own places. */
  private static Stream<Term> parts(Term code) {
    var children = new ArrayList<Node>();
    Children.each(code.node(), children::add);
    return Stream.concat(Stream.of(code),
        children.stream().filter(child -> !(child instanceof Block)).map(code::at).flatMap(CallPath::parts));
  }

  private static List<Statement> block(Node node, Step part) {
    return switch (node) {
      case Declaration.Scope scope when part == Step.Part.ENTER -> scope.enter().statements();
      case Declaration.Scope scope -> part == Step.Part.LEAVE ? scope.leave().statements() : scope.before();
      case Statement statement -> block(statement, part).map(Block::statements).orElse(List.of());
      default -> Bodies.statements(node);
    };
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
