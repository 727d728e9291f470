package dev.upg.cli.commands;

import dev.upg.cli.options.StoreOptions;
import dev.upg.cli.terminal.Exit;
import dev.upg.language.source.FileErrors;
import dev.upg.run.journal.RunFolder;
import dev.upg.run.session.EarlierRuns;
import dev.upg.run.session.ThisProcess;
import dev.upg.show.evidence.Evidence;
import dev.upg.show.evidence.EvidenceReader;
import dev.upg.show.report.HtmlReport;
import dev.upg.show.report.JsonReport;
import dev.upg.show.report.JunitReport;
import dev.upg.show.report.RunReport;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code upg report}: what became of a run, for those who weren't there. */
@Command(name = "report", customSynopsis = "upg report [RUN] [--format FORMAT] [--out FILE]", description = {
    "Generate a run report: a self-contained HTML page, JSON or JUnit."}, footer = {"", "Examples:",
        "  upg report", "  upg report 20261121-0203 --out upgrade.html", "  upg report --format junit --out -", "",
        "Exit status: 0 if the report was written, even for a failed run."})
final class ReportCommand extends Subcommand {
  private static final Path STDOUT = Path.of("-");

  enum Form { html, json, junit }

  @Parameters(arity = "0..1", paramLabel = "RUN", description = "Run name or a unique prefix (default: the latest "
      + "run).")
  private Optional<String> run = Optional.empty();

  @Option(names = "--format", paramLabel = "FORMAT", description = "html (the default), json or junit.")
  private Form format = Form.html;

  @Option(names = {"-o",
      "--out"}, paramLabel = "FILE", description = "Output file, or - for stdout (default: a file in the run "
          + "directory that only you can read; with a store, in the current directory).")
  private Optional<Path> out = Optional.empty();

  @Mixin
  private StoreOptions stores;

  @Override
  int execute() throws IOException, InterruptedException {
    return stores.use(environment, store -> report(new EarlierRuns(store).find(run)));
  }

  private int report(EarlierRuns.Found found) throws IOException {
    environment.activity().show("Generating the report of run " + found.folder().name());
    Evidence evidence;
    try {
      evidence = EvidenceReader.read(found.folder());
    } catch (IOException e) {
      return environment.refuse("Can't read the event log of run " + found.folder().name() + ": "
          + FileErrors.reason(e));
    }
    var report = RunReport.of(found.folder().name(), found.record(), found.damage(), evidence, Instant
        .now(), ThisProcess.upg());
    if (out.equals(Optional.of(STDOUT))) {
      write(report, environment.out());
      return Exit.FINE;
    }
    Path file = out.map(environment::resolve).orElse(found.folder() instanceof RunFolder local
        ? local.path().resolve(fileName())
        : environment.directory().resolve(found.folder().name() + "-" + fileName()));
    try {
      if (out.isEmpty()) {
        RunFolder.newPrivateFile(file);
      }
      write(report, file);
    } catch (IOException e) {
      return environment.refuse("Can't write the report to `" + file + "`: " + FileErrors.reason(e)
          + "\nupg: Choose another location with `--out FILE`.");
    }
    environment.out().println(out.orElseGet(() -> environment.directory().relativize(file)));
    return Exit.FINE;
  }

  private void write(RunReport report, Path file) throws IOException {
    try (var writer = new PrintWriter(Files.newBufferedWriter(file))) {
      write(report, writer);
      if (writer.checkError()) {
        throw new IOException("incomplete write; is the disk full?");
      }
    }
  }

  private String fileName() {
    return "report." + (format == Form.junit ? "xml" : format.name());
  }

  private void write(RunReport report, PrintWriter writer) throws IOException {
    switch (format) {
      case html -> HtmlReport.write(report, ZoneId.systemDefault(), writer);
      case json -> JsonReport.write(report, writer);
      case junit -> JunitReport.write(report, writer);
    }
    writer.flush();
  }
}
