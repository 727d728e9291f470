package dev.upg.language.tree;

import dev.upg.language.source.Span;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** What has a value. */
public sealed interface Expression extends Node {
  /** The text, if this is a string in which nothing is interpolated. */
  default Optional<String> constant() {
    return Optional.empty();
  }

  /** A literal without parts. */
  sealed interface Scalar extends Expression {}

  record BoolLiteral(Span span, boolean value) implements Scalar {}

  record IntLiteral(Span span, long value) implements Scalar {}

  record FloatLiteral(Span span, double value) implements Scalar {}

  /** {@code 500ms}, {@code 1h30m}. */
  record DurationLiteral(Span span, Duration value) implements Scalar {}

  /** {@code 512MiB}, in bytes. */
  record SizeLiteral(Span span, long bytes) implements Scalar {}

  /** {@code 25%}: 25, not 0.25. */
  record PercentLiteral(Span span, BigDecimal value) implements Scalar {}

  record NoneLiteral(Span span) implements Scalar {}

  /** A string: one or more parts, or none for {@code ""}. */
  record Template(Span span, List<TemplatePart> parts) implements Expression {
    public Template {
      parts = List.copyOf(parts);
    }

    /** The text before its values are known: {@code Stop <node>?}. */
    public String outline() {
      return parts.stream().map(part -> switch (part) {
        case TemplatePart.Text piece -> piece.text();
        case TemplatePart.Hole hole -> placeholder(hole.expression());
      }).collect(Collectors.joining());
    }

    private static String placeholder(Expression value) {
      return switch (value) {
        case NameUse use -> "<" + use.name() + ">";
        case Member member ->
          member.name().text().equals("name") ? placeholder(member.target()) : "<" + member.name().text() + ">";
        default -> "…";
      };
    }

    @Override
    public Optional<String> constant() {
      var text = new StringBuilder();
      for (var part : parts) {
        if (!(part instanceof TemplatePart.Text(var span, var piece))) {
          return Optional.empty();
        }
        text.append(piece);
      }
      return Optional.of(text.toString());
    }
  }

  record NameUse(Span span, String name) implements Expression {}

  /**
   * {@code target.name}: a field, a variable of a node, or a member of a module.
   *
   * @param optional written {@code target?.name}: the result is {@code none} if the target is
   */
  record Member(Span span, Expression target, Name name, boolean optional) implements Expression {}

  /** {@code f(a, b: c)}, {@code x.f(a)}, {@code module.f(a)}, {@code Record(field: value)}; the callee is a NameUse or a Member. */
  record Call(Span span, Expression callee, List<Argument> arguments) implements Expression {
    public Call {
      arguments = List.copyOf(arguments);
    }

    /** Whether this is {@code x?.f(a)}, which is skipped if {@code x} is {@code none}. */
    public boolean isOptional() {
      return callee instanceof Member member && member.optional();
    }
  }

  /** {@code list[0]}, {@code map["key"]}. */
  record Index(Span span, Expression target, Expression index) implements Expression {}

  record Unary(Span span, UnaryOperator operator, Expression operand) implements Expression {}

  record Binary(Span span, BinaryOperator operator, Expression left, Expression right) implements Expression {}

  /** {@code if c then a else b}. */
  record Conditional(Span span, Expression condition, Expression then, Expression otherwise) implements Expression {}

  record ListLiteral(Span span, List<Expression> items) implements Expression {}

  record MapLiteral(Span span, List<MapEntry> entries) implements Expression {}

  /** {@code n -> n.alive}, {@code (a, b) -> a + b}. */
  record Lambda(Span span, List<Name> parameters, Expression body) implements Expression {}

  /**
   * {@code remote NODE … "cmd"} or {@code probe NODE … "cmd"}.
   *
   * @param changes true for {@code remote}, false for {@code probe}
   * @param onResume only a {@code remote} has it
   * @param inherited the variables of the {@code env} statements in scope, outermost first; they are children of those statements
   */
  record RemoteCommand(Span span, boolean changes, Expression node, Optional<Expression> user,
      Optional<Expression> directory, Optional<Expression> environment, Optional<Expression> stdin,
      Optional<Expression> timeout, Optional<Expression> accept, Optional<Retry> retry, Optional<OnResume> onResume,
      boolean isSecret, Template command, List<MapLiteral> inherited) implements Expression {}

  /** {@code retry N times [every D]}. */
  record Retry(Expression count, Optional<Expression> every) {}

  enum UnaryOperator {
    NOT, NEGATE
  }

  enum BinaryOperator {
    ADD("+"), SUBTRACT("-"), MULTIPLY("*"), DIVIDE("/"), EQUAL("=="), NOT_EQUAL("!="), LESS("<"), LESS_OR_EQUAL(
        "<="), GREATER(">"), GREATER_OR_EQUAL(
            ">="), AND("and"), OR("or"), IN("in"), NOT_IN("not in"), MATCHES("matches"), OR_ELSE("??");

    private final String symbol;

    BinaryOperator(String symbol) {
      this.symbol = symbol;
    }

    public static BinaryOperator of(String symbol) {
      return Arrays.stream(values()).filter(operator -> operator.symbol.equals(symbol)).findFirst().orElseThrow();
    }

    public String symbol() {
      return symbol;
    }
  }
}
