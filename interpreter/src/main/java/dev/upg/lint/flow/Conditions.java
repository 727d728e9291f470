package dev.upg.lint.flow;

import dev.upg.language.meaning.Term;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Block;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Expression.BinaryOperator;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Node;
import dev.upg.language.tree.Statement;
import dev.upg.language.tree.WaitUntil;
import dev.upg.language.type.Effect;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Takes a condition apart, down to the single checks that {@link Coverage} and {@link Answers} judge.
 *
 * @param isStale whether a value was read before the change
 */
record Conditions(Coverage coverage, Answers answers, Predicate<Statement.Let> isStale) {
  /** What is nested deeper is taken to be sound. */
  private static final int DEEPEST = 12;

  /** A condition, and the value with which it passes. */
  private record Check(Term term, boolean wanted) {
    List<Span> requests() {
      return term.parts().stream().filter(Conditions::isRequest).map(request -> request.node().span()).toList();
    }
  }

  /** Whether this asks a node: a command, or a call of a probe that stays closed. */
  static boolean isRequest(Term term) {
    return term.node() instanceof Expression.RemoteCommand
        || (term.calls(function -> function.signature().kind().effect() != Effect.PURE) && term.callee().isEmpty());
  }

  /** {@code wanted} is the value with which the condition passes. */
  Optional<Flaw> flaw(Term condition, boolean wanted) {
    var current = condition
        .parts(part -> !(part.node() instanceof Expression.NameUse && part.declaration() instanceof Statement.Let let
            && isStale.test(let)));
    if (probes(condition) && current.stream().noneMatch(Conditions::isRequest)) {
      return Flaw.of(condition, "doesn't ask the server after the change", "Call the probe in the condition itself.",
          true);
    }
    return flaw(condition, wanted, false, 0);
  }

  /** {@code covered} says whether the node is settled, because this is the test that a list function applies to each item. */
  private Optional<Flaw> flaw(Term condition, boolean wanted, boolean covered, int depth) {
    var term = condition.value();
    if (depth > DEEPEST) {
      return Optional.empty();
    }
    if (term.node() instanceof Expression.Unary not && not.operator() == Expression.UnaryOperator.NOT) {
      return flaw(term.at(not.operand()), !wanted, covered, depth + 1);
    }
    if (term.node() instanceof Expression.Binary binary) {
      var operator = binary.operator();
      var right = term.at(binary.right());
      if (operator == BinaryOperator.OR && wanted && right.truth().orElse(false)) {
        return alwaysPasses(term);
      }
      if (operator == BinaryOperator.OR && wanted && Answers.isMissing(term.at(binary.left()), true)
          && right.node() instanceof Expression.Binary limit && limit.operator().symbol().startsWith("<")) {
        return Answers.missingPasses(term);
      }
      if (operator == BinaryOperator.OR_ELSE && right.truth().equals(Optional.of(wanted))) {
        return Answers.missingPasses(term);
      }
      if (operator == BinaryOperator.AND || operator == BinaryOperator.OR) {
        var sides = sides(term, operator).filter(Conditions::probes).map(side -> new Check(side, wanted)).toList();
        return (operator == BinaryOperator.AND) == wanted
            ? ofAll(sides, covered, depth + 1)
            : Flaw.ofAny(sides.stream().map(side -> flaw(side.term, wanted, covered, depth + 1)));
      }
    }
    var elsewhere = covered ? Optional.<Flaw>empty() : coverage.flaw(term, wanted);
    Optional<Flaw> inside;
    if (term.callee().isPresent()) {
      // A probe of one node is judged at its call, where its name and its marks say what it sees.
      boolean settled = covered
          || term.parts(part -> Nodes.around(part).isEmpty()).stream()
              .noneMatch(part -> part.calls("any", "count", "where"));
      inside = body(term.callee().orElseThrow(), wanted, settled, depth + 1);
    } else if (term.calls("all", "any") && probes(term.arguments().getLast().lambdaBody())) {
      inside = flaw(term.arguments().getLast().lambdaBody(), wanted, true, depth + 1);
    } else {
      inside = answers.flaw(term, wanted);
    }
    return Flaw.ofAny(Stream.of(elsewhere, coverage.byMarks(term), inside));
  }

