package dev.upg.cli.running;

import dev.upg.cli.options.RunOptions;
import dev.upg.cli.options.RunPolicy;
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
import dev.upg.run.execute.Confirmation;
import dev.upg.run.history.RunRecord;
import dev.upg.run.history.WayBack;
import dev.upg.run.journal.RunFiles;
import dev.upg.run.journal.RunStore;
import dev.upg.run.session.Continuation;
import dev.upg.run.session.LaterRuns;
import dev.upg.run.session.RolledBack;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Rolls back a run whose own playbook is prepared: settles it, then plans, asks and runs the playbook that it names.
 *
 * @param original that run
 * @param target has the parameters that it was given
 */
public record Rollback(CommandLineRun original, RunStore store, Bound bound, RunTarget target, StopSignals signals) {
  /**
   * What the operator has asked for.
   *
   * @param settings replace the recorded parameters
   * @param limit as for {@code --limit}
   * @param isConfirmed whether there is no need to ask
   */
  public record Request(Map<String, String> settings, List<String> limit, RunPolicy policy, boolean isConfirmed) {}

  /** Why a run can't be rolled back; empty if it can, or if its journal has to be completed first. */
  public static Optional<String> refusal(RunRecord record) throws IOException {
    var start = "Run " + record.folder().name() + " can't be rolled back: ";
    var way = record.wayBack();
    if (record.rollbackPlaybook().isEmpty()) {
      if (record.finalized().isPresent()) {
        return Optional.of(start + "the run " + record.finalized().get() + "\nupg: Nothing was changed.");
      }
      return Optional.of(
          start + "its playbook named no rollback with `## @rollback PLAYBOOK`.\nupg: Run one yourself with `upg run`"
              + (record.isHalfDone()
                  ? " and `--take-over " + record.folder().name() + "`, then `" + record.abort() + "`."
                  : ".")
              + " To roll back an earlier run, name it.");
    }
    if (way.isEmpty()) {
      return Optional
          .of(start + "it has changed no server"
              + (record.state().canGoOn() ? "; end it with `" + record.abort() + "`" : ""))
          .filter(any -> !record.isEndUnknown());
    }
    if (RolledBack.returned(record.folder()).keySet().containsAll(way.get().nodes().keySet())) {
      return Optional
          .of("Run " + record.folder().name() + " has been rolled back already; see `" + show(record) + "`");
    }
    return way.get().obstacle().map(why -> start + why + "\nupg: Nothing was changed."
        + (record.state().canGoOn() ? " Fix the cause of its failure, then run `" + record.resume() + "`." : ""));
  }

  private static String show(RunRecord record) {
    return "upg show " + record.folder().name() + record.folder().storeOption();
  }

  private Environment environment() {
    return original.preparation().environment();
  }

  private RunDisplay display() {
    return original.preparation().display();
  }

  public RunOptions options() {
    return original.preparation().options();
  }

  /** After the operator has chosen it at the prompt, or with {@code --on-failure}. */
  void afterFailure(RunFiles run) {
    environment().out().flush();
    display().progress("\n");
    try {
      int status = execute(Continuation.of(run, true, false, false),
          new Request(Map.of(), List.of(), options().policy().afterFailure(),
              options().policy().onFailure().rollsBack()));
      display().hint("Run " + run.name() + " has failed, and "
          + (status == Exit.FINE ? "was rolled back." : "its rollback is not complete."));
    } catch (IOException e) {
      unreadable(e);
    }
  }

  /** Rolls back a run, which is given as an abort would continue it. */
  public int execute(Continuation run, Request request) {
    try {
      if (RolledBack.isUnsettled(run.record())) {
        // A setting that it can't restore now may need the server that is down. The rollback tries again at its end.
        var restore = original.then(options().with(request.policy()), Optional.of(run.restoring()));
        int status = restore.run(bound, target, signals, store, Optional.empty(), Optional.empty());
        if (!restore.hasBegun()) {
          return status;
        }
        display().progress("\n");
      }
      return batches(run.readAgain(), request);
    } catch (IOException e) {
      return unreadable(e);
    } catch (InterruptedException e) {
      return Exit.STOPPED;
    }
  }

  private int batches(Continuation run, Request request) throws IOException, InterruptedException {
    var refusal = refusal(run.record());
    if (refusal.isPresent()) {
      return environment().refuse(refusal.get());
    }
    var later = LaterRuns.of(run.record(), store, Optional.empty());
    if (later.obstacle().isPresent()) {
      return environment().refuse(
          "Run " + run.folder().name() + " can't be rolled back: " + later.obstacle().get()
              + "\nupg: Nothing was changed.");
    }
    var way = run.record().wayBack().orElseThrow();
    var diagnostics = new Diagnostics();
    var limit = Binder.limit(request.limit(), target.inventory(), bound.groups(), false, diagnostics);
    if (diagnostics.hasErrors()) {
      display().tell(diagnostics.sorted());
      return Exit.REFUSED;
    }
    var gone = way.nodes().keySet().stream().filter(node -> !bound.addresses().containsKey(node)).toList();
    if (!gone.isEmpty()) {
      display()
          .hint("warning: no longer in the inventory, and so not rolled back: " + Names.of(gone));
    }
    var left = left(run);
    if (left.isEmpty()) {
      return environment().refuse("No node of run " + run.folder().name() + " is left to roll back");
    }
    var selected = left.stream().filter(node -> limit.map(names -> names.contains(node)).orElse(true)).toList();
    var mayBeDown = later.mayBeDown();
    var down = mayBeDown.stream().filter(node -> left.contains(node) && !selected.contains(node)).toList();
    if (selected.isEmpty() || !down.isEmpty()) {
      return environment().refuse(selected.isEmpty()
          ? "`--limit` selects none of the nodes that are left to roll back: " + Names.of(left)
          : Names.of(down) + " may be down, and must go first: add it to `--limit`");
    }
    var batches = way.inOrder(selected::contains, mayBeDown::contains, request.settings());
    if (batches.size() > 1) {
      display()
          .hint("This takes " + batches.size() + " runs, each with its own plan: " + WayBack.text(batches) + ".\n");
    }
    for (var batch : batches) {
      int status = batch(run.readAgain(), Path.of(way.playbook()), batch.getValue(), batch.getKey(), request);
      if (status != Exit.FINE) {
        return status;
      }
    }
    return reportRest(run);
  }

