package dev.upg.cli.commands;

import dev.upg.cli.options.RunOptions.Format;
import dev.upg.cli.options.StoreOptions;
import dev.upg.cli.terminal.Exit;
import dev.upg.cli.terminal.InvalidArguments;
import dev.upg.language.diagnostic.Cells;
import dev.upg.run.history.RunRecord;
import dev.upg.run.journal.RunFiles;
import dev.upg.run.journal.RunStore;
import dev.upg.run.journal.RunSummary;
import dev.upg.run.session.EarlierRuns;
import dev.upg.show.view.RunJson;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code upg runs}. */
@Command(name = "runs", customSynopsis = "upg runs [--prune DAYS | --format FORMAT]", description = {
    "List the runs of this directory or of a store, newest first."}, footer = {"", "Examples:", "  upg runs",
        "  upg runs --format json",
        "  upg runs --prune 30", "",
        "Resumable runs are never deleted: run `upg abort RUN` first.",
        "Of the runs of read-only playbooks, only the latest is listed."})
final class RunsCommand extends Subcommand {
  private static final DateTimeFormatter STAMP = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm");

  @Option(names = "--prune", paramLabel = "DAYS", description = "Delete runs, and their logs, that finished at "
      + "least DAYS days ago.")
  private Optional<Integer> prune = Optional.empty();

  @Option(names = "--format", paramLabel = "FORMAT", description = "text (the default) or json (one run per line).")
  private Format format = Format.text;

  @Option(names = "--rollout", paramLabel = "ID", description = "Only the runs started with this --rollout.")
  private Optional<String> rollout = Optional.empty();

  @Mixin
  private StoreOptions stores;

  @Override
  int execute() throws IOException, InterruptedException {
    if (prune.filter(days -> days < 0).isPresent()) {
      throw new InvalidArguments("`--prune` expects a number of days, 0 or more");
    }
    if (rollout.filter(String::isBlank).isPresent()) {
      throw new InvalidArguments("`--rollout` can't be empty; check for an unset shell variable");
    }
    if (prune.isPresent() && format == Format.json) {
      throw new InvalidArguments("`--prune` can't be combined with `--format json`");
    }
    return stores.use(environment, this::execute);
  }

  private int execute(RunStore store) throws IOException, EarlierRuns.Unavailable {
    var runs = new EarlierRuns(store).list("");
    var latestReadOnly = runs.stream().filter(RunFiles::isReadOnly).limit(1).toList();
    var rows = rows(
        runs.stream().filter(run -> prune.isPresent() || !run.isReadOnly() || latestReadOnly.contains(run)).toList())
        .stream()
        .filter(row -> rollout.isEmpty() || rollout.equals(row.summary.map(RunSummary::rollout))).toList();
    if (format == Format.json) {
      for (var row : rows) {
        EarlierRuns.listed(row.run).map(RunJson::line).ifPresent(environment.out()::println);
      }
      return Exit.FINE;
    }
    if (rows.isEmpty()) {
      environment.out()
          .println("no runs" + rollout.map(id -> " of rollout `" + id + "`").orElse("")
              + store.cluster().map(name -> " of cluster `" + name + "`").orElse("") + " in "
              + (store.isShared() ? store.location() : "this directory"));
    } else if (prune.isPresent()) {
      prune(rows, Instant.now().minus(Duration.ofDays(prune.get())));
    } else {
      int width = rows.stream().flatMap(row -> row.summary.stream()).mapToInt(run -> Cells.width(run.cluster())).max()
          .orElse(0);
      int nameWidth = rows.stream().mapToInt(row -> Cells.width(row.run.name())).max().orElse(0);
      rows.forEach(row -> environment.out().println(
          Cells.pad(row.run.name(), nameWidth + 2) + row.summary.map(run -> line(run, width)).orElse(row.damage)));
    }
    return Exit.FINE;
  }

  /** @param damage stands in for a missing summary */
  private record Row(RunFiles run, Optional<RunSummary> summary, String damage) {}

  /** A store has thousands of runs, so only the journals of those without a saved summary are read. */
  private static List<Row> rows(List<RunFiles> runs) throws IOException {
    var rows = new ArrayList<Row>();
    for (var run : runs) {
      if (run.summary().isPresent()) {
        rows.add(new Row(run, run.summary(), ""));
      } else {
        EarlierRuns.listed(run).ifPresent(found -> rows.add(
            new Row(run, found.record().map(RunRecord::summary), "%-9s  %s".formatted(found.word(), found.damage()))));
      }
    }
    return rows;
  }

  private static String line(RunSummary run, int clusterWidth) {
    var cluster = clusterWidth == 0 ? "" : Cells.pad(run.cluster(), clusterWidth + 2);
    return "%-9s  %s  %-6s  %s".formatted(run.state(), STAMP.format(run.last().atZone(ZoneId.systemDefault())),
        run.progress(),
        Cells.visible(cluster + run.title()));
  }

  private void prune(List<Row> rows, Instant before) throws IOException {
    var old = rows.stream().filter(row -> row.summary.filter(run -> run.last().isAfter(before)).isEmpty()).toList();
    for (var row : old) {
      prune(EarlierRuns.read(row.run));
    }
    if (old.isEmpty()) {
      environment.out().println("no runs old enough to delete");
    }
  }

  private void prune(EarlierRuns.Found run) throws IOException {
    if (run.record().isEmpty()) {
      environment.out().println("kept     " + run.folder().name() + ": " + run.damage());
      return;
    }
    var record = run.record().get();
    boolean isOver = !record.isResumable();
    if (record.state() == RunRecord.State.RUNNING || !isOver) {
      environment.out().println("kept     " + run.folder().name() + ": " + record.summary().state() + (isOver
          ? ""
          : "; run `" + record.abort() + "` first"));
      return;
    }
    run.folder().delete();
    environment.out().println("deleted  " + run.folder().name() + ": " + record.summary().state());
  }
}
