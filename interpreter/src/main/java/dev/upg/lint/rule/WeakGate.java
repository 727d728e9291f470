package dev.upg.lint.rule;

import dev.upg.language.check.Mark;
import dev.upg.language.command.CommandTable.Trait;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.meaning.Term;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Statement;
import dev.upg.language.tree.TemplatePart;
import dev.upg.language.tree.WaitUntil;
import dev.upg.language.type.Effect;
import dev.upg.language.type.Signature;
import dev.upg.lint.Listeners;
import dev.upg.lint.Place;
import dev.upg.lint.flow.Commands;
import dev.upg.lint.flow.Hazard;
import dev.upg.lint.flow.Nodes;
import dev.upg.lint.flow.Rounds;
import dev.upg.lint.flow.Trace;
import java.util.Optional;
import java.util.stream.Stream;

/** A health check that probably passes before the changed node is healthy. */
final class WeakGate {
  private static final String TITLE = "The health check may pass before this node is healthy";

  private WeakGate() {}

  static void listen(Listeners on) {
    on.each(Foreach.class, WeakGate::loop);
    on.each(Foreach.class, WeakGate::lastNode);
    on.each(Foreach.class, WeakGate::sameNode);
    on.file(WeakGate::canary);
    on.each(Foreach.class, WeakGate::delayed);
    on.each(Statement.Guard.class, (guard, at) -> otherNode(guard.condition(), at));
    on.each(WaitUntil.class, (wait, at) -> otherNode(wait.condition(), at));
  }

  private static void loop(Foreach loop, Place at) {
    Stream.of(Rounds.Doubt.CHECKS, Rounds.Doubt.COMMANDS).flatMap(doubt -> Loops.gaps(loop, doubt, at).stream())
        .filter(gap -> gap.flaw().isPresent()).forEach(
            gap -> gap.explain(at.report(TITLE, gap.change().span(), "the next node may follow too early"), loop, ""));
  }

  /** A check at the start of each round covers every node but the last. */
  private static void lastNode(Foreach loop, Place at) {
    var events = at.trace().of(loop);
    if (events.isEmpty() || Loops.goDownTogether(loop, at) || !Loops.disrupts(loop, at)) {
      return;
    }
    var rounds = new Rounds(at.functions(), at.module(), loop, Rounds.Doubt.CHECKS);
    var counts = at.counts(new Hazard.LeavesDown()).and(at.counts(Code.NO_GATE, new Hazard.LeavesDown()));
    boolean isCheckedLater = at.trace().after(events.getLast()).map(Trace.Event::term)
        .anyMatch(later -> later.node() instanceof Statement.Confirm
            || later.node() instanceof Expression.RemoteCommand
            || later.calls(function -> function.signature().kind().effect() != Effect.PURE));
    if (rounds.follow(at.around(), counts).clashes().isEmpty()) {
      rounds.unchecked().map(change -> new Loops.Gap(change, rounds.flawAfter(change)))
          .filter(gap -> !isCheckedLater || gap.flaw().filter(flaw -> flaw.doubt() != Rounds.Doubt.CHECKS).isPresent())
          .ifPresent(gap -> gap.explain(at.report("A round can end before its node is healthy", gap.change().span(),
              "only the next round checks this node, and the last has none"),
              loop, "Add a `wait until` health check after the change."));
    }
  }

  /** A node that is restarted by itself, and that every check leaves out until the next one goes down. */
  private static void canary(Place at) {
    var trace = at.trace();
    for (var start : trace.events()) {
      if (start.is(Mark.Step.START) && start.node().flatMap(Nodes::around).isPresent()) {
        var checks = trace.after(start).takeWhile(event -> !trace.disrupts(event))
            .filter(event -> event.term().marks().checksHealth()).toList();
        if (!checks.isEmpty()
            && checks.stream().allMatch(check -> Nodes.excused(check.term()).anyMatch(start::isNamedIn))) {
          at.report(TITLE, checks.getFirst().site(), "leaves out the node that was changed",
              "After the change, leave no node out.");
        }
      }
    }
  }

  private static void sameNode(Foreach loop, Place at) {
    var commands = at.commands();
    for (var change : commands.disruptions(at.term(loop.body()))) {
      Commands.node(change)
          .filter(node -> isPickedFrom(loop, node, at) && !commands.concerns(change, loop))
          .ifPresent(node -> at
              .report("Every round takes the same node down", loop.variable().span(), "isn't the node that goes down",
                  "Change and check `" + loop.variable().text() + "`.")
              .related(node.node().span(), "goes down instead"));
    }
  }

  /** A probe of the library that takes a cluster and a node is about that node. */
  private static void otherNode(Expression condition, Place at) {
    at.innermost(Foreach.class)
        .filter(loop -> !at.module().isLibrary() && !at.term(condition).isAbout(loop) && Loops.disrupts(loop, at))
        .ifPresent(loop -> Children.walk(condition, part -> Optional.of(at.term(part))
            .filter(call -> call.arguments().size() > 1 && call.calls(probe -> probe.module().isLibrary()
                && probe.signature().kind() == Signature.Kind.PROBE
                && (!probe.marks().has(Mark.Kind.GATE) || probe.marks().step().isPresent())))
            .filter(call -> !isNeeded(call, loop, at))
            .flatMap(Commands::node).filter(node -> isPickedFrom(loop, node, at))
            .ifPresent(node -> at.report("Every round checks the same node", part.span(),
                "isn't about the node that goes down", "Check `" + loop.variable().text() + "`."))));
  }

  /** If so, {@link MissingCheck} reports it. */
  private static boolean isNeeded(Term check, Foreach loop, Place at) {
    return Children.any(loop, step -> at.term(step).names(Mark.Kind.NEEDS, check));
  }

  private static boolean isPickedFrom(Foreach loop, Term node, Place at) {
    var group = Nodes.around(node).map(Nodes::group);
    return group.isPresent() && group.equals(Nodes.of(loop, at.term(loop)).map(Nodes::group));
  }

  /** The only wait can be answered by the old process, if nothing in the loop tells it from the new one. */
  private static void delayed(Foreach loop, Place at) {
    Loops.disruptions(at.term(loop), at).stream().findFirst()
        .filter(change -> at.commands().has(Trait.DELAYED, change) || at.commands().of(change).stream()
            .anyMatch(program -> at.commands().restarts(program) && at.commands().is(Trait.NO_WAIT, program)))
        .ifPresent(change -> {
          var parts = at.term(loop.body()).parts(part -> !part.isItemOf(loop));
          var waits = parts.stream().filter(part -> part.node() instanceof WaitUntil).toList();
          if (waits.size() == 1
              && parts.stream()
                  .noneMatch(part -> part.node() instanceof Statement.Pause
                      || (part.node() instanceof Statement.Let let && loop.span().contains(let.span())))
              && waits.getFirst().parts().stream().noneMatch(part -> part.node() instanceof TemplatePart.Text text
                  && text.text().matches("(?is).*(boot|uptime|uname|version).*"))) {
            at.report("The health check may pass before this node has gone down", loop.variable().span(),
                "the next node may follow too early",
                "First wait for a new boot ID or process ID. `machine.reboot` does that for a reboot.")
                .related(change.node().span(), "returns while the server is still up");
          }
        });
  }
}
