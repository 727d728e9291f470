package dev.upg.rehearse.plan;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.check.CheckedModule;
import dev.upg.language.check.CheckedProgram;
import dev.upg.language.library.Library;
import dev.upg.language.meaning.Term;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Block;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Node;
import dev.upg.language.tree.Statement;
import dev.upg.language.type.Effect;
import dev.upg.run.eval.CallPath;
import dev.upg.run.journal.Place;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds what the journal refers to in the sources. */
public record SourceMap(CheckedProgram program) {
  /** The innermost statement of the user's files that contains a place. */
  public Optional<Span> statement(Place place) {
    return statements(place).stream().reduce((outer, inner) -> inner);
  }

  /** The playbook's innermost statement that contains a place, then that of each of the user's functions and scopes on the way there. */
  public List<Span> statements(Place place) {
    return CallPath.to(place, program.module()).statements().stream().filter(SourceMap::isOwn).toList();
  }

  /** The functions and scopes on the way to a place, the outermost first. */
  public List<CheckedFunction> calls(Place place) {
    return CallPath.to(place, program.module()).calls();
  }

  private static List<CheckedFunction> callees(Node caller, CheckedModule module) {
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
    for (var function : callees(code, module)) {
      if (function.signature().kind().effect() == Effect.ACTION && seen.add(function)) {
        addChanges(function.declaration(), function.module(), found, seen);
      }
    }
  }

  private static boolean isOwn(Span span) {
    return !span.file().name().startsWith(Library.PREFIX);
  }
}
