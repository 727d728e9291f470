package dev.upg.lint.rule;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.check.Mark;
import dev.upg.language.command.CommandTable.Trait;
import dev.upg.language.command.Invocation;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.meaning.Term;
import dev.upg.language.meaning.Vocabulary;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Statement;
import dev.upg.language.tree.WaitUntil;
import dev.upg.language.type.Signature;
import dev.upg.lint.Listeners;
import dev.upg.lint.Place;
import dev.upg.lint.Profile;
import dev.upg.lint.Rule;
import dev.upg.lint.flow.Commands;
import dev.upg.lint.flow.Nodes;
import dev.upg.lint.flow.Trace;
import java.util.stream.Stream;

/** A server that may be the leader goes down before another has taken over. */
final class NoHandOver extends Rule {
  NoHandOver() {
    super(Code.NO_HAND_OVER, Profile.STANDARD);
  }

  @Override
  public void listen(Listeners on) {
    on.file(at -> at.trace().events().stream().filter(stop -> needsOne(stop, at) && !follows(stop))
        .filter(stop -> at.trace().before(stop).noneMatch(event -> handsOver(event, stop, at))).findFirst()
        .ifPresent(stop -> at.report(
            finding("The leader may go down without a hand-over", stop.site(), "this node may still be the leader")
                .help(
                    "Before this, move the leadership if the node has it: `move_leader`, or the database's failover."))));
  }

  private static boolean needsOne(Trace.Event stop, Place at) {
    var commands = at.functions().commands();
    var trace = at.trace();
    if (!trace.disrupts(stop) || stop.nodes().filter(Nodes::isSingle).isPresent()) {
      return false;
    }
    // The user's own module shows that it has a leader by having a hand-over, and a loop by making one too late.
    return trace.marks(stop, Mark.Kind.NEEDS).anyMatch(mark -> mark.rest().equals(Mark.Step.HAND_OVER.word()))
        || trace.server(stop).map(CheckedFunction::module)
            .filter(module -> !module.isLibrary() && module != at.module())
            .stream().flatMap(module -> module.functions().values().stream())
            .anyMatch(function -> function.signature().kind() == Signature.Kind.ACTION
                && Vocabulary.HAND_OVER.names(function.signature().name()))
        || (stop.term().called().isEmpty() && !stop.inside(Foreach.class).isEmpty() && trace.after(stop)
            .anyMatch(later -> later.around().containsAll(stop.inside(Foreach.class))
                && trace.mayBe(later, Mark.Step.HAND_OVER)))
        || (commands.has(Trait.HAS_PRIMARY, stop.term())
            && trace.events().stream().anyMatch(event -> Vocabulary.REPLICATION
                .names(event.term().calledName() + commands.of(event.term()).stream().map(Invocation::text).toList())));
  }

  /** Whether its node is picked as a follower, or for being down. */
  private static boolean follows(Trace.Event event) {
    return event.isDown()
        || Stream.concat(event.node().stream(), event.conditions())
            .anyMatch(pick -> Leadership.of(pick) < 0);
  }

  /** Whatever is done only for a leader counts, and so does a check that the node no longer leads. */
  private static boolean handsOver(Trace.Event event, Trace.Event stop, Place at) {
    var term = event.term();
    boolean isForLeader = event.conditions().anyMatch(branch -> Leadership.of(branch) > 0);
    boolean moves = switch (term.node()) {
      case Statement.Require check -> Leadership.of(term.at(check.condition())) < 0;
      case Statement.Ensure check -> Leadership.of(term.at(check.condition())) < 0;
      case WaitUntil check -> Leadership.of(term.at(check.condition())) < 0;
      case Statement.Fail ignored -> isForLeader;
      case Statement.Return ignored -> isForLeader;
      case Statement.Confirm ignored -> isForLeader;
      default -> Commands.isChange(term) && !follows(event) && !at.trace().disrupts(event)
          && (event.is(Mark.Step.HAND_OVER)
              ? stop.fits(event) || event.conditions().anyMatch(event::isNamedIn)
              : isForLeader || at.trace().mayBe(event, Mark.Step.HAND_OVER));
    };
    // A hand-over before a loop over all nodes only moves the leadership to one that is still to come.
    return moves && stop.node().filter(node -> Leadership.of(node) == 0).map(Term::declaration)
        .filter(Foreach.class::isInstance)
        .map(loop -> event.around().stream().anyMatch(outer -> outer.node().span().equals(loop.span()))).orElse(true);
  }
}
