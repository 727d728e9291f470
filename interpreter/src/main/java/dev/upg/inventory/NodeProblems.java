package dev.upg.inventory;

import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Names;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What is wrong with many nodes in the same way: told once, at the first of them. */
public final class NodeProblems {
  private NodeProblems() {}

  public static List<Diagnostic> of(Collection<InventoryNode> nodes) {
    var first = new LinkedHashMap<Diagnostic, Diagnostic>();
    var others = new LinkedHashMap<Diagnostic, Set<String>>();
    for (var node : nodes) {
      for (var problem : node.problems()) {
        var kind = kind(problem);
        // What stands in one place for many nodes is one problem.
        if (!first.computeIfAbsent(kind, unknown -> problem).equals(problem)) {
          others.computeIfAbsent(kind, unknown -> new LinkedHashSet<>()).add(node.name());
        }
      }
    }
    var told = new ArrayList<Diagnostic>();
    first.forEach((kind, problem) -> told.add(others.containsKey(kind)
        ? problem.note("Also affects " + Names.of(others.get(kind)))
        : problem));
    return told;
  }

  /** Without its place, which a title may name, too. */
  private static Diagnostic kind(Diagnostic problem) {
    var label = problem.at().map(at -> at.text()).orElse("");
    return new Diagnostic(problem.severity(), problem.code(), problem.title().replaceAll(":\\d+$", "") + label,
        Optional.empty(), List.of(), problem.notes());
  }
}
