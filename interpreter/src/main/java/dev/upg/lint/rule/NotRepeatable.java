package dev.upg.lint.rule;

import dev.upg.language.command.CommandTable;
import dev.upg.language.command.CommandTable.Trait;
import dev.upg.language.command.CommandText;
import dev.upg.language.command.FileChange;
import dev.upg.language.command.ShellCommand;
import dev.upg.language.source.Span;
import dev.upg.language.tree.OnResume;
import dev.upg.language.tree.Statement;
import dev.upg.language.tree.WaitUntil;
import dev.upg.lint.Place;
import java.util.List;
import java.util.Optional;

/** A change that can't be made twice, although a resume reruns it, or nothing says what a resume shall do. */
final class NotRepeatable {
  private static final String TWICE = "not safe to run twice";

  private NotRepeatable() {}

  static void withoutPolicy(CommandText text, Place at) {
    if (text.command().changes() && text.command().onResume().isEmpty()
        && !at.isInside(Statement.Ensure.class::isInstance)) {
      unrepeatable(text).ifPresent(part -> at.report("This command has no `on resume` policy", part, TWICE,
          "Make it idempotent and add `on resume rerun`, wrap it in an `ensure`, or add `on resume ask`."));
    }
  }

  static void rerun(CommandText text, Place at) {
    var title = "This command is rerun on resume, but isn't idempotent";
    if (text.command().onResume().equals(Optional.of(OnResume.RERUN))) {
      unrepeatable(text).map(part -> at.report(title, part, TWICE))
          .or(() -> doubt(text, at)
              .map(label -> at.report(title, text.command().command().span(), label).certain(false)))
          .ifPresent(found -> found.help("Make it idempotent (for example, `mkdir -p`), or use `on resume ask`."));
    }
  }

  /** The part of a text that surely fails, or does something else, the second time. */
  private static Optional<Span> unrepeatable(CommandText text) {
    return text.commands().stream().filter(one -> !one.isAsked() && one.before() != ShellCommand.Joint.AND
        && one.before() != ShellCommand.Joint.OR && onlyOnce(one, text.commands())).findFirst().map(text::span);
  }

  /** What probably goes wrong the second time, in a script that tests nothing first. */
  private static Optional<String> doubt(CommandText text, Place at) {
    var commands = at.functions().commands();
    var term = at.term(text.command());
    if (at.module().isLibrary() || at.isInside(node -> node instanceof Statement.Ensure || node instanceof WaitUntil)
        || commands.has(Trait.TESTS, term)
        || text.commands().stream().anyMatch(one -> one.condition() || one.after() == ShellCommand.Joint.OR)) {
      return Optional.empty();
    }
    var files = commands.files(term);
    boolean creates = commands.has(Trait.CREATES, term)
        || text.commands().stream().anyMatch(one -> one.hasRedirect(">"));
    for (int i = 0; i < files.size(); i++) {
      var file = files.get(i);
      boolean isNew = files.subList(0, i).stream().anyMatch(earlier -> earlier.target().equals(file.source()));
      boolean isReplaced = !file.source().isEmpty() && files.stream().skip(i + 1L)
          .anyMatch(later -> later.target().equals(file.source()) && !later.source().equals(file.target()));
      if (!isNew && (file.kind() == FileChange.Kind.MOVES
          ? isReplaced || !creates
          : file.kind() == FileChange.Kind.COPIES && isReplaced && !commands.has(Trait.NO_CLOBBER, term))) {
        return Optional
            .of(isReplaced || files.stream().limit(i).anyMatch(earlier -> earlier.source().equals(file.target()))
                ? "a second run replaces the only copy of the original"
                : "a second run doesn't find what the first has moved");
      }
    }
    return Optional.of(TWICE).filter(any -> text.commands().stream().anyMatch(one -> onlyOnce(one, text.commands()))
        || commands.of(term).stream().takeWhile(one -> !commands.is(Trait.REMOVES, one))
            .anyMatch(one -> commands.is(Trait.ONCE, one)));
  }

  private static boolean onlyOnce(ShellCommand one, List<ShellCommand> all) {
    // A test guards it, or its target is deleted first and so created again each time.
    boolean isGuarded = all.stream()
        .anyMatch(other -> other.start() < one.start() && (other.condition() || other.program().equals("rm")));
    return !one.substituted() && !isGuarded && (CommandTable.BUILT_IN.is(Trait.SURELY_ONCE, one.invocation())
        || one.redirects().stream().anyMatch(redirect -> redirect.operator().equals(">>")
            && !redirect.target().text().matches("/dev/null|.*\\.(log|out)")));
  }
}
