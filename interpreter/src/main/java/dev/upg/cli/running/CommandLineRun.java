package dev.upg.cli.running;

import dev.upg.cli.files.ReadyMade;
import dev.upg.cli.files.SourceFiles;
import dev.upg.cli.files.StoredPlaybook;
import dev.upg.cli.options.AcceptedOptions;
import dev.upg.cli.options.RunOptions;
import dev.upg.cli.options.RunTarget;
import dev.upg.cli.options.StoredOptions;
import dev.upg.cli.terminal.DetachedOutput;
import dev.upg.cli.terminal.Environment;
import dev.upg.cli.terminal.Exit;
import dev.upg.cli.terminal.StopSignals;
import dev.upg.language.compile.Compilation;
import dev.upg.language.compile.Compiler;
import dev.upg.language.tree.Docs;
import dev.upg.run.bind.Bound;
import dev.upg.run.builtin.Natives;
import dev.upg.run.clock.Clock;
import dev.upg.run.history.RunRecord;
import dev.upg.run.history.WayBack;
import dev.upg.run.journal.FolderStore;
import dev.upg.run.journal.RunFiles;
import dev.upg.run.journal.RunKey;
import dev.upg.run.journal.RunStore;
import dev.upg.run.lock.LockNode;
import dev.upg.run.session.Continuation;
import dev.upg.run.session.PinnedLibrary;
import dev.upg.run.session.PlanFile;
import dev.upg.run.session.RolledBack;
import dev.upg.run.session.RunRequest;
import dev.upg.run.session.RunResult;
import dev.upg.run.session.RunSession;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/** One {@code upg run}, from the text of the playbook to the exit status: prepares it, and is the front end of its {@link RunSession}. */
public final class CommandLineRun {
  private final Environment environment;
  private final RunOptions options;
  private final Optional<Continuation> continuation;
  private final Preparation preparation;
  private final Parts parts;
  private final Consumer<RunFiles> begun;
  private final Optional<PlanFile> planned;
  private final Clock clock;
  private final RunDisplay display;
  private final AtomicReference<NextRollback> rollback = new AtomicReference<>(NextRollback.NONE);
  /** Once the run has begun. */
  private Optional<RunFiles> folder = Optional.empty();
  private boolean needsAcceptance;

  /** @param begun is told when the run begins: it has its folder, and the cluster */
  private CommandLineRun(Environment environment, RunOptions options, Parts parts, Clock clock,
      Optional<Continuation> continuation, Optional<PlanFile> planned, Consumer<RunFiles> begun, InputCache inputs) {
    this.continuation = continuation;
    this.planned = planned;
    this.environment = environment;
    this.options = options;
    this.parts = parts;
    this.begun = begun;
    this.clock = clock;
    var whole = RunDisplay.of(environment, options, clock, inputs.deferred);
    this.display = isOnlyHarmful() ? whole.preliminary() : whole;
    this.preparation = new Preparation(display.environment, options, parts, clock, display,
        compilation -> onlyRestores() || Approvals.areKnown(options.policy().approved(), compilation, display)
            && (continuation.isPresent()
                || new LintErrors(environment, options, display, clock).permitRun(compilation)),
        continuation.map(run -> run.aborting() ? Integer.MAX_VALUE : run.givenUp().size()).orElse(0),
        continuation.map(run -> run.record().inputs().getLast().settings()).orElse(Map.of()), inputs);
  }

  /** @param detached whether another process waits only for the run's beginning */
  public static CommandLineRun of(Environment environment, RunOptions options, Parts parts,
      Optional<Continuation> continuation, Optional<PlanFile> planned, boolean detached, InputCache inputs) {
    var clock = parts.clock(options.practice());
    if (!detached) {
      return new CommandLineRun(environment, options, parts, clock, continuation, planned, folder -> {}, inputs);
    }
    var output = new DetachedOutput(options.practice().isPresent());
    return new CommandLineRun(output.in(environment), options, parts, clock, continuation, planned, output::begun,
        inputs);
  }