  private static Stream<Term> sides(Term term, BinaryOperator operator) {
    return term.node() instanceof Expression.Binary binary && binary.operator() == operator
        ? Stream.of(binary.left(), binary.right()).flatMap(side -> sides(term.at(side), operator))
        : Stream.of(term);
  }

  /** One sound check is enough, but not one that only makes sure of the answer that another reads. */
  private Optional<Flaw> ofAll(List<Check> checks, boolean covered, int depth) {
    var deciding = checks.stream().filter(one -> !answers.onlyAnswered(one.term, one.wanted) || checks.stream()
        .noneMatch(
            other -> !answers.onlyAnswered(other.term, other.wanted) && other.requests().containsAll(one.requests())))
        .toList();
    return Flaw.ofAll(deciding.stream().map(one -> flaw(one.term, one.wanted, covered, depth)))
        .map(flaw -> deciding.size() == checks.size()
            ? flaw
            : new Flaw(flaw.span(), flaw.reason(), flaw.help(), Rounds.Doubt.CHECKS));
  }

  private Optional<Flaw> body(Term function, boolean wanted, boolean covered, int depth) {
    var checks = new ArrayList<Check>();
    var shortcuts = new ArrayList<Optional<Flaw>>();
    boolean parses = function.parts().stream().anyMatch(part -> part.calls("int", "float"));
    BiConsumer<Expression, Boolean> check = (condition, passes) -> Optional.of(function.at(condition))
        .filter(Conditions::probes).ifPresent(term -> checks.add(new Check(term, passes)));
    Children.walk(function.node(), node -> {
      switch (node) {
        case Statement.Return back -> back.value().ifPresent(value -> check.accept(value, wanted));
        case Statement.Require require -> check.accept(require.condition(), true);
        case WaitUntil wait -> check.accept(wait.condition(), true);
        case Statement.Evaluate step when !acceptsCodes(step.expression()) -> check.accept(step.expression(), true);
        case Statement.If branch when returns(branch.then(), wanted)
            && Answers.isMissing(function.at(branch.condition()), true)
            && (parses || branch.condition().span().text().matches("\\w+(\\.code != 0| == none)")) ->
          shortcuts.add(Answers.missingPasses(function.at(branch.condition())));
        case Statement.If branch -> check.accept(branch.condition(), returns(branch.then(), wanted));
        case Statement.Try attempt ->
          attempt.rescue().map(Statement.Rescue::body).filter(block -> returns(block, wanted))
              .ifPresent(block -> shortcuts.add(Answers.missingPasses(function.at(block))));
        default -> {
        }
      }
    });
    if (checks.isEmpty()
        && function.parts().stream().noneMatch(part -> isRequest(part) && !acceptsCodes(part.node()))) {
      shortcuts.add(alwaysPasses(function.at(((Declaration) function.node()).name())));
    }
    return Flaw.ofAny(Stream.concat(Stream.of(ofAll(checks, covered, depth)), shortcuts.stream()));
  }

  static boolean acceptsCodes(Node node) {
    return node instanceof Expression.RemoteCommand command && command.accept().isPresent();
  }

  private static Optional<Flaw> alwaysPasses(Term at) {
    return Flaw.of(at, "passes whatever the server says", "Return the result of a probe.", false);
  }

  private static boolean returns(Block block, boolean value) {
    return block.statements().stream().anyMatch(statement -> statement instanceof Statement.Return back
        && back.value().filter(result -> result instanceof Expression.BoolLiteral literal && literal.value() == value)
            .isPresent());
  }

  private static boolean probes(Term term) {
    return term.parts(part -> !(part.declaration() instanceof Foreach) || part.node() instanceof Foreach).stream()
        .anyMatch(Conditions::isRequest);
  }
}
