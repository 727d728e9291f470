package dev.upg.cli.commands;

import dev.upg.cli.options.RunArguments;
import dev.upg.cli.options.RunOptions;
import dev.upg.cli.running.Takeover;
import dev.upg.cli.terminal.Exit;
import dev.upg.cli.terminal.InvalidArguments;
import dev.upg.run.history.WayBack;
import dev.upg.run.journal.RunStore;
import dev.upg.run.lock.Claim;
import dev.upg.run.session.Continuation;
import dev.upg.run.session.EarlierRuns;
import dev.upg.run.session.RollbackAdvice;
import dev.upg.run.session.RollbackGoal;
import dev.upg.run.store.PostgresStore;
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
        "  upg rollback --to 1.0", "  upg rollback --set archive=kv-1.0.tar.gz",
        "  upg rollback -i hosts.ini --take-over 20261121-020311-5f3a", "",
        "Without RUN, runs that changed no node are passed over. The rollback takes the",
        "run's inventory, parameters and lock, and ends it. `--set` can also replace a",
        "parameter. A rollback is a run itself: continue it with `upg resume`.",
        "With `-i` and `--take-over`, it reads a colleague's run from the nodes.", "",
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

  /** In a store, {@code --take-over} names the run as well, and its process may have died a moment ago. */
  @Override
  Optional<String> name(RunStore store, Optional<String> typed) throws IOException, InterruptedException {
    var taken = taken(typed);
    if (store instanceof PostgresStore shared && taken.isPresent()
        && (typed.isPresent() || store.cluster().isEmpty())) {
      shared.awaitLeases(taken.get());
      return taken;
    }
    return typed;
  }

  @Override
  int elsewhere(RunStore store, RunOptions typed, Optional<String> name, Takeover.Work<EarlierRuns.Unavailable> work)
      throws IOException, EarlierRuns.Unavailable {
    var taken = taken(name);
    return taken.isPresent()
        ? new Takeover(environment, typed, store).execute(taken.get(), work)
        : super.elsewhere(store, typed, name, work);
  }

  /** The run of {@code --take-over} that is to be rolled back. */
  private Optional<String> taken(Optional<String> name) {
    return takeOver().stream().filter(run -> !run.equals(Claim.UNKNOWN) && run.startsWith(name.orElse("")))
        .findFirst();
  }

  @Override
  int execute(RunStore store, Continuation run, Map<String, String> given) throws IOException, EarlierRuns.Unavailable {
    var nodes = RunArguments.limit(limit, environment);
    var cluster = store.ofCluster(run.folder());
    var isConfirmed = new AtomicBoolean();
    if (goal.isEmpty()) {
      var refusal = new RollbackAdvice(run.record(), cluster).refusal();
      return refusal.isPresent()
          ? environment.refuse(refusal.get())
          : undo(store, run, given, nodes, goal, isConfirmed);
    }
    if (goal.get().isBlank() || given.containsKey(WayBack.VERSION)) {
      throw new InvalidArguments("`--to` needs a version, and can't be combined with `--set version`");
    }
    int status = returnTo(store, run, new RollbackGoal(goal.get(), nodes, given), isConfirmed);
    return status != Exit.FINE || isConfirmed.get()
        ? status
        : environment.refuse("Nothing to roll back: no recorded run has left " + (nodes.isEmpty() ? "a" : "a selected")
            + " node on another version than " + goal.get() + ".\nupg: `upg runs" + store.option()
            + "` lists the runs.");
  }
}
