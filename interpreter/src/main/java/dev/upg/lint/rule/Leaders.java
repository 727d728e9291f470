package dev.upg.lint.rule;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.check.Mark;
import dev.upg.language.command.CommandTable.Trait;
import dev.upg.language.command.Invocation;
import dev.upg.language.meaning.Term;
import dev.upg.language.meaning.Vocabulary;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Statement;
import dev.upg.language.tree.WaitUntil;
import dev.upg.language.type.Signature;
import dev.upg.lint.Place;
import dev.upg.lint.flow.Nodes;
import dev.upg.lint.flow.Trace;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/** How the leader of a cluster is taken down. */
final class Leaders {
  private static final String TITLE = "The leader isn't restarted last";

  private Leaders() {}

  /** A server that may be the leader goes down before another has taken over. */
  static void noHandOver(Place at) {
    at.trace().events().stream().filter(stop -> lacksHandOver(stop, at)).findFirst()
        .ifPresent(stop -> at.report("The leader may go down without a hand-over", stop.site(),
            "this node may still be the leader",
            "Before this, move the leadership if the node has it: `move_leader`, or the database's failover."));
  }

  /** The leader goes down before its followers, so that leadership moves more than once, and to servers that aren't upgraded yet. */
  static void loop(Foreach loop, Place at) {
    if (order(loop, Leadership.NAMED, at) < 0 && Loops.disrupts(loop, at)) {
      at.report(TITLE, loop.orderBy().orElse(loop.items()).span(), "puts the leader first",
          "Reverse the order. In `order by`, `false` sorts before `true`.");
    } else if (order(loop, Leadership.KNOWN, at) <= 0) {
      // A function's list is known only at its calls.
      var turns = at.trace().of(loop).stream().map(Trace.Event::term).toList();
      (turns.isEmpty() ? List.of(at.term(loop)) : turns).forEach(turn -> unordered(turn, loop, at));
    }
  }

  /** Positive if the loop puts the leader last, and negative if first. */
  private static int order(Foreach loop, Leadership roles, Place at) {
    var items = at.term(loop.items()).byDefault();
    var key = loop.orderBy().map(at::term).filter(one -> one.isAbout(loop))
        .or(() -> items.calls("sort_by") ? Optional.of(items.arguments().getLast().lambdaBody()) : Optional.empty());
    return key.map(roles::of).orElseGet(() -> items.node() instanceof Expression.Binary sum
        ? roles.of(items.at(sum.right())) - roles.of(items.at(sum.left()))
        : 0);
  }

  private static void unordered(Term turn, Foreach loop, Place at) {
    var trace = at.trace(turn);
    for (var event : trace.events()) {
      trace.marks(event, Mark.Kind.LEADER_LAST).map(mark -> mark.words().getFirst())
          .filter(leads -> Leadership.KNOWN.of(turn) == 0 && Stream
              .of(Optional.of(loop.items()), loop.where(), loop.orderBy().filter(key -> turn.at(key).isAbout(loop)))
              .flatMap(Optional::stream)
              .flatMap(clause -> turn.at(clause).parts().stream())
              .noneMatch(part -> trace.refersTo(event, leads, part)))
          .filter(any -> at.commands().concerns(event.term(), loop)
              && event.conditions().allMatch(branch -> Leadership.KNOWN.of(branch) == 0))
          .forEach(leads -> at.report(TITLE, loop.variable().span(), "the leader may come at any point",
              "Add `order by " + leads + "(…)`: `false` sorts before `true`.")
              .related(event.site(), "triggers an election each time it hits the leader"));
    }
  }

  /** A release is installed only on the followers, or only on the leader. */
  static void leftOut(Place at) {
    var trace = at.trace();
    ToIntFunction<Trace.Event> picks = event -> Integer.signum(event.picks().mapToInt(Leadership.NAMED::of).sum());
    trace.events().stream().filter(trace::installs).filter(install -> picks.applyAsInt(install) != 0).findFirst()
        .filter(install -> trace.events().stream().filter(trace::disrupts)
            .allMatch(other -> picks.applyAsInt(other) == picks.applyAsInt(install)
                || other.nodes().filter(nodes -> !install.nodes().map(Nodes::group).equals(Optional.of(nodes.group())))
                    .isPresent()))
        .ifPresent(install -> at.report("Some servers are left out of the upgrade", install.site(),
            "runs only for the " + (picks.applyAsInt(install) < 0 ? "followers" : "leader"),
            "Include every server, and take the leader last: `order by leads(…)`."));
  }

