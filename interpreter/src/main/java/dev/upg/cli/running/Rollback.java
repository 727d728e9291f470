package dev.upg.cli.running;

import dev.upg.cli.files.ReadyMade;
import dev.upg.cli.options.RunOptions;
import dev.upg.cli.options.RunTarget;
import dev.upg.cli.options.StoredOptions;
import dev.upg.cli.terminal.Environment;
import dev.upg.cli.terminal.Exit;
import dev.upg.cli.terminal.StopSignals;
import dev.upg.language.compile.Compilation;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.diagnostic.Names;
import dev.upg.language.source.FileErrors;
import dev.upg.run.bind.Binder;
import dev.upg.run.bind.Bound;
import dev.upg.run.event.ClusterStatus;
import dev.upg.run.execute.Confirmation;
import dev.upg.run.execute.RollbackRefusal;
import dev.upg.run.history.RunRecord;
import dev.upg.run.history.WayBack;
import dev.upg.run.journal.RunFiles;
import dev.upg.run.journal.RunStore;
import dev.upg.run.session.Continuation;
import dev.upg.run.session.CopiedRun;
import dev.upg.run.session.LaterRuns;
import dev.upg.run.session.RollbackAdvice;
import dev.upg.run.session.RollbackGoal;
import dev.upg.run.session.RolledBack;
import dev.upg.run.session.VersionHistory.Step;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;

/**
 * Rolls back a run. A rollback is a new run of the playbook that {@code @rollback} names.
 *
 * <ol>
 * <li>If the run was killed, or has left a command or a setting behind, restore what can be restored, with the run's own playbook.
 * <li>Read from its journal which nodes it has changed, and what each ran before. Refuse if it has passed a point of no return.
 * <li>Leave out the nodes that are already returned, given up, or outside {@code --limit}. Refuse a limit that omits a node that may be down.
 * <li>Put the nodes that return with the same parameters into one batch. Batches with a node that may be down come first.
 * <li>Show what will happen, and ask once.
 * <li>Run the rollback playbook for each batch, and stop at the first that fails. {@link RolledBack} says how it takes the lock and ends the run.
 * </ol>
 *
 * <p>With {@code --to}, {@link RollbackRoute} lists the runs to undo, and each gets a rollback of its own.
 *
 * @param original the run to undo, with its own playbook prepared
 * @param target has the parameters that it was given
 */
public record Rollback(CommandLineRun original, RunStore store, Bound bound, RunTarget target, StopSignals signals) {
  private Environment environment() {
    return original.preparation().environment();
  }

  private RunDisplay display() {
    return original.preparation().display();
  }

  public RunOptions options() {
    return original.preparation().options();
  }

  /** @param isAutomatic false if the operator has chosen it at the prompt */
  void afterFailure(RunFiles run, boolean isAutomatic) {
    environment().out().flush();
    display().progress("\n");
    try {
      int status = execute(Continuation.of(run, true, false, false),
          new RollbackRequest(Map.of(), List.of(), Optional.empty(), options().policy().afterFailure(isAutomatic),
              new AtomicBoolean(isAutomatic)));
      display().hint("Run " + run.name() + " has failed, and "
          + (status == Exit.FINE ? "was rolled back." : "its rollback is not complete."));
    } catch (IOException e) {
      unreadable(e);
    }
  }

  /** Rolls back a run, which is given as an abort would continue it. */
  public int execute(Continuation run, RollbackRequest request) {
    try {
      if (RolledBack.isUnsettled(run.record())) {
        // A setting that it can't restore now may need the server that is down. The rollback tries again at its end.
        var restore = original.then(options().with(request.policy()), Optional.of(run.restoring()));
        int status = restore.run(bound, target, signals, store, Optional.empty(), Optional.empty());
        if (restore.needsAcceptance()) {
          run.record().rollbackPlaybook()
              .flatMap(playbook -> ReadyMade.compile(Path.of(playbook), environment(), new Diagnostics()))
              .ifPresent(rollback -> display().progress(unaccepted(request.command(run, rollback, options()))));
        }
        if (!restore.hasBegun()) {
          return status;
        }
        display().progress("\n");
      }
      return select(run.readAgain(), request);
    } catch (IOException e) {
      return unreadable(e);
    } catch (InterruptedException e) {
      return Exit.STOPPED;
    }
  }

