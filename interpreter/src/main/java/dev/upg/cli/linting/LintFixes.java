package dev.upg.cli.linting;

import dev.upg.cli.files.Replacement;
import dev.upg.cli.files.SourceFiles;
import dev.upg.cli.terminal.Environment;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.diagnostic.Severity;
import dev.upg.language.format.Formatter;
import dev.upg.language.source.SourceFile;
import dev.upg.language.source.UnifiedDiff;
import dev.upg.lint.Edit;
import dev.upg.lint.Finding;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Mends what has one right answer, again and again until there is nothing left to mend. */
public final class LintFixes {
  private static final int MOST_ROUNDS = 10;

  private final Environment environment;
  private final Linting linting;
  private int mended;

  private record Change(Path path, String before, String after) {}

  public LintFixes(Environment environment, Linting linting) {
    this.environment = environment;
    this.linting = linting;
  }

  /** Writes the mended files, and says whether all could be written. */
  public boolean write(List<Path> paths) {
    boolean all = true;
    int files = 0;
    for (var path : paths) {
      int sofar = mended;
      var change = change(path);
      if (change.isPresent() && Replacement.write(path, change.get().after, environment)) {
        files++;
      } else if (change.isPresent()) {
        all = false;
        mended = sofar;
      }
    }
    if (files > 0) {
      environment.err()
          .println("upg: fixed " + LintResults.plural(mended, "problem") + " in " + LintResults.plural(files, "file"));
    }
    return all;
  }

  /** Prints what would be written, and says whether there is anything. */
  public boolean print(List<Path> paths) {
    var changes = paths.stream().flatMap(path -> change(path).stream()).toList();
    changes.forEach(one -> environment.out().print(UnifiedDiff.of(one.path.toString(), one.before, one.after)));
    return !changes.isEmpty();
  }

  /** Empty if there is nothing to fix. A file that can't be read is reported by lint itself. */
  private Optional<Change> change(Path path) {
    return SourceFiles.read(path, environment.directory(), new Diagnostics())
        .map(file -> new Change(path, file.text(), mend(file, path))).filter(one -> !one.after.equals(one.before));
  }

  public String mend(SourceFile file, Path path) {
    var text = file.text();
    for (int round = 0; round < MOST_ROUNDS; round++) {
      var source = new SourceFile(file.name(), text);
      var found = linting.lint(source, path);
      var fixes = found.stream().filter(Finding::isSafe).map(Finding::fix)
          .filter(fix -> fix.stream().allMatch(edit -> edit.span().file() == source)).toList();
      if (fixes.isEmpty()) {
        break;
      }
      var next = Edit.apply(text, fixes);
      if (next.equals(text) || hasErrors(linting.lint(new SourceFile(file.name(), next), path)) && !hasErrors(found)) {
        break;
      }
      mended += fixes.size();
      text = next;
    }
    return text.equals(file.text())
        ? text
        : Formatter.format(new SourceFile(file.name(), text), new Diagnostics()).orElse(text);
  }

  private static boolean hasErrors(List<Finding> findings) {
    return findings.stream().anyMatch(finding -> finding.diagnostic().severity() != Severity.WARNING
        && !finding.diagnostic().code().id().startsWith("UPG7"));
  }
}
