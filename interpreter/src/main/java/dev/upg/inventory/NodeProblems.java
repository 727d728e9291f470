package dev.upg.inventory;

import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Names;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What is wrong with many nodes in the same way: told once, at the first of them. */
public final class NodeProblems {
  private final Map<Object, Diagnostic> first = new LinkedHashMap<>();
  private final Map<Object, Set<String>> others = new HashMap<>();

  /** What is wrong with how to reach these nodes. */
  public static List<Diagnostic> of(Collection<InventoryNode> nodes) {
    var problems = new NodeProblems();
    nodes.forEach(node -> node.problems().forEach(problem -> problems.add(kind(problem), node, problem)));
    return problems.all();
  }

  /** What stands in one place for many nodes is one problem. */
  public void add(Object cause, InventoryNode node, Diagnostic problem) {
    if (!first.computeIfAbsent(cause, any -> problem).equals(problem)) {
      others.computeIfAbsent(cause, any -> new LinkedHashSet<>()).add(node.name());
    }
  }

  public List<Diagnostic> all() {
    var all = new LinkedHashMap<>(first);
    others.forEach((cause, nodes) -> all.computeIfPresent(cause,
        (any, problem) -> problem.note("Also affects " + Names.of(nodes))));
    return List.copyOf(all.values());
  }

  /** Without its place, which a title may name, too. */
  private static Diagnostic kind(Diagnostic problem) {
    var label = problem.at().map(at -> at.text()).orElse("");
    return new Diagnostic(problem.severity(), problem.code(), problem.title().replaceAll(":\\d+$", "") + label,
        Optional.empty(), List.of(), problem.notes());
  }
}
