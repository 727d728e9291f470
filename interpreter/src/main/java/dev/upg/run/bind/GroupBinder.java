package dev.upg.run.bind;

import dev.upg.inventory.Inventory;
import dev.upg.inventory.InventoryNode;
import dev.upg.inventory.NodeProblems;
import dev.upg.inventory.Unevaluated;
import dev.upg.inventory.Variable;
import dev.upg.inventory.VaultFile;
import dev.upg.inventory.vault.VaultFailure;
import dev.upg.language.check.CheckedProgram;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.diagnostic.Spelling;
import dev.upg.language.value.Value;
import dev.upg.transport.host.HostAddress;
import dev.upg.transport.host.SudoPasswords;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Holds an inventory against the {@code inventory} block: groups, counts, variables and their types. */
final class GroupBinder {
  private final boolean opensVaults;
  private final Diagnostics diagnostics;
  private boolean reportedVault;
  /** A node in two groups that both want the same variable is told once. */
  private final Set<String> told = new HashSet<>();
  private final NodeProblems problems = new NodeProblems();
  private final Map<String, InventoryNode> used = new LinkedHashMap<>();
  /** The inventory's groups that the nodes come from. */
  private final Set<String> bound = new HashSet<>();

  private GroupBinder(boolean opensVaults, Diagnostics diagnostics) {
    this.opensVaults = opensVaults;
    this.diagnostics = diagnostics;
  }

  /** @param opensVaults whether secrets are wanted that are encrypted; if not, they have no value */
  static Bound bind(CheckedProgram program, Inventory inventory, Map<String, List<String>> mapped, boolean opensVaults,
      int missing,
      Diagnostics diagnostics) {
    var problems = new Diagnostics();
    var binder = new GroupBinder(opensVaults, problems);
    var finder = new GroupFinder(program.groups().values(), inventory, mapped, problems);
    var groups = new LinkedHashMap<String, List<Value.NodeRef>>();
    var found = new LinkedHashMap<CheckedProgram.Group, GroupFinder.Found>();
    program.groups().values().forEach(group -> {
      groups.put(group.name(), List.of());
      finder.find(group).ifPresent(nodes -> found.put(group, nodes));
    });
    var separate = new SeparateVariables(inventory, found);
    found.forEach(
        (group, nodes) -> groups.put(group.name(), binder.group(group, nodes, separate.of(group), inventory, missing)));
    var closed = binder.used.values().stream().flatMap(node -> node.closed().stream()).distinct().toList();
    if (closed.stream().anyMatch(VaultFile::opensNow)) {
      // The password was typed for one secret, but the file's other variables count as well.
      return bind(program, inventory.reread(), mapped, opensVaults, missing, diagnostics);
    }
    binder.problems.all().forEach(problems::add);
    problems.sorted().forEach(diagnostics::add);
    if (opensVaults && !binder.reportedVault) {
      closed.forEach(file -> diagnostics.add(Diagnostic.warning(Code.BAD_NODE_VARIABLE,
          "Can't decrypt `" + file.origin().file().name() + "`, so its variables aren't used", file.origin(),
          "it may override other values and the playbook's defaults").note(file.reason())));
    }
    NodeProblems.of(binder.used.values().stream().distinct().toList()).forEach(diagnostics::add);
    var passwords = new HashMap<String, SudoPasswords.Given>();
    binder.used.forEach((name, node) -> BecomePassword.of(node).ifPresent(given -> passwords.put(name, given)));
    return new Bound(program, Map.of(), groups, binder.addresses(),
        InventoryGroups.of(inventory, binder.bound, binder.used), Optional.empty(), new SudoPasswords(passwords));
  }

  /** @param view gives a node the variables that it has in this group */
  private List<Value.NodeRef> group(CheckedProgram.Group group, GroupFinder.Found found,
      UnaryOperator<InventoryNode> view, Inventory inventory,
      int missing) {
    bound.addAll(found.names());
    var nodes = found.nodes();
    var servers = new ArrayList<Value.NodeRef>();
    for (var node : nodes) {
      var host = node(view.apply(node), group, inventory.groups().containsKey(found.name()) ? found.name() : "all");
      for (var server : servers(host, group, inventory)) {
        used.put(server.name(), node);
        servers.add(server);
      }
    }
    boolean mayGrow = inventory.servers().isEmpty() && !Bound.bareHosts(group, servers, addresses()).isEmpty();
    if (!mayGrow && servers.size() < group.declaration().min() - missing
        || missing < Integer.MAX_VALUE && group.declaration().max().filter(max -> servers.size() > max).isPresent()) {
      diagnostics.add(Diagnostic.error(Code.NODE_COUNT, "The group `" + found.name() + "` has " + nodes(servers.size())
          + ", " + "expected " + count(group), nodes.isEmpty() ? inventory.file() : nodes.getLast().origin(),
          nodes.isEmpty() ? "this group is empty" : "the group's last node").related(group.span(), "required here"));
    }
    return List.copyOf(servers);
  }

