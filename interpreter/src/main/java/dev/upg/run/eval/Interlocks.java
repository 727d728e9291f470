package dev.upg.run.eval;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.check.CheckedModule;
import dev.upg.language.check.CheckedProgram;
import dev.upg.language.check.Mark;
import dev.upg.language.library.Library;
import dev.upg.language.meaning.Term;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Node;
import dev.upg.language.tree.WaitUntil;
import dev.upg.run.eval.Frame.Turn;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Where a playbook calls functions that are marked {@code @interlock}.
 *
 * @param exist whether it calls any
 * @param loops the user's loops that call one, directly or not
 */
public record Interlocks(boolean exist, Set<Span> loops) {
  static Interlocks of(CheckedProgram program) {
    var playbook = program.module();
    if (program.unit().statements().stream().noneMatch(statement -> callsOne(statement, playbook))) {
      return new Interlocks(false, Set.of());
    }
    var loops = playbook.reachableModules().stream().filter(module -> !module.isLibrary())
        .flatMap(module -> Children.all(module.unit(), Foreach.class).stream()
            .filter(loop -> callsOne(loop.body(), module)))
        .map(Foreach::span).collect(Collectors.toSet());
    return new Interlocks(true, loops);
  }

  private static boolean callsOne(Node code, CheckedModule module) {
    return Term.of(code, module).reaches(Interlocks::isOne);
  }

  static boolean isOne(CheckedFunction function) {
    return function.marks().has(Mark.Kind.INTERLOCK);
  }

  /** Whether this wait stands in a function whose {@code @interlock} names the probes that repeat its check. */
  public static boolean isLastCheck(WaitUntil wait, CheckedModule module) {
    return module.functions().values().stream().filter(function -> function.declaration().span().contains(wait.span()))
        .anyMatch(function -> !probesOf(function).isEmpty());
  }

  public static List<String> probesOf(CheckedFunction function) {
    return function.marks().get(Mark.Kind.INTERLOCK).map(Mark::words).orElse(List.of());
  }

  /** Whether the change in this frame is made in such a function. */
  static boolean surround(Frame frame) {
    return frame.section().calls().stream().anyMatch(Interlocks::isOne);
  }

  /** Whether the library makes this change as part of a procedure that has its interlock. It knows itself which steps need one. */
  boolean coverLibrary(Span at, List<Turn> turns) {
    return exist() && at.file().name().startsWith(Library.PREFIX) && turns.stream().limit(1).map(Turn::loop)
        .allMatch(loop -> LoopItems.isOfLibrary(loop) || loops.contains(loop.span()));
  }
}
