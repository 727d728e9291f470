package dev.upg.lint.rule;

import dev.upg.language.check.Mark;
import dev.upg.language.command.CommandTable.Trait;
import dev.upg.language.command.FileChange;
import dev.upg.language.command.Invocation;
import dev.upg.language.command.ShellCommand;
import dev.upg.language.meaning.Changes;
import dev.upg.language.meaning.CheckMeaning;
import dev.upg.language.meaning.Checks;
import dev.upg.language.meaning.Term;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Statement;
import dev.upg.language.tree.WaitUntil;
import dev.upg.lint.Place;
import dev.upg.lint.flow.Commands;
import dev.upg.lint.flow.Nodes;
import dev.upg.lint.flow.Trace;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The part of {@code step-out-of-order} that is about shell commands. */
record CommandOrder(Place at, Commands commands) {
  /** Stands for a call of the library that takes a server down. */
  private static final Invocation CALL = new Invocation(List.of("stop"));

  private record Step(Trace.Event event, Invocation program) {
    /** Whether both may be about the same group. */
    boolean isNear(Step other) {
      return isLocal() == other.isLocal() && event.nodes().map(Nodes::group)
          .flatMap(own -> other.event.nodes().map(Nodes::group).map(own::equals)).orElse(true);
    }

    private boolean isLocal() {
      return event.node().filter(node -> node.calls("this_machine")).isPresent();
    }

    Optional<String> node() {
      return event.node().map(node -> node.node().span().text());
    }
  }

  void check() {
    var steps = at.trace().events().stream().filter(event -> event.term().isChange())
        .flatMap(event -> (commands.of(event.term()).isEmpty() && at.trace().disrupts(event)
            ? Stream.of(CALL)
            : commands.of(event.term()).stream()).map(program -> new Step(event, program)))
        .filter(step -> !is(Trait.AUXILIARY, step)).toList();
    for (int i = 0; i < steps.size(); i++) {
      var step = steps.get(i);
      var before = steps.subList(0, i);
      var after = steps.subList(i + 1, steps.size());
      if (is(Trait.BOOTSTRAPS, step) && isForEachNode(step.event)) {
        report(step, "This starts a new cluster on one node after another", "each forms a cluster of its own",
            "Start the server in the usual way, so that it joins the others. Bootstrap only one node, when all are down.");
      } else if (stages(step) && isTooLate(step, before, after)) {
        report(step, "This change comes only after the restart", "the running server may never see it",
            "Make the change first, then restart.");
      } else if (is(Trait.STARTS, step) && step.program.has("start") && isStillRunning(step, before)) {
        report(step, "This starts a server that was never stopped", "does nothing if it is running",
            "Restart it, or stop it first.");
      } else if (staysStopped(step, after)) {
        report(step, "This server is stopped and never started", "no start on the same node follows",
            "Stop and start the node of this round.");
      } else if (drains(step) && comesLast(step, before, after)) {
        report(step, "The server is drained only after it went down", "its clients were cut off", "Drain it first.");
      } else if ((is(Trait.STARTS, step) || touchesData(step)) && followsPendingStop(step, before)) {
        report(step, "This may run before the old process has exited", "the stop doesn't wait for that",
            "After the stop, `wait until` the process is gone.");
      } else if (is(Trait.PROMOTES, step) && !isFenced(step, before)) {
        report(step, "A replica is promoted while the primary may take writes", "writes to the old primary are lost",
            "First stop the primary or make it read-only, and wait until the replica has caught up.");
      }
    }
  }

  private boolean is(Trait trait, Step step) {
    return commands.is(trait, step.program);
  }

  private boolean drains(Step step) {
    return Changes.drains(step.program, commands.table());
  }

  private boolean stages(Step step) {
    return is(Trait.STAGES, step) || (is(Trait.INSTALLS, step) && is(Trait.DISRUPTS, step));
  }

  /** Whether it may end the server's process. */
  private boolean mayEnd(Step step) {
    return !stages(step) && !drains(step) && !step.program.has("disable(gossip|binary)")
        && (is(Trait.DISRUPTS, step) || commands.isUnknown(step.program));
  }

  /** The restart had nothing new to load, and nothing loads this. */
  private boolean isTooLate(Step step, List<Step> before, List<Step> after) {
    return before.stream().filter(step::isNear).noneMatch(
        earlier -> is(Trait.INSTALLS, step) ? is(Trait.INSTALLS, earlier) && stages(earlier) : stages(earlier))
        && before.stream().filter(step::isNear)
            .anyMatch(earlier -> is(Trait.STARTS, earlier) || (commands.restarts(earlier.program) && !stages(earlier)))
        && after.stream().filter(step::isNear)
            .noneMatch(later -> mayEnd(later) || is(Trait.STARTS, later) || later.program.has("reload|-.*HUP"));
  }

