package dev.upg.run.session;

import dev.upg.run.history.NodeState;
import dev.upg.run.history.OpenScope;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * How the inventory's nodes differ from those that a run began with: which are gone, are new, have another name or another address.
 *
 * @param before the identity of the run, see {@link RunIdentity}
 * @param nodes what is known of them
 * @param scopes what is still set
 */
public record NodeChanges(Map<String, String> before, Map<String, String> now, List<NodeState> nodes,
    List<OpenScope> scopes) {
  /** What all nodes that are this machine have. */
  private static final String LOCAL = "localhost";

  /** One sentence for each. */
  public List<String> told() {
    var told = new ArrayList<String>();
    var renamed = new TreeSet<String>();
    for (var node : RunIdentity.nodes(before)) {
      var address = RunIdentity.address(before, node).orElseThrow();
      var addressNow = RunIdentity.address(now, node);
      if (addressNow.isEmpty()) {
        var name = nameNow(address);
        name.ifPresent(renamed::add);
        told.add("node " + node + (name.isPresent()
            ? " was renamed to " + name.get() + " (" + address + ") and counts as a new node"
            : " was removed") + state(node));
      } else if (!addressNow.get().equals(address)) {
        told.add("node " + node + " has a new address: was `" + address + "`, is now `" + addressNow.get() + "`"
            + state(node));
      }
      if (addressNow.isPresent() && !RunIdentity.variables(before, node).equals(RunIdentity.variables(now, node))) {
        told.add("node " + node + " was `" + RunIdentity.variables(before, node) + "`, is now `"
            + RunIdentity.variables(now, node) + "`");
      }
    }
    RunIdentity.nodes(now).stream().filter(node -> RunIdentity.address(before, node).isEmpty()).filter(Predicate.not(
        renamed::contains)).forEach(node -> told.add("node " + node + " is new"));
    return told;
  }

  private String state(String node) {
    var stillSet = scopes.stream().filter(scope -> scope.node().equals(Optional.of(node))).map(OpenScope::brief)
        .toList();
    boolean isUnfinished = nodes.stream().anyMatch(known -> known.name().equals(node) && known.isUnfinished());
    return (isUnfinished ? "; it was unfinished" : "")
        + (stillSet.isEmpty() ? "" : "; still set: " + String.join(", ", stillSet));
  }

  /** The only new node at an address that a node had which is gone. */
  private Optional<String> nameNow(String address) {
    var there = RunIdentity.nodes(now).stream().filter(node -> RunIdentity.address(now, node).equals(Optional.of(
        address)) && RunIdentity.address(before, node).isEmpty()).toList();
    return there.size() == 1 && !address.equals(LOCAL) ? Optional.of(there.getFirst()) : Optional.empty();
  }
}
