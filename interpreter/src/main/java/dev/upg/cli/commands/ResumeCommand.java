package dev.upg.cli.commands;

import dev.upg.cli.options.WindowOptions;
import dev.upg.run.journal.Entry;
import dev.upg.run.session.Continuation;
import dev.upg.run.session.EarlierRuns;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code upg resume}. */
@Command(name = "resume", customSynopsis = "upg resume [RUN] [options]", description = {
    "Continue a failed or interrupted run.",
    "Completed commands are not repeated; preconditions are checked again."}, sortOptions = false, footer = {"",
        "Examples:", "  upg resume", "  upg resume 20261121-0203", "",
        "Exit status: same as `upg run`; 4 also if another process is using the run."})
final class ResumeCommand extends ContinueCommand {
  @Option(names = "--rerun", description = "If a failed check still fails, repeat all commands for that node "
      + "without asking.")
  private boolean rerun;

  private enum Edited {
    rerun, skip
  }

  @Option(names = "--edited", paramLabel = "rerun|skip", description = "Whether completed commands that have changed run again. With rerun, the finished nodes that ran them start over.")
  private Optional<Edited> edited = Optional.empty();

  @Mixin
  private WindowOptions window = new WindowOptions();

  @Override
  Continuation find(EarlierRuns runs, Optional<String> name, boolean acceptsChanges)
      throws IOException, EarlierRuns.Unavailable {
    return runs.continuation(name, false, acceptsChanges, rerun);
  }

  @Override
  Map<String, String> window() {
    return window.facts();
  }

  @Override
  Entry.Edited.Choice edited() {
    return edited.map(choice -> choice == Edited.rerun ? Entry.Edited.Choice.RERUN : Entry.Edited.Choice.SKIP)
        .orElse(Entry.Edited.Choice.DEFAULT);
  }
}
