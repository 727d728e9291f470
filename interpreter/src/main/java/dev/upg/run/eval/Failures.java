package dev.upg.run.eval;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Note;
import dev.upg.language.library.LibrarySource;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Statement;
import dev.upg.run.effect.Failure;

/** Failures that a playbook raises itself, with the node and step where they happen. */
public final class Failures {
  private Failures() {}

  public static Failure notMet(Statement.Require require, Watch watched, Frame frame) {
    var title = require.message().map(message -> Evaluator.text(message, frame))
        .orElse("A requirement is not met");
    return ofFalse(Code.NOT_MET, title, require.condition(), watched, frame);
  }

  public static Failure notEnsured(Statement.Ensure ensure, Watch watched, Frame frame) {
    var title = "The `ensure` block ran, but its condition is still false";
    if (LibrarySource.contains(ensure.span())) {
      var found = watched.findings();
      title = "The commands ran, but " + CheckNames.ofLibrary(frame) + " still fails"
          + (found.isEmpty() ? "" : ". It found: " + found);
    }
    return ofFalse(Code.NOT_MET, title, ensure.condition(), watched, frame);
  }

  /** Of a condition that is false, with the values of its parts. */
  public static Failure ofFalse(Code code, String title, Expression condition, Watch watched, Frame frame) {
    return Failure.of(located(watched.facts(failed(code, title, condition.span(), "condition is false")), frame));
  }

  /** @param text the playbook's own words: the first line is the title */
  public static Diagnostic failed(Code code, String text, Span at, String label) {
    var lines = text.strip().lines().toList();
    var told = Diagnostic.failed(code, lines.isEmpty() ? "" : lines.getFirst(), at, label);
    return lines.size() < 2 ? told : told.with(new Note("more", String.join("\n", lines.subList(1, lines.size()))));
  }

  public static Diagnostic located(Diagnostic diagnostic, Frame frame) {
    var told = frame.node().map(node -> diagnostic.with(new Note("node", node))).orElse(diagnostic);
    return frame.step().isPresent() ? told.with(new Note("step", frame.step().get())) : told;
  }

  public static Failure of(Statement.Fail fail, Frame frame) {
    var message = Evaluator.text(fail.message(), frame);
    return Failure.of(located(failed(Code.FAILED_BY_PLAYBOOK, message, fail.span(), "the playbook stops here"), frame));
  }
}
