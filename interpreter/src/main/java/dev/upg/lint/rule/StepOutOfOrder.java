package dev.upg.lint.rule;

import dev.upg.language.check.Mark;
import dev.upg.language.meaning.CheckMeaning;
import dev.upg.language.meaning.Checks;
import dev.upg.language.meaning.Term;
import dev.upg.language.meaning.Vocabulary;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Statement;
import dev.upg.language.tree.WaitUntil;
import dev.upg.language.type.Type;
import dev.upg.lint.Listeners;
import dev.upg.lint.Place;
import dev.upg.lint.flow.Nodes;
import dev.upg.lint.flow.Trace;
import dev.upg.lint.flow.Wording;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** A step of a rolling change that comes at the wrong point, lacks the step that completes it, or is for the wrong node. */
final class StepOutOfOrder {
  private static final Set<Mark.Step> FOR_ITS_NODE = Set.of(Mark.Step.HAND_OVER, Mark.Step.DRAIN, Mark.Step.INSTALL,
      Mark.Step.START, Mark.Step.VERIFY);

  private static final Duration LONG = Duration.ofMinutes(5);

  private StepOutOfOrder() {}

  static void listen(Listeners on) {
    on.file(at -> at.trace().events().forEach(event -> event.inside(Statement.With.class)
        .forEach(
            with -> ((Statement.With) with.node()).scopes().forEach(scope -> inScope(event, with.at(scope), at)))));
    on.file(at -> new CommandOrder(at, at.commands()).check());
    on.file(at -> at.trace().events().forEach(event -> {
      event.step().or(() -> Optional.of(Mark.Step.DRAIN).filter(any -> drains(event, at))).ifPresent(step -> new Placed(
          event, at.trace()).mistake(step)
          .ifPresent(mistake -> at.report(event.name() + " " + mistake, event.site(), "the `" + step.word() + "` step",
              "The order is: preflight, backup; for each node drain, stop, install, start, check, verify; then conclude.")));
      event.picks().filter(pick -> skipsPending(pick, true, event, at.trace()))
          .forEach(pick -> at.report("The nodes that need this change are skipped",
              pick.module() == at.module() ? pick.node().span() : event.site(), "decides which nodes are changed",
              "Pick the nodes that still need it, such as those with another version."));
    }));
  }

  /** Whether it enters a scope that takes a server out of service. */
  static boolean drains(Trace.Event event, Place at) {
    return event.isScope() && (event.is(Mark.Step.DRAIN) || event.term().calls(at.commands()::drains));
  }

  /** Whether a change is made only where the target already runs, or only where the health that was just required is missing. */
  private static boolean skipsPending(Term pick, boolean holds, Trace.Event change, Trace trace) {
    var test = pick.byDefault();
    if (test.node() instanceof Expression.Unary not) {
      return skipsPending(test.at(not.operand()), !holds, change, trace);
    }
    if (!holds && trace.disrupts(change) && trace.before(change).noneMatch(trace::disrupts)
        && change.conditions().findAny().isPresent()
        && Vocabulary.UP.names(pick.calledName())) {
      return trace.before(change).anyMatch(check -> check.term().node() instanceof Statement.Require require
          && check.term().at(require.condition()).calls("all")
          && check.term().at(require.condition()).arguments().getLast().lambdaBody().called().equals(pick.called())
          && !require.condition().span().text().contains("!="));
    }
    return trace.installs(change) && !isGivenEarlierVersion(change) && (test.node() instanceof Expression.Binary binary
        ? binary.operator().symbol().matches(holds ? "==|>=" : "!=|<")
            && binary.span().text().matches("(?is).*version.*[=<].*(target|version|release).*")
            && !Vocabulary.EARLIER.names(binary.right().span().text())
            && !binary.right().span().text().matches("(?s).*(\\(|min).*")
        : !holds && Nodes.isDue(pick));
  }

  private static boolean isGivenEarlierVersion(Trace.Event change) {
    var arguments = change.site().text().replaceAll("[\\w.]+\\s*\\(", "(");
    return Vocabulary.EARLIER.names(Wording.of(change.term()) + " " + arguments);
  }