  /** Finds the nodes to return, and returns those that are this run's turn. */
  private int select(Continuation run, RollbackRequest request) throws IOException, InterruptedException {
    var diagnostics = new Diagnostics();
    var isSelected = selected(run, request.limit(), diagnostics);
    if (diagnostics.hasErrors()) {
      display().tell(diagnostics.sorted());
      return Exit.REFUSED;
    }
    if (request.goal().isPresent()) {
      var route = RollbackRoute.of(request.goal().get(), run.record(), store, isSelected);
      var refusal = route.refusal(request);
      if (refusal.isPresent()) {
        return environment().refuse(refusal.get());
      }
      boolean isNext = !route.steps().isEmpty() && route.steps().getFirst().name().equals(run.folder().name());
      return isNext ? batches(run, route.steps(), request) : Exit.FINE;
    }
    var advice = new RollbackAdvice(run.record(), store);
    var refusal = advice.refusal();
    if (refusal.isPresent()) {
      return environment().refuse(refusal.get());
    }
    return batches(run, List.of(new Step(run.record(), left(run).stream().filter(isSelected).toList())), request);
  }

  private Predicate<String> selected(Continuation run, List<String> limit, Diagnostics diagnostics) {
    var names = Binder.limit(limit, target.inventory(), bound.groups(), false, diagnostics);
    return node -> isPresent(node, run) && names.map(some -> some.contains(node)).orElse(true);
  }

  /** @param steps all that the command has yet to take. The first is this run's */
  private int batches(Continuation run, List<Step> steps, RollbackRequest request)
      throws IOException, InterruptedException {
    var gone = RolledBack.left(run.record()).stream().filter(node -> !bound.addresses().containsKey(node)).toList();
    if (!gone.isEmpty()) {
      display().hint("warning: no longer in the inventory, and so not rolled back: " + Names.of(gone));
    }
    var advice = new RollbackAdvice(run.record(), store);
    var left = left(run);
    if (left.isEmpty()) {
      return environment().refuse("No node of run " + run.folder().name() + " is left to roll back"
          + (run.record().state().canGoOn() ? "; end it with `" + run.record().abort() + "`" : "") + advice.next());
    }
    var selected = steps.getFirst().nodes();
    var mayBeDown = LaterRuns.of(run.record(), store, Optional.empty()).mayBeDown();
    var down = mayBeDown.stream().filter(node -> left.contains(node) && !selected.contains(node)).toList();
    if (selected.isEmpty() || !down.isEmpty()) {
      return environment().refuse(selected.isEmpty()
          ? "`--limit` selects none of the nodes that are left to roll back: " + Names.of(left)
              + advice.rest(Optional.empty()).map(text -> "\nupg: " + text).orElse("")
          : Names.of(down) + " may be down, and must go first: add it to `--limit`");
    }
    var way = request.way(steps.getFirst());
    var batches = way.inOrder(mayBeDown::contains);
    if (batches.size() > 1) {
      display().hint("This takes " + batches.size() + " runs: " + WayBack.text(batches) + ".\n");
    }
    for (var batch : batches) {
      var outline = new RollbackOutline(request, steps, down(run));
      int status = batch(run.readAgain(), Path.of(way.playbook()), batch.getValue(), batch.getKey(), outline,
          batch.equals(batches.getFirst()));
      if (status != Exit.FINE) {
        // A server that an earlier run has broken can hold up this rollback.
        if (status == Exit.REFUSED && request.isConfirmed().get()) {
          advice.rest(Optional.empty()).ifPresent(display()::hint);
        }
        return status;
      }
    }
    if (steps.size() > 1) {
      display().progress("\n");
      return Exit.FINE;
    }
    return reportRest(run, request.goal(), List.of());
  }

  /** The changed nodes that no rollback has returned. */
  private List<String> left(Continuation run) throws IOException {
    return RolledBack.left(run.record()).stream().filter(node -> isPresent(node, run)).toList();
  }

