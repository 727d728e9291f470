package dev.upg.run.history;

import dev.upg.language.meaning.ChangeMeaning;
import dev.upg.run.event.ClusterStatus.State;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Moment;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Follows what the nodes ran before the run, and what keeps them from returning to it. */
final class FormerStates {
  private static final String UNKNOWN = "unknown";

  private final Map<String, List<String>> installed = new HashMap<>();
  private Optional<String> playbook = Optional.empty();
  /** Has each node whose version was reported, also if it had none. */
  private final Map<String, Map<String, String>> parameters = new HashMap<>();
  private final Map<String, String> reported = new HashMap<>();
  private final Map<String, Moment.NoRollback> obstacles = new LinkedHashMap<>();
  private boolean isFinalizing;
  /** For a rollback: what the run that it undoes still has set. */
  final List<String> inherited = new ArrayList<>();

  void apply(Entry entry) {
    switch (entry) {
      case Entry.Opened run -> {
        playbook = Optional.ofNullable(run.facts().get(WayBack.PLAYBOOK));
        inherited.addAll(Entry.Opened.under(WayBack.INHERITED, run.facts()).values());
      }
      case Entry.Revised revision when revision.facts().isPresent() ->
        playbook = revision.facts().map(facts -> facts.get(WayBack.PLAYBOOK));
      case Entry.VersionSeen seen when seen.before().isPresent() || seen.after().isEmpty() -> {
        var former = of(seen.node());
        seen.before().ifPresent(version -> former.putIfAbsent(WayBack.VERSION, version));
        seen.before().ifPresent(version -> reported.putIfAbsent(seen.node(), version));
      }
      case Moment.RollbackParameter parameter -> of(parameter.node()).put(parameter.name(), parameter.value());
      case Moment.Installing files ->
        installed.computeIfAbsent(files.node(), any -> new ArrayList<>()).add(files.archive().orElse(UNKNOWN));
      case Moment.NoRollback obstacle -> obstacles.put(obstacle.node(), obstacle);
      case Moment.Finalizing begun -> isFinalizing = true;
      case Moment.Closed closed -> inherited.clear();
      default -> {
      }
    }
  }

  private Map<String, String> of(String node) {
    return parameters.computeIfAbsent(node, any -> new TreeMap<>());
  }

  /** A resume may have installed something else than the run first recorded. */
  private Map<String, String> returning(String node) {
    var all = new HashMap<>(parameters.getOrDefault(node, Map.of()));
    var sums = installed.getOrDefault(node, List.of());
    if (sums.contains(UNKNOWN) && all.containsKey(WayBack.VERSION)) {
      all.put(WayBack.UNDOES, UNKNOWN);
    } else if (!sums.isEmpty() && !all.getOrDefault(WayBack.UNDOES, UNKNOWN).equals(UNKNOWN)) {
      all.put(WayBack.UNDOES, String.join(" ", sums));
    }
    return Map.copyOf(all);
  }

  Optional<WayBack> wayBack(List<NodeState> nodes, List<ChangeAttempt> attempts) {
    // A node's own changes are only those of its turns.
    var takenDown = attempts.stream().filter(attempt -> attempt.wasSent() && attempt.intent.meaning().takesDown())
        .flatMap(attempt -> attempt.intent.target().or(attempt::actsOn).stream()).collect(Collectors.toSet());
    var changed = new LinkedHashMap<String, Map<String, String>>();
    nodes.stream().filter(node -> node.status().state() != State.NOT_TOUCHED && !node.status().unchanged())
        .filter(
            node -> !node.isGivenUp() && (node.status().state() == State.MAY_BE_DOWN || isWorkedOn(node, takenDown)))
        .sorted(Comparator.comparing(node -> !node.isLeftDown()))
        .forEach(node -> changed.put(node.name(), returning(node.name())));
    if (changed.isEmpty()) {
      return Optional.empty();
    }
    var recorded = obstacles.values().stream().filter(one -> changed.containsKey(one.node())).toList();
    // One that follows the finalizing is the playbook's own account of it.
    var obstacle = recorded.stream()
        .filter(one -> finalizing(attempts).stream().anyMatch(attempt -> attempt.intent.at().isBefore(one.at())))
        .map(Moment.NoRollback::reason).findFirst()
        .or(() -> finalized(attempts).map(what -> "the run " + what))
        .or(() -> recorded.stream().map(Moment.NoRollback::reason).findFirst());
    return playbook.map(name -> new WayBack(name, changed, Map.copyOf(reported), obstacle));
  }

  /** What the run has done, if it has begun to finalize. A command that failed may have had its effect. */
  Optional<String> finalized(List<ChangeAttempt> attempts) {
    var sent = finalizing(attempts);
    if (sent.isEmpty() && !isFinalizing) {
      return Optional.empty();
    }
    return Optional.of(!sent.isEmpty() && sent.getLast().outcome == Change.Outcome.COMPLETED
        ? "has finalized the upgrade"
        : "may have finalized the upgrade");
  }

  private static List<ChangeAttempt> finalizing(List<ChangeAttempt> attempts) {
    return attempts.stream()
        .filter(attempt -> attempt.wasSent() && attempt.intent.meaning().kind() == ChangeMeaning.Kind.FINALIZES)
        .toList();
  }

  /** If the playbook reports versions, a node without one has only served other work, such as a snapshot. */
  private boolean isWorkedOn(NodeState node, Set<String> takenDown) {
    if (node.keepsServer()) {
      return false;
    }
    return parameters.containsKey(node.name()) || (parameters.isEmpty() && (takenDown.contains(node.name())
        || node.changes().stream().anyMatch(change -> change.intent().meaning().mayTakeDown())));
  }
}
