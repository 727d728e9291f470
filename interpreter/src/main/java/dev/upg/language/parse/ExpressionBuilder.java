package dev.upg.language.parse;

import dev.upg.grammar.UpgParser;
import dev.upg.grammar.UpgParser.*;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Argument;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Expression.Binary;
import dev.upg.language.tree.Expression.BinaryOperator;
import dev.upg.language.tree.Expression.Unary;
import dev.upg.language.tree.Expression.UnaryOperator;
import dev.upg.language.tree.MapEntry;
import dev.upg.language.tree.TemplatePart;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.tree.ParseTree;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Expressions: operators, what follows a value, literals, commands and strings. */
final class ExpressionBuilder extends Family {
  /** The variables of the {@code env} statements in scope, outermost first. */
  private List<Expression.MapLiteral> environments = List.of();

  ExpressionBuilder(Spans spans, Problems problems) {
    super(spans, problems);
  }

  List<Expression.MapLiteral> environments() {
    return environments;
  }

  /** Passes these variables to every command that is built from now until the end of the current block. */
  void inherit(Expression.MapLiteral variables) {
    environments = Stream.concat(environments.stream(), Stream.of(variables)).toList();
  }

  /** Builds a block, whose {@code env} statements end with it. */
  <T> T nested(Supplier<T> block) {
    var outer = environments;
    var built = block.get();
    environments = outer;
    return built;
  }

  /** A part that may be absent. */
  Optional<Expression> optional(ParserRuleContext context) {
    return Optional.ofNullable(context).map(this::build);
  }

  Expression build(ParseTree tree) {
    // Goes through the levels of precedence that aren't used without a call for each: most values pass ten of them.
    while (tree.getChildCount() == 1 && tree instanceof ParserRuleContext && !(tree instanceof PrimaryContext)) {
      tree = tree.getChild(0);
    }
    return switch (tree) {
      case PrimaryContext context -> primary(context);
      case NameLambdaContext context ->
        new Expression.Lambda(span(context), List.of(name(context.name)), build(context.body));
      case NamesLambdaContext context ->
        new Expression.Lambda(span(context), context.identifier().stream().map(this::name).toList(),
            build(context.body));
      case ConditionalContext context ->
        new Expression.Conditional(span(context), build(context.condition), build(context.positive),
            build(context.negative));
      case OperationContext context -> chain(context.disjunction(), i -> BinaryOperator.OR_ELSE);
      case DisjunctionContext context -> chain(context.conjunction(), i -> BinaryOperator.OR);
      case ConjunctionContext context -> chain(context.negation(), i -> BinaryOperator.AND);
      case NotNegationContext context -> new Unary(span(context), UnaryOperator.NOT, build(context.negation()));
      case ComparisonContext context -> comparison(context);
      case SumContext context -> chain(context.product(), i -> operator(context.sign.get(i)));
      case ProductContext context -> chain(context.signed(), i -> operator(context.sign.get(i)));
      case MinusSignedContext context -> new Unary(span(context), UnaryOperator.NEGATE, build(context.signed()));
      case PostfixContext context -> postfix(context);
      default -> throw unknown(tree);
    };
  }

  private Expression comparison(ComparisonContext context) {
    if (context.comparisonOperator().size() > 1) {
      report(misplaced("Comparisons can't be chained", span(context.comparisonOperator(1)), "second comparison")
          .related(span(context.comparisonOperator(0)), "first comparison")
          .help("Join two comparisons with `and`, such as `1 < n and n < 5`."));
    }
    return chain(context.sum(), i -> operator(context.comparisonOperator(i)));
  }

  private Expression postfix(PostfixContext context) {
    var target = build(context.primary());
    for (var suffix : context.suffix()) {
      target = applied(suffix, target, spans.of(context.start, suffix.stop));
    }
    return target;
  }

  private Expression chain(List<? extends ParserRuleContext> operands, IntFunction<BinaryOperator> operator) {
    var left = build(operands.getFirst());
    for (int i = 1; i < operands.size(); i++) {
      var span = spans.of(operands.getFirst().start, operands.get(i).stop);
      left = new Binary(span, operator.apply(i - 1), left, build(operands.get(i)));
    }
    return left;
  }

  private static BinaryOperator operator(ComparisonOperatorContext context) {
    return context instanceof PlainOperatorContext plain ? operator(plain.sign) : BinaryOperator.NOT_IN;
  }

  private static BinaryOperator operator(Token sign) {
    return BinaryOperator.of(TokenNames.literal(sign.getType()));
  }

  /** What follows a value, applied to it. */
  private Expression applied(SuffixContext suffix, Expression target, Span whole) {
    return switch (suffix) {
      case MemberSuffixContext context ->
        new Expression.Member(whole, target, name(context.name), context.OPTIONAL_DOT() != null);
      case CallSuffixContext context ->
        ScriptFiles
            .resolve(new Expression.Call(whole, target, context.argument().stream().map(this::argument).toList()));
      case IndexSuffixContext context -> new Expression.Index(whole, target, build(context.index));
      default -> throw unknown(suffix);
    };
  }

