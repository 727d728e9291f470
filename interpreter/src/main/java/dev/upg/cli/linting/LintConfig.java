package dev.upg.cli.linting;

import dev.upg.cli.terminal.Environment;
import dev.upg.language.command.CommandTable;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.diagnostic.Severity;
import dev.upg.language.source.SettingsName;
import dev.upg.lint.Profile;
import dev.upg.lint.Settings;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a settings file says.
 *
 * @param folder it lies in: paths in it are relative to that
 * @param profile of {@code profile:}
 * @param strict of {@code strict:}, whether warnings count as errors do for the exit status
 * @param stopsRun of {@code stop-run:}, whether an error stops a run that nobody attends
 * @param maxWarnings of {@code max-warnings:}
 * @param rules of {@code rules:}; empty: off
 * @param paths of {@code paths:}; of several that fit a file the later one wins
 */
public record LintConfig(Path folder, Optional<Profile> profile, boolean strict, boolean stopsRun,
    Optional<Integer> maxWarnings,
    Map<Code, Optional<Severity>> rules, List<PathRules> paths, CommandTable commands) {
  public static final SettingsName FILE = new SettingsName(".upg-lint");
  public static final LintConfig NONE = new LintConfig(Path.of(""), Optional.empty(), false, false, Optional.empty(),
      Map.of(),
      List.of(), CommandTable.BUILT_IN);

  /** Other rules for some files. */
  record PathRules(PathMatcher files, Optional<Profile> profile, Map<Code, Optional<Severity>> rules) {}

  /** Of the file in this folder or the nearest one above it. Not in {@link LintConfigFile}, which loads YAML. */
  public static LintConfig nearest(Environment environment, Diagnostics diagnostics) {
    var here = environment.directory().toAbsolutePath();
    var files = FILE.nearest(here);
    if (files.size() > 1) {
      diagnostics.add(Diagnostic.error(Code.LINT_SETTINGS, SettingsName.conflict(files)).help("Merge them into one."));
    }
    return files.isEmpty()
        ? NONE
        : LintConfigFile.read(
            files.getFirst().getParent().equals(here) ? files.getFirst().getFileName() : files.getFirst(),
            here, diagnostics);
  }

  /** @param chosen on the command line: it wins over any file */
  Settings settings(Path file, Optional<Profile> chosen) {
    var effective = profile;
    var severities = new HashMap<>(rules);
    var relative = folder.toAbsolutePath().normalize().relativize(file.toAbsolutePath().normalize());
    for (var some : paths) {
      if (some.files.matches(relative)) {
        effective = some.profile.isPresent() ? some.profile : effective;
        severities.putAll(some.rules);
      }
    }
    return new Settings(chosen.orElse(effective.orElse(Profile.STANDARD)), severities, commands);
  }
}
