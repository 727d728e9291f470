package dev.upg.run.eval;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.library.LibrarySource;
import dev.upg.language.source.Lines;
import dev.upg.language.source.Span;

/** How messages name a check: the user's by its source, and the library's in words. */
public final class CheckNames {
  private CheckNames() {}

  public static String of(Span condition, Frame frame) {
    return LibrarySource.contains(condition) ? ofLibrary(frame) : Lines.oneLine(condition.text());
  }

  /** Names a probe that checks the cluster. */
  public static String of(CheckedFunction probe) {
    if (LibrarySource.contains(probe.declaration().span())) {
      return "the " + probe.signature().module() + " check";
    }
    return probe.qualifiedName().replace("._", ".") + (probe.parameters().isEmpty() ? "()" : "(…)");
  }

  /** Names the check that the library makes in this frame. */
  public static String ofLibrary(Frame frame) {
    return frame.step().map(step -> "the check in step `" + step + "`").orElse("the library's check");
  }
}
