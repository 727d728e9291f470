package dev.upg.lint.flow;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.check.CheckedModule;
import dev.upg.language.check.Mark;
import dev.upg.language.check.Marks;
import dev.upg.language.check.ModuleCache;
import dev.upg.language.command.CommandTable;
import dev.upg.language.command.CommandText;
import dev.upg.language.meaning.Bodies;
import dev.upg.language.meaning.Changes;
import dev.upg.language.meaning.Gate;
import dev.upg.language.meaning.Term;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Node;
import dev.upg.language.tree.Statement;
import dev.upg.language.tree.WaitUntil;
import dev.upg.language.type.Effect;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What is known of functions and commands: found out when first asked for, then kept. Not thread-safe. */
public final class Functions {
  private static final ModuleCache<Question, Summary> SUMMARIES = new ModuleCache<>();

  private final Known library;
  private final Map<Node, List<Expression>> changes = new IdentityHashMap<>();
  private final Map<Expression, Effect> effects = new IdentityHashMap<>();
  private final Map<CheckedModule, Changes> meanings = new IdentityHashMap<>();
  private final Commands commands;
  private final Map<Expression.RemoteCommand, CommandText> texts = new IdentityHashMap<>();

  /** The summaries that are known without following a body. */
  public interface Known {
    Optional<Summary> of(CheckedFunction function);
  }

  /** All that a summary depends on. */
  private record Question(CheckedFunction function, Known library, CommandTable table) {}

  public Functions(Known library) {
    this(library, CommandTable.BUILT_IN);
  }

  public Functions(Known library, CommandTable table) {
    this.library = library;
    this.commands = new Commands(this, table);
  }

  /**
   * What a step of this module changes: its calls of actions and its changing commands in the order they are made, those in a lambda too.
   * The blocks in a statement are steps of their own.
   */
  List<Expression> changes(Node step, CheckedModule module) {
    var evaluated = switch (step) {
      case WaitUntil wait -> wait.condition();
      case Statement.If branch -> branch.condition();
      case Foreach loop -> loop.items();
      case Statement.Ensure ensure -> ensure.condition();
      default -> step;
    };
    return changes.computeIfAbsent(step, any -> collect(Term.of(evaluated, module), new ArrayList<>()));
  }

  /** What a call is given comes before it. */
  private static List<Expression> collect(Term term, List<Expression> found) {
    Children.each(term.node(), child -> collect(term.at(child), found));
    if (term.isChange()) {
      found.add((Expression) term.node());
    }
    return found;
  }

  public CommandText text(Expression.RemoteCommand command) {
    return texts.computeIfAbsent(command, CommandText::new);
  }

  Changes meanings(CheckedModule playbook) {
    return meanings.computeIfAbsent(playbook, any -> new Changes(playbook, commands.table()));
  }

  public Commands commands() {
    return commands;
  }

  /** What evaluating an expression of this module may do. */
  public Effect effect(Expression expression, CheckedModule module) {
    return effects.computeIfAbsent(expression, any -> Children.all(expression, Expression.class).stream()
        .map(part -> switch (part) {
          case Expression.Call call -> module.resolution(call).effect();
          case Expression.RemoteCommand command -> command.changes() ? Effect.ACTION : Effect.PROBE;
          default -> Effect.PURE;
        }).reduce(Effect.PURE, Effect::or));
  }

  public Summary summary(CheckedFunction function) {
    return function.signature().kind().effect() == Effect.ACTION
        ? SUMMARIES.get(function.module(), new Question(function, library, commands.table()),
            () -> library.of(function).orElseGet(() -> summarize(function)))
        : Summary.NOTHING;
  }

  private Summary summarize(CheckedFunction function) {
    var body = function.declaration();
    var statements = Bodies.statements(body);
    var module = function.module();

    var marker = new Expression.NoneLiteral(body.span());
    var paths = new HealthPaths(this, module, any -> true);
    var dirty = paths.follow(statements, Health.WHOLE.disrupted(marker).nextRound()).completed()
        .reduce(paths::join);

    var looking = new Looking(this, module);
    var looked = looking.follow(statements, false);

    var undoing = new Undoing(this, module, (change, key) -> true);
    var open = undoing.follow(statements, Map.of()).completed().reduce(Map.of(), undoing::join).keySet();

    var marked = function.marks();
    boolean within = marked.has(Mark.Kind.DISRUPTS) || new Hazard.TakesDown().inBody(function, this, any -> true);
    boolean disrupts = marked.has(Mark.Kind.DISRUPTS) || new Hazard.LeavesDown().inBody(function, this, any -> true);
    return new Summary(disrupts, within, gate(marked, dirty), firstGate(paths, dirty, within),
        !statements.isEmpty() && looked.completed().allMatch(end -> end),
        marked.has(Mark.Kind.DISRUPTS) && statements.isEmpty() || !looking.unlooked().isEmpty(),
        body instanceof Declaration.Scope ? Set.of() : open, undoing.closed());
  }

  private static Gate gate(Marks marked, Optional<Health> dirty) {
    if (marked.has(Mark.Kind.GATE)) {
      return marked.isNodeGate() ? Gate.NODE : Gate.CLUSTER;
    }
    return dirty.map(known -> known.earlier() != null
        ? Gate.NONE
        : known.earlierNodeOnly() != null ? Gate.NODE : Gate.CLUSTER).orElse(Gate.NONE);
  }

  /** What takes something down in it meets nothing that was down before. */
  private static Gate firstGate(HealthPaths paths, Optional<Health> dirty, boolean within) {
    // A body that only its mark calls disruptive has no clashes, but that doesn't make it a gate.
    if (!within || dirty.isEmpty() || dirty.get().earlier() != null || !paths.clashes().isEmpty()) {
      return Gate.NONE;
    }
    return paths.nodeClashes().isEmpty() ? Gate.CLUSTER : Gate.NODE;
  }
}
