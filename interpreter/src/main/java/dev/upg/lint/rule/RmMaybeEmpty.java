package dev.upg.lint.rule;

import dev.upg.language.command.CommandText;
import dev.upg.language.command.FileChange;
import dev.upg.language.command.ShellWord;
import dev.upg.language.meaning.Term;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Statement;
import dev.upg.language.tree.TemplatePart;
import dev.upg.lint.Place;
import java.util.Optional;
import java.util.regex.Pattern;

/** {@code rm -r} of something that is everything when a value in it is empty. */
final class RmMaybeEmpty {
  private RmMaybeEmpty() {}

  static void command(CommandText text, Place at) {
    for (var one : text.unwrapped()) {
      if (one.program().equals("rm") && (one.hasFlag('r') || one.hasFlag('R') || one.hasArgument("--recursive"))) {
        one.operands().forEach(operand -> operand(operand, text, at));
      }
    }
  }

  private static void operand(ShellWord operand, CommandText text, Place at) {
    var rest = operand.text().replaceAll("[\\uE000-\\uEFFF]", "").replaceAll("\\$\\{?[A-Za-z_][A-Za-z0-9_]*}?", "");
    boolean hasValue = !rest.equals(operand.text());
    boolean isAll = rest.matches("/*|/*\\*|\\./?|\\./\\*|~/?|/\\.");
    if (isAll && (!hasValue || !isSure(operand, text, at))) {
      at.report(hasValue ? "This may delete everything if the value is empty or `/`" : "This deletes everything",
          text.span(operand), hasValue
              ? "becomes `" + (rest.isEmpty() ? "''" : rest) + "` if the value is empty"
              : "the whole file system, home directory or working directory",
          "Name a subdirectory, as in `${…}/data/old`, or check the value with `require` first.");
    } else if (hasValue && !isSure(operand, text, at) && losesAPart(operand.text(), rest, text, at)) {
      at.report("This deletes a whole directory if the value is empty", text.span(operand), "becomes `" + rest + "`",
          "Check the value with `require` first, or use `${NAME:?}` for a variable of the shell.").certain(false);
    }
  }

  /** A value that is likely to be empty is the first or last part of the path, or any value is a data directory's subdirectory. */
  private static boolean losesAPart(String path, String rest, CommandText text, Place at) {
    var value = Pattern.compile("^([\\uE000-\\uEFFF])/|/([\\uE000-\\uEFFF]|\\$\\{?\\w+}?)[/*]*$").matcher(path);
    return value.results().anyMatch(part -> text.hole(part.group().replace("/", "").charAt(0))
        .flatMap(hole -> isLikelyEmpty(at.term(hole.expression()), at))
        .orElseGet(() -> part.group(2) != null && FileChange.isData(rest, at.commands().table())));
  }

  /** By its default or fallback, or because a command printed it. Empty if lint can't tell. */
  private static Optional<Boolean> isLikelyEmpty(Term term, Place at) {
    var value = term.byDefault();
    return switch (value.node()) {
      case Expression.Template template -> template.constant().map(String::isBlank);
      case Expression.Binary fallback -> isLikelyEmpty(value.at(fallback.right()), at)
          .filter(any -> fallback.operator() != Expression.BinaryOperator.ADD);
      case Expression.Conditional choice -> isLikelyEmpty(value.at(choice.then()), at).filter(empty -> empty)
          .or(() -> isLikelyEmpty(value.at(choice.otherwise()), at));
      case Expression.Member member when !member.name().text().equals("stdout") -> at.program().stream()
          .flatMap(program -> program.groups().values().stream())
          .flatMap(group -> group.declaration().variables().stream())
          .filter(variable -> variable.name().text().equals(member.name().text()))
          .flatMap(variable -> variable.defaultValue().stream())
          .findFirst().flatMap(initial -> isLikelyEmpty(at.term(initial), at));
      default -> Optional.of(true)
          .filter(any -> value.parts().stream().anyMatch(part -> part.node() instanceof Expression.RemoteCommand)
              && !(value.declaration() instanceof Foreach)
              && value.parts().stream().noneMatch(part -> part.text().contains("mktemp")));
    };
  }

  /** A shell's {@code :?}, a fixed text, or a value that was looked at. */
  private static boolean isSure(ShellWord operand, CommandText text, Place at) {
    if (operand.text().contains(":?")) {
      return true;
    }
    if (CommandText.hasHole(operand.text())) {
      return operand.text().chars().mapToObj(c -> text.hole((char) c)).flatMap(Optional::stream)
          .allMatch(hole -> isSure(hole.expression(), at));
    }
    // A variable of the shell itself, set in the same text from something that isn't empty.
    return isSet(operand.text(), text.text());
  }

  private static boolean isSure(Expression value, Place at) {
    if (at.term(value).byDefault().node() instanceof Expression.Template fixed
        && fixed.constant().filter(known -> known.strip().length() > 1).isPresent()) {
      return true;
    }
    if (value instanceof Expression.Template template) {
      return template.parts().stream().anyMatch(part -> part instanceof TemplatePart.Text(var span, var words)
          && words.matches(".*[A-Za-z0-9_].*"));
    }
    var written = value.span().text();
    return Children.any(at.body(), node -> node instanceof Statement.Require require
        && require.condition().span().text().contains(written))
        || at.isInside(node -> node instanceof Statement.If branch
            && branch.condition().span().text().contains(written + " != \"\""));
  }

  private static boolean isSet(String word, String text) {
    var name = Pattern.compile("\\$\\{?([A-Za-z_][A-Za-z0-9_]*)").matcher(word);
    return name.find()
        && Pattern.compile("(?m)(^|[\\s;])" + name.group(1) + "=[^$\\s\\uE000-\\uEFFF]*[A-Za-z0-9.]|for\\s+"
            + name.group(1) + "\\s+in\\s+\\S*[A-Za-z0-9]").matcher(text).find();
  }
}