  private static void inScope(Trace.Event event, Term scope, Place at) {
    var term = event.term();
    var trace = at.trace();
    var brief = scope.marks().get(Mark.Kind.BRIEF);
    var help = "Move it out of the block of `" + scope.calledName() + "`.";
    boolean drains = scope.marks().step().isPresent();
    // Before the server goes down, a check may still pass, and so may one of a node that isn't drained.
    if (scope.names(Mark.Kind.BRIEF, term)
        && Nodes.excused(term).findAny().isEmpty()
        && (drains
            ? scope.arguments().stream().skip(1)
                .anyMatch(given -> given.text().equals(term.arguments().getLast().text()))
            : trace.disrupts(event) || trace.before(event).anyMatch(start -> start.is(Mark.Step.START)
                && start.around().containsAll(event.inside(Statement.With.class))))) {
      at.report(event.name() + " can't succeed inside `" + scope.calledName() + "`", event.site(),
          "the scope keeps the server from recovering", help);
    }
    boolean isLong = term.node() instanceof Statement.Pause pause
        && term.at(pause.duration()).duration().filter(length -> length.compareTo(LONG) > 0).isPresent();
    boolean isRollout = brief.isPresent() && term.node() instanceof Foreach && scope.module().equals(at.module())
        && !Loops.disruptions(term, at).isEmpty();
    // A run leaves a harmful scope before it asks.
    boolean asks = term.node() instanceof Statement.Confirm && !scope.marks().has(Mark.Kind.HARMFUL);
    if ((isLong && scope.marks().has(Mark.Kind.HARMFUL))
        || (brief.isPresent() && !drains && (isLong || asks || isRollout))) {
      at.report("`" + scope.calledName() + "` stays in effect for long", isRollout ? scope.node().span() : event.site(),
          "the cluster is weakened all that time",
          isRollout ? "Enter the scope for each node, inside the loop." : help);
    }
  }

  private record Placed(Trace.Event event, Trace trace) {
    Optional<String> mistake(Mark.Step step) {
      if (isForOtherNode(step)) {
        return Optional.of("isn't for the node of this round");
      }
      return switch (step) {
        case PREFLIGHT, BACKUP -> Optional.of("comes only after the change").filter(any -> isLate(step));
        case DRAIN -> Optional.of("is never followed by a stop").filter(any -> !event.isScope()
            && (lastChange().isPresent() || later().anyMatch(other -> other.is(Mark.Step.START)))
            && later()
                .noneMatch(other -> trace.disrupts(other) && !other.is(Mark.Step.DRAIN) && !other.is(Mark.Step.START)));
        // A server that is removed stays stopped.
        case STOP -> unstarted()
            .filter(any -> !event.inside(Foreach.class).isEmpty() && event.nodes().filter(Nodes::areMost).isPresent()
                && trace.events().stream().anyMatch(other -> other.is(Mark.Step.START)
                    || (other.term().marks().checksHealth() && other.index() > event.index())));
        // Files alone may be replaced before a restart, or belong to no server.
        case INSTALL -> Optional.of("runs while the server is up")
            .filter(any -> lastChange().filter(stop -> trace.mayBe(stop, Mark.Step.STOP)).isEmpty() && !event.isDown()
                && (trace.disrupts(event)
                    || later().anyMatch(other -> trace.mayBe(other, Mark.Step.STOP) && trace.disrupts(other))))
            .or(this::unstarted)
            .filter(any -> trace.events().stream()
                .anyMatch(other -> trace.disrupts(other) || other.term().node() instanceof WaitUntil));
        case START -> Optional.of("does nothing, because the server was never stopped").filter(any -> isStillRunning());
        case VERIFY -> Optional.of("comes before the start")
            .filter(any -> later().anyMatch(other -> other.is(Mark.Step.START)
                && other.inside(Foreach.class).equals(event.inside(Foreach.class))
                && other.inside(Statement.Try.class).isEmpty()))
            .or(this::lateBaseline);
        case CONCLUDE -> lateBaseline();
        case HAND_OVER, CHECK -> Optional.empty();
      };
    }

