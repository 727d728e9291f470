package dev.upg.run.session;

import dev.upg.language.diagnostic.Names;
import dev.upg.run.history.RunRecord;
import dev.upg.run.history.WayBack;
import dev.upg.run.journal.RunStore;
import dev.upg.transport.host.ShellQuote;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Why a run can't be rolled back, what its rollback leaves, and what to type next. */
public record RollbackAdvice(RunRecord run, RunStore store) {
  /** Empty if the run can be rolled back, or if its journal has to be completed first. */
  public Optional<String> refusal() throws IOException {
    if (run.rollbackNeeds().isPresent()) {
      var ends = run.state().canGoOn() ? " Use `" + run.resume() + "` or `" + run.abort() + "`." : "";
      return Optional.of(cannot("its playbook can undo only a run with " + run.rollbackNeeds().get() + ".") + ends
          + other().map(text -> "\nupg: " + text).orElse(""));
    }
    if (run.rollbackPlaybook().isEmpty() && run.finalized().isEmpty()) {
      var takeOver = run.isHalfDone() ? " and `--take-over " + name() + "`, then `" + run.abort() + "`." : ".";
      return Optional.of(cannot("its playbook named no rollback with `## @rollback PLAYBOOK`.")
          + "\nupg: Run one yourself with `upg run`" + takeOver + other().map(text -> "\nupg: " + text).orElse(""));
    }
    if (run.rollbackPlaybook().isPresent() && run.wayBack().isEmpty()) {
      var abort = run.state().canGoOn() ? "; end it with `" + run.abort() + "`" : "";
      return run.isEndUnknown() ? Optional.empty() : Optional.of(cannot("it has changed no server" + abort) + next());
    }
    if (run.wayBack().isPresent() && RolledBack.left(run).isEmpty()) {
      return Optional.of("Run " + name() + " has been rolled back already" + next());
    }
    return obstacle(run).map(why -> cannot(why) + "\nupg: Nothing was changed. " + (run.state().canGoOn()
        ? "Fix the cause of its failure, then run `" + run.resume() + "`."
        : "Upgrade to a fixed version with `upg run`, or restore the database from a backup."));
  }

  private Optional<String> obstacle(RunRecord record) throws IOException {
    var own = record.wayBack().flatMap(WayBack::obstacle).or(() -> record.finalized().map(what -> "the run " + what));
    return own.isPresent() ? own : LaterRuns.of(record, store, Optional.empty()).obstacle();
  }

  /** Ends a refusal that leaves nothing to do for this run. */
  public String next() throws IOException {
    var rest = rest(Optional.empty());
    return "\nupg: " + (rest.isPresent() ? rest : other())
        .orElse("Found no other run to roll back; `upg runs" + store.option() + "` lists them.");
  }

  private Optional<String> other() throws IOException {
    return offer(new VersionHistory(run, store).latest().filter(found -> !found.name().equals(name())));
  }

  private Optional<String> offer(Optional<VersionHistory.Step> step) throws IOException {
    if (step.isEmpty() || obstacle(step.get().run()).isPresent()) {
      return Optional.empty();
    }
    return Optional.of("To return " + step.get().way().text() + ": `" + step.get().run().command("rollback") + "`");
  }

  /**
   * Names the nodes that other runs keep from the version to which this one returns, and the command for them.
   *
   * @param goal that of {@code --to}
   */
  public Optional<String> rest(Optional<String> goal) throws IOException {
    var version = goal.or(() -> run.wayBack().flatMap(WayBack::oldestVersion));
    if (version.isEmpty()) {
      return Optional.empty();
    }
    var route = new VersionHistory(run, store).to(version.get(), node -> true);
    // Without a goal, only a recorded version shows that a node belongs to the same rollout.
    var steps = route.steps().stream().filter(step -> !step.name().equals(name()))
        .filter(step -> goal.isPresent() || step.nodes().stream().anyMatch(node -> step.way().former(node).isPresent()))
        .toList();
    if (steps.isEmpty()) {
      return Optional.empty();
    }
    var nodes = steps.stream().flatMap(step -> step.nodes().stream()).distinct().toList();
    var state = "Not on " + version.get() + " yet: " + Names.of(nodes) + ", changed by "
        + (steps.size() == 1 ? "run " : "runs ") + Names.of(steps.stream().map(VersionHistory.Step::name).toList())
        + ". ";
    for (var step : steps) {
      var why = obstacle(step.run());
      if (why.isPresent()) {
        return Optional.of(state + "Run " + step.name() + " can't be rolled back: " + why.get());
      }
    }
    var first = steps.getFirst().run();
    var command = first.command("rollback");
    if (steps.size() > 1 || nodes.size() < RolledBack.left(first).size()) {
      command += " --to " + ShellQuote.word(version.get())
          + (route.stranded().isEmpty() ? "" : " --limit " + ShellQuote.word(String.join(",", nodes)));
    }
    return Optional.of(state + "To return " + (nodes.size() == 1 ? "it" : "them") + " too: `" + command + "`");
  }

  /** For a run that has ended: its rollback if it was aborted, or the {@link #rest} if it is a rollback or has had one. */
  public static Optional<String> after(RunRecord shown, RunStore store) throws IOException {
    if (shown.state() == RunRecord.State.ABORTED
        && (shown.rollsBack().isPresent() || !RolledBack.left(shown).isEmpty())) {
      var cluster = store.ofCluster(shown.folder());
      var upgrade = shown.rollsBack().orElse(shown.folder().name());
      return new RollbackAdvice(shown, cluster)
          .offer(new VersionHistory(shown, cluster).latest().filter(step -> step.name().equals(upgrade)));
    }
    var undone = shown.rollsBack().isPresent() ? store.list(shown.rollsBack().get()) : List.of(shown.folder());
    if (undone.isEmpty() || RolledBack.returned(undone.getFirst()).isEmpty()) {
      return Optional.empty();
    }
    var record = EarlierRuns.read(undone.getFirst()).record();
    return record.isEmpty()
        ? Optional.empty()
        : new RollbackAdvice(record.get(), store.ofCluster(shown.folder())).rest(shown.rollbackGoal());
  }

  private String cannot(String why) {
    return "Run " + name() + " can't be rolled back: " + why;
  }

  private String name() {
    return run.folder().name();
  }
}
