package dev.upg.run.session;

import dev.upg.run.eval.DownNodes;
import dev.upg.run.event.ClusterStatus.State;
import dev.upg.run.history.NodeState;
import dev.upg.run.history.RunRecord;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.RunFiles;
import dev.upg.run.journal.RunStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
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
        found.record().or(found::before).filter(record -> !record.opened().facts().containsKey("practice"))
            .ifPresent(runs::addFirst);
      }
    }
    return new LaterRuns(undone, runs);
  }

  /** The nodes that the run or one of its rollbacks may have left down, unless a later rollback has finished them. */
  public List<String> mayBeDown() {
    var down = new LinkedHashSet<String>();
    Stream.concat(Stream.of(undone), rollbacks()).flatMap(run -> run.allNodes().stream()).forEach(node -> {
      if (node.isLeftDown()) {
        down.add(node.name());
      } else if (node.isDone()) {
        down.remove(node.name());
      }
    });
    return List.copyOf(down);
  }

  /** The nodes that the run has treated as up again, without proof. */
  public List<String> unconfirmed() {
    return undone.allNodes().stream().filter(node -> node.status().state() == State.MAY_BE_DOWN && !node.isLeftDown())
        .map(NodeState::name).toList();
  }

  /** The nodes that may have been down, and that a rollback has changed without finding them up. */
  public List<String> unchecked() throws IOException {
    var entries = new ArrayList<Entry>();
    for (var rollback : rollbacks().toList()) {
      entries.addAll(rollback.folder().contents().entries());
    }
    return DownNodes.unchecked(entries);
  }

  private Stream<RunRecord> rollbacks() {
    return runs.stream().filter(run -> run.rollsBack().equals(Optional.of(undone.folder().name())));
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
