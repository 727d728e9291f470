package dev.upg.cli.commands;

import dev.upg.cli.options.AcceptedOptions;
import dev.upg.cli.options.Detachment;
import dev.upg.cli.options.GroupOption;
import dev.upg.cli.options.NodeArguments;
import dev.upg.cli.options.PolicyArguments;
import dev.upg.cli.options.RunOptions;
import dev.upg.cli.options.RunOptions.Format;
import dev.upg.cli.options.StoreOptions;
import dev.upg.cli.options.StoredOptions;
import dev.upg.cli.running.CommandLineRun;
import dev.upg.cli.running.InputCache;
import dev.upg.cli.running.LockSearch;
import dev.upg.cli.running.Rollback;
import dev.upg.cli.running.RollbackRequest;
import dev.upg.cli.running.RollbackRoute;
import dev.upg.cli.running.ServerSearch;
import dev.upg.cli.running.Takeover;
import dev.upg.cli.terminal.Exit;
import dev.upg.language.diagnostic.Cells;
import dev.upg.run.history.RunRecord;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.RunStore;
import dev.upg.run.session.Continuation;
import dev.upg.run.session.EarlierRuns;
import dev.upg.run.session.RollbackAdvice;
import dev.upg.run.session.RollbackGoal;
import dev.upg.run.session.VersionHistory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.ToIntBiFunction;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** What {@code upg resume}, {@code rollback} and {@code abort} have in common: they work on a run that an earlier process began. */
abstract class ContinueCommand extends Subcommand {
  @Parameters(arity = "0..1", paramLabel = "RUN", description = "Run name or a unique prefix (default: the latest "
      + "run).")
  private Optional<String> run = Optional.empty();

  @Option(names = "--set", paramLabel = "NAME=VALUE", description = "Change a parameter for the rest of the run, "
      + "or set a secret again; secrets are never stored.")
  private List<String> settings = List.of();

  @Option(names = "--set-file", paramLabel = "FILE", description = "Read parameters from this YAML or JSON file "
      + "instead of the run's. Unlike --set, this keeps secrets out of the process list.")
  private Optional<Path> settingsFile = Optional.empty();

  @Option(names = {"-i",
      "--inventory"}, paramLabel = "FILE", description = "For a run in a store: where its inventory is on this machine; may be repeated. "
          + "Otherwise, or without RUN and `--cluster`: find the run that holds these nodes.")
  private List<Path> inventories = List.of();

  @Mixin
  private GroupOption groups = new GroupOption();

  @Option(names = "--ssh-config", paramLabel = "FILE", description = "Overrides the run's OpenSSH configuration.")
  private Optional<Path> sshConfig = Optional.empty();

  @Option(names = "--accept-changes", description = "Continue even if the playbook, inventory or parameters have "
      + "changed, or another run has changed the nodes.")
  private boolean acceptChanges;

  @Mixin
  private NodeArguments nodes;

  @Mixin
  private PolicyArguments policy;

  @Mixin
  private StoreOptions stores;

  private final InputCache inputs = new InputCache();

  Map<String, String> window() {
    return Map.of();
  }

  Entry.Edited.Choice edited() {
    return Entry.Edited.Choice.DEFAULT;
  }

  @Override
  int execute() throws IOException, InterruptedException {
    var givenUp = nodes.givenUp();
    if (policy.detaches()) {
      return new Detachment(environment).start(spec);
    }
    var given = nodes.settings(settings);
    return stores.use(environment, store -> {
      var name = name(store, run);
      if (inventories.isEmpty() || (store.isShared() && (name.isPresent() || store.cluster().isPresent()))) {
        return execute(store, name, given, givenUp);
      }
      return elsewhere(store, typed(given), run, found -> execute(store, Optional.of(found), given, givenUp));
    });
  }

  /** The name to look for. */
  Optional<String> name(RunStore store, Optional<String> typed) throws IOException, InterruptedException {
    return typed;
  }

  /** With {@code -i}, the lock on the nodes names the run: one of another directory, or any of a store. */
  int elsewhere(RunStore store, RunOptions typed, Optional<String> name, Takeover.Work<EarlierRuns.Unavailable> work)
      throws IOException, EarlierRuns.Unavailable {
    return new LockSearch(environment, typed, store).report();
  }

  final List<String> takeOver() {
    return policy.policy(environment).takeOver();
  }

  /** The run to work on. */
  abstract Continuation find(EarlierRuns runs, Optional<String> name, boolean acceptsChanges)
      throws IOException, EarlierRuns.Unavailable;