  /** The leader is restarted by itself or in a loop of its own, and its followers later. */
  static void playbook(Place at) {
    var nodes = at.trace().events().stream().filter(at.trace()::disrupts).flatMap(event -> event.node().stream())
        .filter(node -> node.module().equals(at.module()) && Leadership.NAMED.of(node) != 0).toList();
    nodes.stream().filter(node -> Leadership.NAMED.of(node) < 0 && Leadership.NAMED.of(nodes.getFirst()) > 0)
        .findFirst()
        .ifPresent(follower -> at.report(TITLE, nodes.getFirst().node().span(), "the leader goes down first",
            "Restart the followers, move the leadership, then restart the old leader.")
            .related(follower.node().span(), "its followers come later"));
  }

  private static boolean lacksHandOver(Trace.Event stop, Place at) {
    boolean isSuspect = needsOne(stop, Leadership.KNOWN, at)
        || (needsOne(stop, Leadership.NAMED, at) && mayLead(stop, Leadership.NAMED, at));
    return isSuspect && mayLead(stop, Leadership.KNOWN, at);
  }

  private static boolean mayLead(Trace.Event stop, Leadership roles, Place at) {
    return !follows(stop, roles) && at.trace().before(stop).noneMatch(event -> handsOver(event, stop, roles, at));
  }

  private static boolean mayHandOver(Trace.Event event, Leadership roles, Place at) {
    return at.trace().mayBe(event, Mark.Step.HAND_OVER)
        || (event.step().isEmpty() && event.term().isChange()
            && Vocabulary.HAND_OVER.names(roles.nameOf(event.term())));
  }

  private static boolean needsOne(Trace.Event stop, Leadership roles, Place at) {
    var commands = at.commands();
    var trace = at.trace();
    if (!trace.disrupts(stop) || stop.nodes().filter(Nodes::isSingle).isPresent()) {
      return false;
    }
    // The user's own module shows that it has a leader by having a hand-over, and a loop by making one too late.
    return trace.marks(stop, Mark.Kind.NEEDS).anyMatch(mark -> mark.rest().equals(Mark.Step.HAND_OVER.word()))
        || trace.server(stop).map(CheckedFunction::module)
            .filter(module -> roles == Leadership.NAMED && !module.isLibrary() && module != at.module())
            .stream().flatMap(module -> module.functions().values().stream())
            .anyMatch(function -> function.signature().kind() == Signature.Kind.ACTION
                && Vocabulary.HAND_OVER.names(function.signature().name()))
        || (stop.term().called().isEmpty() && !stop.inside(Foreach.class).isEmpty() && trace.after(stop)
            .anyMatch(later -> later.around().containsAll(stop.inside(Foreach.class))
                && mayHandOver(later, roles, at)))
        || (commands.has(Trait.HAS_PRIMARY, stop.term())
            && trace.events().stream().anyMatch(event -> Vocabulary.REPLICATION
                .names(
                    roles.nameOf(event.term()) + commands.of(event.term()).stream().map(Invocation::text).toList())));
  }

  /** Whether its node is picked as a follower, or for being down. */
  private static boolean follows(Trace.Event event, Leadership roles) {
    return event.isDown()
        || Stream.concat(event.node().stream(), event.conditions())
            .anyMatch(pick -> roles.of(pick) < 0);
  }

  /** Whatever is done only for a leader counts, and so does a check that the node no longer leads. */
  private static boolean handsOver(Trace.Event event, Trace.Event stop, Leadership roles, Place at) {
    var term = event.term();
    boolean isForLeader = event.conditions().anyMatch(branch -> roles.of(branch) > 0);
    boolean moves = switch (term.node()) {
      case Statement.Require check -> roles.of(term.at(check.condition())) < 0;
      case Statement.Ensure check -> roles.of(term.at(check.condition())) < 0;
      case WaitUntil check -> roles.of(term.at(check.condition())) < 0;
      case Statement.Fail ignored -> isForLeader;
      case Statement.Return ignored -> isForLeader;
      case Statement.Confirm ignored -> isForLeader;
      default -> term.isChange() && !follows(event, roles) && !at.trace().disrupts(event)
          && (event.is(Mark.Step.HAND_OVER)
              ? stop.fits(event) || event.conditions().anyMatch(event::isNamedIn)
              : isForLeader || mayHandOver(event, roles, at));
    };
    // A failover that returns at once has happened only after a wait.
    boolean isPending = at.commands().has(Trait.DELAYED, term)
        && at.trace().after(event).limit(stop.index() - event.index())
            .noneMatch(
                later -> later.term().node() instanceof WaitUntil || later.term().node() instanceof Statement.Ensure);
    // A hand-over before a loop over all nodes only moves the leadership to one that is still to come.
    return moves && !isPending && stop.node().filter(node -> roles.of(node) == 0).map(Term::declaration)
        .filter(Foreach.class::isInstance)
        .map(loop -> event.around().stream().anyMatch(outer -> outer.node().span().equals(loop.span()))).orElse(true);
  }
}
