package dev.upg.inventory;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** A group while its files are being read. Identity, not equality, tells groups apart. */
final class DraftGroup {
  final String name;
  final Set<DraftNode> nodes = new LinkedHashSet<>();
  final Set<DraftGroup> parents = new LinkedHashSet<>();
  final Set<DraftGroup> children = new LinkedHashSet<>();
  /** The strongest last. */
  final List<Setting> settings = new ArrayList<>();
  /** Among groups of one depth the larger one is stronger. */
  long priority = 1;

  DraftGroup(String name) {
    this.name = name;
  }

  void add(DraftNode node) {
    nodes.add(node);
    node.groups.add(this);
  }

  void add(DraftGroup child) {
    children.add(child);
    child.parents.add(this);
  }

  /** This group and all below it, each once: itself, then its children, then theirs, as {@code groups} has them in Ansible. */
  Set<DraftGroup> withDescendants() {
    return reached(Set.of(this), group -> group.children);
  }

  /** These groups and all that further steps lead to, breadth first. */
  static Set<DraftGroup> reached(Set<DraftGroup> first, Function<DraftGroup, Set<DraftGroup>> step) {
    var found = new LinkedHashSet<DraftGroup>();
    var open = new ArrayDeque<>(first);
    while (!open.isEmpty()) {
      var group = open.remove();
      if (found.add(group)) {
        open.addAll(step.apply(group));
      }
    }
    return found;
  }
}