  /** A node for each server that was found on the host, or else the host itself. */
  private List<Value.NodeRef> servers(Value.NodeRef host, CheckedProgram.Group group, Inventory inventory) {
    var servers = new ArrayList<Value.NodeRef>();
    for (var found : inventory.servers()) {
      if (found.host().equals(host.name()) && found.group().equals(group.declaration().inventoryName())) {
        for (long port : found.ports()) {
          var variables = new LinkedHashMap<>(host.variables());
          variables.put(CheckedProgram.Group.PORT, new Value.Int(port));
          servers.add(new Value.NodeRef(found.name(port), host.host(), host.become(), variables));
        }
        inventory.nodes().stream().filter(other -> found.names().contains(other.name()))
            .forEach(other -> diagnostics.add(Diagnostic.error(Code.BAD_NODE_VARIABLE,
                "A server that was found on `" + host.name() + "` has the name of another node", other.origin(),
                "already in the inventory").help(
                    "Rename this node, or give each server of `" + host.name()
                        + "` its own line with a `" + group.declaration().source(CheckedProgram.Group.PORT) + "`.")));
      }
    }
    return servers.isEmpty() ? List.of(host) : servers.stream().distinct().toList();
  }

  private Map<String, HostAddress> addresses() {
    var addresses = new HashMap<String, HostAddress>();
    used.forEach((name, node) -> addresses.put(name, node.address()));
    return addresses;
  }

  static String count(CheckedProgram.Group group) {
    long min = group.declaration().min();
    return group.declaration().max().map(max -> max == min ? nodes(min) : min + " to " + nodes(max))
        .orElse(min + " or more nodes");
  }

  static String nodes(long count) {
    return count == 1 ? "1 node" : count + " nodes";
  }

  private Value.NodeRef node(InventoryNode node, CheckedProgram.Group group, String groupName) {
    var values = new LinkedHashMap<String, Value>();
    var missing = new ArrayList<String>();
    for (var name : group.type().variables().keySet()) {
      var type = group.type().variables().get(name);
      var source = group.declaration().source(name);
      var given = Optional.ofNullable(node.variables().get(source));
      try {
        if (SecretVariables.holdsSecret(type)) {
          given = secret(source, given, node.closed(), opensVaults);
        }
        if (given.isPresent()) {
          values.put(name, TypedValue.of(given.get().spelled(), type));
        } else if (group.declaration().discovery().isEmpty() && group.defaultOf(name).isEmpty()) {
          if (group.requires(name)) {
            missing.add(name);
          } else {
            values.put(name, Value.NONE);
          }
        }
      } catch (TypedValue.Closed e) {
        if (opensVaults) {
          reportedVault = true;
          var value = given.filter(found -> unevaluated(found).isEmpty());
          diagnostics.add(Diagnostic.error(Code.BAD_NODE_VARIABLE, "Can't decrypt the secret `" + source + "`",
              value.map(Variable::origin).orElseGet(() -> node.closed().getLast().origin()), value.isPresent()
                  ? "encrypted with Ansible Vault"
                  : "it may be in this vault-encrypted file")
              .related(group.spanOf(name), "required here").note(e.getMessage()));
        }
      } catch (TypedValue.NotOfType e) {
        var found = given.orElseThrow();
        var error = Diagnostic.error(Code.BAD_NODE_VARIABLE,
            "`" + source + "` of `" + node.name()
                + (unevaluated(found).isPresent() ? "` can't be evaluated" : "` is not a valid `" + type + "`"),
            found.origin(), e.getMessage())
            .related(group.spanOf(name), "declared here");
        report(List.of(source, found.origin(), e.getMessage()), source, node,
            unevaluated(found).isPresent() ? error.help(Unevaluated.REMEDY) : error);
      }
    }
    for (var name : missing) {
      var source = group.declaration().source(name);
      var error = Diagnostic.error(Code.MISSING_NODE_VARIABLE,
          "`" + node.name() + "` has no variable `" + source + "`", node.origin(),
          "not set for this node" + Spelling.nearest(source, node.variables().keySet())
              .map(near -> "; did you mean `" + near + "`?").orElse(""))
          .related(group.spanOf(name), "required here").help(node.howToSet(source, groupName));
      report(List.of(source, groupName), source, node, node.closed().isEmpty()
          ? error
          : error.related(node.closed().getLast().origin(),
              "if it is in this encrypted file, declare it as a `secret`"));
    }
    return new Value.NodeRef(node.name(), node.address().host(), node.become(), values);
  }

  private void report(List<Object> cause, String variable, InventoryNode node, Diagnostic error) {
    if (told.add(node.name() + "/" + variable)) {
      problems.add(cause, node, error);
    }
  }

  /** One that stands nowhere else, or whose template lacks something, may be in an encrypted file. */
  static Optional<Variable> secret(String name, Optional<Variable> given, List<VaultFile> files, boolean opensVaults)
      throws TypedValue.Closed {
    var template = given.flatMap(GroupBinder::unevaluated);
    return given.isEmpty() || template.isPresent()
        ? encrypted(template.flatMap(Unevaluated::reference).orElse(name), files, opensVaults).or(() -> given)
        : given;
  }

  private static Optional<Unevaluated> unevaluated(Variable variable) {
    return variable.value().filter(Unevaluated.class::isInstance).map(Unevaluated.class::cast);
  }

  private static Optional<Variable> encrypted(String name, List<VaultFile> files, boolean opensVaults)
      throws TypedValue.Closed {
    for (var file : files.reversed()) {
      if (!opensVaults) {
        throw new TypedValue.Closed("this command doesn't decrypt vaults");
      }
      try {
        var found = file.find(name);
        if (found.isPresent()) {
          return found;
        }
      } catch (VaultFailure e) {
        throw new TypedValue.Closed(e.getMessage());
      }
    }
    return Optional.empty();
  }
}