  private boolean isPresent(String node, Continuation run) {
    return !run.givenUp().contains(node) && bound.addresses().containsKey(node);
  }

  private List<ClusterStatus.Node> down(Continuation run) throws IOException {
    var left = left(run);
    return LaterRuns.of(run.record(), store, Optional.empty()).down().stream()
        .filter(node -> left.contains(node.name())).toList();
  }

  /** @param aborted the nodes of a rollback that was aborted: it may have returned some, but hasn't confirmed that */
  private int reportRest(Continuation run, Optional<String> goal, List<String> aborted) throws IOException {
    var left = left(run);
    var command = "`" + run.record().command("rollback") + "`";
    if (left.stream().anyMatch(aborted::contains)) {
      display().hint("The rollback is unfinished for " + Names.of(left) + ". To finish it: " + command);
    } else if (!left.isEmpty()) {
      display().hint("Not rolled back: " + Names.of(left) + ". To return them too: " + command);
    }
    new RollbackAdvice(run.record(), store).rest(goal).ifPresent(display()::hint);
    return Exit.FINE;
  }

  private int batch(Continuation run, Path playbook, List<String> nodes, Map<String, String> parameters,
      RollbackOutline outline, boolean isFirst) throws IOException, InterruptedException {
    var request = outline.request();
    var settings = new TreeMap<>(parameters);
    var options = options().rollingBack(playbook, settings, nodes, run.allGivenUp(), request.policy());
    var rollback = original.then(options, Optional.empty());
    var preparation = rollback.preparation();
    var compilation = rollback.compileRollback(store);
    var declared = compilation.flatMap(Compilation::program).map(program -> program.declaredParameters().keySet());
    // A recorded parameter is an offer. One that the operator has typed must exist.
    declared.ifPresent(
        names -> settings.keySet().removeIf(name -> !names.contains(name) && !request.settings().containsKey(name)));
    if (declared.filter(names -> names.contains(WayBack.VERSION) && !settings.containsKey(WayBack.VERSION))
        .isPresent()) {
      return environment()
          .refuse("The run didn't record which version " + Names.of(nodes)
              + " ran before.\nupg: Add `--set version=VERSION`.");
    }
    var facts = facts(run, nodes, Optional.empty());
    var own = compilation.flatMap(compiled -> preparation.bind(compiled, target, bound)).map(one -> one.undoing(facts));
    if (own.isEmpty()) {
      return Exit.REFUSED;
    }
    var again = options.practice().isPresent()
        ? ClusterStatus.Command.AGAIN.text()
        : request.command(run, own.get().program(), options());
    var notStarted = "The rollback was not started. Fix the cause, then:\n  " + again;
    // A program that reads events gets no plan, and resumes a rollback whose preflight has failed.
    boolean isForPeople = options.policy().format() == RunOptions.Format.text;
    if (isForPeople && options.policy().verbosity() > 0) {
      preparation.display().progress("Planning the rollback…");
      int planned = new PlanSession(environment(), options, Optional.empty(), store, Optional.of(run.record()))
          .plan(preparation, own.get(), target, signals);
      preparation.display().progress("\n");
      if (planned != Exit.FINE) {
        environment().refuse(notStarted);
        return planned == Exit.PROBLEMS ? Exit.REFUSED : planned;
      }
    } else {
      preparation.display().progress(isFirst ? outline.text(own.get(), serving(run)) : "\n");
    }
    if (!request.isConfirmed().get() && !isConfirmed(outline.question(), preparation.display(), run.record(), again)) {
      return Exit.REFUSED;
    }
    request.isConfirmed().set(true);
    var refusal = isForPeople
        ? Optional.of(new RollbackRefusal(again, outline.down()))
        : Optional.<RollbackRefusal>empty();
    int status = rollback.run(own.get(), target, signals, store, Optional.empty(),
        Optional.of(undone(run, request.recorded(own.get().program()), refusal)));
    if (status == Exit.REFUSED && !rollback.hasBegun()) {
      preparation.display().progress(rollback.needsAcceptance() ? unaccepted(again) : notStarted);
    }
    return status;
  }

