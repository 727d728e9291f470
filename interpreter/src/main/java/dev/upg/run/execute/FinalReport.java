package dev.upg.run.execute;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Names;
import dev.upg.language.diagnostic.Note;
import dev.upg.language.value.Value;
import dev.upg.run.bind.Bound;
import dev.upg.run.event.ClusterStatus;
import dev.upg.run.event.ClusterStatus.Command;
import dev.upg.run.event.ClusterStatus.Option;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.OpenScope;
import dev.upg.run.state.Ledger;
import dev.upg.run.state.Recording;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a person must know when a run didn't succeed, whatever went wrong: how the cluster is left, and what to type.
 *
 * @param isReal whether the cluster lives on after the run
 * @param clusterLost whether a change was refused, as another run may hold the cluster
 * @param waitingFor the {@code confirm} that it stopped at
 * @param options what else leads past the failure
 */
record FinalReport(Bound bound, Ledger ledger, Recording recording, boolean isReal, boolean clusterLost,
    Optional<String> waitingFor, List<Option> options) {
  ClusterStatus status(Code code) {
    var known = bound.groups().values().stream().flatMap(List::stream).map(Value.NodeRef::name).collect(Collectors
        .toSet());
    return ledger.status().status(false, ledger.progress().notPutBackByPlace()).onlyTouchedOr(known).with(commands(
        code));
  }

  private List<Command> commands(Code code) {
    if (!canResume()) {
      return Command.AGAIN.with(Option.of(waitingFor, List.of()));
    }
    var resume = "upg resume" + recording.resumeOptions();
    var abort = "upg abort" + recording.resumeOptions();
    if (clusterLost) {
      return List.of(new Command("now", "don't restore settings manually", "the run holding the lock may rely on them"),
          new Command("continue", resume, "after that run finishes"),
          new Command("restore", abort, "after that run finishes"));
    }
    var remark = switch (code) {
      case INTERRUPTED, UNANSWERED -> "";
      default -> Command.FIX_FIRST;
    };
    if (recording.aborting()) {
      return new Command("restore", abort, remark)
          .with(Option.of(waitingFor, options.stream().filter(option -> !option.equals(Option.RERUN)).toList()));
    }
    return ledger.progress().notPutBack().isEmpty()
        ? Command.toContinue(resume, remark, abort, Option.of(waitingFor, options))
        : Stream.concat(
            Stream.of(new Command("restore", abort, "tries again to restore the settings; or restore them manually")),
            new Command("continue", resume, remark).with(options).stream()).toList();
  }

  private boolean canResume() {
    return isReal && !recording.name().isEmpty();
  }

  /** The same as notes of the failure, for files and programs. */
  List<Note> facts(Code code) {
    var progress = ledger.progress();
    var pending = ledger.status().pending();
    var facts = new LinkedHashMap<String, List<String>>();
    facts.put("done", progress.done().stream().filter(ledger.status()::isDone).toList());
    facts.put("not finished", Stream.concat(progress.failed().stream(), pending.stream()).distinct().toList());
    facts.put("left", without(pending, left()));
    facts.put("put back", progress.putBack());
    facts.put("still set", stillSet());
    facts.put(Scopes.NOT_PUT_BACK, progress.notPutBack());
    facts.put("next", List.of(next(code, progress.notPutBack().isEmpty())));
    return facts.entrySet().stream().filter(fact -> !fact.getValue().isEmpty()).map(fact -> new Note(fact.getKey(),
        Names.of(fact.getValue()))).toList();
  }

  private static List<String> without(Set<String> pending, List<String> nodes) {
    return nodes.stream().filter(node -> !pending.contains(node)).toList();
  }

  /** Scopes that stay on purpose, and those of earlier processes that this one didn't reach. */
  private List<String> stillSet() {
    var unreached = ledger.history().enteredScopes().values().stream()
        .filter(scope -> ledger.unreached().contains(scope.place()))
        .sorted(Comparator.comparing(Entry.ScopeEntered::place));
    return Stream.concat(ledger.progress().staying().stream(), unreached.map(scope -> OpenScope.of(scope).text()))
        .toList();
  }

  private String next(Code code, boolean allPutBack) {
    if (clusterLost && canResume()) {
      return "Don't restore settings manually: the run holding the lock may rely on them. After it finishes, run "
          + upg("resume") + " to continue or " + upg("abort") + " to restore settings only.";
    }
    var secrets = recording.secretOptions().isEmpty()
        ? ""
        : " FILE must contain the secret parameters, which aren't stored.";
    if (recording.aborting()) {
      return (allPutBack ? "Fix" : "Restore the settings listed above manually, or fix")
          + " the cause, then run " + upg("abort") + " again." + secrets;
    }
    var first = allPutBack
        ? ""
        : canResume()
            ? "Restore the settings listed above manually, or try " + upg("abort") + ". "
            : "Restore the settings listed above manually. ";
    if (canResume()) {
      return first + switch (code) {
        case INTERRUPTED -> "Run " + upg("resume") + " to continue.";
        case UNANSWERED -> "Run " + upg("resume") + " to get the prompt again"
            + waitingFor.map(confirm -> ", or add `--approve " + confirm + "` to answer yes").orElse("") + ".";
        default -> "Fix the cause, then run " + upg("resume") + ".";
      } + secrets;
    }
    return first + switch (code) {
      case INTERRUPTED -> "Run the same command again to start over.";
      case UNANSWERED -> "Rerun the same command to get the prompt again.";
      default -> "Fix the cause, then run the same command again.";
    };
  }

  private String upg(String command) {
    return "`upg " + command + recording.resumeOptions() + "`";
  }

  /** The nodes left in the loops that began, then the groups of loops that didn't. */
  private List<String> left() {
    var known = new LinkedHashSet<>(ledger.progress().left());
    for (var group : bound.groups().values()) {
      group.stream().map(Value.NodeRef::name).filter(name -> bound.limit().map(limit -> limit.contains(name))
          .orElse(true)).forEach(known::add);
    }
    known.removeIf(ledger.status()::isDone);
    known.removeAll(ledger.progress().failed());
    known.removeAll(ledger.progress().skipped());
    known.removeIf(ledger::isGivenUp);
    return List.copyOf(known);
  }
}
