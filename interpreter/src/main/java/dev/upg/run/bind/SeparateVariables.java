package dev.upg.run.bind;

import dev.upg.inventory.Inventory;
import dev.upg.inventory.InventoryNode;
import dev.upg.language.check.CheckedProgram;
import dev.upg.language.tree.Name;
import dev.upg.language.tree.TypeName;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * For {@code inventory apart}: keeps the variables of one database's groups from the nodes of another.
 *
 * @param found the inventory's groups for each of the playbook's
 */
record SeparateVariables(Inventory inventory, Map<CheckedProgram.Group, GroupFinder.Found> found) {
  /** Returns what gives a node the variables that it has in this group. Its address stays: it has one connection. */
  UnaryOperator<InventoryNode> of(CheckedProgram.Group group) {
    if (!group.declaration().isApart()) {
      return UnaryOperator.identity();
    }
    var others = related(other -> !isKin(group, other));
    others.removeAll(related(other -> isKin(group, other)));
    var nodes = inventory.withoutVariablesOf(others).nodes().stream()
        .collect(Collectors.toMap(InventoryNode::name, node -> node));
    return merged -> {
      var own = nodes.getOrDefault(merged.name(), merged);
      return new InventoryNode(merged.name(), own.variables(), merged.address(), own.become(), merged.origin(),
          merged.problems(), own.closed());
    };
  }

  /** Groups whose node types are from one module describe one cluster, as servers and their Sentinels do. */
  private static boolean isKin(CheckedProgram.Group one, CheckedProgram.Group other) {
    return one.equals(other) || (module(one).isPresent() && module(one).equals(module(other)));
  }

  private static Optional<String> module(CheckedProgram.Group group) {
    return group.declaration().alias().flatMap(alias -> alias instanceof TypeName.Named named
        ? named.module().map(Name::text)
        : Optional.empty());
  }

  /** The inventory's groups that these take their nodes from, and all above and below them. */
  private Set<String> related(Predicate<CheckedProgram.Group> isWanted) {
    var names = new HashSet<String>();
    found.entrySet().stream().filter(group -> isWanted.test(group.getKey()))
        .flatMap(group -> group.getValue().names().stream()).forEach(name -> {
          names.addAll(inventory.descendants().getOrDefault(name, Set.of()));
          inventory.descendants().forEach((above, below) -> {
            if (below.contains(name)) {
              names.add(above);
            }
          });
        });
    return names;
  }
}
