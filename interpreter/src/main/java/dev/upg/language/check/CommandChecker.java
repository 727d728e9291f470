package dev.upg.language.check;

import dev.upg.language.command.CommandText;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Statement;
import dev.upg.language.tree.TemplatePart;
import dev.upg.language.type.Effect;
import dev.upg.language.type.Type;
import dev.upg.language.type.Type.Simple;
import dev.upg.language.type.Types;
import java.util.Map;

/** Checks {@code remote} and {@code probe} commands. */
final class CommandChecker {
  private CommandChecker() {}

  static Type type(Expression.RemoteCommand command, Context context) {
    var word = command.changes() ? "remote" : "probe";
    context.use(command.changes() ? Effect.ACTION : Effect.PROBE, "a `" + word + "` command", command.span());
    ExpressionChecker.require(command.node(), new Type.NodeWith(Map.of()), "the target of `" + word + "`", context);
    command.user().ifPresent(user -> user(user, context));
    command.directory()
        .ifPresent(directory -> ExpressionChecker.look(directory, Simple.PATH, "the directory after `in`", context));
    command.environment().ifPresent(
        environment -> environment(environment, context.condition("the `env` clause", environment.span())));
    command.stdin().ifPresent(stdin -> textOrSecret(stdin, "the `stdin` clause", context));
    command.timeout()
        .ifPresent(timeout -> WaitChecker.duration(timeout, "the timeout", context));
    command.accept()
        .ifPresent(accept -> codes(accept, context.condition("the `accept` clause", accept.span())));
    command.retry().ifPresent(retry -> retry(retry, context));
    template(command, context);
    return command.isSecret() ? Simple.SECRET : Simple.COMMAND_RESULT;
  }

  /** Each command evaluates the values again, so they must be pure. */
  static void env(Statement.Env env, Context context) {
    environment(env.variables(),
        context.with(new Allowed(Effect.PURE, "an `env` statement", env.span(), Allowed.Reason.ENV)));
    Children.walk(env, node -> {
      if (node instanceof Expression.NameUse use && context.variables().find(use.name())
          .filter(found -> found.type() instanceof Type.FunctionOf).isPresent()) {
        context.error(Code.LOOK_IN_PURE, "An `env` statement can't use a lambda parameter", use.span(),
            "this may probe the cluster", EffectErrors.ENV_HELP);
      }
    });
  }

  private static void retry(Expression.Retry retry, Context context) {
    ExpressionChecker.look(retry.count(), Simple.INT, "the number of retries", context);
    retry.every().ifPresent(every -> WaitChecker.duration(every, "the pause before a retry", context));
  }

  private static void user(Expression user, Context context) {
    if (user instanceof Expression.NameUse use && context.variables().find(use.name()).isEmpty()) {
      context.report(NameErrors.undefined(use, NameErrors.UNKNOWN)
          .help("Put the user name in quotes: `as \"" + use.name() + "\"`."));
    } else {
      ExpressionChecker.look(user, new Type.OptionalOf(Simple.STRING), "the user after `as`", context);
    }
  }

  private static void textOrSecret(Expression expression, String purpose, Context context) {
    var type = ExpressionChecker.type(expression, context.condition(purpose, expression.span()));
    if (!Types.isTextOrSecret(type)) {
      context.report(TypeErrors.wrongType(expression, Simple.STRING, type, purpose));
    }
  }

  private static void environment(Expression environment, Context context) {
    if (environment instanceof Expression.MapLiteral map) {
      for (var entry : map.entries()) {
        StatementChecker.text(entry.key(), "the name of an environment variable", context);
        Constants.variable(entry.key(), context);
        textOrSecret(entry.value(), "the value of an environment variable", context);
      }
    } else {
      var type = ExpressionChecker.type(environment, context);
      var texts = new Type.MapOf(Simple.STRING, Simple.STRING);
      if (!Types.accepts(new Type.MapOf(Simple.STRING, Simple.STRING_OR_SECRET), type)) {
        context.report(TypeErrors.wrongType(environment, texts, type, "the variables after `env`"));
      }
    }
  }

  private static void codes(Expression accept, Context context) {
    if (accept instanceof Expression.ListLiteral list) {
      list.items().forEach(item -> code(item, context));
      ExpressionChecker.require(accept, new Type.ListOf(Simple.INT), "the exit codes after `accept`", context);
    } else {
      code(accept, context);
      var type = ExpressionChecker.type(accept, context);
      if (!Types.accepts(new Type.ListOf(Simple.INT), type) && !Types.accepts(Simple.INT, type)) {
        context.report(TypeErrors.wrongType(accept, Simple.INT, type, "the exit code after `accept`"));
      }
    }
  }