  private Argument argument(ArgumentContext context) {
    return new Argument(span(context), Optional.ofNullable(context.name).map(this::name), build(context.value));
  }

  private Expression primary(PrimaryContext primary) {
    return switch (primary) {
      case IntPrimaryContext context ->
        new Expression.IntLiteral(span(context), literals.integer(span(context)));
      case FloatPrimaryContext context -> literals.floating(span(context));
      case DurationPrimaryContext context -> literals.duration(span(context));
      case SizePrimaryContext context -> literals.size(span(context));
      case PercentPrimaryContext context -> literals.percent(span(context));
      case BoolPrimaryContext context ->
        new Expression.BoolLiteral(span(context), context.value.getType() == UpgParser.TRUE);
      case NonePrimaryContext context -> new Expression.NoneLiteral(span(context));
      case TemplatePrimaryContext context -> template(context.template());
      case NamePrimaryContext context -> new Expression.NameUse(span(context), span(context).text());
      case ParenthesesPrimaryContext context -> build(context.expression());
      case ListPrimaryContext context ->
        new Expression.ListLiteral(span(context), context.expression().stream().map(this::build).toList());
      case MapPrimaryContext context -> map(context.map());
      case RemotePrimaryContext context -> command(context);
      default -> throw unknown(primary);
    };
  }

  Expression.MapLiteral map(MapContext context) {
    return new Expression.MapLiteral(span(context), context.mapEntry().stream().map(this::entry).toList());
  }

  private MapEntry entry(MapEntryContext entry) {
    return switch (entry) {
      case WordEntryContext context -> {
        var key = span(context.key);
        var text = new Expression.Template(key, List.of(new TemplatePart.Text(key, key.text())));
        yield new MapEntry(span(context), text, build(context.value));
      }
      case TemplateEntryContext context ->
        new MapEntry(span(context), template(context.text), build(context.value));
      default -> throw unknown(entry);
    };
  }

  private Expression command(RemotePrimaryContext context) {
    boolean changes = context.kind.getType() == UpgParser.REMOTE;
    var onResume = once(context.getRuleContexts(ResumeClauseContext.class),
        clause -> clause.onResume().RESUME().getSymbol()).map(ResumeClauseContext::onResume);
    if (!changes && onResume.isPresent()) {
      report(misplaced("`on resume` is only allowed on a `remote` command", span(onResume.get()),
          "a probe changes nothing, so it always runs again").help("Remove it."));
    }
    var retry = once(context, RetryClauseContext.class)
        .map(clause -> new Expression.Retry(build(clause.count), optional(clause.interval)));
    return new Expression.RemoteCommand(span(context), changes, build(context.target), clause(context, UpgParser.AS),
        clause(context, UpgParser.IN), clause(context, UpgParser.ENV), clause(context, UpgParser.STDIN),
        clause(context, UpgParser.TIMEOUT), clause(context, UpgParser.ACCEPT), retry, onResume.map(Family::onResume),
        once(context, SecretClauseContext.class).isPresent(), template(context.command), environments);
  }

  private Optional<Expression> clause(RemotePrimaryContext command, int keyword) {
    var clauses = command.getRuleContexts(ValueClauseContext.class).stream()
        .filter(clause -> clause.kind.getType() == keyword).toList();
    return once(clauses, clause -> clause.kind).map(clause -> build(clause.value));
  }

  Expression.Template template(TemplateContext template) {
    var parts = switch (template) {
      case StringTemplateContext context -> parts(context.templatePart());
      case RawTemplateContext context -> Indentation.strip(parts(context.templatePart()));
      default -> throw unknown(template);
    };
    return new Expression.Template(span(template), joined(parts.stream().map(ScriptFiles::include).toList()));
  }

  private List<TemplatePart> parts(List<TemplatePartContext> contexts) {
    return joined(contexts.stream().map(this::part).toList());
  }

  /** Makes one part of adjacent texts. */
  private static List<TemplatePart> joined(List<TemplatePart> parts) {
    var result = new ArrayList<TemplatePart>();
    for (var part : parts) {
      if (part instanceof TemplatePart.Text(var span, var text) && !result.isEmpty()
          && result.getLast() instanceof TemplatePart.Text(var before, var textBefore)) {
        result.set(result.size() - 1, new TemplatePart.Text(before.to(span), textBefore + text));
      } else {
        result.add(part);
      }
    }
    return result;
  }

  private TemplatePart part(TemplatePartContext part) {
    return switch (part) {
      case TextPartContext context -> new TemplatePart.Text(span(context), span(context).text());
      case EscapePartContext context -> new TemplatePart.Text(span(context), escaped(span(context).text().charAt(1)));
      // Reported by the scanner; here it stands for itself.
      case BadEscapePartContext context -> new TemplatePart.Text(span(context), span(context).text());
      case HolePartContext context -> new TemplatePart.Hole(span(context), build(context.expression()),
          context.kind.getType() == UpgParser.RAW_HOLE);
      default -> throw unknown(part);
    };
  }

  private static String escaped(char letter) {
    return switch (letter) {
      case 'n' -> "\n";
      case 't' -> "\t";
      case '\r', '\n' -> "";
      default -> String.valueOf(letter);
    };
  }
}
