package dev.upg.language.meaning;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.check.Mark;
import dev.upg.language.command.CommandTable;
import dev.upg.language.command.CommandTable.Trait;
import dev.upg.language.library.LibrarySource;
import dev.upg.language.meaning.Availability.Proof;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Expression.BinaryOperator;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Parameter;
import dev.upg.language.tree.Statement;
import dev.upg.language.tree.WaitUntil;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Decides how well a check shows a server up. Its form and its marks count. Its names can only rule it out. */
public final class Proofs {
  private static final Set<BinaryOperator> BOUNDS = Set.of(BinaryOperator.LESS, BinaryOperator.LESS_OR_EQUAL,
      BinaryOperator.GREATER, BinaryOperator.GREATER_OR_EQUAL);

  private Proofs() {}

  /** The most that a check can show: if the gates in its condition pass, and cover the server. */
  public static Proof atBest(Statement check, Term condition, boolean wanted) {
    var ofGates = Checks.meaning(condition, wanted).suggestsUp() ? ofGates(condition) : Proof.NONE;
    return ofGates == Proof.NONE ? withoutGates(check, condition, wanted) : ofGates;
  }

  /** What the best of the gates that this code calls can show. */
  public static Proof ofGates(Term code) {
    return Stream.of(Proof.LIBRARY_GATE, Proof.GATE).filter(proof -> code.reaches(function -> of(function) == proof))
        .findFirst().orElse(Proof.NONE);
  }

  /** Whether a condition calls a gate, and has no alternative to it. */
  public static boolean requiresGate(Term condition) {
    return required(condition, true).anyMatch(part -> ofGates(part) != Proof.NONE && !toleratesSome(part)
        && part.parts(inner -> !inner.calls(Proofs::isGate)).stream().noneMatch(
            inner -> inner.node() instanceof Expression.Binary either && either.operator() == BinaryOperator.OR));
  }

  /** What a call of this function shows of the servers that it covers, if it passes. */
  public static Proof of(CheckedFunction function) {
    if (!isGate(function) || function.marks().covered().equals(Optional.of(List.of()))) {
      return Proof.NONE;
    }
    return LibrarySource.contains(function.declaration().span()) ? Proof.LIBRARY_GATE : Proof.GATE;
  }

  /** What the parts of a condition show that call no gate. {@code wanted} is the value with which it has passed. */
  public static Proof withoutGates(Statement check, Term condition, boolean wanted) {
    var meaning = Checks.meaning(condition, wanted);
    if (LibrarySource.contains(check.span())) {
      return meaning.suggestsUp() ? Proof.RESPONSE : Proof.NONE;
    }
    if (meaning == CheckMeaning.STOPPED) {
      return Proof.NONE;
    }
    return required(condition, wanted).filter(part -> !part.reaches(Proofs::isGate) && !toleratesSome(part))
        .map(part -> Checks.proof(part, wanted, waits(check))).max(Proof::compareTo).orElse(Proof.NONE);
  }

  /** The parts that must each have the wanted value. */
  private static Stream<Term> required(Term condition, boolean wanted) {
    if (condition.node() instanceof Expression.Binary both
        && both.operator() == (wanted ? BinaryOperator.AND : BinaryOperator.OR)) {
      return Stream.of(both.left(), both.right()).flatMap(side -> required(condition.at(side), wanted));
    }
    return Stream.of(condition);
  }

  /** What a user's statement shows by completing: a probe that is there for its exit status, or a command that ends with a check. */
  public static Proof ofCompleted(Term expression) {
    if (expression.node() instanceof Expression.RemoteCommand command) {
      var programs = Changes.programs(command);
      if (programs.isEmpty() || !command.accept().isEmpty()) {
        return Proof.NONE;
      }
      var last = programs.getLast();
      boolean checks = CommandTable.BUILT_IN.is(Trait.CHECKS, last) || programs.stream().anyMatch(one -> one.isPolled())
          || (!command.changes() && !CommandTable.BUILT_IN.is(Trait.PRINTS, last));
      return checks ? Proof.WEAK : Proof.NONE;
    }
    boolean asserts = !expression.isChange() && !expression.reaches(Proofs::isGate)
        && expression.callee().isPresent() && Checks.proof(expression, true, false) != Proof.NONE;
    return asserts ? Proof.WEAK : Proof.NONE;
  }

  /** Whether the check waits, as one does for a server and not for a file. */
  public static boolean waits(Statement check) {
    return check instanceof WaitUntil || (check instanceof Statement.Ensure ensure && ensure.timeout().isPresent());
  }

  /** Whether a condition can hold although some of the nodes that it probes fail, as one for a quorum does. */
  public static boolean toleratesSome(Term condition) {
    return condition.parts().stream().anyMatch(part -> (part.calls("any") && probesItems(part))
        || (part.node() instanceof Expression.Binary bound && BOUNDS.contains(bound.operator())
            && (countsSome(part.at(bound.left()), part.at(bound.right()))
                || countsSome(part.at(bound.right()), part.at(bound.left())))));
  }

  /** Whether it counts the items that pass a probe, against a limit that isn't the size of a list. */
  private static boolean countsSome(Term count, Term limit) {
    var counted = count.value().calls("size") ? count.value().arguments().getFirst().value() : count.value();
    return counted.calls("count", "where") && probesItems(counted) && !limit.value().calls("size");
  }

  private static boolean probesItems(Term call) {
    var test = call.arguments().getLast();
    // A lambda that also takes another node, as in `kv.any(via -> sees(via, node))`, checks that one.
    boolean namesOther = Children.all(test.node(), Expression.NameUse.class).stream().map(name -> test.at(name).value())
        .anyMatch(name -> name.declaration() instanceof Foreach || name.declaration() instanceof Parameter);
    return !namesOther && Checks.meaning(test.lambdaBody(), true).suggestsUp();
  }

  /** Whether a condition has this value because a health check fails, as {@code not healthy(node)} does. */
  public static boolean deniesHealth(Term condition, boolean value) {
    return Checks.meaning(condition, value) == CheckMeaning.ABSENT
        && Checks.meaning(condition, !value) == CheckMeaning.HEALTHY
        && Checks.proof(condition, !value, true) == Proof.WAIT;
  }

  private static boolean isGate(CheckedFunction function) {
    return function.marks().has(Mark.Kind.GATE);
  }
}