    /** A server of a group that no check has looked at may be a new one. */
    private boolean isStillRunning() {
      return lastChange().isEmpty() && !event.isDown() && event.conditions().findAny().isEmpty()
          && trace.before(event).anyMatch(other -> other.is(Mark.Step.INSTALL) && isRelated(other))
          && trace.before(event).anyMatch(check -> (check.term().marks().checksHealth() || check.is(Mark.Step.PREFLIGHT)
              || (check.term().node() instanceof Statement.Require require
                  && Checks.meaning(check.term().at(require.condition()), true) == CheckMeaning.HEALTHY))
              && event.nodes().filter(nodes -> Nodes.groups(check.term().parts()).contains(nodes.group())).isPresent());
    }

    /** The settings to compare with are read when the last change is over. */
    private Optional<String> lateBaseline() {
      var given = event.term().parts().stream().map(Term::node).toList();
      var reads = trace.before(event).filter(read -> given.contains(read.term().node()) && read.term().calls(
          probe -> probe.signature().result() instanceof Type.ListOf(Type.RecordOf item)
              && item.name().equals("Setting")))
          .toList();
      return trace.before(event).filter(other -> other.is(Mark.Step.START) || trace.disrupts(other)).findFirst()
          .filter(change -> !reads.isEmpty() && reads.getLast().index() > change.index())
          .map(any -> "compares with settings that were read after the change");
    }

    /** A server may be backed up while it is stopped. */
    private boolean isLate(Mark.Step step) {
      return trace.before(event).noneMatch(other -> other.is(step))
          && trace.before(event).anyMatch(other -> other.is(Mark.Step.INSTALL)
              || (trace.disrupts(other) && (step == Mark.Step.PREFLIGHT || unstarted().isPresent())));
    }

    private Optional<String> unstarted() {
      return Optional.of("is never followed by a start")
          .filter(any -> later().noneMatch(other -> trace.mayBe(other, Mark.Step.START)));
    }

    private Stream<Trace.Event> later() {
      return trace.after(event).filter(this::isRelated);
    }

    /** The latest stop, start or restart of its node. */
    private Optional<Trace.Event> lastChange() {
      return trace.before(event).filter(other -> !other.is(Mark.Step.INSTALL) && !other.is(Mark.Step.DRAIN)
          && (other.is(Mark.Step.START) || trace.mayBe(other, Mark.Step.STOP) || trace.disrupts(other)))
          .filter(this::isRelated).findFirst();
    }

    /** Steps in different loops may be for the same nodes, as in an offline upgrade. */
    private boolean isRelated(Trace.Event other) {
      var loops = event.inside(Foreach.class);
      return event.fits(other) || (!loops.isEmpty() && !other.around().contains(loops.getLast())
          && event.nodes().map(Nodes::group).equals(other.nodes().map(Nodes::group)));
    }

    /** In a loop over its node's group, or one that takes its node down. An {@code if} may have found that the other node is that very one. */
    private boolean isForOtherNode(Mark.Step step) {
      var loops = event.inside(Foreach.class).stream().map(outer -> (Foreach) outer.node()).toList();
      if (loops.isEmpty() || event.conditions().anyMatch(event::isNamedIn)
          || loops.stream().anyMatch(event.term()::isAbout)) {
        return false;
      }
      var picked = event.node().flatMap(Nodes::around).map(Nodes::group);
      return ((FOR_ITS_NODE.contains(step) || step == Mark.Step.BACKUP) && picked.isPresent()
          && picked.equals(Nodes.traced(loops.getLast(), event.inside(Foreach.class).getLast()).map(Nodes::group)))
          || (FOR_ITS_NODE.contains(step) && trace.events().stream()
              .anyMatch(other -> trace.disrupts(other) && other.term().isAbout(loops.getLast())));
    }
  }
}
