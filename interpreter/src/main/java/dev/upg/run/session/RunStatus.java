package dev.upg.run.session;

import dev.upg.language.diagnostic.Names;
import dev.upg.run.event.ClusterStatus;
import dev.upg.run.event.EventListener;
import dev.upg.run.event.RunEvent;
import dev.upg.run.history.NodeState;
import dev.upg.run.history.OpenScope;
import dev.upg.run.history.RunRecord;
import dev.upg.run.journal.Entry;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** What a run is at, in one line for those who are kept out by it. Thread-safe. */
final class RunStatus implements EventListener {
  /** By node: the step that it is in; may be empty. */
  private final Map<String, String> nodes = new LinkedHashMap<>();
  private final List<RunEvent.ScopeEntered> scopes = new ArrayList<>();
  private boolean isAtPrompt;

  @Override
  public synchronized void on(RunEvent event) {
    switch (event) {
      case RunEvent.NodeStarted e -> nodes.put(e.node(), "");
      case RunEvent.NodeEnded e -> nodes.remove(e.node());
      case RunEvent.StepStarted e -> e.node().ifPresent(node -> nodes.replace(node, ": " + e.title()));
      case RunEvent.StepEnded e -> e.node().ifPresent(node -> nodes.replace(node, ""));
      case RunEvent.ScopeEntered e -> scopes.add(e);
      case RunEvent.ScopeLeft e -> leave(e);
      case RunEvent.Asked e -> isAtPrompt = e.person();
      case RunEvent.Decided _ -> isAtPrompt = false;
      default -> {
      }
    }
  }

  private void leave(RunEvent.ScopeLeft left) {
    scopes.stream().filter(scope -> scope.scope().equals(left.scope()) && scope.node().equals(left.node())).findFirst()
        .ifPresent(scopes::remove);
  }

  synchronized String text() {
    var parts = new ArrayList<String>();
    if (isAtPrompt) {
      parts.add("waiting at the failure prompt");
    }
    nodes.forEach((node, step) -> parts.add(node + step));
    if (!scopes.isEmpty()) {
      parts.add("set: "
          + Names.of(scopes.stream().map(scope -> scope.text().isEmpty() ? scope.scope() : anonymous(scope.node()))
              .distinct().toList()));
    }
    return String.join("; ", parts);
  }

  /** For a scope that has a text of its own. That may hold values, and its call is source text that the operator may never have seen. */
  private static String anonymous(Optional<String> node) {
    return "hooks or temporary settings" + node.map(name -> " on " + name).orElse("");
  }

  /** The same for a run that isn't at work, as everybody on a node may read it: neither values nor commands. */
  static String leftOnNodes(RunRecord record) {
    return left(record, record.scopes().stream().filter(scope -> !scope.restoresNothing())
        .map(scope -> scope.enterText().isEmpty() ? scope.withoutValues().text() : anonymous(scope.node())).distinct()
        .toList(),
        Entry.Intent::where);
  }

  /** The same with values and commands. */
  static String leftBehind(RunRecord record) {
    return left(record, record.openScopes(OpenScope::brief), Entry.Intent::what);
  }

  private static String left(RunRecord record, List<String> scopes, Function<Entry.Intent, String> shown) {
    var parts = new ArrayList<String>();
    var half = record.unfinished().stream().filter(node -> node.status().state() != ClusterStatus.State.MAY_BE_DOWN)
        .map(NodeState::name).toList();
    if (!half.isEmpty()) {
      parts.add("unfinished: " + Names.of(half));
    }
    if (!scopes.isEmpty()) {
      parts.add("still set: " + Names.of(scopes));
    }
    record.status().nodes().stream().filter(node -> node.state() == ClusterStatus.State.MAY_BE_DOWN)
        .collect(Collectors.groupingBy(ClusterStatus.Node::label, TreeMap::new,
            Collectors.mapping(ClusterStatus.Node::title, Collectors.toList())))
        .descendingMap().forEach((label, nodes) -> parts.addFirst(label + ": " + Names.of(nodes)));
    record.cut().forEach(intent -> parts.add("result unknown: " + intent.node().map(node -> node
        + ": ").orElse("")
        + shown.apply(intent)));
    return String.join("; ", parts);
  }
}
