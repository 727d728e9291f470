package dev.upg.lint.rule;

import dev.upg.language.check.Mark;
import dev.upg.language.command.CommandTable.Trait;
import dev.upg.language.command.Invocation;
import dev.upg.language.meaning.Changes;
import dev.upg.language.meaning.Term;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Node;
import dev.upg.language.tree.Statement;
import dev.upg.lint.Place;
import dev.upg.lint.flow.Commands;
import dev.upg.lint.flow.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A drain or a protective setting that is undone before its server goes down. */
final class EndedProtections {
  private final Place at;
  private final Commands commands;
  private final Trace trace;
  private final List<Step> steps = new ArrayList<>();

  /** One program of a change, or an event that has none. */
  private record Step(int index, Trace.Event event, Optional<Invocation> program) {
    Term term() {
      return event.term();
    }
  }

  private EndedProtections(Node body, Place at) {
    this.at = at;
    commands = at.commands();
    trace = at.program().isPresent() ? at.trace() : at.trace(at.term(body));
    for (var event : trace.events()) {
      var programs = event.term().isChange() ? commands.of(event.term()) : List.<Invocation>of();
      if (programs.isEmpty()) {
        steps.add(new Step(steps.size(), event, Optional.empty()));
      }
      programs.forEach(program -> steps.add(new Step(steps.size(), event, Optional.of(program))));
    }
  }

  static void scope(Statement.With with, Place at) {
    if (!at.module().isLibrary()) {
      restartAfterIdleScope(with, at).ifPresentOrElse(
          restart -> report(with.scopes().getLast().span(), restart, Optional.empty(), at),
          () -> new EndedProtections(at.body(), at).checkScopes(with));
    }
  }

  /** A playbook's functions are checked where they are called. */
  static void commands(Node body, Place at) {
    if (!at.module().isLibrary() && !(body instanceof Declaration && at.program().isPresent())) {
      new EndedProtections(body, at).checkCommands();
    }
  }

  /** Whatever a scope sets, if it has no change in it, it was meant for the restart that follows in the same block. */
  private static Optional<Span> restartAfterIdleScope(Statement.With with, Place at) {
    var commands = at.commands();
    if (!commands.changes(at.term(with.body())).isEmpty() || !commands.disruptions(at.term(with)).isEmpty()) {
      return Optional.empty();
    }
    return at.following(with).filter(next -> !commands.disruptions(at.term(next)).isEmpty()).findFirst()
        .filter(next -> !Children.any(next, Statement.With.class::isInstance)).map(Statement::span);
  }

  private void checkScopes(Statement.With with) {
    for (var end : steps.stream().filter(step -> step.term().node().equals(with)).toList()) {
      for (var begin : entered(end)) {
        if (drains(begin) || protects(begin) || with.body().statements().isEmpty()) {
          exposed(begin, end).ifPresent(down -> report(span(begin), span(down), loopOverScopes(end, down), at));
        }
      }
    }
  }

  private static void report(Span scope, Span restart, Optional<Foreach> loop, Place at) {
    var help = "Move the restart and its health check into the block.";
    if (loop.isPresent()) {
      help += " To keep one scope open for each item, replace the loop: `with … foreach "
          + loop.get().variable().text() + " in " + loop.get().items().span().text() + " { … }`.";
    }
    at.report("This scope ends before the server goes down", scope, "restored at the end of the block", help)
        .related(restart, "runs without it");
  }

  /** The innermost loop that has the {@code with}, but not the restart. */
  private static Optional<Foreach> loopOverScopes(Step with, Step down) {
    return with.event.inside(Foreach.class).reversed().stream().filter(loop -> !down.event.around().contains(loop))
        .map(loop -> (Foreach) loop.node()).findFirst();
  }

  private void checkCommands() {
    for (var begin : steps) {
      if (drains(begin) || protects(begin)) {
        after(begin).filter(later -> undoes(later, begin) && !isInRescue(later)).findFirst()
            .filter(end -> !isPartOfScope(end))
            .ifPresent(end -> exposed(begin, end).ifPresent(down -> at
                .report("A protection is undone before the server goes down", span(end), "undone here",
                    "Undo it only after the restart and its health check, in the `leave` block of a `scope`.")
                .related(span(down), "runs without it")));
      }
    }
  }

