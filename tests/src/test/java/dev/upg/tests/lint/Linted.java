package dev.upg.tests.lint;

import dev.upg.language.check.CheckedModule;
import dev.upg.language.check.CheckedProgram;
import dev.upg.language.command.CommandTable;
import dev.upg.language.compile.Compilation;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.lint.Finding;
import dev.upg.lint.LibraryFacts;
import dev.upg.lint.Linter;
import dev.upg.lint.Profile;
import dev.upg.lint.Settings;
import dev.upg.lint.Subject;
import dev.upg.lint.rule.Rules;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What the rules find in a compiled file, on a day that stays. */
public final class Linted {
  static final LocalDate TODAY = LocalDate.of(2026, 11, 28);

  private Linted() {}

  static List<Finding> findings(Compilation compilation, Profile profile) {
    return compilation.module().map(module -> new Linter(Rules.ALL, TODAY, LibraryFacts.NONE)
        .lint(subject(module, compilation.program()), settings(profile))).orElse(List.of());
  }

  /** A file without an inventory. */
  public static Subject subject(CheckedModule module, Optional<CheckedProgram> program) {
    return new Subject(module, program, Map.of(), List.of());
  }

  /** A profile as it is shipped. */
  public static Settings settings(Profile profile) {
    return new Settings(profile, Map.of(), CommandTable.BUILT_IN);
  }

  /** The checker's and the rules' together. */
  static List<Diagnostic> all(Compilation compilation, Profile profile) {
    var all = new ArrayList<>(compilation.diagnostics());
    findings(compilation, profile).forEach(finding -> all.add(finding.diagnostic()));
    return all;
  }
}
