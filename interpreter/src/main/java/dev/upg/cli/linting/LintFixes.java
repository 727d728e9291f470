package dev.upg.cli.linting;

import dev.upg.cli.files.Replacement;
import dev.upg.cli.files.SourceFiles;
import dev.upg.cli.terminal.Environment;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.diagnostic.Severity;
import dev.upg.language.format.Formatter;
import dev.upg.language.source.SourceFile;
import dev.upg.lint.Edit;
import dev.upg.lint.Finding;
import dev.upg.show.view.UnifiedDiff;
import java.nio.file.Path;
import java.util.List;

/** Mends what has one right answer, again and again until there is nothing left to mend. */
public final class LintFixes {
  private static final int MOST_ROUNDS = 10;

  private final Environment environment;
  private final Linting linting;
  private int mended;
  private int files;

  public LintFixes(Environment environment, Linting linting) {
    this.environment = environment;
    this.linting = linting;
  }

  /** Writes the mended files, and says whether all could be written. */
  public boolean write(List<Path> paths) {
    boolean all = true;
    for (var path : paths) {
      var before = text(path);
      int sofar = mended;
      var after = before == null ? null : mend(before, path);
      if (after != null && !after.equals(before.text())) {
        if (Replacement.write(path, after, environment)) {
          files++;
        } else {
          all = false;
          mended = sofar;
        }
      }
    }
    if (files > 0) {
      environment.err().println("upg: fixed " + mended + (mended == 1 ? " problem" : " problems") + " in " + files
          + (files == 1 ? " file" : " files"));
    }
    return all;
  }

  /** Prints what would be written, and says whether there is anything. */
  public boolean print(List<Path> paths) {
    for (var path : paths) {
      var before = text(path);
      var after = before == null ? null : mend(before, path);
      if (after != null && !after.equals(before.text())) {
        environment.out().print(UnifiedDiff.of(path.toString(), before.text(), after));
        files++;
      }
    }
    return files > 0;
  }

  /** A file that can't be read is told by lint itself. */
  private SourceFile text(Path path) {
    return SourceFiles.read(path, environment.directory(), new Diagnostics()).orElse(null);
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
