package dev.upg.rehearse.plan;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.check.CheckedModule;
import dev.upg.language.check.CheckedProgram;
import dev.upg.language.library.Library;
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
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds what the journal refers to in the sources. */
public record SourceMap(CheckedProgram program) {
  /** The statements and the called functions on the way to a place, as far as the sources show them. */
  private record Route(List<Span> statements, List<CheckedFunction> calls) {}

  /** The innermost statement of the user's files that contains a place. */
  public Optional<Span> statement(Place place) {
    return statements(place).stream().reduce((outer, inner) -> inner);
  }

  /** The playbook's innermost statement that contains a place, then that of each of the user's functions and scopes on the way there. */
  public List<Span> statements(Place place) {
    return route(place).statements().stream().filter(SourceMap::isOwn).toList();
  }

  /**
   * Whether a place is in a call of such a function. The sources don't show what a lambda calls once it has been passed on. From there on, a name
   * counts only if all functions that have it do.
   */
  public boolean isInCall(Place place, Predicate<CheckedFunction> isWanted) {
    var known = route(place).calls();
    return known.stream().anyMatch(isWanted) || place.calls().stream().skip(known.size()).map(this::named)
        .anyMatch(namesakes -> !namesakes.isEmpty() && namesakes.stream().allMatch(isWanted));
  }

  private List<CheckedFunction> named(String name) {
    return program.module().reachableFunctions().filter(function -> function.signature().name().equals(name)).toList();
  }

  private Route route(Place place) {
    var path = new ArrayList<Span>();
    var calls = new ArrayList<CheckedFunction>();
    var module = program.module();
    // The statement that the steps have reached, or the playbook or declaration that they have just entered.
    Node reached = program.unit();
    Step part = Step.Part.BODY;
    for (var step : place.steps()) {
      if (step instanceof Step.Statement(var index)) {
        var block = block(reached, part);
        if (index >= block.size()) {
          break;
        }
        if (reached instanceof Statement) {
          path.removeLast();
        }
        reached = block.get(index);
        path.add(reached.span());
      } else if (step instanceof Step.Call || step instanceof Step.Scope) {
        var called = called(reached, step, module);
        if (called.isEmpty()) {
          break;
        }
        called.filter(any -> step instanceof Step.Call).ifPresent(calls::add);
        module = called.get().module();
        reached = called.get().declaration();
      } else if (!(step instanceof Step.Part || step instanceof Step.Item)) {
        break;
      }
      part = step;
    }
    return new Route(path, calls);
  }

  private static Optional<CheckedFunction> called(Node caller, Step step, CheckedModule module) {
    if (step instanceof Step.Scope(var index)) {
      return caller instanceof Statement.With with && with.scopes().get(index) instanceof Expression.Call call
          ? module.called(call)
          : Optional.empty();
    }
    return calls(caller, module).stream()
        .filter(function -> step instanceof Step.Call call && call.function().equals(function.signature().name()))
        .findFirst();
  }

  private static List<CheckedFunction> calls(Node caller, CheckedModule module) {
    return Children.all(caller, Expression.Call.class).stream().flatMap(call -> module.called(call).stream()).toList();
  }

  /**
   * The statements that make a change, in the playbook and in the user's functions that it calls, whether or not a run reaches them. Those with a block
   * are left out.
   */
  Stream<Span> changes() {
    var found = new ArrayList<Span>();
    var seen = new HashSet<CheckedFunction>();
    program.unit().statements().forEach(top -> addChanges(top, program.module(), found, seen));
    return found.stream().filter(SourceMap::isOwn);
  }

  private static void addChanges(Node code, CheckedModule module, List<Span> found, Set<CheckedFunction> seen) {
    Children.all(code, Statement.class).stream().filter(statement -> !Children.any(statement, Block.class::isInstance)
        && Children.any(statement, part -> Term.of(part, module).isChange())).map(Node::span).forEach(found::add);
    for (var function : calls(code, module)) {
      if (function.signature().kind().effect() == Effect.ACTION && seen.add(function)) {
        addChanges(function.declaration(), function.module(), found, seen);
      }
    }
  }

  private static boolean isOwn(Span span) {
    return !span.file().name().startsWith(Library.PREFIX);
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
