package dev.upg.run.eval;

import dev.upg.language.check.PositionCalls;
import dev.upg.language.meaning.Availability.Proof;
import dev.upg.language.meaning.CheckMeaning;
import dev.upg.language.meaning.Proofs;
import dev.upg.language.meaning.Term;
import dev.upg.language.meaning.Transitions;
import dev.upg.language.tree.Block;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Node;
import dev.upg.language.tree.Statement;
import dev.upg.language.tree.WaitUntil;
import dev.upg.language.type.Effect;
import dev.upg.run.effect.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/** The health checks with which a loop's body ends: the playbook's own test of whether the next node may follow. */
public final class ClosingChecks {
  private ClosingChecks() {}

  /**
   * Evaluates them once. False if none is conclusive, or one can't be evaluated without the rest of the body.
   *
   * @param inside has the loop's variable
   */
  static boolean hold(Block body, BiPredicate<Statement, Frame> isConclusive, Frame inside) {
    var checks = find(body, inside);
    if (checks.isEmpty()) {
      return lastAction(body, inside).filter(action -> hold(action.body(), isConclusive, action.enter(inside)))
          .isPresent();
    }
    try {
      return checks.stream().anyMatch(check -> isConclusive.test(check, inside)) && conditions(checks)
          .allMatch(check -> standsAlone(check, body, inside) && Evaluator.holds(check, inside.unrecorded()));
    } catch (Failure failure) {
      if (failure.isGuard()) {
        throw failure;
      }
      return false;
    }
  }

  /** Those that can be evaluated without the rest of the body. */
  static Stream<Expression> standingAlone(Block body, Frame frame) {
    return conditions(find(body, frame)).filter(check -> standsAlone(check, body, frame));
  }

  /** A call of a user's action. Its closing checks stand for those of a body that ends with it. */
  record Action(Expression.Call call, Block body) {
    Frame enter(Frame caller) {
      return Calls.insideScope(call, caller.unrecorded());
    }
  }

  /** The action that is the body's last change, if its arguments are plain names from outside the body. */
  static Optional<Action> lastAction(Block body, Frame frame) {
    if (!(lastChange(body, frame).orElse(null) instanceof Statement.Evaluate last
        && last.expression() instanceof Expression.Call call && standsAlone(call, body, frame))) {
      return Optional.empty();
    }
    var term = Term.of(call, frame.module());
    if (term.callee().map(Term::node).orElse(null) instanceof Declaration.Function action
        && term.arguments().stream().allMatch(argument -> argument.node() instanceof Expression.NameUse)) {
      return action.body().map(block -> new Action(call, block));
    }
    return Optional.empty();
  }

  private static Optional<Statement> lastChange(Block body, Frame frame) {
    return flat(body.statements()).filter(statement -> changes(statement, frame)).reduce((one, next) -> next);
  }

  /** Of those, the parts that are known to ask for the item's health. Another, such as one for the new version, can fail on a running server. */
  public static Stream<Expression> ofHealth(Foreach loop, Frame frame) {
    if (followStop(loop, frame)) {
      return Stream.empty();
    }
    return standingAlone(loop.body(), frame).flatMap(Outliers::parts)
        .filter(
            part -> frame.meaning(part, true) == CheckMeaning.HEALTHY && Term.of(part, frame.module()).isAbout(loop));
  }

  /** Whether the loop's last change is a stop, so that they may only wait for that. */
  static boolean followStop(Foreach loop, Frame frame) {
    if (frame.program().changes().transitions().hasKnownStart()) {
      return Transitions.onlyStops(Term.of(loop.body(), frame.module()));
    }
    return lastChange(loop.body(), frame)
        .filter(last -> Transitions.onlyStops(Term.of(last, frame.module()))).isPresent();
  }

  static boolean include(Statement check, Foreach loop, Frame frame) {
    return loop.span().contains(check.span()) && find(loop.body(), frame).contains(check);
  }

  static Proof proof(Statement check, Frame frame) {
    return Proofs.atBest(check, Term.of(condition(check).orElseThrow(), frame.module()), true);
  }

  private static Stream<Expression> conditions(List<Statement> checks) {
    return checks.stream().flatMap(check -> condition(check).stream());
  }

  /** Whether it is a check that a server which is down could not be expected to pass. */
  static boolean showsUp(Statement check, Frame frame) {
    return condition(check).filter(
        condition -> LookingParts.looks(condition, frame.module())
            && (frame.meaning(condition, true).suggestsUp() || proof(check, frame) != Proof.NONE))
        .isPresent();
  }

  /** Whether such a check needs a gate to pass, or waits, as one does for a server and not for a file. */
  static boolean isOfHealth(Statement check, Frame frame) {
    return Proofs.waits(check) || Proofs.requiresGate(Term.of(condition(check).orElseThrow(), frame.module()));
  }

  /** The last ones that follow a change. Those before the first change are preconditions, and a stop or a start outdates those before it. */
  private static List<Statement> find(Block body, Frame frame) {
    var checks = new ArrayList<Statement>();
    for (var statement : flat(body.statements()).toList().reversed()) {
      if (showsUp(statement, frame)) {
        checks.addFirst(statement);
      } else if (checks.isEmpty() && LoopRole.stopsOrStarts(Term.of(statement, frame.module()))) {
        break;
      }
      if (!checks.isEmpty() && changes(statement, frame)) {
        return List.copyOf(checks);
      }
    }
    return List.of();
  }

  private static Stream<Statement> flat(List<Statement> statements) {
    return statements.stream().flatMap(statement -> switch (statement) {
      case Statement.Step step -> flat(step.body().statements());
      case Statement.With with -> flat(with.body().statements());
      case Statement.Guard guard -> flat(guard.body().statements());
      case Statement.Try attempt -> flat(attempt.body().statements());
      default -> Stream.of(statement);
    });
  }

  /** The condition of a check. */
  public static Optional<Expression> condition(Statement statement) {
    return switch (statement) {
      case WaitUntil wait -> Optional.of(wait.condition());
      case Statement.Require require -> Optional.of(require.condition());
      case Statement.Ensure ensure -> Optional.of(ensure.condition());
      default -> Optional.empty();
    };
  }

  static boolean changes(Node statement, Frame frame) {
    return Children.any(statement, part -> (part instanceof Expression.RemoteCommand command && command.changes())
        || (part instanceof Expression.Call call && frame.module().resolution(call).effect() == Effect.ACTION));
  }

  /** Whether it needs neither a {@code let} of the body nor the item's position. */
  private static boolean standsAlone(Expression check, Block body, Frame frame) {
    var own = Children.all(body, Statement.Let.class).stream().map(let -> let.name().text()).toList();
    return !Children.any(check, part -> (part instanceof Expression.NameUse use && own.contains(use.name()))
        || (part instanceof Expression.Call call
            && frame.module().called(call).flatMap(function -> PositionCalls.variable(call, function)).isPresent()));
  }
}
