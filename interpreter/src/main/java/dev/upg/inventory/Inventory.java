package dev.upg.inventory;

import dev.upg.language.source.Span;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Nodes and groups as an inventory file and the files beside it say, in the order written.
 *
 * @param groups each group's nodes, those of its children included, each once
 * @param descendants for each group, its own name and those of all groups below it
 * @param configured what was taken from Ansible's settings, for the operator
 * @param resolver resolves the files again, without the variables of the groups that it is given
 * @param servers those of the hosts that have been asked for them
 */
public record Inventory(List<InventoryNode> nodes, Map<String, List<InventoryNode>> groups,
    Map<String, Set<String>> descendants, Span file, Optional<String> configured,
    Function<Set<String>, Inventory> resolver,
    List<HostServers> servers) {
  public Inventory {
    nodes = List.copyOf(nodes);
    groups = java.util.Collections.unmodifiableMap(new LinkedHashMap<>(groups));
  }

  public Inventory with(List<HostServers> found) {
    return new Inventory(nodes, groups, descendants, file, configured, resolver.andThen(again -> again.with(found)),
        found);
  }

  /** With the encrypted files that a password typed since then opens. */
  public Inventory reread() {
    return resolver.apply(Set.of());
  }

  /** Without the variables of these groups, and those on the hosts' entries in them. */
  public Inventory withoutVariablesOf(Set<String> others) {
    return others.isEmpty() ? this : resolver.apply(others);
  }
}
