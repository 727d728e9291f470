package dev.upg.cli.terminal;

import dev.upg.cli.terminal.Environment.Colour;
import dev.upg.language.diagnostic.Diagnostic;
import java.util.List;

/** A command that can't be done as it was given; the message says why and what to do. */
public final class Refusal extends Exception {
  private final List<Diagnostic> diagnostics;

  public Refusal(String message) {
    super(message, null, false, false);
    this.diagnostics = List.of();
  }

  /** @param diagnostics told in place of a message */
  public Refusal(List<Diagnostic> diagnostics) {
    super("", null, false, false);
    this.diagnostics = diagnostics;
  }

  /** @return the exit status */
  public int tell(Environment environment) {
    if (diagnostics.isEmpty()) {
      return environment.refuse(getMessage());
    }
    environment.tell(diagnostics, Colour.auto);
    return Exit.REFUSED;
  }
}
