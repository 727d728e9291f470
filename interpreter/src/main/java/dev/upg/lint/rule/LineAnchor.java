package dev.upg.lint.rule;

import dev.upg.language.command.CommandTable.Trait;
import dev.upg.language.meaning.Term;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Expression.BinaryOperator;
import dev.upg.lint.Edit;
import dev.upg.lint.Place;
import java.util.List;
import java.util.regex.Pattern;

/** A {@code matches} that searches for a line with {@code ^} or {@code $}, which there anchor the whole string. */
final class LineAnchor {
  /** Flags, line breaks and anchors of the whole string show that the author has considered several lines. */
  private static final Pattern DELIBERATE = Pattern.compile("\\(\\?[-a-zA-Z]*[ms][-a-zA-Z]*[:)]|\\\\[nRAzZ]|\n");
  /** Quotations, escapes, classes and the openings of special groups. */
  private static final Pattern OPAQUE = Pattern
      .compile("\\\\Q.*?\\\\E|\\\\.|\\[\\^?]?(?:\\\\.|[^]])*+]|\\(\\?[-<\\w]*[:=]");
  private static final Pattern ANCHOR = Pattern.compile("[$^]");
  /** A name or an interpolated value, and then a separator. */
  private static final Pattern KEY = Pattern.compile("\\^.*[a-zA-Z>][ *+?]*[:=](?!//)");
  /** A test for an empty string. */
  private static final Pattern BLANK = Pattern.compile("\\^(\\\\s\\*)?\\$");

  private LineAnchor() {}

  static void comparison(Expression.Binary comparison, Place at) {
    if (comparison.operator() != BinaryOperator.MATCHES) {
      return;
    }
    var pattern = at.term(comparison.right()).text();
    var outline = OPAQUE.matcher(pattern).replaceAll(" ");
    if (!ANCHOR.matcher(outline).find() || DELIBERATE.matcher(pattern).find() || BLANK.matcher(pattern).matches()) {
      return;
    }
    if (hasLines(at.term(comparison.left()), KEY.matcher(outline).find(), at)) {
      at.report("This pattern doesn't search each line", comparison.right().span(),
          "in `matches`, `^` and `$` are the start and end of the whole string",
          "Start the pattern with `(?m)` to search each line. If you mean the whole string, write `\\A` and `\\Z`.")
          .fix(multiline(comparison.right()), false);
    }
  }

  /** Most outputs are one value, so a command counts only if it lists servers, or if a key is sought in its whole output. */
  private static boolean hasLines(Term text, boolean seeksKey, Place at) {
    var value = text.byDefault();
    if (value.calls("trim", "lower", "upper")) {
      return hasLines(value.arguments().getFirst(), seeksKey, at);
    }
    if (value.calls("join")) {
      return value.arguments().getLast().text().equals("\n");
    }
    if (!(value.node() instanceof Expression.Member output) || !value.isField("stdout")) {
      return false;
    }
    var command = value.at(output.target()).byDefault();
    if (!(command.node() instanceof Expression.RemoteCommand)) {
      return false;
    }
    var programs = at.commands().of(command);
    return programs.size() == 1 && (seeksKey || at.commands().is(Trait.LISTS, programs.getFirst()));
  }

  /** A pattern that has a name may have other uses, and one on several lines has an indentation to keep. */
  private static List<Edit> multiline(Expression pattern) {
    var span = pattern.span();
    if (!(pattern instanceof Expression.Template) || !span.text().startsWith("\"") || span.text().contains("\n")) {
      return List.of();
    }
    int start = span.start() + (span.text().startsWith("\"\"\"") ? 3 : 1);
    return List.of(new Edit(new Span(span.file(), start, start), "(?m)"));
  }
}
