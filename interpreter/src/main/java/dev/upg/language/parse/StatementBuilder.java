package dev.upg.language.parse;

import dev.upg.grammar.UpgParser.*;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.tree.Block;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Statement;
import dev.upg.language.tree.WaitUntil;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What is done. */
final class StatementBuilder extends Family {
  private final ExpressionBuilder expressions;

  StatementBuilder(ExpressionBuilder expressions) {
    super(expressions.spans, expressions.problems);
    this.expressions = expressions;
  }

  Block block(BlockContext context) {
    return expressions.nested(() -> new Block(span(context), all(context.statement())));
  }

  /** The statements that could be read; the others are already reported. */
  List<Statement> all(List<StatementContext> contexts) {
    return contexts.stream().filter(context -> context.exception == null).map(this::build).toList();
  }

  Statement build(StatementContext statement) {
    return switch (statement) {
      case LetStatementContext context ->
        new Statement.Let(span(context), name(context.name), expressions.build(context.value));
      case EnvStatementContext context -> envStatement(context);
      case ForeachStatementContext context -> foreachStatement(context);
      case WaitStatementContext context -> waitStatement(context);
      case RequireStatementContext context ->
        new Statement.Require(span(context), expressions.build(context.condition),
            expressions.optional(context.message));
      case EnsureStatementContext context -> new Statement.Ensure(span(context), expressions.build(context.condition),
          expressions.optional(context.timeout), block(context.block()));
      case GuardStatementContext context -> guardStatement(context);
      case WithStatementContext context -> withStatement(context);
      case StepStatementContext context ->
        new Statement.Step(span(context), expressions.build(context.title), block(context.block()));
      case TryStatementContext context -> tryStatement(context);
      case IfStatementContext context -> ifStatement(context);
      case FailStatementContext context -> new Statement.Fail(span(context), expressions.build(context.message));
      case ConfirmStatementContext context ->
        new Statement.Confirm(span(context), Optional.ofNullable(context.name).map(given -> name(given).text()),
            expressions.build(context.message));
      case PauseStatementContext context -> new Statement.Pause(span(context), expressions.build(context.duration));
      case SayStatementContext context -> new Statement.Say(span(context), expressions.build(context.message));
      case ReturnStatementContext context ->
        new Statement.Return(span(context), expressions.optional(context.value));
      case EvaluateStatementContext context -> evaluateStatement(context);
      default -> throw unknown(statement);
    };
  }

  private Statement envStatement(EnvStatementContext context) {
    var variables = expressions.map(context.map());
    expressions.inherit(variables);
    return new Statement.Env(span(context), variables);
  }

  private Statement foreachStatement(ForeachStatementContext context) {
    var where = once(context, WhereClauseContext.class).map(clause -> expressions.build(clause.condition));
    var orderBy = once(context, OrderClauseContext.class).map(clause -> expressions.build(clause.key));
    var batch = once(context, BatchClauseContext.class).map(this::batch);
    var parallel = once(context, ParallelClauseContext.class).map(clause -> expressions.build(clause.limit));
    var groupBy = once(context, GroupClauseContext.class).map(clause -> expressions.build(clause.key));
    var apartBy = once(context, ApartClauseContext.class).map(clause -> expressions.build(clause.shares));
    var spreadBy = once(context, SpreadClauseContext.class).map(clause -> expressions.build(clause.key));
    var stopAfter = once(context, StopClauseContext.class).map(clause -> expressions.build(clause.count));
    return new Foreach(span(context), name(context.variable), expressions.build(context.items), where, orderBy, batch,
        parallel, groupBy, apartBy, spreadBy, stopAfter, once(context, UnlimitedClauseContext.class).isPresent(),
        block(context.block()));
  }

  private Foreach.Batch batch(BatchClauseContext context) {
    var size = expressions.build(context.size);
    return new Foreach.Batch(span(context),
        size instanceof Expression.ListLiteral(var span, var sizes) ? sizes : List.of(size));
  }

