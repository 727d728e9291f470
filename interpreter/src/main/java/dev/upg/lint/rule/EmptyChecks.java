package dev.upg.lint.rule;

import dev.upg.language.command.CommandText;
import dev.upg.language.command.ShellCommand;
import dev.upg.language.meaning.Term;
import dev.upg.language.meaning.Tolerance;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Expression.BinaryOperator;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Node;
import dev.upg.language.tree.Statement;
import dev.upg.language.tree.WaitUntil;
import dev.upg.language.type.Effect;
import dev.upg.language.type.Signature;
import dev.upg.language.type.Type;
import dev.upg.lint.Listeners;
import dev.upg.lint.Place;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** Checks that pass because there is nothing to see. */
final class EmptyChecks {
  private EmptyChecks() {}

  /** A condition that holds when the command behind it failed: nothing was printed, and nothing is taken for good news. */
  static void listen(Listeners on) {
    on.check(EmptyChecks::check);
    on.each(Statement.Return.class, (back, at) -> back.value().ifPresent(value -> check(value, at)));
  }

  private static void check(Expression condition, Place at) {
    if (holdsWithoutOutput(at.term(condition)).orElse(false)) {
      silent(condition, at).ifPresent(command -> at
          .report("This check passes when its command fails", condition.span(), "true when the output is empty",
              "Check its `.code` too, or match the output of a healthy server.")
          .related(command.span(), "may fail and print nothing"));
    }
  }

  /** The command whose output the condition looks at, when it may fail unseen and nobody looks at its exit status. */
  private static Optional<Expression.RemoteCommand> silent(Expression condition, Place at) {
    var last = Children.all(condition, Expression.Member.class).reversed().stream().map(member -> source(member, at))
        .filter(Expression.RemoteCommand.class::isInstance).map(Expression.RemoteCommand.class::cast)
        .filter(command -> mayFailUnseen(at.functions().text(command))).findFirst();
    return last.filter(command -> !Children.any(at.body(),
        node -> node instanceof Expression.Member member && member.name().text().equals("code")
            && (condition.span().contains(member.span()) || source(member, at).span().equals(command.span()))));
  }

  private static Node source(Expression.Member member, Place at) {
    return at.term(member.target()).definition().map(Term::node).orElse(member.target());
  }

  private static boolean mayFailUnseen(CommandText text) {
    return HiddenFailures.accepts(text.command(), code -> code != 0) || text.commands().stream()
        .anyMatch(command -> command.before() == ShellCommand.Joint.OR && command.program().matches("true|:"));
  }

  /** Whether a condition on a command's output holds when that is empty; empty when that can't be told. */
  private static Optional<Boolean> holdsWithoutOutput(Term test) {
    if (test.node() instanceof Expression.Unary not) {
      return holdsWithoutOutput(test.at(not.operand())).map(holds -> !holds);
    }
    if (!(test.node() instanceof Expression.Binary(var span, var operator, var left, var right))) {
      return test.calls("is_empty", "all", "any", "starts_with", "ends_with") && isOutput(test.node())
          ? Optional.of(test.calls("is_empty", "all"))
          : Optional.empty();
    }
    var text = right.constant().filter(any -> isOutput(left));
    var count = right instanceof Expression.IntLiteral number && test.at(left).calls("size", "count") && isOutput(left)
        ? Optional.of(number.value())
        : Optional.<Long>empty();
    return switch (operator) {
      case AND -> {
        var sides = List.of(holdsWithoutOutput(test.at(left)), holdsWithoutOutput(test.at(right)));
        yield sides.contains(Optional.of(false))
            ? Optional.of(false)
            : sides.getFirst().flatMap(any -> sides.getLast());
      }
      case EQUAL -> text.map(String::isEmpty).or(() -> count.map(number -> number == 0));
      case NOT_EQUAL -> text.map(other -> !other.isEmpty());
      case LESS -> count.map(number -> number > 0);
      case LESS_OR_EQUAL -> count.map(number -> number >= 0);
      case MATCHES -> text.flatMap(EmptyChecks::matches);
      case IN, NOT_IN -> Optional.of(operator == BinaryOperator.NOT_IN).filter(any -> isOutput(right));
      default -> Optional.empty();
    };
  }

  private static Optional<Boolean> matches(String pattern) {
    try {
      return Optional.of(Pattern.compile(pattern).matcher("").find());
    } catch (PatternSyntaxException told) {
      // The checker has told it.
      return Optional.empty();
    }
  }

  /** {@code .stdout} or {@code .lines}, trimmed or filtered or not. */
  private static boolean isOutput(Node node) {
    return node instanceof Expression.Call call
        ? call.callee() instanceof Expression.Member method && !method.name().text().equals("split")
            && isOutput(method.target())
        : node instanceof Expression.Member member && member.name().text().matches("stdout|lines");
  }

  /** {@code all} of a list that may be empty is true: those that don't answer are filtered out first, and nobody is left to be unhealthy. */
  static void vacuous(Listeners on) {
    on.check(EmptyChecks::emptyList);
    on.each(Statement.Require.class, (require, at) -> tolerates(require.condition(), true, at));
    on.each(Statement.Guard.class, (guard, at) -> tolerates(guard.condition(), true, at));
    on.each(Statement.If.class, (branch, at) -> {
      if (branch.then().statements().stream().anyMatch(Statement.Fail.class::isInstance)) {
        tolerates(branch.condition(), false, at);
      }
    });
    // In a loop, a wait is judged with the change before it.
    on.each(WaitUntil.class, (wait, at) -> {
      if (!at.isInside(Foreach.class::isInstance)) {
        tolerates(wait.condition(), true, at);
      }
    });
  }

  private static void tolerates(Expression condition, boolean wanted, Place at) {
    var tolerance = Tolerance.of(at.term(condition), wanted);
    if (tolerance == Tolerance.SOME || tolerance == Tolerance.INVERTED) {
      at.report("This check lets the run continue with problems", condition.span(),
          tolerance == Tolerance.SOME ? "accepts any one problem" : "accepts only a list that has problems",
          "Continue only if the list of problems `is_empty()`.");
    }
  }

  private static void emptyList(Expression condition, Place at) {
    boolean counted = Children.any(condition, node -> at.term(node).isField("size|is_empty"));
    Children.walk(condition, node -> {
      if (!counted && node instanceof Expression.Call call && call.callee() instanceof Expression.Member member
          && member.name().text().equals("all") && mayBeEmpty(at.term(member.target()).value())
          && at.functions().effect(condition, at.module()) != Effect.PURE) {
        at.report("This check passes when there is nothing to check", call.span(), "true for an empty list",
            "Check the list's size too, or check the whole group.")
            .related(member.target().span(), "may be empty");
      }
    });
  }

  /** A probe of the library returns no numbers or texts if it gets no answer. */
  private static boolean mayBeEmpty(Term list) {
    return switch (list.declaration()) {
      case Declaration.Group group -> group.min() == 0;
      case Expression.Member member -> member.name().text().equals("lines");
      default -> list.calls("where", "flat_map", "lines", "split", "find_all") || list
          .calls(probe -> probe.module().isLibrary() && !list.module().isLibrary()
              && probe.signature().kind() == Signature.Kind.PROBE
              && probe.signature().result() instanceof Type.ListOf(Type.Simple item));
    };
  }
}