  /** As the run has last found it. Empty once a rollback has returned a node. */
  private List<String> serving(Continuation run) throws IOException {
    return RolledBack.returned(run.folder()).isEmpty()
        ? run.record().status().serving().map(display()::lines).orElse(List.of())
        : List.of();
  }

  private static String unaccepted(String again) {
    return "The rollback was not started. If those changes are fine:\n  " + again + " "
        + RollbackRequest.ACCEPT_CHANGES;
  }

  private boolean isConfirmed(String question, RunDisplay display, RunRecord run, String again)
      throws InterruptedException {
    var declined = "Nothing was rolled back. To roll back later:\n  " + again + (CopiedRun.origin(run).isPresent()
        ? ""
        : "\nFor the state, and the other choices:\n  upg show " + run.folder().name() + run.folder().storeOption());
    try {
      if (display.confirmBeforeRun(question)) {
        return true;
      }
      display.hint(declined);
    } catch (InterruptedException e) {
      display.hint("\n" + declined);
      throw e;
    } catch (Confirmation.CannotAsk e) {
      environment().refuse(question + "\nupg: There is no terminal to ask. To answer yes, add `--yes`.");
    }
    return false;
  }

  /** Resumes or aborts a rollback of the run. */
  public int continueWith(CommandLineRun rollback, Continuation run, Continuation continued) {
    Bound.Undone facts;
    RolledBack undone;
    try {
      var obstacle = LaterRuns.of(run.record(), store, Optional.of(continued.folder())).obstacle();
      if (obstacle.isPresent() && !continued.aborting()) {
        return environment().refuse("Run " + continued.folder().name() + " can't be resumed: " + obstacle.get()
            + "\nupg: End it with `" + continued.record().abort() + "`.");
      }
      facts = facts(run, rollback.preparation().options().limit(), Optional.of(continued.folder()));
      undone = undone(run, Optional.empty(), Optional.empty());
    } catch (IOException e) {
      return unreadable(e);
    }
    int status = rollback.compileRollback(store)
        .flatMap(compiled -> rollback.preparation().bind(compiled, target, bound)).map(own -> own.undoing(facts))
        .map(own -> rollback.run(own, target, signals, store, Optional.empty(), Optional.of(undone)))
        .orElse(Exit.REFUSED);
    try {
      if (status == Exit.FINE && !continued.aborting() && hasNextStep(run, continued.record())) {
        display().progress("\n");
        return status;
      }
      var aborted = continued.aborting() ? rollback.preparation().options().limit() : List.<String>of();
      return status == Exit.FINE ? reportRest(run, continued.record().rollbackGoal(), aborted) : status;
    } catch (IOException e) {
      return status;
    }
  }

  /** Whether {@code --to} takes another rollback after this one. */
  private boolean hasNextStep(Continuation run, RunRecord rollback) throws IOException {
    var goal = RollbackGoal.of(rollback);
    return goal.isPresent() && !RollbackRoute.of(goal.get().version(), run.record(), store,
        selected(run, goal.get().limit(), new Diagnostics())).steps().isEmpty();
  }

  /** @param nodes those that this rollback returns */
  private Bound.Undone facts(Continuation run, List<String> nodes, Optional<RunFiles> own) throws IOException {
    var later = LaterRuns.of(run.record(), store, own);
    return Bound.Undone.of(left(run), nodes, later.mayBeDown()).withUnconfirmed(later.unconfirmed())
        .withFailedCommands(later.failedCommands())
        .withDown(later.unchecked().stream().filter(bound.addresses()::containsKey).toList());
  }

  private RolledBack undone(Continuation run, Optional<RollbackGoal> goal, Optional<RollbackRefusal> refusal)
      throws IOException {
    var facts = StoredOptions.facts(options(), bound, target, store, environment());
    run.record().rollbackPlaybook().ifPresent(file -> facts.put(WayBack.PLAYBOOK, file));
    return new RolledBack(run, bound, environment().resolve(options().playbook()), facts,
        LaterRuns.of(run.record(), store, Optional.empty()).reverted(), goal, refusal);
  }

  private int unreadable(IOException e) {
    return environment().refuse("Can't read the run that is rolled back: " + FileErrors.reason(e));
  }
}
