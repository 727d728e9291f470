package dev.upg.practice;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Renderer;

import java.io.IOException;

/** A practice cluster can't be set up, for a reason that the user can fix. */
public final class PracticeException extends IOException {
  private static final long serialVersionUID = 1;

  private final transient Diagnostic diagnostic;

  public PracticeException(Diagnostic diagnostic) {
    super(new Renderer(false).render(diagnostic));
    this.diagnostic = diagnostic;
  }

  public PracticeException(String title, String help) {
    this(Diagnostic.error(Code.PRACTICE, title).help(help));
  }

  public Diagnostic diagnostic() {
    return diagnostic;
  }
}
