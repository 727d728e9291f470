package dev.upg.lint.flow;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Expression.BinaryOperator;
import dev.upg.language.type.Effect;
import dev.upg.language.type.Type;

import java.util.function.Function;

/**
 * What a condition says about health, taken at its word; {@link Conditions} looks closer. In a module that marks its gates, only those
 * count. Elsewhere any probe does, unless it asks for a server to be down: {@code not running(node)} is what a stop waits for. A probe of
 * one node speaks for that node. One of a whole list, or of no node in particular, speaks for the cluster.
 */
public final class Gates {
  private static final int DEEPEST = 4;

  private final FunctionFacts functions;

  public Gates(FunctionFacts functions) {
    this.functions = functions;
  }

  /** {@code wanted} is the value with which the condition passes. */
  public Gate of(Term condition, boolean wanted) {
    return of(condition, wanted, false, 0);
  }

  private Gate of(Term term, boolean wanted, boolean ofAll, int depth) {
    Function<Expression, Gate> part = inner -> of(term.at(inner), wanted, ofAll, depth);
    if (!wanted && term.module().isLibrary() && !(term.node() instanceof Expression.Unary)) {
      return Gate.NONE;
    }
    return switch (term.node()) {
      case Expression.Unary unary -> of(term.at(unary.operand()), !wanted, ofAll, depth);
      case Expression.Binary test when test.operator() == BinaryOperator.EQUAL
          && test.right() instanceof Expression.BoolLiteral truth ->
        of(term.at(test.left()), wanted == truth.value(), ofAll, depth);
      case Expression.Binary binary -> switch (binary.operator()) {
        // In a lambda, one side may only pick the items that the other side checks.
        case AND, OR -> (binary.operator() == BinaryOperator.AND) == wanted || (ofAll && !term.module().isLibrary())
            ? part.apply(binary.left()).or(part.apply(binary.right()))
            : part.apply(binary.left()).and(part.apply(binary.right()));
        case OR_ELSE -> part.apply(binary.left()).or(part.apply(binary.right()));
        default -> asksForDown(term, binary, wanted)
            ? Gate.NONE
            : value(term.at(binary.left()), ofAll, depth).or(value(term.at(binary.right()), ofAll, depth));
      };
      case Expression.Conditional choice -> part.apply(choice.then()).and(part.apply(choice.otherwise()));
      case Expression.Member member ->
        of(term.at(member.target()), wanted || !Vocabulary.UP.names(member.name().text()), ofAll, depth);
      case Expression.Index index -> part.apply(index.target());
      case Expression.Call call -> call(term, call, wanted, ofAll, depth);
      case Expression.RemoteCommand ignored when wanted -> ofAll ? Gate.CLUSTER : Gate.NODE;
      case Expression.NameUse ignored when depth < DEEPEST ->
        term.definition().map(value -> of(value, wanted, ofAll, depth + 1)).orElse(Gate.NONE);
      case Expression.ListLiteral list -> list.items().stream().map(part).reduce(Gate.NONE, Gate::or);
      default -> Gate.NONE;
    };
  }

  /** {@code db.count(node -> not healthy(node)) == 0} is as good as its opposite. */
  private Gate value(Term term, boolean ofAll, int depth) {
    var gate = of(term, true, ofAll, depth);
    return gate == Gate.NONE && term.calls("count", "where")
        ? of(Nodes.body(term.arguments().getLast()), false, true, depth)
        : gate;
  }

  private static boolean asksForDown(Term term, Expression.Binary test, boolean wanted) {
    var state = term.at(
        test.operator() == BinaryOperator.IN || test.operator() == BinaryOperator.NOT_IN ? test.left() : test.right());
    if (term.module().isLibrary() || !(state.node() instanceof Expression.Template)
        || !state.text().matches("[a-zA-Z]+")) {
      return false;
    }
    boolean equal = wanted != (test.operator() == BinaryOperator.NOT_EQUAL || test.operator() == BinaryOperator.NOT_IN);
    return (equal ? Vocabulary.DOWN : Vocabulary.UP).names(state.text());
  }

  private Gate call(Term term, Expression.Call call, boolean wanted, boolean ofAll, int depth) {
    var function = term.called();
    if (function.isEmpty() && term.at(call.callee()).value().node() instanceof Expression.Lambda) {
      return of(Nodes.body(term.at(call.callee())), wanted, ofAll, depth + 1);
    }
    var own = function.map(called -> gate(called, wanted, ofAll)).orElse(Gate.NONE);
    if (own != Gate.NONE || (function.isPresent() && term.module().resolution(call).effect() != Effect.PURE)) {
      return own;
    }
    boolean denied = !wanted && (term.calls("is_empty") || Vocabulary.UP.names(term.calledName()));
    return denied
        ? Gate.NONE
        : term.arguments().stream().map(argument -> argument.node() instanceof Expression.Lambda lambda
            ? of(term.at(lambda.body()), wanted, true, depth)
            : value(argument, ofAll, depth)).reduce(Gate.NONE, Gate::or);
  }

  private Gate gate(CheckedFunction function, boolean wanted, boolean ofAll) {
    var mark = functions.marks(function).get("gate");
    if (mark.isPresent()) {
      return !wanted ? Gate.NONE : mark.get().rest().startsWith("node") && !ofAll ? Gate.NODE : Gate.CLUSTER;
    }
    var signature = function.signature();
    var name = signature.name();
    boolean goodNews = wanted
        ? signature.result() != Type.Simple.BOOL || !Vocabulary.DOWN.names(name)
        : Vocabulary.TROUBLE.names(name)
            || !(function.module().isLibrary() || Vocabulary.UP.names(name) || Vocabulary.LEADER.names(name));
    if (!goodNews || signature.kind().effect() != Effect.PROBE || functions.marksGates(function.module())) {
      return Gate.NONE;
    }
    boolean ofNode = signature.parameters().stream().anyMatch(parameter -> parameter.type() instanceof Type.NodeWith);
    return ofNode && !ofAll ? Gate.NODE : Gate.CLUSTER;
  }
}
