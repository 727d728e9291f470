package dev.upg.cli.running;

import dev.upg.cli.options.RunOptions;
import dev.upg.cli.options.RunPolicy;
import dev.upg.cli.options.StoredOptions;
import dev.upg.language.check.CheckedProgram;
import dev.upg.run.bind.Acceptances;
import dev.upg.run.history.WayBack;
import dev.upg.run.session.Continuation;
import dev.upg.run.session.CopiedRun;
import dev.upg.run.session.LockAdvice;
import dev.upg.run.session.RollbackGoal;
import dev.upg.run.session.VersionHistory;
import dev.upg.transport.host.ShellQuote;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * What the operator has asked a rollback for.
 *
 * @param settings replace the recorded parameters
 * @param limit as for {@code --limit}
 * @param goal the version of {@code --to}
 * @param isConfirmed is set by the operator's yes, which covers all the runs that the command takes
 */
public record RollbackRequest(Map<String, String> settings, List<String> limit, Optional<String> goal, RunPolicy policy,
    AtomicBoolean isConfirmed) {
  static final String ACCEPT_CHANGES = "--accept-changes";

  /**
   * The command that asks for the same again, without secrets.
   *
   * @param options those of the run that is undone
   */
  String command(Continuation run, CheckedProgram rollback, RunOptions options) {
    var words = new ArrayList<>(List.of(start(run, options)));
    goal.ifPresent(version -> words.add("--to " + ShellQuote.word(version)));
    if (!limit.isEmpty()) {
      words.add("--limit " + ShellQuote.word(String.join(",", limit)));
    }
    settings.forEach((name, text) -> {
      if (name.startsWith(Acceptances.PREFIX)) {
        words.add("--accept " + ShellQuote.word(name.substring(Acceptances.PREFIX.length()) + "=" + text));
      } else if (!Preparation.isSecret(rollback, name)) {
        words.add("--set " + name + "=" + ShellQuote.word(text));
      }
    });
    var givenUp = run.instructions().givenUp();
    if (!givenUp.isEmpty()) {
      words.add("--give-up " + ShellQuote.word(String.join(",", givenUp.keySet())));
      words.add("--reason " + ShellQuote.word(String.join("; ", new LinkedHashSet<>(givenUp.values()))));
    }
    policy.approved().forEach(name -> words.add("--approve " + ShellQuote.word(name)));
    if (run.acceptChanges()) {
      words.add(ACCEPT_CHANGES);
    }
    if (policy.yes()) {
      words.add("--yes");
    }
    return String.join(" ", words);
  }

  /** The copy of another machine's run is deleted if nothing has been changed. */
  private static String start(Continuation run, RunOptions options) {
    return CopiedRun.origin(run.record())
        .map(origin -> LockAdvice.takeOver(origin, StoredOptions.access(options)) + run.record().secretOptions())
        .orElseGet(() -> run.record().command("rollback"));
  }

  /** What {@code --to} asks for, without secrets. */
  Optional<RollbackGoal> recorded(CheckedProgram rollback) {
    var shown = new LinkedHashMap<>(settings);
    shown.keySet().removeIf(name -> Preparation.isSecret(rollback, name));
    return goal.map(version -> new RollbackGoal(version, limit, shown));
  }

  boolean setsParameters() {
    return settings.keySet().stream().anyMatch(name -> !name.startsWith(Acceptances.PREFIX));
  }

  /** The way back of a step, with the operator's parameters. A node whose former version is unknown gets the goal. */
  WayBack way(VersionHistory.Step step) {
    return step.way().with(goal.map(version -> Map.of(WayBack.VERSION, version)).orElse(Map.of()), settings);
  }
}