  private static void code(Expression accept, Context context) {
    boolean negative = accept instanceof Expression.Unary(var span, var operator, var operand)
        && operator == Expression.UnaryOperator.NEGATE && operand instanceof Expression.IntLiteral;
    if (negative || accept instanceof Expression.IntLiteral(var span, var number) && number > 255) {
      context.error(Code.WRONG_TYPE, "Invalid exit code", accept.span(), "expected a number from 0 to 255");
    }
  }

  /** Whether its exit code can only be 0: a command fails at any that it doesn't accept. */
  static boolean acceptsOnlyZero(Expression command) {
    return command instanceof Expression.RemoteCommand written && written.accept().isEmpty();
  }

  /** Warns of a side of a comparison that is the {@code .code} of such a command. */
  static void comparedCode(Expression side, Context context) {
    if (side instanceof Expression.Member(var span, var target, var name, var optional) && name.text().equals("code")
        && (acceptsOnlyZero(target) || namesSuchCommand(target, context))) {
      context.report(Diagnostic.warning(Code.CODE_ALWAYS_ZERO, "Without `accept`, `.code` is always 0", name.span(),
          "any other exit code fails the command first")
          .help("List the expected exit codes before the command string: `accept [0, 1]`."));
    }
  }

  private static boolean namesSuchCommand(Expression target, Context context) {
    return target instanceof Expression.NameUse use && context.variables().find(use.name())
        .filter(variable -> context.module().neverFailed().contains(variable.declared())).isPresent();
  }

  private static void template(Expression.RemoteCommand command, Context context) {
    var template = command.command();
    var quotes = new ShellQuotes();
    for (var part : template.parts()) {
      switch (part) {
        case TemplatePart.Text(var span, var text) -> quotes.read(text);
        case TemplatePart.Hole hole -> {
          hole(hole, quotes.inside() && new CommandText(command).isQuoted(hole), context);
          quotes.passValue();
        }
      }
    }
    if (template.constant().filter(String::isBlank).isPresent()) {
      context.error(Code.WRONG_TYPE, "The command is empty", template.span(), "nothing to run");
    }
  }

  private static void hole(TemplatePart.Hole hole, boolean isQuoted, Context context) {
    var type = ExpressionChecker.type(hole.expression(), context);
    TypeErrors.notShown(hole.expression(), type).ifPresent(context::report);
    word(hole, type, type instanceof Type.ListOf(var item) ? item : type, context);
    if (!hole.raw() && isQuoted) {
      context.error(Code.QUOTED_HOLE, "This value is quoted twice", hole.span(),
          "upg already quotes this for the shell", "Remove the quotes around `" + hole.span().text() + "`.");
    }
  }

  /** @param item the type itself, or that of a list's items: they become a word each */
  private static void word(TemplatePart.Hole hole, Type type, Type item, Context context) {
    var help = switch (item) {
      case Type.ListOf ignored -> "Use one of its fields or items.";
      case Type.MapOf ignored -> "Use one of its fields or items.";
      case Type.RecordOf ignored -> "Use one of its fields or items.";
      case Type.NodeWith ignored ->
        item == type ? "Use `.host` or `.name`." : "Use `.map(node -> node.host)` or `.map(node -> node.name)`.";
      case Simple.JSON -> "Use `.text()`, `.int()` or `.bool()`.";
      case Simple.COMMAND_RESULT -> "Use `.stdout`, `.lines` or `.code`.";
      default -> "";
    };
    if (!help.isEmpty()) {
      context.error(Code.WRONG_TYPE, TypeErrors.capitalA(type) + " can't be used as a command argument",
          hole.expression().span(), "this is " + TypeErrors.a(type), help);
    }
  }

  /** Counts quotes as the first releases did. What they accepted stays valid, and is quoted correctly when it runs. */
  private static final class ShellQuotes {
    private char open;
    private boolean escaped;
    private boolean comment;
    private char before = '\n';

    void read(String text) {
      for (int i = 0; i < text.length(); i++) {
        char c = text.charAt(i);
        if (comment) {
          comment = c != '\n';
        } else if (escaped) {
          escaped = false;
        } else if (c == '\\' && open != '\'') {
          escaped = true;
        } else if (open == 0 && c == '#' && (before == ' ' || before == '\n' || before == ';')) {
          comment = true;
        } else if (open == 0 && (c == '\'' || c == '"')) {
          open = c;
        } else if (c == open) {
          open = 0;
        }
        before = c;
      }
    }

    /** A value stands here: what follows goes on with the same word. */
    void passValue() {
      before = 'x';
    }

    boolean inside() {
      return open != 0;
    }
  }
}
