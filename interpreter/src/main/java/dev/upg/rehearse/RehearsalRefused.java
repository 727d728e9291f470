package dev.upg.rehearse;

import dev.upg.language.diagnostic.Diagnostic;
import java.io.IOException;
import java.util.List;

/** The rehearsal can't start: the playbook doesn't fit the cluster, or a disaster is unknown. */
public final class RehearsalRefused extends IOException {
  private static final long serialVersionUID = 1;
  private final transient List<Diagnostic> diagnostics;

  public RehearsalRefused(List<Diagnostic> diagnostics) {
    super(diagnostics.getFirst().title());
    this.diagnostics = List.copyOf(diagnostics);
  }

  public List<Diagnostic> diagnostics() {
    return diagnostics;
  }
}
