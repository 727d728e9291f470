package dev.upg.cli;

import dev.upg.cli.RunOptions.Format;
import dev.upg.run.journal.NodeRecord;
import dev.upg.run.journal.RunRecord;
import dev.upg.run.session.EarlierRuns;
import dev.upg.show.view.RunJson;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;

/** {@code upg runs}. */
@Command(name = "runs", customSynopsis = "upg runs [--prune DAYS | --format FORMAT]", description = {
    "List the runs started in this directory, newest first.",
    ""}, optionListHeading = "Options:%n", footer = {"", "Examples:", "  upg runs", "  upg runs --format json",
        "  upg runs --prune 30", "",
        "Resumable runs are never deleted: run `upg abort RUN` first."})
final class RunsCommand implements Callable<Integer> {
  private static final DateTimeFormatter STAMP = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm");

  private final Environment environment;

  @Spec
  private CommandSpec spec;

  @Option(names = "--prune", paramLabel = "DAYS", description = "Delete runs, and their logs, that finished at "
      + "least DAYS days ago.")
  private Optional<Integer> prune = Optional.empty();

  @Option(names = "--format", paramLabel = "FORMAT", description = "text (the default) or json (one run per line).")
  private Format format = Format.text;

  @Option(names = {"-h", "--help"}, usageHelp = true, description = "Show this help.")
  private boolean help;

  RunsCommand(Environment environment) {
    this.environment = environment;
  }

  @Override
  public Integer call() throws IOException {
    if (prune.filter(days -> days < 0).isPresent()) {
      throw new ParameterException(spec.commandLine(), "`--prune` expects a number of days, 0 or more");
    }
    if (prune.isPresent() && format == Format.json) {
      throw new ParameterException(spec.commandLine(),
          "`--prune` can't be combined with `--format json`");
    }
    var earlier = new EarlierRuns(environment.directory());
    List<EarlierRuns.Found> runs;
    try {
      runs = earlier.all();
    } catch (IOException e) {
      return environment.refuse(earlier.unreadable(e));
    }
    if (format == Format.json) {
      runs.forEach(run -> environment.out().println(RunJson.line(run)));
      return Exit.FINE;
    }
    if (runs.isEmpty()) {
      environment.out().println("no runs in this directory");
    }
    if (prune.isPresent()) {
      var before = Instant.now().minus(Duration.ofDays(prune.get()));
      var old = runs.stream().filter(run -> run.record().map(record -> !record.last().isAfter(before)).orElse(true))
          .toList();
      for (var run : old) {
        prune(run);
      }
      if (old.isEmpty() && !runs.isEmpty()) {
        environment.out().println("no runs old enough to delete");
      }
    } else {
      for (var run : runs) {
        environment.out().println(run.record().map(RunsCommand::line).orElse("%s  %-9s  %s".formatted(run.folder()
            .name(), run.word(), run.damage())));
      }
    }
    return Exit.FINE;
  }

  private static String line(RunRecord record) {
    return "%s  %-9s  %s  %-6s  %s".formatted(record.folder().name(), state(record), STAMP.format(record.last().atZone(
        ZoneId.systemDefault())), record.nodes().isEmpty()
            ? ""
            : record.nodes(NodeRecord.State.DONE).size() + "/" + record.nodes().size(),
        record.opened().facts().getOrDefault("title", ""));
  }

  private static String state(RunRecord record) {
    if (record.waits().isPresent()) {
      return "waiting";
    }
    return record.state().name().toLowerCase(Locale.ROOT);
  }

  private void prune(EarlierRuns.Found run) throws IOException {
    if (run.record().isEmpty()) {
      environment.out().println("kept     " + run.folder().name() + ": " + run.damage());
      return;
    }
    var record = run.record().get();
    boolean isOver = !record.state().canGoOn() || record.opened().facts().containsKey("practice");
    if (record.state() == RunRecord.State.RUNNING || !isOver) {
      environment.out().println("kept     " + run.folder().name() + ": " + state(record) + (isOver
          ? ""
          : "; run `" + record.abort() + "` first"));
      return;
    }
    run.folder().delete();
    environment.out().println("deleted  " + run.folder().name() + ": " + state(record));
  }
}
