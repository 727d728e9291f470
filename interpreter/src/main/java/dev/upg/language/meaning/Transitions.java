package dev.upg.language.meaning;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.check.CheckedModule;
import dev.upg.language.check.Mark;
import dev.upg.language.command.CommandTable;
import dev.upg.language.command.CommandTable.Trait;
import dev.upg.language.command.Invocation;
import dev.upg.language.library.LibrarySource;
import dev.upg.language.meaning.Availability.Transition;
import dev.upg.language.meaning.ChangeMeaning.Kind;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Block;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Expression;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Decides what each change of one program does to its server's {@link Availability}. Marks add to the table of commands. Thread-safe. */
public final class Transitions {
  private final CheckedModule playbook;
  private final CommandTable table;
  private volatile @Nullable Boolean hasKnownStart;

  Transitions(CheckedModule playbook, CommandTable table) {
    this.playbook = playbook;
    this.table = table;
  }

  /**
   * Classifies a change.
   *
   * @param around the functions whose marks apply, the outermost first
   * @param programs what it runs; empty in the library, where only marks count
   */
  Transition of(List<CheckedFunction> around, Span at, List<Invocation> programs) {
    var unmarked = LibrarySource.contains(at) ? Transition.NONE : of(programs);
    var marked = around.reversed().stream().filter(function -> disrupts(function) || starts(function)).findFirst();
    if (marked.isEmpty()) {
      return unmarked;
    }
    var function = marked.get();
    if (LibrarySource.contains(function.declaration().span())) {
      return starts(function) ? Transition.RESTARTS : Transition.STOPS;
    }
    if (unmarked.isStart()) {
      return Transition.RESTARTS;
    }
    // A mark is about the function as a whole: it has started its server with its known start, or else with its last change.
    var changes = changes(function);
    if (changes.stream().takeWhile(statement -> !leadsTo(statement, at)).anyMatch(Transitions::hasStart)) {
      return unmarked;
    }
    if (starts(function) && changes.stream().noneMatch(Transitions::hasStart)
        && around.stream().skip(around.indexOf(function)).noneMatch(inner -> hasChangeAfter(inner, at))) {
      return Transition.RESTARTS;
    }
    return disrupts(function) && unmarked != Transition.STOPS ? Transition.DISRUPTS : unmarked;
  }

  private Transition of(List<Invocation> programs) {
    var guess = new ChangeMeaning(Changes.of(programs, table), false).transition();
    if (guess == Transition.MAY_STOP_OR_START
        && (programs.stream().allMatch(program -> table.is(Trait.NEVER_STARTS, program)) || hasKnownStart())) {
      return Transition.MAY_STOP;
    }
    return guess;
  }

  /** What the changes of one call of the library amount to, for a reader that doesn't follow its body. */
  public static Transition ofLibraryCall(Term call) {
    var step = call.marks().step();
    if (step.isPresent()) {
      return switch (step.get()) {
        case START -> Transition.RESTARTS;
        case STOP -> Transition.STOPS;
        default -> Transition.NONE;
      };
    }
    if (call.reachesAction(Transitions::starts)) {
      return Transition.RESTARTS;
    }
    return call.reachesAction(Transitions::disrupts) ? Transition.STOPS : Transition.NONE;
  }

  /** Whether upg recognizes a start in the program. If so, no unknown command is taken for one. */
  public boolean hasKnownStart() {
    var known = hasKnownStart;
    if (known == null) {
      known = has(Term.of(playbook.unit(), playbook), function -> starts(function) && !disrupts(function),
          kind -> kind == Kind.STARTS);
      hasKnownStart = known;
    }
    return known;
  }

  /** Whether this code takes a server down, and has no start that upg recognizes. */
  public static boolean onlyStops(Term code) {
    return has(code, Transitions::disrupts, kind -> kind == Kind.STOPS) && !hasStart(code);
  }

  private static boolean leadsTo(Term statement, Span change) {
    return statement.node().span().contains(change)
        || statement.reaches(called -> called.declaration().span().contains(change));
  }

  /** Whether another change follows this one in a block of the user's function. */
  private static boolean hasChangeAfter(CheckedFunction function, Span change) {
    var code = Term.of(function.declaration(), function.module());
    return !LibrarySource.contains(code.node().span()) && Children.all(code.node(), Block.class).stream()
        .map(block -> changes(block, code))
        .anyMatch(all -> all.stream().anyMatch(one -> leadsTo(one, change)) && !leadsTo(all.getLast(), change));
  }

  /** The statements of its body that make changes. */
  private static List<Term> changes(CheckedFunction function) {
    if (!(function.declaration() instanceof Declaration.Function declared)) {
      return List.of();
    }
    var code = Term.of(declared, function.module());
    return declared.body().map(body -> changes(body, code)).orElse(List.of());
  }

  private static List<Term> changes(Block block, Term code) {
    return block.statements().stream()
        .filter(statement -> Children.any(statement, part -> code.at(part).isChange())).map(code::at).toList();
  }

  private static boolean hasStart(Term code) {
    return has(code, Transitions::starts, kind -> new ChangeMeaning(kind, false).transition().isStart());
  }

  /** Whether the code reaches such a function, or such a command outside the library. */
  private static boolean has(Term code, Predicate<CheckedFunction> isMarked, Predicate<Kind> isWanted) {
    return hasCommand(code, isWanted) || code.reaches(
        function -> isMarked.test(function)
            || hasCommand(Term.of(function.declaration(), function.module()), isWanted));
  }

  private static boolean hasCommand(Term code, Predicate<Kind> isWanted) {
    return !LibrarySource.contains(code.node().span())
        && Children.all(code.node(), Expression.RemoteCommand.class).stream()
            .filter(Expression.RemoteCommand::changes).map(Changes::of).anyMatch(isWanted);
  }

  private static boolean disrupts(CheckedFunction function) {
    return function.marks().has(Mark.Kind.DISRUPTS);
  }

  private static boolean starts(CheckedFunction function) {
    return function.marks().has(Mark.Kind.STARTS);
  }
}
