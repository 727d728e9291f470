package dev.upg.lint.rule;

import dev.upg.language.command.CommandTable.Trait;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Expression.BinaryOperator;
import dev.upg.language.tree.TemplatePart;
import dev.upg.lint.Edit;
import dev.upg.lint.Place;
import java.util.List;

/** What a command printed, compared with a text that has no end of a line: {@code .stdout == "ok"}. */
final class NewlineCompared {
  private NewlineCompared() {}

  static void comparison(Expression.Binary comparison, Place at) {
    var left = comparison.left();
    var right = comparison.right();
    var operator = comparison.operator();
    if (operator.symbol().matches("[=!]=")) {
      check(left, right, operator, at);
      check(right, left, operator, at);
    } else if (operator.symbol().endsWith("in") && right instanceof Expression.ListLiteral list
        && !list.items().isEmpty()) {
      check(left, list.items().getFirst(), operator, at);
    }
  }

  private static void check(Expression output, Expression text, BinaryOperator operator, Place at) {
    if (isOutput(output, at) && isWithoutNewline(text, at)) {
      boolean isNever = operator == BinaryOperator.EQUAL || operator == BinaryOperator.IN;
      var span = output.span();
      at.report("This output ends with a newline", span,
          "so the comparison is " + (isNever ? "never" : "always") + " true",
          "Trim it: `" + span.text().lines().findFirst().orElse("…") + ".trim()`.")
          .fix(List.of(new Edit(new Span(span.file(), span.end(), span.end()), ".trim()")), false);
    }
  }

  private static boolean isOutput(Expression expression, Place at) {
    return at.term(expression).value().node() instanceof Expression.Member member
        && member.name().text().matches("stdout|stderr")
        && at.term(member.target()).value().node() instanceof Expression.RemoteCommand command
        && endsLines(command, at);
  }

  private static boolean endsLines(Expression.RemoteCommand command, Place at) {
    var programs = at.commands().of(at.term(command));
    return !programs.isEmpty() && !at.commands().is(Trait.NO_NEWLINE, programs.getLast());
  }

  private static boolean isWithoutNewline(Expression expression, Place at) {
    return at.term(expression).byDefault().node() instanceof Expression.Template template
        && !template.parts().isEmpty() && switch (template.parts().getLast()) {
          case TemplatePart.Text text -> !text.text().isEmpty() && !text.text().endsWith("\n");
          case TemplatePart.Hole hole -> !isOutput(hole.expression(), at);
        };
  }
}
