package dev.upg.run.execute;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Names;
import dev.upg.language.diagnostic.Note;
import dev.upg.language.value.Value;
import dev.upg.run.bind.Bound;
import dev.upg.run.event.ClusterStatus;
import dev.upg.run.event.ClusterStatus.Command;
import dev.upg.run.event.ClusterStatus.Option;
import dev.upg.run.history.NodeState;
import dev.upg.run.history.OpenScope;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Place;
import dev.upg.run.state.Ledger;
import dev.upg.run.state.Recording;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a person must know when a run didn't succeed, whatever went wrong: how the cluster is left, and what to type.
 *
 * @param isReal whether the cluster lives on after the run
 * @param clusterLost whether a change was refused, as another run may hold the cluster
 * @param waitingFor the {@code confirm} that it stopped at
 * @param options what else leads past the failure
 * @param tolerated the failed nodes that a loop has continued without
 * @param refusal of a rollback that has failed before its first change
 */
record FinalReport(Bound bound, Ledger ledger, Recording recording, boolean isReal, boolean clusterLost,
    Optional<String> waitingFor, List<Option> options, List<String> tolerated, Optional<RollbackRefusal> refusal) {
  ClusterStatus status(Code code) {
    if (refusal.isPresent()) {
      return refusal.get().status(ledger.state().status(false), options);
    }
    var known = bound.nodes().map(Value.NodeRef::name).collect(Collectors.toSet());
    var status = ledger.state().status(false).onlyTouchedOr(known);
    return status.with(commands(code, status));
  }

  private List<Command> commands(Code code, ClusterStatus status) {
    if (!canResume()) {
      return Stream.concat(Command.AGAIN.with(Option.of(waitingFor, List.of())).stream(),
          rollback(Command.AGAIN.text() + " with --on-failure rollback")
              .filter(any -> code != Code.INTERRUPTED && waitingFor.isEmpty()).stream())
          .toList();
    }
    var resume = "upg resume" + recording.resumeOptions();
    var abort = "upg abort" + recording.resumeOptions();
    if (clusterLost) {
      return List.of(new Command("now", "don't restore settings manually", "the run holding the lock may rely on them"),
          new Command("continue", resume, "after that run finishes"),
          Command.abort(abort, "after that run finishes"));
    }
    var remark = switch (code) {
      case INTERRUPTED, UNANSWERED -> "";
      default -> Command.FIX_FIRST;
    };
    if (recording.aborting()) {
      return Command.abort(abort, remark)
          .with(Option.of(waitingFor, options.stream().filter(option -> !option.equals(Option.RERUN)).toList()));
    }
    var rollback = rollback("upg rollback" + recording.resumeOptions() + Option.neededBy("rollback", options));
    // An abort goes first only to try a restore again for which no correction is known.
    boolean hasCorrection = options.stream().anyMatch(option -> option.isNeeded() && !option.alsoFor().isEmpty());
    return hasCorrection || !ledger.state().isAnyNotRestored(Place.ROOT)
        ? Command.toContinue(resume, remark, rollback, abort, Option.of(waitingFor, options), status)
        : Stream
            .of(Stream
                .of(Command.abort(abort, "ends the run, and tries again to restore the settings")),
                Command.toResume(resume, remark, options).stream(), rollback.stream(),
                options.stream().flatMap(option -> option.toFallBack(abort)))
            .flatMap(some -> some).toList();
  }

  private Optional<Command> rollback(String typed) {
    var unreachable = RunFailure.unreachable(bound, ledger);
    return ledger.state().wayBack().map(way -> way.command(typed, unreachable));
  }

  private boolean canResume() {
    return isReal && !recording.name().isEmpty();
  }

  /** The same as notes of the failure, for files and programs. */
  List<Note> facts(Code code) {
    if (refusal.isPresent()) {
      return refusal.get().facts();
    }
    var nodes = ledger.state().loopNodes(false);
    var scopes = ledger.state().scopes().stream().collect(Collectors.partitioningBy(scope -> scope.failure().isEmpty(),
        Collectors.mapping(scope -> scope.withFailure(OpenScope::text), Collectors.toList())));
    var restored = ledger.state().restored();
    var facts = new LinkedHashMap<String, List<String>>();
    facts.put("done", nodes.stream().filter(NodeState::isDone).map(NodeState::name).toList());
    facts.put("not finished", nodes.stream().filter(this::isNotFinished).map(NodeState::name).toList());
    facts.put("left", left(nodes));
    facts.put("put back", restored.stream().distinct().map(scope -> {
      int times = Collections.frequency(restored, scope);
      return times == 1 ? scope : scope + " (" + times + " times)";
    }).toList());
    facts.put("still set", Stream.concat(ledger.state().inherited().stream(), scopes.get(true).stream()).toList());
    facts.put(Scopes.NOT_PUT_BACK, scopes.get(false));
    facts.put("next", List.of(next(code, scopes.get(false).isEmpty())));
    return facts.entrySet().stream().filter(fact -> !fact.getValue().isEmpty()).map(fact -> new Note(fact.getKey(),
        Names.of(fact.getValue()))).toList();
  }

  private boolean isNotFinished(NodeState node) {
    return node.isUnfinished() || tolerated.contains(node.name())
        || (node.lastTurn().equals(Optional.of(Entry.Node.State.FAILED)) && !node.isGivenUp() && !node.isExcluded());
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
      } + ledger.state().wayBack().filter(way -> way.obstacle().isEmpty())
          .map(way -> " Or run " + upg("rollback") + " to return " + way.text() + ".").orElse("") + secrets;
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
  private List<String> left(List<NodeState> inLoops) {
    var left = new LinkedHashSet<>(inLoops.stream().filter(node -> !node.isFinished()).map(NodeState::name).toList());
    bound.nodes().filter(bound::isInLimit).map(Value.NodeRef::name).forEach(left::add);
    left.retainAll(bound.addresses().keySet());
    Stream.concat(inLoops.stream().filter(this::isNotFinished),
        ledger.state().nodes(false).stream().filter(node -> node.isDone() || node.isExcluded() || node.isGivenUp()))
        .map(NodeState::name).forEach(left::remove);
    return List.copyOf(left);
  }
}
