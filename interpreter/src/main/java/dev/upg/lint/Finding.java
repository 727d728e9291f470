package dev.upg.lint;

import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Severity;

import java.util.List;

/**
 * @param fix the edits that solve it; empty where a person must think
 * @param isSafe whether there is a fix, and it can't change what the playbook does. Editors offer any fix, but {@code --fix} applies only these
 */
public record Finding(Diagnostic diagnostic, List<Edit> fix, boolean isSafe) {
  public Finding {
    fix = List.copyOf(fix);
  }

  public Finding(Diagnostic diagnostic) {
    this(diagnostic, List.of());
  }

  public Finding(Diagnostic diagnostic, List<Edit> fix) {
    this(diagnostic, fix, !fix.isEmpty());
  }

  boolean isError() {
    return diagnostic.severity() == Severity.ERROR;
  }

  Finding with(Severity severity) {
    return new Finding(new Diagnostic(severity, diagnostic.code(), diagnostic.title(), diagnostic.at(),
        diagnostic.related(), diagnostic.notes()), fix, isSafe);
  }

  Finding with(Diagnostic other) {
    return new Finding(other, fix, isSafe);
  }
}
