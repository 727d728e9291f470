package dev.upg.cli.commands;

import dev.upg.cli.options.RunArguments;
import dev.upg.cli.running.RollbackRequest;
import dev.upg.cli.running.RollbackRoute;
import dev.upg.cli.terminal.Exit;
import dev.upg.cli.terminal.InvalidArguments;
import dev.upg.run.history.WayBack;
import dev.upg.run.journal.RunStore;
import dev.upg.run.session.Continuation;
import dev.upg.run.session.EarlierRuns;
import dev.upg.run.session.RollbackAdvice;
import dev.upg.run.session.VersionHistory;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code upg rollback}. */
@Command(name = "rollback", customSynopsis = "upg rollback [RUN] [options]", description = {
    "Return the nodes that a run has changed to what they ran before.",
    "It shows what it will do, and asks. Nodes that are down go first."}, sortOptions = false, footer = {"",
        "Examples:", "  upg rollback", "  upg rollback 20261121-0203 --limit kv-2",
        "  upg rollback --to 1.0", "  upg rollback --set archive=kv-1.0.tar.gz", "",
        "Without RUN, runs that changed no node are passed over. The rollback takes the",
        "run's inventory, parameters and lock, and ends it. `--set` can also replace a",
        "parameter. A rollback is a run itself: continue it with `upg resume`.", "",
        "Exit status: same as `upg run`; 2 also if going back is not possible."})
final class RollbackCommand extends ContinueCommand {
  @Option(names = "--limit", paramLabel = "NODES[,NODES...]", description = "Return only these of the changed nodes; as for `upg run`.")
  private List<String> limit = List.of();

  @Option(names = "--to", paramLabel = "VERSION", description = "Undo as many runs as it takes to return every node to this version. RUN then only selects the cluster.")
  private Optional<String> goal = Optional.empty();

  @Override
  Continuation find(EarlierRuns runs, Optional<String> name, boolean acceptsChanges)
      throws IOException, EarlierRuns.Unavailable {
    return runs.toRollBack(name, acceptsChanges);
  }

  @Override
  int execute(RunStore store, Continuation run, Map<String, String> given) throws IOException, EarlierRuns.Unavailable {
    var nodes = RunArguments.limit(limit, environment);
    var cluster = store.ofCluster(run.folder());
    var isConfirmed = new AtomicBoolean();
    if (goal.isEmpty()) {
      var refusal = new RollbackAdvice(run.record(), cluster).refusal();
      return refusal.isPresent() ? environment.refuse(refusal.get()) : undo(store, run, given, nodes, isConfirmed);
    }
    if (goal.get().isBlank() || given.containsKey(WayBack.VERSION)) {
      throw new InvalidArguments("`--to` needs a version, and can't be combined with `--set version`");
    }
    // The limit needs an inventory, so each run checks the route again. With no step, this one reports why.
    var steps = RollbackRoute.of(goal.get(), run.record(), cluster, node -> true).steps();
    var names = steps.isEmpty() ? List.of(run.folder().name()) : steps.stream().map(VersionHistory.Step::name).toList();
    for (var name : names) {
      var next = new EarlierRuns(store).toRollBack(Optional.of(name), run.acceptChanges())
          .deciding(edited(), run.allGivenUp());
      int status = undo(store, next, given, nodes, isConfirmed);
      if (status != Exit.FINE) {
        return status;
      }
    }
    return isConfirmed.get()
        ? Exit.FINE
        : environment.refuse("Nothing to roll back: no recorded run has left " + (nodes.isEmpty() ? "a" : "a selected")
            + " node on another version than " + goal.get() + ".\nupg: `upg runs" + store.option()
            + "` lists the runs.");
  }

  private int undo(RunStore store, Continuation run, Map<String, String> given, List<String> nodes,
      AtomicBoolean isConfirmed) throws IOException {
    return rollBack(store, run, facts(run), given, (rollback, settings) -> rollback.execute(run,
        new RollbackRequest(settings, nodes, goal, rollback.options().policy(), isConfirmed)));
  }
}
