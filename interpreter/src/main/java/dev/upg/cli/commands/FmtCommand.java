package dev.upg.cli.commands;

import dev.upg.cli.files.Replacement;
import dev.upg.cli.files.Targets;
import dev.upg.cli.terminal.Environment.Colour;
import dev.upg.cli.terminal.Exit;
import dev.upg.cli.terminal.Refusal;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.format.Formatter;
import dev.upg.language.source.SourceFile;
import dev.upg.language.source.UnifiedDiff;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code upg fmt}. */
@Command(name = "fmt", customSynopsis = "upg fmt FILE… [options]", description = {
    "Format .upg files."}, sortOptions = false, footer = {"",
        "Examples:", "  upg fmt playbooks           every file in a directory",
        "  upg fmt --check playbooks   only list files that aren't formatted",
        "  upg fmt - < restart.upg     from stdin to stdout", "",
        "Files with syntax errors are reported and left unchanged.", "",
        "Exit status: 0 success, 1 syntax errors or (with --check) unformatted files,",
        "2 usage error."})
final class FmtCommand extends Subcommand {
  @Mixin
  private Targets targets;

  @Option(names = "--check", description = "Only list the files that would change; exit with 1 if there are any.")
  private boolean check;

  @Option(names = "--diff", description = "Print a diff instead of changing the files.")
  private boolean diff;

  private int changed;
  private int failed;

  @Override
  int execute() throws IOException, Refusal {
    var files = targets.files(environment, true);
    Targets.sideBySide(files, this::laidOut).forEach(this::tell);
    boolean isText = files.contains(Targets.STDIN) && !check && !diff;
    if (!isText && !diff) {
      environment.out().println(count(files.size()));
    }
    return failed > 0 || check && changed > 0 ? Exit.PROBLEMS : Exit.FINE;
  }

  /** A file, and what it is in the one style; without that where it can't be read, which the diagnostics tell. */
  private record LaidOut(Path path, Optional<SourceFile> source, Optional<String> text, Diagnostics diagnostics) {}

  private LaidOut laidOut(Path path) {
    var diagnostics = new Diagnostics();
    var source = Targets.read(path, environment, diagnostics);
    return new LaidOut(path, source, source.flatMap(file -> Formatter.format(file, diagnostics)), diagnostics);
  }

  private void tell(LaidOut file) {
    file.text.ifPresent(text -> accept(file.path, file.source.orElseThrow(), text));
    if (file.diagnostics.hasErrors()) {
      failed++;
      environment.tell(file.diagnostics.sorted(), Colour.auto);
    }
  }

  private void accept(Path path, SourceFile source, String text) {
    boolean isOther = !source.text().equals(text);
    boolean isStdin = path.equals(Targets.STDIN);
    if (diff) {
      environment.out().print(UnifiedDiff.of(isStdin ? "stdin" : path.toString(), source.text(), text));
    } else if (isStdin && !check) {
      environment.out().print(text);
    } else if (isOther && (check || Replacement.write(path, text, environment))) {
      environment.out().println((check ? "would change: " : "changed: ") + path);
    } else if (isOther) {
      failed++;
      return;
    }
    changed += isOther ? 1 : 0;
  }

  private String count(int files) {
    var count = (check ? "would change " : "changed ") + changed + " of " + files + (files == 1 ? " file" : " files");
    return failed > 0 ? count + ", " + failed + " skipped" : count;
  }
}
