package dev.upg.run.session;

import dev.upg.run.history.NodeState;
import dev.upg.run.history.RunInputs;
import dev.upg.run.history.RunRecord;
import dev.upg.run.history.WayBack;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.RunFiles;
import dev.upg.run.journal.RunStore;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The versions that the nodes of a run have had, according to the latest journals of its store. A journal is read when it is first needed. */
public final class VersionHistory {
  private static final int RUNS = 50;

  /** The rollback of these nodes of a run. */
  public record Step(RunRecord run, List<String> nodes) {
    public String name() {
      return run.folder().name();
    }

    public WayBack way() {
      return run.wayBack().orElseThrow().only(nodes);
    }
  }

  /**
   * The way to a version.
   *
   * @param steps the latest run first
   * @param stranded the nodes that run another version, and for which no run leads to this one
   */
  public record Route(List<Step> steps, List<String> stranded) {}

  private final RunRecord anchor;
  private final Deque<RunFiles> unread = new ArrayDeque<>();
  /** The latest first, each with the nodes that no rollback has returned. */
  private final List<Step> runs = new ArrayList<>();

  /** For the cluster of this run. This process must not have a journal open: reading it would release its file lock. */
  public VersionHistory(RunRecord anchor, RunStore store) throws IOException {
    this.anchor = anchor;
    if (!anchor.isPractice()) {
      store.list("").stream().filter(run -> !run.isReadOnly()).limit(RUNS).forEach(unread::add);
    }
  }

  /** The rollbacks that bring the selected nodes to a version. */
  public Route to(String version, Predicate<String> isSelected) throws IOException {
    var nodes = new TreeMap<Integer, List<String>>();
    var stranded = new ArrayList<String>();
    for (var node : nodes().stream().filter(isSelected).toList()) {
      path(node, version).ifPresentOrElse(
          path -> path.forEach(run -> nodes.computeIfAbsent(run, any -> new ArrayList<>()).add(node)),
          () -> stranded.add(node));
    }
    return new Route(
        nodes.entrySet().stream().map(run -> new Step(runs.get(run.getKey()).run(), run.getValue())).toList(),
        stranded);
  }

  /** The latest run of the cluster that has nodes left to return. */
  public Optional<Step> latest() throws IOException {
    for (int i = 0; has(i); i++) {
      var step = runs.get(i);
      if (step.nodes().stream().anyMatch(node -> nodes().contains(node) && isSameServer(step.run(), node))) {
        return Optional.of(step);
      }
    }
    return Optional.empty();
  }

  /** The versions that the node had before the runs that still stand, the latest first. */
  public Set<String> formerVersions(String node) throws IOException {
    var versions = new LinkedHashSet<String>();
    for (int i = 0; has(i); i++) {
      if (runs.get(i).nodes().contains(node) && runs.get(i).way().changesVersion(node)
          && isSameServer(runs.get(i).run(), node)) {
        runs.get(i).way().former(node).ifPresent(versions::add);
      }
    }
    return versions;
  }

  private List<String> nodes() {
    return anchor.allNodes().stream().filter(node -> !node.isGivenUp()).map(NodeState::name).toList();
  }

  /** The indexes of the runs to undo; empty if they don't lead to the version. A node without any recorded version needs none. */
  private Optional<List<Integer>> path(String node, String wanted) throws IOException {
    var path = new ArrayList<Integer>();
    var current = Optional.<String>empty();
    for (int i = 0; has(i); i++) {
      var run = runs.get(i).run();
      if (!isSameServer(run, node)) {
        continue;
      }
      var way = run.wayBack().filter(found -> found.changesVersion(node));
      boolean stands = way.isPresent() && runs.get(i).nodes().contains(node);
      var left = way.isPresent() && !stands ? way.get().former(node) : run.versionLeftOn(node);
      current = current.or(() -> left);
      boolean hasArrived = current.filter(version -> WayBack.isSame(version, wanted)).isPresent();
      // A node that was drained but not upgraded still needs its rollback.
      if (stands && way.orElseThrow().leadsTo(node, wanted) && (!hasArrived || run.isHalfDone())) {
        path.add(i);
        return Optional.of(path);
      }
      if (hasArrived) {
        return Optional.of(path);
      }
      if (stands && !WayBack.differ(left, current)) {
        path.add(i);
        current = way.orElseThrow().former(node);
      }
    }
    return current.isEmpty() ? Optional.of(path) : Optional.empty();
  }

  /** A directory may have the runs of several clusters, and of several databases on the same machines. */
  private boolean isSameServer(RunRecord run, String node) {
    var own = anchor.inputs().getLast();
    var other = run.inputs().getLast();
    if (!RunIdentity.address(own.identity(), node).equals(RunIdentity.address(other.identity(), node))
        || Collections.disjoint(groups(own, node), groups(other, node))) {
      return false;
    }
    if (anchor.cluster().isEmpty() && !hasSameFacts(own, other, "ssh-config")) {
      return false;
    }
    return RunIdentity.node(own.identity(), node).equals(RunIdentity.node(other.identity(), node))
        || (hasSameFacts(own, other, "inventory ") && run.rollbackPlaybook().equals(anchor.rollbackPlaybook()));
  }

  private static boolean hasSameFacts(RunInputs one, RunInputs other, String prefix) {
    return Entry.Opened.under(prefix, one.facts()).equals(Entry.Opened.under(prefix, other.facts()));
  }

  private static List<String> groups(RunInputs inputs, String node) {
    return Entry.Opened.under("group ", inputs.identity()).entrySet().stream()
        .filter(group -> (" " + group.getValue() + " ").contains(" " + node + " ")).map(Map.Entry::getKey).toList();
  }

  /** The history ends at a journal that can't be read, since that run may have changed anything. */
  private boolean has(int index) throws IOException {
    while (runs.size() <= index && !unread.isEmpty()) {
      var record = EarlierRuns.read(unread.removeFirst()).record();
      if (record.isEmpty()) {
        unread.clear();
      } else if (!record.get().isPractice()) {
        runs.add(new Step(record.get(), RolledBack.left(record.get())));
      }
    }
    return index < runs.size();
  }
}
