package dev.upg.lint.rule;

import dev.upg.language.command.CommandText;
import dev.upg.language.command.ShellCommand;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Statement;
import dev.upg.lint.Edit;
import dev.upg.lint.Place;
import dev.upg.lint.Rule;
import java.util.List;
import java.util.Set;

/** Commands whose failure nobody sees. */
final class HiddenFailures {
  private static final Set<String> NOTHING = Set.of("true", ":");
  /** What can hardly fail, or whose failure matters to nobody. */
  private static final Set<String> HARMLESS = Set.of("echo", "printf", "export", "unset", "set", "trap", "umask",
      "true",
      ":", "exit", "return", "local", "readonly", "shift", "break", "continue", "wait", "sleep", "date");

  static final List<Rule> RULES = List.of(
      Rule.of(Code.RESULT_IGNORED,
          on -> on.each(Statement.Evaluate.class, (evaluate, at) -> resultIgnored(evaluate.expression(), at))),
      Rule.of(Code.ERROR_SWALLOWED, on -> on.command(HiddenFailures::errorSwallowed)),
      Rule.of(Code.LINES_WITHOUT_SET_E, on -> on.command(HiddenFailures::withoutSetE)));

  private HiddenFailures() {}

  /** A failure that is accepted, and nobody asks which it was. */
  private static void resultIgnored(Expression expression, Place at) {
    if (expression instanceof Expression.RemoteCommand command && command.accept().isPresent()
        && Children.any(command.accept().get(), node -> node instanceof Expression.IntLiteral(var span, var code)
            && code != 0)) {
      at.report(Diagnostic
          .warning(Code.RESULT_IGNORED, "A nonzero exit code is accepted but never checked",
              command.accept().get().span(),
              "failure looks the same as success")
          .help("Save the result with `let` and check its `.code`, or remove `accept`."));
    }
  }

  /** A command that says it went well whatever happened. */
  private static void errorSwallowed(CommandText text, Place at) {
    var commands = text.commands();
    for (int i = 0; i < commands.size(); i++) {
      var one = commands.get(i);
      boolean isLast = i == commands.size() - 1;
      boolean hides = NOTHING.contains(one.program()) || (one.program().equals("exit") && one.hasArgument("0")
          && one.before() != ShellCommand.Joint.AND);
      if (hides && one.before() == ShellCommand.Joint.OR && !one.substituted() && !one.condition()) {
        at.report(Diagnostic.warning(Code.ERROR_SWALLOWED, "This hides the command's failure", text.span(one),
            "always succeeds")
            .help("Remove it, and list any harmless exit codes: `accept [0, 1]`."));
      } else if (hides && isLast && i > 0 && one.loops() == 0 && one.before() == ShellCommand.Joint.SEQUENCE
          && NOTHING.contains(one.program())) {
        at.report(Diagnostic
            .warning(Code.ERROR_SWALLOWED, "This hides the command's failure", text.span(one),
                "makes the whole script exit with 0")
            .help("Remove it."));
      }
      if (text.command().changes() && losesMessages(one)) {
        at.report(Diagnostic
            .warning(Code.ERROR_SWALLOWED, "This command's error messages are discarded", text.span(one),
                "stderr goes to /dev/null")
            .help("Remove the redirection. If the command fails, you will need its error message."));
      }
    }
  }

  private static boolean losesMessages(ShellCommand one) {
    boolean silent = one.redirects().stream().anyMatch(redirect -> redirect.target().text().equals("/dev/null")
        && (redirect.operator().equals("2>") || redirect.operator().equals("&>")))
        || (one.redirects().stream().anyMatch(redirect -> redirect.operator().equals("2>&"))
            && one.redirects().stream().anyMatch(redirect -> redirect.operator().startsWith(">")
                && redirect.target().text().equals("/dev/null")));
    // A daemon must let go of all three.
    boolean letsGo = one.redirects().stream().anyMatch(redirect -> redirect.operator().equals("<"));
    return silent && !letsGo && !one.isAsked() && !one.substituted() && one.before() != ShellCommand.Joint.OR
        && one.after() != ShellCommand.Joint.PIPE && !one.program().equals("command");
  }

  /** Several commands of which only the last one's failure counts. */
  private static void withoutSetE(CommandText text, Place at) {
    if (!text.command().changes()) {
      return;
    }
    var commands = text.commands();
    for (int i = 0; i < commands.size() - 1; i++) {
      var one = commands.get(i);
      if (one.program().equals("set") && (one.hasFlag('e') || one.hasArgument("errexit"))) {
        return;
      }
      boolean lost = one.after() == ShellCommand.Joint.SEQUENCE && !one.condition() && !one.substituted()
          && !HARMLESS.contains(one.program()) && !(one.program().equals("rm") && one.hasFlag('f'))
          && one.before() != ShellCommand.Joint.OR;
      // What only asks something for a condition or a loop ends with it.
      if (lost && comesMore(commands, i)) {
        at.suggest(Diagnostic
            .warning(Code.LINES_WITHOUT_SET_E, "If this fails, the next command still runs", text.span(one),
                "only the last command's exit status is checked")
            .help("Start the script with `set -e`."), fix(text));
        return;
      }
    }
  }

  private static boolean comesMore(List<ShellCommand> commands, int index) {
    return commands.subList(index + 1, commands.size()).stream()
        .anyMatch(later -> !later.substituted() && !HARMLESS.contains(later.program()));
  }

  private static List<Edit> fix(CommandText text) {
    var written = text.command().command().span();
    if (!written.text().startsWith("\"\"\"\n")) {
      return List.of();
    }
    int line = written.line() + 1;
    var file = written.file();
    int start = file.lineStart(line);
    var indentation = file.lineText(line).replaceAll("\\S.*", "");
    return List.of(new Edit(new Span(file, start, start), indentation + "set -e\n"));
  }
}