  private Statement waitStatement(WaitStatementContext context) {
    var times = once(context.getRuleContexts(TimesClauseContext.class), clause -> clause.stop)
        .map(clause -> spans.of(clause.count))
        .<Expression>map(count -> new Expression.IntLiteral(count, literals.integer(count)));
    var every = once(context, EveryClauseContext.class).map(clause -> expressions.build(clause.interval));
    var timeout = once(context, TimeoutClauseContext.class).map(clause -> expressions.build(clause.limit));
    var repeating = once(context, RepeatingClauseContext.class).map(clause -> new WaitUntil.Repeating(
        expressions.optional(clause.interval), block(clause.block())));
    var text = once(context, TextClauseContext.class).map(clause -> expressions.template(clause.text));
    return new WaitUntil(span(context), expressions.build(context.condition), times, every, timeout, text, repeating,
        optional(context.otherwise));
  }

  private Statement guardStatement(GuardStatementContext context) {
    var every = once(context, GuardEveryClauseContext.class).map(clause -> expressions.build(clause.interval));
    var message = once(context, GuardElseClauseContext.class).map(clause -> expressions.build(clause.message));
    if (every.isEmpty()) {
      report(missing("`guard` needs an `every` clause", spans.of(context.condition), "no check interval")
          .help("Write `guard condition every 30s { … }`. The condition is also checked before each change."));
    }
    return new Statement.Guard(span(context), expressions.build(context.condition), every, message,
        block(context.block()));
  }

  private Statement withStatement(WithStatementContext context) {
    var scopes = new ArrayList<Expression>();
    var lists = new ArrayList<Statement.ScopeList>();
    for (var scope : context.scopeCall()) {
      if (scope.items != null) {
        lists.add(new Statement.ScopeList(spans.of(scope.FOREACH().getSymbol(), scope.stop), scopes.size(),
            name(scope.variable), expressions.build(scope.items)));
      }
      scopes.add(expressions.build(scope.call));
    }
    return new Statement.With(span(context), List.copyOf(scopes), List.copyOf(lists), block(context.block()));
  }

  private Statement tryStatement(TryStatementContext context) {
    if (context.rescue == null && context.always == null) {
      report(missing("`try` needs a `rescue` or `always` block", spans.after(context.stop),
          "expected `rescue` or `always`")
          .help("Add `rescue error { … }` to handle a failure, or `always { … }` to clean up either way."));
    }
    var rescue = Optional.ofNullable(context.rescue)
        .map(block -> new Statement.Rescue(name(context.error), block(block)));
    return new Statement.Try(span(context), block(context.body), rescue, optional(context.always));
  }

  /** Builds from the last branch to the first: an {@code else if} is an else block of one {@code if}. */
  private Statement ifStatement(IfStatementContext context) {
    var otherwise = optional(context.otherwise);
    for (var branch : context.conditionalBlock().reversed()) {
      var span = branch == context.conditionalBlock(0) ? span(context) : spans.of(branch.start, context.stop);
      var statement = new Statement.If(span, expressions.build(branch.condition), block(branch.block()), otherwise);
      otherwise = Optional.of(new Block(span, List.of(statement)));
    }
    return otherwise.orElseThrow().statements().getFirst();
  }

  private Statement evaluateStatement(EvaluateStatementContext context) {
    var expression = expressions.build(context.operation());
    var span = span(context);
    var text = span.text();
    if (ForeignWords.ENDING.contains(text)) {
      report(Diagnostic.error(Code.UNEXPECTED, "Unknown statement `" + text + "`", span, "a block ends with `}`"));
    } else if (ForeignWords.LEAVING.contains(text)) {
      report(Diagnostic.error(Code.UNEXPECTED, "Unknown statement `" + text + "`", span,
          "upg has no way to exit a loop or block early")
          .help(
              "Wrap the remaining statements in an `if`, or filter the items with `where`. Empty blocks are allowed."));
    } else if (!isDone(expression)) {
      report(misplaced("This expression has no effect", span, "its value is not used")
          .help("Store it with `let name = …`, or use it in a statement."));
    }
    return new Statement.Evaluate(span, expression);
  }

  /** Whether a statement is more than a value on a line of its own. */
  static boolean acts(Statement statement) {
    return !(statement instanceof Statement.Evaluate(var span, var expression)) || isDone(expression);
  }

  /** Commands and calls do something; so may the call in {@code remote node "x".stdout}. */
  private static boolean isDone(Expression expression) {
    return switch (expression) {
      case Expression.Call call -> true;
      case Expression.RemoteCommand command -> true;
      case Expression.Member member -> isDone(member.target());
      case Expression.Index index -> isDone(index.target());
      case Expression other -> false;
    };
  }

  private Optional<Block> optional(BlockContext context) {
    return Optional.ofNullable(context).map(this::block);
  }
}