  private int execute(RunStore store, Optional<String> name, Map<String, String> given, Map<String, String> givenUp)
      throws IOException, EarlierRuns.Unavailable {
    var runs = new EarlierRuns(store, found -> environment.activity().show("Reading run " + found.name()));
    Continuation continuation;
    try {
      continuation = find(runs, name, acceptChanges).deciding(edited(), givenUp);
    } catch (EarlierRuns.Unavailable refusal) {
      if (refusal.unfinished().isPresent()) {
        restoreHarmful(store, Continuation.of(refusal.unfinished().get(), true, false, false), given);
      }
      throw refusal;
    }
    var unknown = NodeArguments.refusal(givenUp.keySet(), continuation.nodes(), "run " + continuation.folder().name());
    if (unknown.isPresent()) {
      return environment.refuse(unknown.get());
    }
    if (!restoreHarmful(store, continuation, given)) {
      environment.refuse("Stopped. `upg show " + continuation.folder().name() + continuation.folder().storeOption()
          + "` lists what is still set, and how to continue.");
      return Exit.STOPPED;
    }
    return execute(store, continuation.record().diedInHarmfulScope() ? continuation.readAgain() : continuation, given);
  }

  /**
   * Names the run's harmful scopes, and restores those of a killed process with the recorded sources and parameters. Whatever prevents that,
   * such as the lock or another inventory, is reported by the command's own work, which also leaves them first.
   *
   * @return false if the operator has stopped upg meanwhile
   */
  private boolean restoreHarmful(RunStore store, Continuation continuation, Map<String, String> given)
      throws IOException, EarlierRuns.Unavailable {
    var record = continuation.record();
    if (policy.policy(environment).format() != Format.json) {
      record.harm().map(Cells::oneLine).ifPresent(environment.err()::println);
      environment.err().flush();
    }
    if (!record.diedInHarmfulScope()) {
      return true;
    }
    var secrets = new LinkedHashMap<>(given);
    secrets.keySet().retainAll(record.secrets());
    return continueRun(store, continuation.onlyHarmful(), secrets) != Exit.STOPPED;
  }

  /** @param given the parameters of {@code --set} */
  int execute(RunStore store, Continuation continuation, Map<String, String> given)
      throws IOException, EarlierRuns.Unavailable {
    int status = continueRun(store, continuation, given);
    if (status == Exit.FINE && continuation.aborting() && continuation.record().wayBack().isPresent()
        && policy.policy(environment).format() != Format.json) {
      offerRollback(store, continuation.folder().name());
    }
    return status == Exit.FINE && !continuation.aborting() ? finishRoute(store, continuation, given) : status;
  }

  /** A resumed rollback may be one of several that {@code --to} takes. The operator has agreed to all of them. */
  private int finishRoute(RunStore store, Continuation resumed, Map<String, String> given)
      throws IOException, EarlierRuns.Unavailable {
    var goal = RollbackGoal.of(resumed.record());
    if (goal.isEmpty()) {
      return Exit.FINE;
    }
    var settings = new LinkedHashMap<>(goal.get().settings());
    settings.putAll(given);
    var undone = Continuation.of(new EarlierRuns(store).find(resumed.record().rollsBack()).folder(), true,
        acceptChanges, false).deciding(edited(), resumed.allGivenUp());
    return returnTo(store, undone, new RollbackGoal(goal.get().version(), goal.get().limit(), settings),
        new AtomicBoolean(true));
  }

  /** Rolls back each run on the way to a version. {@code anchor} selects the cluster. */
  final int returnTo(RunStore store, Continuation anchor, RollbackGoal goal, AtomicBoolean isConfirmed)
      throws IOException, EarlierRuns.Unavailable {
    // The limit needs an inventory, so each run checks the route again. With no step, the anchor reports why.
    var steps = RollbackRoute.of(goal.version(), anchor.record(), store.ofCluster(anchor.folder()), node -> true)
        .steps();
    var names = steps.isEmpty() && !isConfirmed.get()
        ? List.of(anchor.folder().name())
        : steps.stream().map(VersionHistory.Step::name).toList();
    for (var name : names) {
      var next = new EarlierRuns(store).toRollBack(Optional.of(name), anchor.acceptChanges()).deciding(edited(),
          anchor.allGivenUp());
      int status = undo(store, next, goal.settings(), goal.limit(), Optional.of(goal.version()), isConfirmed);
      if (status != Exit.FINE) {
        return status;
      }
    }
    return Exit.FINE;
  }

  final int undo(RunStore store, Continuation run, Map<String, String> given, List<String> limit,
      Optional<String> goal, AtomicBoolean isConfirmed) throws IOException {
    return rollBack(store, run, facts(run), given, (rollback, settings) -> rollback.execute(run,
        new RollbackRequest(settings, limit, goal, rollback.options().policy(), isConfirmed)));
  }