  /** The change that takes the server down after the protection has ended, and before another has begun. */
  private Optional<Step> exposed(Step begin, Step end) {
    boolean isDrain = drains(begin);
    boolean hasServed = steps.subList(begin.index + 1, end.index).stream()
        .anyMatch(step -> isDrain ? takesDown(step) && !is(Trait.INSTALLS, step) : mayNeedSetting(step));
    return after(end).takeWhile(later -> isDrain ? !drains(later) : !protects(later)).filter(this::takesDown)
        .filter(down -> down.event.around().containsAll(end.event.inside(Statement.If.class)))
        .filter(down -> !isDrain || (isForNodeOf(down, begin) && isForNodeOf(down, end)))
        // A second restart may be that of a service which needs no protection. A reboot ends them all.
        .filter(down -> !hasServed || (isDrain && reboots(down))).findFirst();
  }

  private boolean isForNodeOf(Step down, Step other) {
    var loops = down.event.inside(Foreach.class).stream()
        .filter(loop -> commands.concerns(down.term(), (Foreach) loop.node())).toList();
    if (loops.isEmpty()) {
      return down.event.node().isPresent() && down.event.isNamedIn(other.term());
    }
    return loops.stream()
        .anyMatch(loop -> other.event.around().contains(loop) && other.term().isAbout((Foreach) loop.node()));
  }

  /** A setting may also be for a backup, or for a script that restarts the server. */
  private boolean mayNeedSetting(Step step) {
    if (takesDown(step)) {
      return !is(Trait.INSTALLS, step);
    }
    return step.term().isChange() && step.term().callee().isEmpty() && !is(Trait.INSTALLS, step)
        && !is(Trait.STAGES, step) && !protects(step) && !isPartOfScope(step);
  }

  private boolean drains(Step step) {
    return step.program.map(program -> Changes.drains(program, commands.table()))
        .orElseGet(() -> StepOutOfOrder.drains(step.event, at) || step.term().marks().has(Mark.Kind.DRAINS));
  }

  private boolean protects(Step step) {
    return step.event.isScope()
        ? commands.changes(step.term()).stream().anyMatch(change -> commands.has(Trait.PROTECTS, change))
        : is(Trait.PROTECTS, step);
  }

  private boolean undoes(Step later, Step earlier) {
    if (later.program.isPresent() && earlier.program.isPresent()) {
      return commands.undoes(later.program.get(), earlier.program.get());
    }
    return earlier.term().names(Mark.Kind.UNDO, later.term());
  }

  private boolean takesDown(Step step) {
    return step.program.isPresent() ? is(Trait.DISRUPTS, step) : trace.disrupts(step.event);
  }

  private boolean reboots(Step down) {
    return is(Trait.DELAYED, down) || down.term().calls(function -> function.qualifiedName().equals("machine.reboot"));
  }

  private boolean is(Trait trait, Step step) {
    return step.program.filter(program -> commands.is(trait, program)).isPresent();
  }

  /** Whether an {@code enter} or a {@code leave} leads to it. */
  private boolean isPartOfScope(Step step) {
    return after(step).filter(end -> !step.event.around().contains(end.term()))
        .flatMap(end -> entered(end).stream()).anyMatch(begin -> begin.index <= step.index);
  }

  /** A step in a called function may be anywhere in the {@code try}. */
  private static boolean isInRescue(Step step) {
    return step.event.inside(Statement.Try.class).stream().map(outer -> (Statement.Try) outer.node())
        .anyMatch(
            attempt -> attempt.rescue().isPresent() && !attempt.body().span().contains(step.term().node().span()));
  }

  /** The calls of the scopes, if this is the end of a {@code with}. */
  private List<Step> entered(Step end) {
    if (!(end.term().node() instanceof Statement.With with)) {
      return List.of();
    }
    return with.scopes().stream().flatMap(scope -> steps.subList(0, end.index).reversed().stream()
        .filter(step -> step.term().node().equals(scope)).limit(1)).toList();
  }

  private Stream<Step> after(Step step) {
    return steps.subList(step.index + 1, steps.size()).stream();
  }

  private Span span(Step step) {
    return step.term().module().equals(at.module()) ? step.term().node().span() : step.event.site();
  }
}
