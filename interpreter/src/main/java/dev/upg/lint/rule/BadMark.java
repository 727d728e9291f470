package dev.upg.lint.rule;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.check.CheckedProgram;
import dev.upg.language.check.Mark;
import dev.upg.language.check.Marks;
import dev.upg.language.source.SourceFile;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Docs;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.SourceUnit;
import dev.upg.lint.Place;
import dev.upg.lint.Subject;
import java.util.HashSet;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A mark that is misspelled, can't be read or stands where nobody reads it: the rules that go by it would find nothing, and nobody would know. */
final class BadMark {
  private static final Pattern COMMENT = Pattern.compile("(?:^|(?<=\\s))(##?)[ \\t]*(@([a-z-]+))(?=\\s|$)");
  /** Where {@code @internal} counts, besides at a function. A record's field may become a parameter. */
  private static final Pattern INTERNAL = Pattern.compile("(?m)^\\h*## ?@internal\\h*\\R(?:\\h*##.*\\R)*+"
      + "(?:\\s*(?:#.*\\s+)*+(?:module|playbook)|\\h*(?:param|type|\\w+(?=\\h*:)|(?:fun|probe|action|scope)(?=\\h+\\S+\\h*=)))\\b"
      + "|^\\h*param\\b.*## ?@internal\\h*$");

  private static final Pattern ROLLBACK = Pattern.compile("(?m)^\\h*## ?(@rollback\\h+\\S.*)");

  private BadMark() {}

  static void file(Place at) {
    for (var function : at.module().functions().values()) {
      function.marks().mistakes().forEach(mistake -> at.report(mistake.title(), place(mistake, function),
          mistake.label(), "`upg explain bad-mark` lists the marks and their arguments."));
    }
    Subject.files(at.module()).forEach(file -> elsewhere(file, at));
    at.program().ifPresent(program -> rollbackParameters(program, at));
  }

  private static void rollbackParameters(CheckedProgram program, Place at) {
    var file = program.unit().span().file();
    for (var name : Docs.rollbackParameters(program.unit().doc())) {
      var mark = ROLLBACK.matcher(file.text());
      if (!program.declaredParameters().containsKey(name) && mark.find()) {
        at.report("The parameter `" + name + "` is not defined", new Span(file, mark.start(1), mark.end(1)),
            "so this applies to every run", "After `for`, list only parameters of this playbook.");
      }
    }
  }

  /** Marks of a file that stand in no comment of a function. */
  private static void elsewhere(SourceFile file, Place at) {
    if (file.text().indexOf("@") < 0) {
      return;
    }
    var read = new HashSet<Integer>();
    at.module().functions().values().stream().map(function -> function.declaration().span())
        .filter(function -> function.file() == file).forEach(function -> read.addAll(commentLines(function)));
    INTERNAL.matcher(file.text()).results().forEach(mark -> read.add(file.line(mark.start())));
    if (at.module().unit() instanceof SourceUnit.Playbook playbook) {
      Docs.rollback(playbook.doc()).flatMap(name -> ROLLBACK.matcher(file.text()).results().findFirst())
          .ifPresent(mark -> read.add(file.line(mark.start())));
    }
    for (int line = 1; line <= file.lineCount(); line++) {
      var found = COMMENT.matcher(file.lineText(line));
      if (!read.contains(line) && found.find() && Mark.Kind.named(found.group(3)).isPresent()) {
        int start = file.lineStart(line) + found.start(2);
        var span = new Span(file, start, start + found.group(2).length());
        if (!isInText(span, at)) {
          at.report("The mark `" + found.group(2) + "` has no effect here", span,
              found.group(1).equals("#") ? "this is a plain comment" : "this comment isn't attached to a function",
              found.group(3).equals(Mark.Kind.ROLLBACK.word())
                  ? "Put `## @rollback PLAYBOOK` in the first comment of a playbook."
                  : "Put it on its own line, `## " + found.group(2) + "`, right above its function.");
        }
      }
    }
  }

  /** The lines of the comment above a function, the nearest first. */
  private static List<Integer> commentLines(Span function) {
    return Stream.iterate(function.line() - 1, line -> line - 1)
        .takeWhile(line -> line > 0 && function.file().lineText(line).strip().startsWith("##")).toList();
  }

  /** A `#` of a command is none of upg's. */
  private static boolean isInText(Span span, Place at) {
    return Children.any(at.module().unit(), node -> node instanceof Expression.Template text
        && text.span().contains(span));
  }

  /** The wrong word of the mark in the comment above the function. */
  private static Span place(Marks.Mistake mark, CheckedFunction function) {
    var word = mark.word();
    var file = function.declaration().span().file();
    for (int line : commentLines(function.declaration().span())) {
      var text = file.lineText(line);
      if (text.matches("\\s*## ?@\\s*\\Q" + mark.name() + "\\E\\b.*") && text.contains(mark.rest())
          && text.contains(word)) {
        int start = file.lineStart(line) + text.lastIndexOf(word);
        return new Span(file, start, start + word.length());
      }
    }
    return function.declaration().name().span();
  }
}
