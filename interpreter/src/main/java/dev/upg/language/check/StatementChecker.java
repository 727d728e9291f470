package dev.upg.language.check;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.tree.Block;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Name;
import dev.upg.language.tree.SourceUnit.Use;
import dev.upg.language.tree.Statement;
import dev.upg.language.tree.WaitUntil;
import dev.upg.language.type.Effect;
import dev.upg.language.type.Type.Simple;
import dev.upg.language.type.Types;

import java.util.List;

/** Checks statements in their order; {@code let} adds to the context's variables. */
final class StatementChecker {
  private StatementChecker() {}

  static void block(Block block, Context context) {
    statements(block.statements(), context.inner());
  }

  static void statements(List<Statement> statements, Context context) {
    statements.forEach(statement -> check(statement, context));
    for (int i = 0; i < statements.size() - 1; i++) {
      if (ends(statements.get(i))) {
        context.report(Diagnostic.warning(Code.NEVER_REACHED, "Unreachable code", statements.get(i + 1).span(),
            "never runs").related(statements.get(i).span(), "execution never gets past this"));
        return;
      }
    }
  }

  private static void check(Statement statement, Context context) {
    switch (statement) {
      case Statement.Let let -> let(let, context);
      case Statement.Env env -> CommandChecker.env(env, context);
      case Statement.Evaluate evaluate -> evaluate(evaluate, context);
      case Foreach loop -> LoopChecker.check(loop, context);
      case WaitUntil wait -> WaitChecker.check(wait, context);
      case Statement.Require require -> {
        condition(require.condition(), "the condition of `require`", context);
        var facts = Narrowing.of(require.condition(), context);
        require.message()
            .ifPresent(message -> text(message, "the message after `else`", context.knowing(facts.whenFalse())));
        context.variables().narrow(facts.whenTrue());
      }
      case Statement.Ensure ensure -> {
        condition(ensure.condition(), "the condition of `ensure`", context);
        ensure.timeout()
            .ifPresent(timeout -> ExpressionChecker.look(timeout, Simple.DURATION, "the timeout", context));
        block(ensure.body(), context);
      }
      case Statement.Guard guard -> {
        condition(guard.condition(), "the condition of `guard`", context);
        context.use(Effect.PROBE, "`guard`", guard.span());
        guard.every().ifPresent(every -> WaitChecker.duration(every, "the check interval", context));
        guard.message().ifPresent(message -> text(message, "the message after `else`", context));
        block(guard.body(), context);
      }
      case Statement.With with -> with(with, context);
      case Statement.Step step -> {
        text(step.title(), "the step title", context);
        block(step.body(), context);
      }
      case Statement.Try attempt -> attempt(attempt, context);
      case Statement.If branch -> branch(branch, context);
      case Statement.Fail fail -> text(fail.message(), "the `fail` message", context);
      case Statement.Say say -> text(say.message(), "the `say` message", context);
      case Statement.Confirm confirm -> {
        context.use(Effect.ACTION, "`confirm`", confirm.span());
        text(confirm.message(), "the `confirm` prompt", context);
      }
      case Statement.Pause pause -> {
        context.use(Effect.PROBE, "`pause`", pause.span());
        ExpressionChecker.look(pause.duration(), Simple.DURATION, "the length of the pause", context);
      }
      case Statement.Return back -> giveBack(back, context);
    }
  }

  private static void branch(Statement.If branch, Context context) {
    condition(branch.condition(), "the condition of `if`", context);
    var facts = Narrowing.of(branch.condition(), context);
    block(branch.then(), context.knowing(facts.whenTrue()));
    branch.otherwise().ifPresent(otherwise -> block(otherwise, context.knowing(facts.whenFalse())));
    // Who comes out of it went the other way.
    if (returns(branch.then().statements())) {
      context.variables().narrow(facts.whenFalse());
    } else if (branch.otherwise().filter(otherwise -> returns(otherwise.statements())).isPresent()) {
      context.variables().narrow(facts.whenTrue());
    }
  }

  private static void let(Statement.Let let, Context context) {
    notDeclared(let.name(), context);
    var type = ExpressionChecker.type(let.value(), context);
    if (type == Simple.NOTHING) {
      context.error(Code.WRONG_TYPE, "This call returns no value", let.value().span(), "no value",
          "Remove `let " + let.name().text() + " =`.");
    }
    if (CommandChecker.acceptsOnlyZero(let.value())) {
      context.module().neverFailed().add(let.name().span());
    }
    context.declare(let.name(), type == Simple.NOTHING ? Simple.UNKNOWN : type);
  }

