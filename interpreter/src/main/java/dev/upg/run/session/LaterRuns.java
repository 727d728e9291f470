package dev.upg.run.session;

import dev.upg.run.eval.DownNodes;
import dev.upg.run.event.ClusterStatus;
import dev.upg.run.event.ClusterStatus.State;
import dev.upg.run.history.Change;
import dev.upg.run.history.NodeState;
import dev.upg.run.history.RunRecord;
import dev.upg.run.history.WayBack;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.RunFiles;
import dev.upg.run.journal.RunStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the runs after one that is rolled back have done, as far as its store has their journals.
 *
 * @param runs the oldest first
 */
public record LaterRuns(RunRecord undone, List<RunRecord> runs) {
  /** Reads them, without {@code own}: the rollback that is being continued. */
  public static LaterRuns of(RunRecord undone, RunStore store, Optional<RunFiles> own) throws IOException {
    var runs = new ArrayList<RunRecord>();
    for (var run : store.list("")) {
      if (run.name().equals(undone.folder().name())) {
        break;
      }
      if (!run.isReadOnly() && !own.map(RunFiles::name).equals(Optional.of(run.name()))) {
        var found = EarlierRuns.read(run);
        found.record().or(found::before).filter(record -> !record.isPractice())
            .ifPresent(runs::addFirst);
      }
    }
    return new LaterRuns(undone, runs);
  }

  /** The nodes that the run or a later rollback may have left down, unless a later rollback has finished them. */
  public List<String> mayBeDown() {
    return down().stream().map(ClusterStatus.Node::name).toList();
  }

  /** The same, each in its last state. */
  public List<ClusterStatus.Node> down() {
    var down = new LinkedHashMap<String, ClusterStatus.Node>();
    var rollbacks = runs.stream().filter(run -> isOwnRollback(run)
        || (run.rollsBack().isPresent()
            && undone.rollbackPlaybook().equals(Optional.ofNullable(run.opened().facts().get("playbook")))
            && sharesNodes(run)));
    Stream.concat(Stream.of(undone), rollbacks).flatMap(run -> run.allNodes().stream()).forEach(node -> {
      if (node.isLeftDown()) {
        down.put(node.name(), node.status());
      } else if (node.isDone()) {
        down.remove(node.name());
      }
    });
    return List.copyOf(down.values());
  }

  /** The nodes that the run has treated as up again, without proof. */
  public List<String> unconfirmed() {
    return undone.allNodes().stream().filter(node -> node.status().state() == State.MAY_BE_DOWN && !node.isLeftDown())
        .map(NodeState::name).toList();
  }

  /** By node, the run's last command there, if that has failed and none is known to stop a server. */
  public Map<String, String> failedCommands() {
    return undone.allNodes().stream()
        .filter(node -> !node.changes().isEmpty() && node.changes().getLast().outcome() == Change.Outcome.FAILED)
        .filter(
            node -> node.changes().stream().noneMatch(change -> change.intent().meaning().transition().beginsOutage()))
        .collect(Collectors.toMap(NodeState::name, node -> node.changes().getLast().intent().what()));
  }

  /** The nodes that may have been down, and that a rollback has changed without finding them up. */
  public List<String> unchecked() throws IOException {
    var entries = new ArrayList<Entry>();
    for (var rollback : rollbacks().toList()) {
      entries.addAll(rollback.folder().contents().entries());
    }
    return DownNodes.unchecked(entries);
  }

  /** By node, the later runs whose changes don't stand in the way of a rollback: they have been rolled back, or are those rollbacks. */
  public Map<String, Set<String>> reverted() throws IOException {
    var names = new HashSet<String>();
    var nodes = new HashSet<>(RolledBack.left(undone));
    var firstChanges = new HashSet<String>();
    for (var run : runs.stream().filter(this::sharesNodes).toList()) {
      if (run.rollbackPlaybook().isPresent()) {
        var left = RolledBack.left(run);
        left.forEach(nodes::remove);
        if (left.isEmpty()) {
          names.add(run.folder().name());
        }
        // A run from elsewhere may have come between the two.
        run.wayBack().ifPresent(way -> way.nodes().keySet().stream().filter(firstChanges::add)
            .filter(node -> WayBack.differ(way.former(node), undone.versionLeftOn(node))).forEach(nodes::remove));
      } else if (runs.stream().anyMatch(later -> run.rollsBack().equals(Optional.of(later.folder().name())))) {
        names.add(run.folder().name());
      } else {
        nodes.removeIf(node -> !firstChanges.contains(node)
            && WayBack.differ(run.versionLeftOn(node), undone.versionLeftOn(node)));
        run.rollsBack().ifPresent(earlier -> names.add(run.folder().name()));
      }
    }
    return nodes.stream().collect(Collectors.toMap(node -> node, node -> names));
  }

  private Stream<RunRecord> rollbacks() {
    return runs.stream().filter(this::isOwnRollback);
  }

  private boolean isOwnRollback(RunRecord run) {
    return run.rollsBack().equals(Optional.of(undone.folder().name()));
  }

  /** Why the run can't be rolled back any more: another has finalized an upgrade with one of its nodes in the inventory. */
  public Optional<String> obstacle() {
    return runs.stream().filter(this::sharesNodes)
        .flatMap(run -> run.finalized().map(what -> "the later run " + run.folder().name() + " " + what).stream())
        .findFirst();
  }

  private boolean sharesNodes(RunRecord run) {
    return undone.status().nodes().stream()
        .anyMatch(node -> !Collections.disjoint(addresses(run, node.name()), addresses(undone, node.name())));
  }

  /** A resume may have accepted a new node, or a new address. */
  private static List<String> addresses(RunRecord run, String node) {
    return run.inputs().stream().flatMap(inputs -> RunIdentity.address(inputs.identity(), node).stream()).toList();
  }
}
