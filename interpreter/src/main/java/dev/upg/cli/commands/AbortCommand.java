package dev.upg.cli.commands;

import dev.upg.run.session.Continuation;
import dev.upg.run.session.EarlierRuns;
import java.io.IOException;
import java.util.Optional;
import picocli.CommandLine.Command;

/** {@code upg abort}. */
@Command(name = "abort", customSynopsis = "upg abort [RUN] [options]", description = {
    "Restore a run's temporary settings and abandon the run."}, sortOptions = false, footer = {"",
        "Examples:", "  upg abort", "  upg abort 20261121-0203", "",
        "Exit status: 0 all settings restored, 2 not started, 3 some not restored,",
        "4 the run or the cluster is locked by another process."})
final class AbortCommand extends ContinueCommand {
  @Override
  Continuation find(EarlierRuns runs, Optional<String> name, boolean acceptsChanges)
      throws IOException, EarlierRuns.Unavailable {
    return runs.continuation(name, true, acceptsChanges, false);
  }
}
