package dev.upg.run.bind;

import dev.upg.language.check.CheckedProgram;
import dev.upg.language.tree.Docs;
import dev.upg.language.value.Value;
import dev.upg.transport.host.HostAddress;
import dev.upg.transport.host.SudoPasswords;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A checked program with its inventory and parameters: all that a run needs to know before it starts.
 *
 * @param parameters the values given; a parameter that has a default may be missing
 * @param groups the nodes of each group of the inventory block; a variable that has a default, or may be discovered, may be missing
 * @param addresses how each of those nodes is reached, by name
 * @param inventory all its groups
 * @param limit the names of the nodes that loops are limited to; empty: no limit
 * @param undone for a rollback, what it has to know of the run that it undoes
 */
public record Bound(CheckedProgram program, Map<String, Value> parameters, Map<String, List<Value.NodeRef>> groups,
    Map<String, HostAddress> addresses, InventoryGroups inventory, Optional<Set<String>> limit, SudoPasswords sudo,
    Optional<Undone> undone) {
  /**
   * @param down the nodes that the run, or an earlier rollback of it, may have left down
   * @param postponed the changed nodes that are left to another rollback
   * @param unconfirmed the nodes that the run has treated as up again, without proof
   * @param failedCommands by node, the command whose failure is the only sign that it may be down
   */
  public record Undone(List<String> down, Set<String> postponed, List<String> unconfirmed,
      Map<String, String> failedCommands) {
    /**
     * @param left the changed nodes that no rollback has returned yet
     * @param returning those of them that this one returns
     */
    public static Undone of(List<String> left, List<String> returning, List<String> down) {
      return new Undone(down.stream().filter(left::contains).toList(),
          left.stream().filter(node -> !returning.contains(node)).collect(Collectors.toSet()), List.of(), Map.of());
    }

    /** With more nodes that may be down, though they have been returned. */
    public Undone withDown(List<String> returned) {
      return new Undone(Stream.concat(down.stream(), returned.stream()).distinct().toList(), postponed, unconfirmed,
          failedCommands);
    }

    public Undone withUnconfirmed(List<String> nodes) {
      return new Undone(down, postponed, nodes, failedCommands);
    }

    public Undone withFailedCommands(Map<String, String> commands) {
      return new Undone(down, postponed, unconfirmed, commands);
    }
  }

  public Bound(CheckedProgram program, Map<String, Value> parameters, Map<String, List<Value.NodeRef>> groups,
      Map<String, HostAddress> addresses, InventoryGroups inventory, Optional<Set<String>> limit, SudoPasswords sudo) {
    this(program, parameters, groups, addresses, inventory, limit, sudo, Optional.empty());
  }

  public Bound {
    parameters = Map.copyOf(parameters);
    addresses = Map.copyOf(addresses);
    groups = java.util.Collections.unmodifiableMap(new LinkedHashMap<>(groups));
  }

  /** The nodes of all groups. One that is in several groups appears once for each. */
  public Stream<Value.NodeRef> nodes() {
    return groups.values().stream().flatMap(List::stream);
  }

  public HostAddress address(Value.NodeRef node) {
    return addresses.get(node.name());
  }

  /** The group's nodes that may stand for several servers: they have no port, and the group has no other node at their address. */
  public List<Value.NodeRef> bareHosts(CheckedProgram.Group group) {
    return bareHosts(group, groups.getOrDefault(group.name(), List.of()), addresses);
  }

  static List<Value.NodeRef> bareHosts(CheckedProgram.Group group, List<Value.NodeRef> nodes,
      Map<String, HostAddress> addresses) {
    if (!group.listsServers()) {
      return List.of();
    }
    var counts = nodes.stream()
        .collect(Collectors.groupingBy(node -> addresses.get(node.name()), Collectors.counting()));
    return nodes.stream().filter(node -> !node.variables().containsKey(CheckedProgram.Group.PORT)
        && counts.get(addresses.get(node.name())) == 1).toList();
  }

  public Bound with(SudoPasswords passwords) {
    return new Bound(program, parameters, groups, addresses, inventory, limit, passwords, undone);
  }

  /** Whether {@code --limit}, if there is one, has the node. It never leaves out this machine. */
  public boolean isInLimit(Value.NodeRef node) {
    return !node.isInventoryNode() || limit.map(names -> names.contains(node.name())).orElse(true);
  }

  /**
   * Whether the limit keeps the node from a loop in a node's turn or in a scope. The limit of a rollback only says which nodes return, so it keeps
   * out only those that return later.
   */
  public boolean isWithheld(Value.NodeRef node) {
    return undone.map(run -> run.postponed().contains(node.name())).orElseGet(() -> !isInLimit(node));
  }

  /** Whether the limit has no node of any group that has this one. */
  public boolean isInOtherGroup(String node) {
    return groups.values().stream().filter(group -> group.stream().anyMatch(one -> one.name().equals(node)))
        .flatMap(List::stream).noneMatch(this::isInLimit);
  }

  /** The same as the rollback of a run. */
  public Bound undoing(Undone run) {
    return new Bound(program, parameters, groups, addresses, inventory, limit, sudo, Optional.of(run));
  }

  /** With what its rollback was given for the parameters of its {@code @current} scopes. */
  public Bound correctedBy(Bound rollback) {
    var corrected = new HashMap<>(parameters);
    program.currentParameters().stream().filter(rollback.program.currentParameters()::contains)
        .filter(rollback.parameters::containsKey).forEach(name -> corrected.put(name, rollback.parameters.get(name)));
    return new Bound(program, corrected, groups, addresses, inventory, limit, sudo, undone);
  }

  /** The secrets among its parameters and the variables of its nodes. */
  public Set<String> secrets() {
    var variables = nodes().flatMap(node -> node.variables().values().stream());
    return Stream.concat(parameters.values().stream(), variables).flatMap(Value::parts)
        .filter(Value.Secret.class::isInstance).map(secret -> ((Value.Secret) secret).value())
        .collect(Collectors.toSet());
  }

  /** @param order by group, the names that come first */
  public Bound inOrder(Function<String, List<String>> order) {
    var sorted = new LinkedHashMap<>(groups);
    sorted.replaceAll((group, nodes) -> {
      var ranks = new HashMap<String, Integer>();
      order.apply(group).forEach(name -> ranks.putIfAbsent(name, ranks.size()));
      return nodes.stream().sorted(Comparator.comparing(node -> ranks.getOrDefault(node.name(), Integer.MAX_VALUE)))
          .toList();
    });
    return new Bound(program, parameters, sorted, addresses, inventory, limit, sudo, undone);
  }

  /** Whether the playbook's {@code @rollback} is only for parameters that weren't given, or are empty. A misspelled name keeps the rollback. */
  public boolean hasNothingToUndo() {
    var names = Docs.rollbackParameters(program.unit().doc());
    var empty = List.of(Value.NONE, Value.text(""), Value.bool(false), new Value.Items(List.of()));
    return !names.isEmpty() && program.declaredParameters().keySet().containsAll(names)
        && names.stream().allMatch(name -> empty.contains(parameters.getOrDefault(name, Value.NONE)));
  }
}