  /** The changed nodes that no rollback has returned. */
  private List<String> left(Continuation run) throws IOException {
    var returned = RolledBack.returned(run.folder());
    return run.record().wayBack().stream().flatMap(way -> way.nodes().keySet().stream())
        .filter(
            node -> !returned.containsKey(node) && !run.givenUp().contains(node) && bound.addresses().containsKey(node))
        .toList();
  }

  private int reportRest(Continuation run) throws IOException {
    var left = left(run);
    if (!left.isEmpty()) {
      display().hint(
          "Not rolled back: " + Names.of(left) + ". To return them too: `" + run.record().command("rollback") + "`");
    }
    return Exit.FINE;
  }

  private int batch(Continuation run, Path playbook, List<String> nodes, Map<String, String> parameters,
      Request request) throws IOException, InterruptedException {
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
    // A program that reads events has no use for the plan, and the run has its own preflight.
    int planned = options.policy().format() == RunOptions.Format.json
        ? Exit.FINE
        : new PlanSession(environment(), options, Optional.empty(), store, Optional.of(run.folder())).plan(preparation,
            own.get(), target, signals);
    preparation.display().progress("\n");
    if (planned != Exit.FINE) {
      environment().refuse(
          "The rollback was not started. Fix the cause, then try again; `upg rollback --set NAME=VALUE` changes a parameter.");
      return planned == Exit.PROBLEMS ? Exit.REFUSED : planned;
    }
    var question = "Return " + WayBack.text(nodes, parameters)
        + (run.record().state().canGoOn() ? ", and end run " + run.folder().name() : "") + "?";
    return request.isConfirmed() || isConfirmed(question, preparation.display(), run)
        ? rollback.run(own.get(), target, signals, store, Optional.empty(), Optional.of(undone(run)))
        : Exit.REFUSED;
  }

  private boolean isConfirmed(String question, RunDisplay display, Continuation run) throws InterruptedException {
    try {
      if (display.confirmBeforeRun(question)) {
        return true;
      }
      display.hint("Nothing was rolled back. `" + show(run.record()) + "` has the state, and what to type.");
    } catch (Confirmation.CannotAsk e) {
      environment().refuse(question + "\nupg: There is no terminal to ask. To answer yes, add `--yes`.");
    }
    return false;
  }

  /** Resumes or aborts a rollback of the run. */
  public int continueWith(CommandLineRun rollback, Continuation run, Continuation continued) {
    Bound.Undone facts;
    try {
      var obstacle = LaterRuns.of(run.record(), store, Optional.of(continued.folder())).obstacle();
      if (obstacle.isPresent() && !continued.aborting()) {
        return environment().refuse("Run " + continued.folder().name() + " can't be resumed: " + obstacle.get()
            + "\nupg: End it with `" + continued.record().abort() + "`.");
      }
      facts = facts(run, rollback.preparation().options().limit(), Optional.of(continued.folder()));
    } catch (IOException e) {
      return unreadable(e);
    }
    int status = rollback.compileRollback(store)
        .flatMap(compiled -> rollback.preparation().bind(compiled, target, bound)).map(own -> own.undoing(facts))
        .map(own -> rollback.run(own, target, signals, store, Optional.empty(), Optional.of(undone(run))))
        .orElse(Exit.REFUSED);
    try {
      return status == Exit.FINE ? reportRest(run) : status;
    } catch (IOException e) {
      return status;
    }
  }

  /** @param nodes those that this rollback returns */
  private Bound.Undone facts(Continuation run, List<String> nodes, Optional<RunFiles> own) throws IOException {
    var later = LaterRuns.of(run.record(), store, own);
    return Bound.Undone.of(left(run), nodes, later.mayBeDown()).withUnconfirmed(later.unconfirmed())
        .withDown(later.unchecked().stream().filter(bound.addresses()::containsKey).toList());
  }

  private RolledBack undone(Continuation run) {
    var facts = StoredOptions.facts(options(), bound, target, store, environment());
    run.record().rollbackPlaybook().ifPresent(file -> facts.put(WayBack.PLAYBOOK, file));
    return new RolledBack(run, bound, environment().resolve(options().playbook()), facts);
  }

  private int unreadable(IOException e) {
    return environment().refuse("Can't read the run that is rolled back: " + FileErrors.reason(e));
  }
}
