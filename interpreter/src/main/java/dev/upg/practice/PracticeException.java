package dev.upg.practice;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Renderer;

import java.io.IOException;
import java.util.List;

/** A practice cluster can't be set up, or a rehearsal can't start on it, for a reason that the user can fix. */
public final class PracticeException extends IOException {
  private static final long serialVersionUID = 1;

  private final transient List<Diagnostic> diagnostics;

  public PracticeException(List<Diagnostic> diagnostics) {
    super(new Renderer(false).render(diagnostics.getFirst()));
    this.diagnostics = List.copyOf(diagnostics);
  }

  public PracticeException(Diagnostic diagnostic) {
    this(List.of(diagnostic));
  }

  public PracticeException(String title, String help) {
    this(Diagnostic.error(Code.PRACTICE, title).help(help));
  }

  public List<Diagnostic> diagnostics() {
    return diagnostics;
  }
}
