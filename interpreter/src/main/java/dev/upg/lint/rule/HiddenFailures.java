package dev.upg.lint.rule;

import dev.upg.language.check.Mark;
import dev.upg.language.command.CommandTable.Trait;
import dev.upg.language.command.CommandText;
import dev.upg.language.command.Invocation;
import dev.upg.language.command.ShellCommand;
import dev.upg.language.meaning.Term;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Block;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Statement;
import dev.upg.language.tree.WaitUntil;
import dev.upg.lint.Edit;
import dev.upg.lint.Place;
import dev.upg.lint.flow.Trace;
import java.util.List;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Failures that nobody sees. */
final class HiddenFailures {
  /** What can hardly fail, or whose failure matters to nobody. */
  private static final Set<String> HARMLESS = Set.of("echo", "printf", "export", "unset", "set", "trap", "umask",
      "true", ":", "exit", "return", "local", "readonly", "shift", "break", "continue", "wait", "sleep", "date");
  /** These steps fail to protect the cluster, so going on without them is no recovery. */
  private static final Set<Mark.Step> PROTECTING = Set.of(Mark.Step.PREFLIGHT, Mark.Step.BACKUP, Mark.Step.HAND_OVER,
      Mark.Step.DRAIN, Mark.Step.STOP, Mark.Step.VERIFY);

  private HiddenFailures() {}

  /** A {@code rescue} after which the run goes on as if the change had been made. In a wait's {@code repeating}, the wait decides. */
  static void rescued(Statement.Try attempt, Place at) {
    if (attempt.rescue().isEmpty() || at.isInside(node -> node instanceof WaitUntil wait
        && wait.repeating().filter(repeating -> repeating.body().span().contains(attempt.span())).isPresent())) {
      return;
    }
    var rescue = attempt.rescue().get();
    var tried = at.trace(at.term(attempt.body())).events();
    boolean onlyTells = onlyTells(rescue.body());
    if (onlyTells
        ? Children.any(attempt.body(), node -> node instanceof WaitUntil || node instanceof Statement.Require
            || at.term(node).isChange() || at.term(node).marks().step().isPresent())
        : !at.module().isLibrary() && tried.stream().anyMatch(event -> isGivenUp(event, rescue.body(), at))
            && at.following(attempt).limit(1).noneMatch(Statement.Require.class::isInstance)) {
      at.report(onlyTells
          ? "A failure is only logged, and the run continues"
          : "The run continues without the step that failed", rescue.error().span(),
          onlyTells ? "caught here and only logged" : "caught here, and the step isn't tried again",
          "End the block with `fail " + rescue.error().text() + "`, recover in it, or check the result with `require`.")
          .related(attempt.body().span(), "may have failed");
    }
  }

  static boolean onlyTells(Block block) {
    return block.statements().stream().allMatch(one -> one instanceof Statement.Say || one instanceof Statement.Pause);
  }

  /** The block neither ends the run nor asks, and it skips a step that protects the cluster or goes back to the old version. */
  private static boolean isGivenUp(Trace.Event failed, Block rescue, Place at) {
    var events = at.trace(at.term(rescue)).events();
    Predicate<Trace.Event> protects = event -> event.step().filter(PROTECTING::contains).isPresent()
        || at.commands().has(Trait.BACKS_UP, event.term());
    return at.term(rescue).parts(part -> !(part.node() instanceof Expression.NameUse)).stream().map(Term::node)
        .noneMatch(node -> node instanceof Statement.Fail || node instanceof Statement.Confirm
            || (node instanceof Statement.Return && rescue.span().contains(node.span())))
        && ((protects.test(failed) && events.stream().noneMatch(event -> protects.test(event)
            && event.term().called().equals(failed.term().called())))
            || events.stream().anyMatch(event -> at.trace().installs(event) && at.trace().goesBack(event)));
  }

  /** A failure that is accepted, and nobody asks which it was. Programs report most real ones with 1 or 2, and apt with 100. */
  static void resultIgnored(Statement.Evaluate step, Place at) {
    if (step.expression() instanceof Expression.RemoteCommand command && accepts(command, code -> code != 0)) {
      at.report("A nonzero exit code is accepted but never checked", command.accept().orElseThrow().span(),
          "failure looks the same as success", "Save the result with `let` and check its `.code`, or remove `accept`.")
          .harmful(accepts(command, code -> code == 1 || code == 2 || code == 100)
              && isVital(at.functions().text(command).text(), command, at));
    }
  }

  static boolean accepts(Expression.RemoteCommand command, LongPredicate isWanted) {
    return command.accept().filter(codes -> Children.any(codes,
        node -> node instanceof Expression.IntLiteral code && isWanted.test(code.value()))).isPresent();
  }

