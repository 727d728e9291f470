package dev.upg.run.bind;

import dev.upg.language.check.CheckedProgram;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.diagnostic.Spelling;
import dev.upg.machines.inventory.Inventory;
import dev.upg.machines.inventory.InventoryNode;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds the group of the inventory that a playbook's group stands for. */
final class GroupFinder {
  /**
   * What {@code _} stands for in a name: the signs that Ansible replaces by it if told to (ansible-core 2.20,
   * {@code INVALID_VARIABLE_NAMES} in lib/ansible/constants.py, setting {@code force_valid_group_names}).
   */
  private static final Pattern REPLACED = Pattern.compile("^[\\d\\W]|\\W", Pattern.UNICODE_CHARACTER_CLASS);

  /** @param name as the inventory has it */
  record Found(String name, List<InventoryNode> nodes) {}

  private final Inventory inventory;
  private final Diagnostics diagnostics;

  GroupFinder(Inventory inventory, Diagnostics diagnostics) {
    this.inventory = inventory;
    this.diagnostics = diagnostics;
  }

  /** Empty when there is none, which is an error unless the playbook can do without. */
  Optional<Found> find(CheckedProgram.Group group) {
    var source = group.declaration().source();
    var name = source.orElse(group.name());
    var alike = source.isPresent() ? List.<String>of() : alike(name);
    if (inventory.groups().containsKey(name)) {
      var nodes = inventory.groups().get(name);
      alike.forEach(other -> warnOfOther(group, nodes, other));
      return Optional.of(new Found(name, nodes));
    }
    if (alike.size() == 1) {
      return Optional.of(new Found(alike.getFirst(), inventory.groups().get(alike.getFirst())));
    }
    if (alike.size() > 1) {
      diagnostics.add(Diagnostic.error(Code.MISSING_GROUP, "`" + name + "` could mean "
          + alike.stream().map(other -> "`" + other + "`").collect(Collectors.joining(" or ")) + " in the inventory",
          group.span(), "ambiguous group name").help("Choose one: " + from(group, alike.getFirst()) + "."));
    } else if (group.declaration().min() > 0) {
      diagnostics.add(Diagnostic.error(Code.MISSING_GROUP, "The inventory has no group `" + name + "`",
          inventory.file(), Spelling.label(name, inventory.groups().keySet(), "not in this file"))
          .related(group.span(), "required here, with " + GroupBinder.count(group))
          .help(
              "Add `[" + name + "]` to the inventory, or name an existing group in the playbook: " + from(group, "NAME")
                  + "."));
    }
    return Optional.empty();
  }

  private List<String> alike(String name) {
    return inventory.groups().keySet().stream()
        .filter(other -> !other.equals(name) && REPLACED.matcher(other).replaceAll("_").equals(name)).toList();
  }

  /** A group that holds the other one is what both names mean. */
  private void warnOfOther(CheckedProgram.Group group, List<InventoryNode> nodes, String other) {
    var left = inventory.groups().get(other).stream().filter(node -> !new HashSet<>(nodes).contains(node)).toList();
    if (!left.isEmpty()) {
      diagnostics.add(Diagnostic
          .warning(Code.MISSING_GROUP, "The inventory has both `" + group.name() + "` and `" + other
              + "`", left.getFirst().origin(), "only in `" + other + "`, so this playbook skips it")
          .related(group.span(), "this uses `" + group.name() + "`")
          .help("Choose one: " + from(group, group.name()) + " or " + from(group, other) + "."));
    }
  }

  private static String from(CheckedProgram.Group group, String name) {
    return "`group " + group.name() + " from \"" + name + "\"`";
  }
}
