package dev.upg.cli.commands;

import dev.upg.cli.options.RunArguments;
import dev.upg.cli.running.Rollback;
import dev.upg.run.journal.RunStore;
import dev.upg.run.session.Continuation;
import dev.upg.run.session.EarlierRuns;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code upg rollback}. */
@Command(name = "rollback", customSynopsis = "upg rollback [RUN] [options]", description = {
    "Return the nodes that a run has changed to what they ran before.",
    "It shows its plan and asks. Nodes that are down go first."}, sortOptions = false, footer = {"",
        "Examples:", "  upg rollback", "  upg rollback 20261121-0203 --limit kv-2",
        "  upg rollback --set archive=kv-1.0.tar.gz", "",
        "Without RUN, runs that changed no node are passed over. The rollback takes the",
        "run's inventory, parameters and lock, and ends it. `--set` can also replace a",
        "parameter. A rollback is a run itself: continue it with `upg resume`.", "",
        "Exit status: same as `upg run`; 2 also if going back is not possible."})
final class RollbackCommand extends ContinueCommand {
  @Option(names = "--limit", paramLabel = "NODES[,NODES...]", description = "Return only these of the changed nodes; as for `upg run`.")
  private List<String> limit = List.of();

  @Override
  Continuation find(EarlierRuns runs, Optional<String> name, boolean acceptsChanges)
      throws IOException, EarlierRuns.Unavailable {
    return runs.toRollBack(name, acceptsChanges);
  }

  @Override
  int execute(RunStore store, Continuation run, Map<String, String> given) throws IOException {
    var nodes = RunArguments.limit(limit, environment);
    var refusal = Rollback.refusal(run.record());
    return refusal.isPresent()
        ? environment.refuse(refusal.get())
        : rollBack(store, run, facts(run), given, (rollback, settings) -> rollback.execute(run,
            new Rollback.Request(settings, nodes, rollback.options().policy(), false)));
  }
}