  /** Whether an upgrade relies on this part of a command, and no check follows. Cleaning up after a failure may be best effort. */
  private static boolean isVital(String part, Expression.RemoteCommand command, Place at) {
    var commands = at.commands();
    var next = at.following(command).findFirst();
    Predicate<Invocation> isVital = one -> Stream.of(Trait.BACKS_UP, Trait.MIGRATES, Trait.STAGES)
        .anyMatch(trait -> commands.is(trait, one))
        || one.text().matches("(sha\\d+|md5)sum .*|gpg .*--verify.*|(tar|cp|scp) .*backup.*")
        || (commands.is(Trait.DISRUPTS, one)
            && (commands.is(Trait.INSTALLS, one)
                || (one.program().matches("systemctl|service|nodetool") && !commands.is(Trait.DELAYED, one)))
            && !(commands.is(Trait.STOPS, one) && next.filter(WaitUntil.class::isInstance).isPresent()));
    return command.changes() && next.filter(Statement.Require.class::isInstance).isEmpty()
        && !at
            .isInside(node -> node instanceof Statement.Try attempt && !attempt.body().span().contains(command.span()))
        && commands.in(part, command, at.term(command)).stream().anyMatch(isVital);
  }

  /** A command that says it went well whatever happened. */
  static void errorSwallowed(CommandText text, Place at) {
    var commands = text.commands();
    for (int i = 0; i < commands.size(); i++) {
      var one = commands.get(i);
      boolean isLast = i == commands.size() - 1;
      boolean hides = one.runs("true", ":") || (one.runs("exit") && one.hasArgument("0"));
      if (hides && one.before() == ShellCommand.Joint.OR && !one.substituted() && !one.condition()) {
        var hidden = text.text().substring(0, one.start()).replaceFirst("(?s).*(;|(?<!\\\\)\n)", "");
        at.report("This hides the command's failure", text.span(one), "always succeeds",
            "Remove it, and list any harmless exit codes: `accept [0, 1]`.")
            .harmful(isVital(hidden, text.command(), at));
      } else if (one.runs("true", ":") && isLast && i > 0 && one.loops() == 0
          && one.before() == ShellCommand.Joint.SEQUENCE) {
        at.report("This hides the command's failure", text.span(one), "makes the whole script exit with 0",
            "Remove it.");
      }
      if (one.after() == ShellCommand.Joint.BACKGROUND && commands.stream().noneMatch(other -> other.runs("wait"))
          && at.commands().in(text.text().substring(one.start(), one.end()), text.command(), at.term(text.command()))
              .stream().anyMatch(program -> at.commands().is(Trait.BACKS_UP, program))
          && at.following(text.command()).limit(1).noneMatch(WaitUntil.class::isInstance)) {
        at.report("Nothing waits for this backup", text.span(one), "runs in the background",
            "Remove the `&`, and give the command a `timeout`.").harmful(true);
      }
      if (text.command().changes() && losesMessages(one)) {
        at.report("This command's error messages are discarded", text.span(one), "stderr goes to /dev/null",
            "Remove the redirection. If the command fails, you will need its error message.");
      }
    }
  }

  private static boolean losesMessages(ShellCommand one) {
    var discarded = one.redirects().stream().filter(redirect -> redirect.target().text().equals("/dev/null"));
    boolean silent = discarded.map(ShellCommand.Redirect::operator)
        .anyMatch(operator -> operator.matches("[2&]>") || (operator.startsWith(">") && one.hasRedirect("2>&")));
    // A daemon must let go of all three.
    boolean letsGo = one.hasRedirect("<");
    return silent && !letsGo && !one.isAsked() && !one.substituted() && one.before() != ShellCommand.Joint.OR
        && one.after() != ShellCommand.Joint.PIPE && !one.program().equals("command");
  }

  /** Several commands of which only the last one's failure counts. */
  static void withoutSetE(CommandText text, Place at) {
    if (!text.command().changes()) {
      return;
    }
    var commands = text.commands();
    for (int i = 0; i < commands.size() - 1; i++) {
      var one = commands.get(i);
      if (one.setsErrexit()) {
        return;
      }
      boolean isLost = one.after() == ShellCommand.Joint.SEQUENCE && !one.condition() && !one.substituted()
          && !HARMLESS.contains(one.program()) && !(one.program().equals("rm") && one.hasFlag('f'))
          && one.before() != ShellCommand.Joint.OR;
      // What only asks something for a condition or a loop ends with it.
      if (isLost && comesMore(commands, i)) {
        var lost = commands.stream()
            .filter(other -> other.after() == ShellCommand.Joint.SEQUENCE && other.end() < commands.getLast().start())
            .map(other -> text.text().substring(other.start(), other.end())).collect(Collectors.joining("\n"));
        at.report("If this fails, the next command still runs", text.span(one),
            "only the last command's exit status is checked", "Start the script with `set -e`.").fix(fix(text), false)
            .harmful(isVital(lost, text.command(), at));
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
