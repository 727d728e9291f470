package dev.upg.cli;

import dev.upg.machines.clock.Clock;
import dev.upg.run.bind.Bound;
import dev.upg.run.history.RunRecord;
import dev.upg.run.journal.FolderStore;
import dev.upg.run.journal.RunFiles;
import dev.upg.run.journal.RunKey;
import dev.upg.run.journal.RunStore;
import dev.upg.run.lock.LockNode;
import dev.upg.run.session.Continuation;
import dev.upg.run.session.PinnedLibrary;
import dev.upg.run.session.PlanFile;
import dev.upg.run.session.RunRequest;
import dev.upg.run.session.RunSession;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** One {@code upg run}, from the text of the playbook to the exit status: prepares it, and is the front end of its {@link RunSession}. */
final class CommandLineRun {
  private final Environment environment;
  private final RunOptions options;
  private final Optional<Continuation> continuation;
  private final Preparation preparation;
  private final Parts parts;
  private final Consumer<RunFiles> begun;
  private final Optional<PlanFile> planned;
  private final Clock clock;
  private final RunDisplay display;

  /** @param begun is told when the run begins: it has its folder, and the cluster */
  private CommandLineRun(Environment environment, RunOptions options, Parts parts, Optional<Continuation> continuation,
      Optional<PlanFile> planned, Consumer<RunFiles> begun) {
    this.continuation = continuation;
    this.planned = planned;
    this.environment = environment;
    this.options = options;
    this.parts = parts;
    this.begun = begun;
    this.clock = parts.clock(options.practice());
    this.display = RunDisplay.of(environment, options, clock);
    this.preparation = new Preparation(environment, options, parts, clock, display,
        compilation -> Approvals.areKnown(options.policy().approved(), compilation, display)
            && (continuation.isPresent()
                || new LintErrors(environment, options, display, clock).permitRun(compilation)),
        continuation.map(run -> run.aborting() ? Integer.MAX_VALUE : run.givenUp().size()).orElse(0));
  }

  /** @param detached whether another process waits only for the run's beginning */
  static CommandLineRun of(Environment environment, RunOptions options, Parts parts,
      Optional<Continuation> continuation, Optional<PlanFile> planned, boolean detached) {
    if (!detached) {
      return new CommandLineRun(environment, options, parts, continuation, planned, folder -> {});
    }
    var output = new DetachedOutput();
    return new CommandLineRun(output.in(environment), options, parts, continuation, planned, output::begun);
  }

  /** @param rollout the ID given with {@code --rollout} */
  int execute(RunStore store, Optional<String> rollout) {
    var stored = continuation.filter(run -> store.isShared() || StoredPlaybook.isReadyMade(run));
    var playbook = stored.flatMap(run -> rollout.isPresent()
        ? StoredPlaybook.forRetry(run, options.playbook(), environment)
        : StoredPlaybook.forResume(run, environment, display::hint))
        .or(() -> planned.flatMap(plan -> StoredPlaybook.forPlan(plan, options.playbook(), environment)));
    var shared = continuation.map(run -> StoredPlaybook.sharedModules(run, options.playbook(),
        run.acceptChanges() || rollout.isPresent(), environment, display::hint));
    return preparation.execute(continuation.flatMap(PinnedLibrary::of).or(() -> planned.flatMap(PinnedLibrary::of)),
        playbook, shared.orElse(Map.of()),
        (bound, target, signals) -> {
          // A rollout asks for one run per ID, with a record in the store.
          boolean isReadOnly = continuation.isEmpty() && rollout.isEmpty() && bound.program().isReadOnly();
          var keeper = isReadOnly ? new FolderStore(environment.directory()) : store;
          var facts = keeper.isShared()
              ? StoredOptions.portableFacts(options, bound, target, environment)
              : StoredOptions.facts(options, bound, target);
          continuation.map(run -> run.contents().opened().facts()).or(() -> planned.map(PlanFile::facts))
              .flatMap(before -> StoredOptions.changedConfig(before, facts)).ifPresent(display::hint);
          ReadyMade.of(options.playbook(), environment).ifPresent(found -> facts.put(StoredPlaybook.READY_MADE, "yes"));
          if (isReadOnly) {
            facts.put(RunRequest.READ_ONLY, "yes");
          }
          rollout.ifPresent(id -> facts.put(RunRecord.ROLLOUT, id));
          parts.hashRounds().ifPresent(rounds -> facts.put(RunKey.ROUNDS, rounds.toString()));
          stored.filter(run -> !run.aborting()).ifPresent(
              run -> StoredOptions.missingFiles(run.contents().opened().facts(), facts).forEach(display::hint));
          return run(bound, target, signals, facts, keeper);
        });
  }

  private int run(Bound bound, RunTarget target, StopSignals signals, Map<String, String> facts, RunStore store) {
    var request = new RunRequest(bound, environment.directory(), options.playbook(), options.inventories(),
        facts, target.practice(), environment.variable().apply(LockNode.FOLDER),
        options.policy().takeOver(), continuation, planned, store);
    var session = new RunSession(request, parts.natives(), () -> preparation.connector(target), parts::journal, clock,
        new TerminalFrontEnd(environment, options, display, clock, bound, target, signals, begun));
    return switch (session.execute()) {
      case SUCCEEDED, ABORTED -> Exit.FINE;
      case FAILED -> target.practice().isPresent() ? Exit.PROBLEMS : Exit.STOPPED;
      case STOPPED, PARTLY_RESTORED -> Exit.STOPPED;
      case REFUSED -> Exit.REFUSED;
      case HELD -> Exit.HELD;
    };
  }
}