  /** One meaning for a name, all through a place: no shadowing. */
  static void notDeclared(Name name, Context context) {
    context.module().unit().uses().stream().map(Use::shownName).filter(use -> use.text().equals(name.text()))
        .findFirst()
        .or(() -> context.variables().find(name.text()).map(first -> new Name(first.declared(), name.text())))
        .ifPresent(first -> context.report(DeclarationChecker.twice(name, first)));
  }

  private static void evaluate(Statement.Evaluate evaluate, Context context) {
    var type = ExpressionChecker.type(evaluate.expression(), context);
    if (type != Simple.NOTHING && !Types.isOpen(type) && !(evaluate.expression() instanceof Expression.RemoteCommand)
        && context.module().effect(evaluate.expression()) != Effect.ACTION) {
      context.error(Code.RESULT_UNUSED, "This value is not used", evaluate.span(),
          "this is " + TypeErrors.a(type) + ", and computing it changes nothing",
          "Store it with `let`, check it with `require`, or remove it.");
    }
  }

  private static void with(Statement.With with, Context context) {
    for (int i = 0; i < with.scopes().size(); i++) {
      var inner = context.inner();
      with.list(i).ifPresent(list -> {
        var item = LoopChecker.item(list.items(), context.condition("the list of a scope", list.items().span()));
        notDeclared(list.variable(), context);
        inner.declare(list.variable(), item);
      });
      scope(with.scopes().get(i), inner);
    }
    block(with.body(), context);
  }

  private static void scope(Expression scope, Context context) {
    if (scope instanceof Expression.Call call) {
      CallChecker.type(call, true, context);
    } else if (scope instanceof Expression.NameUse use && context.variables().find(use.name()).isEmpty()
        && context.module().function(use.name()).isPresent()) {
      context.error(Code.NOT_A_SCOPE, "The scope after `with` needs parentheses", scope.span(), "expected a call",
          "Write `with " + use.name() + "(…) { … }`.");
    } else {
      ExpressionChecker.type(scope, context);
      context.error(Code.NOT_A_SCOPE, "`with` needs a scope", scope.span(), "expected a call to a scope",
          "Write it as a call: `with cluster.meta_level(\"steady\") { … }`.");
    }
  }

  private static void attempt(Statement.Try attempt, Context context) {
    block(attempt.body(), context);
    attempt.rescue().ifPresent(rescue -> {
      notDeclared(rescue.error(), context);
      var inner = context.inner();
      inner.declare(rescue.error(), Simple.STRING);
      block(rescue.body(), inner);
    });
    attempt.always().ifPresent(always -> block(always, context));
  }

  private static void giveBack(Statement.Return back, Context context) {
    if (context.result().isEmpty()) {
      context.error(Code.OUTSIDE_FUNCTION, "`return` is only allowed in a function", back.span(),
          "nothing to return from");
      back.value().ifPresent(value -> ExpressionChecker.type(value, context));
      return;
    }
    var wanted = context.result().get();
    if (back.value().isPresent()) {
      if (wanted == Simple.NOTHING) {
        context.error(Code.WRONG_TYPE, "This function has no return type", back.value().get().span(),
            "unexpected return value", "Add a return type after the parameters, such as `-> int`.");
      } else {
        ExpressionChecker.require(back.value().get(), wanted, "the return value", context);
      }
    } else if (wanted != Simple.NOTHING) {
      context.error(Code.WRONG_TYPE, "Expected " + TypeErrors.a(wanted) + " for the return value", back.span(),
          "no value");
    }
  }

  static void condition(Expression condition, String where, Context context) {
    ExpressionChecker.look(condition, Simple.BOOL, where, context);
  }

  static void text(Expression text, String purpose, Context context) {
    ExpressionChecker.look(text, Simple.STRING, purpose, context);
  }

  /** Whether control never passes the end of these statements. */
  static boolean returns(List<Statement> statements) {
    return statements.stream().anyMatch(StatementChecker::ends);
  }

  private static boolean ends(Statement statement) {
    return switch (statement) {
      case Statement.Return ignored -> true;
      case Statement.Fail ignored -> true;
      case Statement.If branch -> branch.otherwise().isPresent() && returns(branch.then().statements())
          && returns(branch.otherwise().get().statements());
      case Statement.Guard guard -> returns(guard.body().statements());
      case Statement.With with -> returns(with.body().statements());
      case Statement.Step step -> returns(step.body().statements());
      case Statement.Try attempt -> returns(attempt.body().statements())
          && attempt.rescue().map(rescue -> returns(rescue.body().statements())).orElse(true);
      case Statement ignored -> false;
    };
  }

}