  private void offerRollback(RunStore store, String aborted) {
    try {
      for (var files : store.list(aborted)) {
        RollbackAdvice.after(RunRecord.of(files), store).map(Cells::visible).ifPresent(environment.err()::println);
      }
      environment.err().flush();
    } catch (IOException unavailable) {
      // The abort has succeeded, and `upg show` has the same advice.
    }
  }

  private int continueRun(RunStore store, Continuation continuation, Map<String, String> given)
      throws IOException, EarlierRuns.Unavailable {
    var undone = continuation.record().rollsBack();
    if (undone.isEmpty()) {
      return prepare(store, continuation, options(store, facts(continuation), given),
          own -> own.execute(store, Optional.empty()));
    }
    var original = Continuation.of(new EarlierRuns(store).find(undone).folder(), true, true, false)
        .deciding(Entry.Edited.Choice.DEFAULT, continuation.allGivenUp());
    var facts = new AcceptedOptions(original.record()).factsDuring(continuation.record(), environment.directory());
    return rollBack(store, continuation.isOnlyHarmful() ? original.onlyHarmful() : original, facts, given,
        (rollback, settings) -> {
          var stored = options(store, facts(continuation), settings);
          return rollback.continueWith(
              rollback.original()
                  .then(rollback.options().rollingBack(stored.playbook(), stored.settings(), stored.limit(),
                      stored.givenUp(), stored.policy()), Optional.of(continuation)),
              original, continuation);
        });
  }

  /** Prepares the run that is rolled back, with its secrets. The other parameters are the rollback's. */
  private int rollBack(RunStore anyCluster, Continuation original, Map<String, String> facts, Map<String, String> given,
      ToIntBiFunction<Rollback, Map<String, String>> work) throws IOException {
    var store = anyCluster.ofCluster(original.folder());
    var secrets = new LinkedHashMap<>(given);
    secrets.keySet().retainAll(original.record().secrets());
    var others = new LinkedHashMap<>(given);
    others.keySet().removeAll(secrets.keySet());
    var options = options(store, facts, secrets);
    var restoring = original.isOnlyHarmful() ? original : original.restoring();
    return prepare(store, restoring, options, own -> own.compile(store, Optional.empty())
        .map(compilation -> own.preparation().execute(compilation, new ServerSearch(store, Optional.of(original)),
            (bound, target, signals) -> work.applyAsInt(new Rollback(own, store, bound, target, signals), others)))
        .orElse(Exit.REFUSED));
  }

  private Map<String, String> facts(Continuation continuation) {
    return new AcceptedOptions(continuation.record()).facts(environment.directory());
  }

  /** The command line, without a playbook. */
  private RunOptions typed(Map<String, String> given) {
    return new RunOptions(Path.of(""), inventories, groups.groups(), given, settingsFile, List.of(), Map.of(),
        Optional.empty(), nodes.access(sshConfig), window(), policy.policy(environment));
  }

  private RunOptions options(RunStore store, Map<String, String> facts, Map<String, String> given) {
    var like = typed(given);
    return StoredOptions.options(store.isShared() ? StoredOptions.localFacts(facts, like, environment) : facts,
        like.window(), like);
  }

  private int prepare(RunStore store, Continuation continuation, RunOptions options,
      ToIntFunction<CommandLineRun> work) {
    var messages = continuation.isOnlyHarmful() ? environment.muted() : environment;
    var missing = Stream
        .of(missing("-i", options.inventories().stream()), missing("--set-file", options.settingsFile().stream()),
            missing("--ssh-config", options.access().sshConfig().stream()))
        .collect(Collectors.joining());
    if (store.isShared() && !missing.isEmpty()) {
      return messages.refuse("Run " + continuation.folder().name() + " needs files that aren't here:\n" + missing
          + "upg: They may hold secrets, so the store doesn't keep them. Run upg in a checkout that has them, or pass these options with their paths.");
    }
    var gone = options.inventories().stream().filter(file -> !Files.exists(environment.resolve(file))).findFirst();
    if (gone.isPresent()) {
      return messages.refuse("The run's inventory `" + gone.get()
          + "` no longer exists. Restore it and try again.");
    }
    return work.applyAsInt(CommandLineRun.of(environment, options, parts, Optional.of(continuation), Optional.empty(),
        policy.isDetached(), inputs));
  }

  private String missing(String option, Stream<Path> files) {
    return files.filter(file -> !Files.exists(environment.resolve(file))).map(file -> "  " + option + " " + file + "\n")
        .collect(Collectors.joining());
  }
}
