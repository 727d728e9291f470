package dev.upg.cli.options;

import dev.upg.cli.terminal.Refusal;
import dev.upg.run.history.RunRecord;
import dev.upg.run.journal.RunStore;
import dev.upg.run.journal.RunSummary;
import dev.upg.run.session.Continuation;
import dev.upg.run.session.EarlierRuns;
import dev.upg.run.store.PostgresStore;
import dev.upg.transport.host.ShellQuote;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** {@code upg run --rollout ID}: a playbook runs once per cluster and ID, however often its job is retried. */
public final class Rollout {
  private Rollout() {}

  /**
   * The run of an earlier attempt, which may have succeeded. Empty for the first attempt.
   *
   * @param maxFailed a first attempt is refused if the rollout has failed on more clusters than this
   */
  public static Optional<Continuation> earlierRun(String id, Path playbook, Optional<Integer> maxFailed, RunStore store)
      throws IOException, InterruptedException, Refusal {
    if (id.isBlank()) {
      throw new Refusal("`--rollout` can't be empty; check for an unset shell variable");
    }
    if (!(store instanceof PostgresStore shared) || store.cluster().isEmpty()) {
      throw new Refusal("`--rollout` needs `--store URL` and `--cluster NAME`");
    }
    shared.awaitLeases();
    for (var run : store.list("")) {
      if (run.summary().filter(summary -> !summary.rollout().equals(id)).isPresent()) {
        continue;
      }
      var found = EarlierRuns.listed(run);
      var record = found.flatMap(its -> its.record().or(its::before));
      if (record.filter(its -> matches(its.opened().facts(), id, playbook)).isEmpty()) {
        continue;
      }
      if (found.get().record().isEmpty() || record.get().state() == RunRecord.State.ABORTED) {
        throw new Refusal("Run " + run.name() + " of this rollout "
            + (found.get().record().isEmpty() ? "can't be continued: " + found.get().damage() : "was aborted")
            + ".\nupg: To start a new run, pass another `--rollout`.");
      }
      return Optional.of(Continuation.of(run, false, false, false));
    }
    if (maxFailed.isPresent()) {
      checkFailures(id, maxFailed.get(), shared);
    }
    return Optional.empty();
  }

  private static void checkFailures(String id, int allowed, PostgresStore store) throws IOException, Refusal {
    var runs = store.failed().stream().filter(run -> run.rollout().equals(id)).toList();
    var clusters = runs.stream().map(RunSummary::cluster).distinct().toList();
    boolean waits = runs.stream().anyMatch(run -> run.state().equals(RunSummary.WAITING));
    if (clusters.size() > allowed) {
      throw new Refusal("Not started: rollout `" + id + "` has failed " + (waits ? "or is waiting for an answer " : "")
          + "on " + String.join(", ", clusters)
          + ", and `--max-failed` is " + allowed
          + ".\nupg: Resume or abort " + (waits ? "those" : "the failed") + " runs, then retry this job. See `upg show"
          + store.option()
          + " --cluster "
          + ShellQuote.word(clusters.getFirst()) + "`.");
    }
  }

  private static boolean matches(Map<String, String> facts, String id, Path playbook) {
    return id.equals(facts.get(RunRecord.ROLLOUT))
        && Path.of(facts.get("playbook")).getFileName().equals(playbook.getFileName());
  }
}
