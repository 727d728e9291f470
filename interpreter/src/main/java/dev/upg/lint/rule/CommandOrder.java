package dev.upg.lint.rule;

import dev.upg.language.command.CommandTable;
import dev.upg.language.command.CommandTable.Trait;
import dev.upg.language.command.Invocation;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.meaning.Changes;
import dev.upg.language.meaning.CheckMeaning;
import dev.upg.language.meaning.Checks;
import dev.upg.language.tree.Statement;
import dev.upg.lint.Place;
import dev.upg.lint.flow.Commands;
import dev.upg.lint.flow.Nodes;
import dev.upg.lint.flow.Trace;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The part of {@code step-out-of-order} that is about shell commands. */
final class CommandOrder {
  /** Stands for a call of the library that takes a server down. */
  private static final Invocation CALL = new Invocation(List.of("stop"));

  private final Place at;
  private final Commands commands;
  private final CommandTable table;

  private record Step(Trace.Event event, Invocation program) {
    /** Whether both may be about the same group. */
    boolean isNear(Step other) {
      return event.nodes().map(Nodes::group)
          .flatMap(own -> other.event.nodes().map(Nodes::group).map(own::equals)).orElse(true);
    }

    Optional<String> node() {
      return event.node().map(node -> node.node().span().text());
    }
  }

  CommandOrder(Place at) {
    this.at = at;
    commands = at.functions().commands();
    table = commands.table();
  }

  void check() {
    var steps = at.trace().events().stream().filter(event -> Commands.isChange(event.term()))
        .flatMap(event -> (commands.of(event.term()).isEmpty() && at.trace().disrupts(event)
            ? Stream.of(CALL)
            : commands.of(event.term()).stream()).map(program -> new Step(event, program)))
        .filter(step -> !is(Trait.AUXILIARY, step)).toList();
    for (int i = 0; i < steps.size(); i++) {
      var step = steps.get(i);
      var before = steps.subList(0, i);
      if (stages(step) && isTooLate(step, before, steps.subList(i + 1, steps.size()))) {
        report(step, "This change comes only after the restart", "the running server may never see it",
            "Make the change first, then restart.");
      } else if (is(Trait.STARTS, step) && step.program.has("start") && isStillRunning(step, before)) {
        report(step, "This starts a server that was never stopped", "does nothing if it is running",
            "Restart it, or stop it first.");
      } else if (is(Trait.PROMOTES, step) && !isFenced(step, before)) {
        report(step, "A replica is promoted while the primary may take writes", "writes to the old primary are lost",
            "First stop the primary or make it read-only, and wait until the replica has caught up.");
      }
    }
  }

  private boolean is(Trait trait, Step step) {
    return table.is(trait, step.program);
  }

  private boolean stages(Step step) {
    return is(Trait.STAGES, step) || (is(Trait.INSTALLS, step) && is(Trait.DISRUPTS, step));
  }

  /** Whether it may end the server's process. */
  private boolean mayEnd(Step step) {
    return !stages(step) && !Changes.drains(step.program, table) && !step.program.has("disable(gossip|binary)")
        && (is(Trait.DISRUPTS, step) || commands.isUnknown(step.program));
  }

  /** The restart had nothing new to load, and nothing loads this. */
  private boolean isTooLate(Step step, List<Step> before, List<Step> after) {
    return before.stream().filter(step::isNear).noneMatch(
        earlier -> is(Trait.INSTALLS, step) ? is(Trait.INSTALLS, earlier) && stages(earlier) : stages(earlier))
        && before.stream().filter(step::isNear)
            .anyMatch(earlier -> is(Trait.STARTS, earlier)
                || (is(Trait.DISRUPTS, earlier) && !is(Trait.STOPS, earlier) && !stages(earlier)))
        && after.stream().filter(step::isNear)
            .noneMatch(later -> mayEnd(later) || is(Trait.STARTS, later) || later.program.has("reload|-.*HUP"));
  }

  /** A playbook that checks nothing first may be setting up new servers. */
  private boolean isStillRunning(Step step, List<Step> before) {
    return !is(Trait.BACKS_UP, step) && step.event.inside(Statement.If.class).isEmpty()
        && step.event.nodes().filter(Nodes::areDown).isEmpty()
        && before.stream().filter(step::isNear)
            .anyMatch(earlier -> stages(earlier) || Changes.drains(earlier.program, table))
        && before.stream().noneMatch(this::mayEnd) && !isFoundDown(step)
        && at.trace().before(step.event).anyMatch(event -> event.term().node() instanceof Statement.Require);
  }

  private boolean isFenced(Step step, List<Step> before) {
    return isFoundDown(step) || before.stream()
        .anyMatch(earlier -> is(Trait.FENCES, earlier) || earlier.program.equals(CALL)
            || Changes.drains(earlier.program, table)
            || (is(Trait.DISRUPTS, earlier) && is(Trait.STOPS, earlier) && before.stream()
                .noneMatch(later -> later.event.index() >= earlier.event.index() && is(Trait.STARTS, later)
                    && later.node().equals(earlier.node()))));
  }

  private boolean isFoundDown(Step step) {
    return at.trace().before(step.event).map(Trace.Event::term)
        .anyMatch(term -> term.node() instanceof Statement.Require check
            && List.of(CheckMeaning.STOPPED, CheckMeaning.ABSENT)
                .contains(Checks.meaning(term.at(check.condition()), true)));
  }

  private void report(Step step, String title, String label, String help) {
    at.report(Diagnostic.warning(Code.STEP_OUT_OF_ORDER, title, step.event.site(), label).help(help));
  }
}