  /** Another run of this process, with a display of its own. */
  public CommandLineRun then(RunOptions next, Optional<Continuation> earlier) {
    return new CommandLineRun(environment, next, parts, clock, earlier, Optional.empty(), begun, preparation.inputs());
  }

  /** Whether it got as far as its first statement. */
  boolean hasBegun() {
    return folder.isPresent();
  }

  /** Whether it was refused for want of {@code --accept-changes}. */
  boolean needsAcceptance() {
    return needsAcceptance;
  }

  public Preparation preparation() {
    return preparation;
  }

  private boolean isOnlyHarmful() {
    return continuation.filter(Continuation::isOnlyHarmful).isPresent();
  }

  /** Whether the run's settings are restored ahead of other work, such as its rollback. That takes its stored playbook. */
  private boolean onlyRestores() {
    return continuation.filter(run -> run.instructions().keepsOpen()).isPresent();
  }

  /** @param rollout the ID given with {@code --rollout} */
  public int execute(RunStore store, Optional<String> rollout) {
    var search = new ServerSearch(store, continuation);
    return compile(store, rollout)
        .map(compilation -> preparation.execute(compilation, search, (bound, target, signals) -> {
          int status = run(bound, target, signals, store, rollout, Optional.empty());
          if (rollback.get() != NextRollback.NONE) {
            new Rollback(this, store, bound, target, signals).afterFailure(folder.orElseThrow(),
                rollback.get() == NextRollback.AUTOMATIC);
          }
          return status;
        })).orElse(Exit.REFUSED);
  }

  /** Compiles this as the rollback of a stored run. */
  Optional<Compilation> compileRollback(RunStore store) {
    return compile(store, Optional.empty(), true);
  }

  public Optional<Compilation> compile(RunStore store, Optional<String> rollout) {
    return compile(store, rollout, continuation.isPresent() || planned.isPresent());
  }

  private Optional<Compilation> compile(RunStore store, Optional<String> rollout, boolean isForStoredRun) {
    var playbook = stored(store).flatMap(run -> onlyRestores()
        ? StoredPlaybook.of(run)
        : rollout.isPresent()
            ? StoredPlaybook.forRetry(run, options.playbook(), environment)
            : StoredPlaybook.forResume(run, environment, display::hint))
        .or(() -> planned.flatMap(plan -> StoredPlaybook.forPlan(plan, options.playbook(), environment)));
    var shared = continuation.map(run -> StoredPlaybook.sharedModules(run, options.playbook(),
        !onlyRestores() && (run.acceptChanges() || rollout.isPresent()), environment, display::hint));
    return preparation.compile(continuation.flatMap(PinnedLibrary::of).or(() -> planned.flatMap(PinnedLibrary::of)),
        playbook, shared.orElse(Map.of()), isForStoredRun ? Compiler::forStoredRun : Compiler::new);
  }

  private Optional<Continuation> stored(RunStore store) {
    return continuation.filter(run -> store.isShared() || StoredPlaybook.isReadyMade(run) || onlyRestores());
  }

  private Map<String, String> facts(Bound bound, RunTarget target, RunStore store, Optional<String> rollout) {
    var facts = StoredOptions.facts(options, bound, target, store, environment);
    continuation.map(run -> run.record().inputs().getLast().facts()).or(() -> planned.map(PlanFile::facts))
        .flatMap(before -> StoredOptions.changedConfig(before, facts)).ifPresent(display::hint);
    ReadyMade.of(options.playbook(), environment).ifPresent(found -> facts.put(StoredPlaybook.READY_MADE, "yes"));
    rollout.ifPresent(id -> facts.put(RunRecord.ROLLOUT, id));
    parts.hashRounds().ifPresent(rounds -> facts.put(RunKey.ROUNDS, rounds.toString()));
    stored(store).filter(run -> !run.aborting()).ifPresent(
        run -> StoredOptions.missingFiles(run.record(), bound, facts).forEach(display::hint));
    continuation.flatMap(run -> new AcceptedOptions(run.record()).reminder(facts)).ifPresent(display::hint);
    return facts;
  }