  /** A playbook that checks nothing first may be setting up new servers. */
  private boolean isStillRunning(Step step, List<Step> before) {
    return !is(Trait.BACKS_UP, step) && step.event.inside(Statement.If.class).isEmpty()
        && step.event.nodes().filter(Nodes::areDown).isEmpty()
        && before.stream().filter(step::isNear).anyMatch(earlier -> stages(earlier) || drains(earlier))
        && before.stream().noneMatch(this::mayEnd) && !isFoundDown(step)
        && at.trace().before(step.event).anyMatch(event -> event.term().node() instanceof Statement.Require);
  }

  /** The same round starts another node, or waits for this one. Otherwise the server may be meant to stay down. */
  private boolean staysStopped(Step step, List<Step> after) {
    var loops = step.event.inside(Foreach.class);
    return !loops.isEmpty() && is(Trait.DISRUPTS, step) && step.program.has("stop")
        && after.stream()
            .filter(later -> later.node().equals(step.node())
                || (step.isNear(later) && !later.event.around().containsAll(loops)))
            .noneMatch(later -> commands.mayStart(later.program))
        && at.trace().after(step.event)
            .noneMatch(later -> later.term().called().isPresent() && at.trace().mayBe(later, Mark.Step.START))
        && at.trace().after(step.event).filter(later -> later.around().containsAll(loops))
            .anyMatch(
                later -> commands.has(Trait.STARTS, later.term()) || (later.term().node() instanceof WaitUntil wait
                    && Checks.meaning(later.term().at(wait.condition()), true) == CheckMeaning.HEALTHY
                    && step.event.isNamedIn(later.term().at(wait.condition()))));
  }

  /** In its round, and not as a reaction to a failure. */
  private boolean comesLast(Step drain, List<Step> before, List<Step> after) {
    Predicate<Step> takesDown = step -> step.event.around().equals(drain.event.around()) && mayEnd(step);
    return !drain.event.inside(Foreach.class).isEmpty() && drain.event.inside(Statement.Try.class).isEmpty()
        && commands.table().undoes(drain.program).isEmpty() && !is(Trait.PERMANENT, drain)
        && !drain.program.has("off|false|.*disable")
        && before.stream().anyMatch(takesDown.and(step -> is(Trait.DISRUPTS, step)))
        && before.stream().noneMatch(step -> drains(step))
        && after.stream().noneMatch(this::mayEnd);
  }

  /** A condition or a test in the script may pick one node, unless it only leaves some out. */
  private boolean isForEachNode(Trace.Event event) {
    return !commands.has(Trait.TESTS, event.term()) && event.conditions().allMatch(Nodes::keepsMost)
        && event.inside(Foreach.class).stream().filter(loop -> commands.concerns(event.term(), (Foreach) loop.node()))
            .flatMap(loop -> Nodes.traced((Foreach) loop.node(), loop).stream())
            .anyMatch(nodes -> nodes.areMost() && !nodes.isSingle());
  }

  private boolean touchesData(Step step) {
    return FileChange.in(List.of(step.program), "").stream()
        .anyMatch(file -> FileChange.isData(file.source(), commands.table()));
  }

  private boolean followsPendingStop(Step step, List<Step> before) {
    return before.reversed().stream().filter(earlier -> earlier.node().equals(step.node()) && mayEnd(earlier)).limit(1)
        .anyMatch(stop -> is(Trait.DISRUPTS, stop) && is(Trait.STOPS, stop)
            && (is(Trait.NO_WAIT, stop) || isInBackground(stop))
            && before.stream().skip(before.indexOf(stop) + 1L).noneMatch(later -> waits(later.program))
            && at.trace().after(stop.event).limit((long) step.event.index() - stop.event.index())
                .noneMatch(later -> waits(later.term())));
  }

  private boolean isInBackground(Step stop) {
    return stop.event.term().node() instanceof Expression.RemoteCommand command
        && at.functions().text(command).unwrapped().stream()
            .anyMatch(
                one -> one.after() == ShellCommand.Joint.BACKGROUND && commands.is(Trait.STOPS, one.invocation()));
  }

  private boolean waits(Invocation program) {
    return program.isPolled() || program.program().matches("sleep|tail|wait") || commands.is(Trait.CHECKS, program);
  }

  private boolean waits(Term term) {
    var node = term.node();
    return node instanceof WaitUntil || node instanceof Statement.Ensure || node instanceof Statement.Require
        || node instanceof Statement.Pause || (!term.isChange() && commands.of(term).stream().anyMatch(this::waits));
  }

  private boolean isFenced(Step step, List<Step> before) {
    return isFoundDown(step) || before.stream()
        .anyMatch(earlier -> is(Trait.FENCES, earlier) || earlier.program.equals(CALL) || drains(earlier)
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
    at.report(title, step.event.site(), label, help);
  }
}
