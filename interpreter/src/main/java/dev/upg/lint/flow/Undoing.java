package dev.upg.lint.flow;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.check.CheckedModule;
import dev.upg.language.check.Mark;
import dev.upg.language.command.CommandTable.Trait;
import dev.upg.language.command.Invocation;
import dev.upg.language.meaning.Term;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Node;
import dev.upg.language.tree.Statement;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Consumer;

/** What was set and isn't undone yet: by {@code @undo}, by the table of commands, or by the {@link Shapes shape} of a later command. */
public final class Undoing implements Paths<Map<String, Expression>> {
  /** Starts the key of a command. The rest of the key shows what undoes it. */
  private static final String COMMAND = "$ ";

  private final Functions functions;
  private final Commands commands;
  private final CheckedModule module;
  private final BiPredicate<Expression, String> counts;
  private final Set<String> closed = new LinkedHashSet<>();
  private final Map<Invocation, Invocation> undoByShape = new HashMap<>();

  /** {@code counts} says whether it matters that a change sets what this key stands for. */
  public Undoing(Functions functions, CheckedModule module, BiPredicate<Expression, String> counts) {
    this.functions = functions;
    this.commands = functions.commands();
    this.module = module;
    this.counts = counts;
  }

  /** Also follows the settings that these statements make and take back. A harmless one counts only if a server may go down meanwhile. */
  public Undoing withShapesOf(List<Statement> statements) {
    var earlier = new LinkedHashSet<Invocation>();
    var inForce = new LinkedHashSet<Invocation>();
    for (var change : statements.stream().flatMap(statement -> commands.changes(Term.of(statement, module)).stream())
        .toList()) {
      var programs = commands.of(change);
      for (var program : programs) {
        var undone = earlier.stream().filter(
            set -> (inForce.contains(set) || !commands.is(Trait.HARMLESS, set)) && Shapes.undoes(program, set))
            .toList();
        undone.forEach(set -> undoByShape.putIfAbsent(set, program));
        if (commands.is(Trait.DISRUPTS, program) || (undone.isEmpty() && commands.isUnknown(program))) {
          inForce.addAll(earlier);
        }
        if (undone.isEmpty()
            && (!commands.is(Trait.DISRUPTS, program) || program.words().getLast().startsWith("disable"))) {
          earlier.add(program);
        }
      }
      if (programs.isEmpty()) {
        inForce.addAll(earlier);
      }
    }
    return this;
  }

  /** All that is undone anywhere. */
  public Set<String> closed() {
    return closed;
  }

  /** What undoes a change with this key, for a message. */
  public static String undo(String key) {
    return key.startsWith(COMMAND)
        ? key.substring(COMMAND.length()).replaceAll("<[\\w.]*>", "…").replaceAll("\\s+", " ")
        : key.substring(key.lastIndexOf('.') + 1);
  }

  @Override
  public Map<String, Expression> after(Node step, Map<String, Expression> before) {
    var changes = functions.changes(step, module);
    if (changes.isEmpty()) {
      return before;
    }
    var open = new HashMap<>(before);
    changes.forEach(change -> apply(Term.of(change, module), open, key -> {
      if (counts.test(change, key)) {
        open.putIfAbsent(key, change);
      }
    }));
    return open;
  }

  /** A {@code leave} may also undo what the block has set. */
  @Override
  public Map<String, Expression> left(Statement.With with, Map<String, Expression> before) {
    if (before.isEmpty()) {
      return before;
    }
    var open = new HashMap<>(before);
    for (var leave : Commands.leaves(Term.of(with, module))) {
      functions.changes(leave.node(), leave.module()).forEach(change -> apply(leave.at(change), open, key -> {}));
    }
    return open;
  }

  private void apply(Term change, Map<String, Expression> open, Consumer<String> opens) {
    Consumer<String> closes = key -> {
      open.remove(key);
      closed.add(key);
    };
    change.called().ifPresent(function -> {
      closes.accept(function.module().shownName() + "." + function.signature().name());
      functions.summary(function).closes().forEach(closes);
      opensOf(function, functions).forEach(opens);
    });
    if (change.marks().has(Mark.Kind.UNDO)) {
      return;
    }
    // The arguments may decide what a function sets, and its summary doesn't know them.
    for (var program : commands.outsideScopes(change)) {
      var undo = undoOf(program);
      commands.table().undoes(program).forEach(key -> closes.accept(COMMAND + key));
      undoByShape.keySet().stream().filter(set -> Shapes.undoes(program, set))
          .forEach(set -> undoOf(set).ifPresent(closes));
      undo.filter(any -> !undoByShape.containsValue(program)).ifPresent(opens);
    }
  }

  private Optional<String> undoOf(Invocation program) {
    return commands.table().undoOf(program)
        .or(() -> Optional.ofNullable(undoByShape.get(program)).map(Invocation::text)).map(COMMAND::concat);
  }

  /** A change that fails isn't expected to be undone. */
  @Override
  public Map<String, Expression> failed(Map<String, Expression> before, Map<String, Expression> after) {
    var open = new HashMap<>(after);
    open.keySet().retainAll(before.keySet());
    return open;
  }

  @Override
  public Map<String, Expression> join(Map<String, Expression> one, Map<String, Expression> other) {
    if (one.equals(other)) {
      return one;
    }
    var all = new HashMap<>(other);
    all.putAll(one);
    return all;
  }

  /** The keys of what a call of the function leaves set. */
  public static Set<String> opensOf(CheckedFunction function, Functions functions) {
    return function.marks().get(Mark.Kind.UNDO).map(mark -> Set.of(function.module().shownName() + "." + mark.rest()))
        .orElseGet(() -> functions.summary(function).opens());
  }
}
