package dev.upg.cli.commands;

import dev.upg.cli.options.RunOptions.Format;
import dev.upg.cli.options.StoreOptions;
import dev.upg.cli.terminal.Environment;
import dev.upg.cli.terminal.Exit;
import dev.upg.cli.terminal.InvalidArguments;
import dev.upg.language.diagnostic.Cells;
import dev.upg.language.source.FileErrors;
import dev.upg.run.clock.Clock;
import dev.upg.run.history.RunRecord;
import dev.upg.run.journal.RunFiles;
import dev.upg.run.journal.RunFolder;
import dev.upg.run.journal.RunStore;
import dev.upg.run.session.EarlierRuns;
import dev.upg.run.session.RollbackAdvice;
import dev.upg.show.view.RunJson;
import dev.upg.show.view.RunPage;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code upg show}: what matters about a run at 2 a.m. */
@Command(name = "show", customSynopsis = "upg show [RUN] [-v] [--follow | --log | --format FORMAT]", description = {
    "Show what a run did, what is unfinished, and how to continue."}, footer = {"", "Examples:",
        "  upg show", "  upg show 20261121-0203", "  upg show 20261121-0203 --follow", "  upg show --format json", "",
        "Exit status: 0; with --follow, the run's own status (0 or 3)."})
final class ShowCommand extends Subcommand {
  private static final Duration BETWEEN_LOOKS = Duration.ofMillis(300);

  private long looked;
  private Optional<String> asked = Optional.empty();

  @Parameters(arity = "0..1", paramLabel = "RUN", description = "Run name or a unique prefix (default: the latest "
      + "run).")
  private Optional<String> run = Optional.empty();

  @Option(names = {"-f", "--follow"}, description = "Follow an active run until it finishes.")
  private boolean follow;

  @Option(names = {"-v", "--verbose"}, description = "Also list the run's processes and last changes.")
  private boolean verbose;

  @Option(names = "--log", description = "Print the run's log.")
  private boolean logOnly;

  @Option(names = "--format", paramLabel = "FORMAT", description = "text (the default) or json.")
  private Format format = Format.text;

  @Mixin
  private StoreOptions stores;

  @Override
  int execute() throws IOException, InterruptedException {
    if (follow && format == Format.json) {
      throw new InvalidArguments("`--follow` can't be combined with `--format json`");
    }
    if (logOnly && (follow || format == Format.json)) {
      throw new InvalidArguments("`--log` can't be combined with `--follow` or `--format json`");
    }
    return stores.use(environment, store -> show(new EarlierRuns(store).find(run), store));
  }

  private int show(EarlierRuns.Found found, RunStore store) throws IOException, InterruptedException {
    if (logOnly) {
      try (var reader = reader(found.folder(), RunFiles.LOG)) {
        print(reader);
        return Exit.FINE;
      } catch (FileSystemException e) {
        return environment.refuse("Can't read `" + e.getFile() + "`: " + FileErrors.reason(e));
      }
    }
    if (format == Format.json) {
      environment.out().println(RunJson.line(found));
      return found.record().isEmpty() ? Exit.PROBLEMS : Exit.FINE;
    }
    var folder = found.folder();
    if (follow) {
      environment.activity().show("Following run " + folder.name());
      follow(folder);
      found = EarlierRuns.read(folder);
    }
    var log = folder instanceof RunFolder local
        ? environment.directory().relativize(local.log()).toString()
        : folder.describe(RunFiles.LOG);
    // A colleague may add a run to a shared store at any time.
    boolean isDefault = run.isEmpty() && !follow && !store.isShared() && store.option().isEmpty();
    RunPage
        .lines(found, log, ZoneId.systemDefault(), environment.outScreen(Environment.Colour.auto), isDefault, verbose)
        .forEach(environment.out()::println);
    if (found.record().isEmpty()) {
      return Exit.PROBLEMS;
    }
    RollbackAdvice.after(found.record().get(), store).map(Cells::visible).ifPresent(environment.out()::println);
    var state = found.record().get().state();
    return follow && state != RunRecord.State.SUCCEEDED && state != RunRecord.State.ABORTED ? Exit.STOPPED : Exit.FINE;
  }

  /** Prints what the run prints; one that has a terminal of its own writes its log only. */
  private void follow(RunFiles folder) throws IOException, InterruptedException {
    try (var reader = reader(folder, folder.exists(RunFiles.OUTPUT) ? RunFiles.OUTPUT : RunFiles.LOG)) {
      while (folder.isHeld()) {
        print(reader);
        question(folder);
        Clock.system().sleep(BETWEEN_LOOKS);
      }
      print(reader);
    }
    environment.out().println();
  }

  /** Neither the log nor the output has what the person at its terminal sees. */
  private void question(RunFiles folder) throws IOException {
    long size = folder.journalSize();
    if (size == looked) {
      return;
    }
    looked = size;
    var waits = RunRecord.of(folder).waits();
    waits.filter(question -> !waits.equals(asked)).ifPresent(question -> {
      environment.out().println("waiting for an answer: " + Cells.oneLine(question));
      environment.out().flush();
    });
    asked = waits;
  }

  private static Reader reader(RunFiles run, String file) throws IOException {
    return new InputStreamReader(run.open(file), StandardCharsets.UTF_8);
  }

  private void print(Reader reader) throws IOException {
    reader.transferTo(environment.out());
    environment.out().flush();
  }
}
