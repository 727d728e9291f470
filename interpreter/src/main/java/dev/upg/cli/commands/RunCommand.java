package dev.upg.cli.commands;

import dev.upg.cli.options.AcceptedOptions;
import dev.upg.cli.options.Detachment;
import dev.upg.cli.options.PolicyArguments;
import dev.upg.cli.options.Rollout;
import dev.upg.cli.options.RunArguments;
import dev.upg.cli.options.RunOptions;
import dev.upg.cli.options.StoreOptions;
import dev.upg.cli.running.CommandLineRun;
import dev.upg.cli.running.InputCache;
import dev.upg.language.source.FileErrors;
import dev.upg.run.session.Continuation;
import dev.upg.run.session.PlanFile;
import dev.upg.run.store.PostgresStore;
import java.io.IOException;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code upg run}: its command line. {@link CommandLineRun} does the work. */
@Command(name = "run", customSynopsis = "upg run PLAYBOOK [options]", description = {
    "Check a playbook, its inventory and parameters, then run it."}, sortOptions = false, footer = {"",
        "Examples:", "  upg run pegasus/upgrade --practice",
        "  upg run upgrade.upg -i hosts.yml --set version=2.5.0 --set archive=pegasus.zip",
        "  upg run upgrade.upg -i hosts.yml --limit replica-1,replica-2",
        "  upg run upgrade.upg --practice --fault never-starts=replica-3",
        "  upg run upgrade.upg --practice --practice-from 2.0 --practice-to 2.4", "",
        "Lint errors are shown first. In a terminal, upg asks whether to run anyway;",
        "without a terminal, or with --yes, it continues.", "",
        "Ctrl-C lets running commands finish, restores settings and stops. Press it",
        "again to kill running commands. Commands and output are logged in .upg/runs.", "",
        "A read-only playbook, such as etcd/check, takes no lock and asks nothing.", "",
        "Exit status: 0 success, 1 a practice run failed, 2 not started,",
        "3 failed or stopped (continue with `upg resume`),", "4 another run holds the cluster lock, 70 a bug in upg."})
final class RunCommand extends Subcommand {
  @Mixin
  private RunArguments arguments;

  @Mixin
  private PolicyArguments policy;

  @Mixin
  private StoreOptions stores;

  @Option(names = "--rollout", paramLabel = "ID", description = "Make a CI job safe to retry: if --cluster already has a run of this "
      + "playbook with this ID, resume it, or exit 0 if it succeeded.")
  private Optional<String> rollout = Optional.empty();

  @Option(names = "--max-failed", paramLabel = "N", description = "With --rollout: don't start a new run while more than N clusters "
      + "of the rollout have failed.")
  private Optional<Integer> maxFailed = Optional.empty();

  @Override
  int execute() throws IOException, InterruptedException {
    if (maxFailed.filter(count -> count < 0 || rollout.isEmpty()).isPresent()) {
      return environment.refuse("`--max-failed` needs `--rollout ID`, and a number of clusters, 0 or more");
    }
    var options = arguments.options(environment, policy.policy(environment));
    if (policy.detaches()) {
      return new Detachment(environment).start(spec);
    }
    if (!options.playbook().toString().endsWith(PlanFile.SUFFIX)) {
      return run(options, Optional.empty());
    }
    PlanFile plan;
    try {
      plan = PlanFile.read(environment.resolve(options.playbook()));
    } catch (IOException e) {
      return environment.refuse("Can't run `" + options.playbook() + "`: " + FileErrors.reason(e));
    }
    return run(arguments.planned(plan, options), Optional.of(plan));
  }

  private int run(RunOptions options, Optional<PlanFile> plan) throws IOException, InterruptedException {
    boolean practice = options.practice().isPresent();
    if (practice && rollout.isPresent()) {
      return environment.refuse("A practice run can't be resumed; remove `--rollout`");
    }
    return stores.use(environment, practice, store -> {
      if (store instanceof PostgresStore shared && (plan.isPresent() || rollout.isPresent())) {
        // These use the nodes or the store before the run is created. A read-only playbook must work without the store.
        shared.prepare();
      }
      var earlier = rollout.isEmpty()
          ? Optional.<Continuation>empty()
          : Rollout.earlierRun(rollout.get(), options.playbook(), maxFailed, store);
      var accepted = earlier.map(run -> new AcceptedOptions(run.record()).addTo(options)).orElse(options);
      return CommandLineRun
          .of(environment, accepted, parts, earlier, earlier.isEmpty() ? plan : Optional.empty(), policy.isDetached(),
              new InputCache())
          .execute(store, rollout);
    });
  }
}