  /** The playbook that rolls this one back. The operator learns before the first change if it is missing. */
  private Optional<String> wayBack(Bound bound, Map<String, String> facts) {
    var recorded = continuation.flatMap(run -> run.record().rollbackPlaybook());
    var source = bound.program().unit().span().file();
    if (recorded.isEmpty() && bound.hasNothingToUndo()) {
      facts.put(WayBack.ONLY_FOR,
          "`" + String.join("` or `", Docs.rollbackParameters(bound.program().unit().doc())) + "`");
      return recorded;
    }
    if (continuation.filter(run -> run.record().rollbackNeeds().isEmpty())
        .filter(run -> source.text().equals(run.sources().texts().get(source.name()))).isPresent()) {
      return recorded;
    }
    var named = Docs.rollback(bound.program().unit().doc())
        .map(name -> ReadyMade.rollback(StoredOptions.playbookPath(facts), name, environment));
    // The recorded one may be on another machine.
    var found = named.filter(file -> recorded.equals(Optional.of(file.toString()))
        || SourceFiles.exists(ReadyMade.locate(file, environment)));
    if (named.isPresent() && found.isEmpty()) {
      display.hint("warning: `@rollback` names `" + named.get()
          + "`, which doesn't exist, so `upg rollback` won't work for this run.");
    }
    return found.map(Path::toString);
  }

  int run(Bound bound, RunTarget target, StopSignals signals, RunStore store, Optional<String> rollout,
      Optional<RolledBack> undone) {
    // A rollout asks for one run per ID, with a record in the store.
    boolean isReadOnly = continuation.isEmpty() && rollout.isEmpty() && undone.isEmpty()
        && bound.program().isReadOnly();
    var keeper = isReadOnly ? new FolderStore(environment.directory()) : store;
    var facts = facts(bound, target, keeper, rollout);
    undone.ifPresent(any -> display.limitIsImplied());
    if (isReadOnly) {
      facts.put(RunRequest.READ_ONLY, "yes");
    }
    if (undone.isEmpty()) {
      wayBack(bound, facts).ifPresent(file -> facts.put(WayBack.PLAYBOOK, file));
    }
    if (options.policy().onFailure().rollsBack() && !isOnlyHarmful()
        && (!facts.containsKey(WayBack.PLAYBOOK) || continuation.filter(Continuation::aborting).isPresent())) {
      return environment.refuse("`--on-failure rollback` needs " + facts.getOrDefault(WayBack.ONLY_FOR,
          "a run of a playbook that names its rollback with `## @rollback PLAYBOOK`"));
    }
    var request = new RunRequest(bound, environment.directory(), options.playbook(), options.inventories(),
        facts, target.practice(), environment.variable().apply(LockNode.FOLDER),
        isOnlyHarmful() ? List.of() : options.policy().takeOver(), continuation, planned, keeper, undone);
    var session = new RunSession(request, Natives.all(),
        () -> preparation.connector(target, request.workingDirectory().path()), parts::journal, clock,
        new TerminalFrontEnd(display.environment, options, display, clock, bound, target, signals, run -> {
          folder = Optional.of(run);
          if (!onlyRestores()) {
            begun.accept(run);
          }
        }, rollback));
    var result = session.execute();
    needsAcceptance = result == RunResult.UNACCEPTED;
    if (isOnlyHarmful()) {
      // Either way, the command's own work has not started.
      return signals.isStopRequested() ? Exit.STOPPED : Exit.REFUSED;
    }
    return switch (result) {
      case SUCCEEDED, ABORTED -> Exit.FINE;
      case FAILED -> target.practice().isPresent() ? Exit.PROBLEMS : Exit.STOPPED;
      case STOPPED, PARTLY_RESTORED -> Exit.STOPPED;
      case REFUSED, UNACCEPTED -> Exit.REFUSED;
      case HELD -> Exit.HELD;
    };
  }
}
