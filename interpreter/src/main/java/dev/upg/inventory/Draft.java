package dev.upg.inventory;

import dev.upg.inventory.vault.VaultKeys;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.source.Span;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What the inventory's files say so far; several files add to one draft. The groups never form a circle. */
final class Draft {
  static final String ALL = "all";
  static final String UNGROUPED = "ungrouped";
  /** More nodes than any cluster has; keeps a slip such as {@code db[1:9999999]} from filling the memory. */
  static final int MAX_NODES = 20_000;
  /** Deeper nesting is a mistake; keeps the walks over groups short. */
  static final int MAX_DEPTH = 100;

  final Map<String, DraftGroup> groups = new LinkedHashMap<>();
  final Map<String, DraftNode> nodes = new LinkedHashMap<>();
  /** The variables that a plugin's {@code compose} makes, each with the words of its expression. */
  final Map<String, List<String>> composed = new LinkedHashMap<>();
  final VaultKeys keys;
  final Diagnostics diagnostics;

  /** @param keys for what is encrypted */
  Draft(VaultKeys keys, Diagnostics diagnostics) {
    this.keys = keys;
    this.diagnostics = diagnostics;
    group(ALL).add(group(UNGROUPED));
  }

  DraftGroup group(String name) {
    return groups.computeIfAbsent(name, DraftGroup::new);
  }

  DraftNode node(String name, Span at) {
    return nodes.computeIfAbsent(name, n -> new DraftNode(n, at));
  }

  /** Records the file that has just been read as that of its new nodes. */
  void listedIn(Path file) {
    nodes.values().forEach(node -> node.file = node.file.or(() -> Optional.of(file)));
  }

  /** Puts hosts into a group. Of a host that was there before the port doesn't count, as in Ansible; its variables do. */
  void hosts(DraftGroup group, HostPattern hosts, Map<String, Setting> settings, Span at) {
    for (var name : hosts.names()) {
      boolean isNew = !nodes.containsKey(name);
      var node = node(name, at);
      hosts.port().ifPresent(port -> {
        var setting = Setting.of("ansible_port", Optional.of(port), at);
        if (isNew) {
          node.settings.add(setting);
        } else if (!settings.containsKey(setting.name())
            && !node.settings.reversed().stream().filter(other -> other.name().equals(setting.name())).findFirst()
                .flatMap(Setting::value)
                .equals(setting.value())) {
          diagnostics.add(Diagnostic.warning(Code.INVENTORY_SYNTAX, "This port for `" + name + "` is ignored", at,
              "as in Ansible, `:PORT` only applies where a host is first listed")
              .help("Write `ansible_port=" + port + "`, or move the port to the host's first entry."));
        }
      });
      group.add(node);
      node.settings.addAll(settings.values());
      node.listedWith.computeIfAbsent(group.name, _ -> new ArrayList<>()).addAll(settings.values());
    }
  }

  /** Sets a group's variable; {@code ansible_group_priority} changes the group instead, as in Ansible. */
  void set(DraftGroup group, Setting setting) {
    if (!setting.name().equals("ansible_group_priority")) {
      group.settings.add(setting);
      return;
    }
    var number = Values.wholeNumber(setting.value().map(Numeral::unspelled).orElse(""));
    if (number.isPresent()) {
      group.priority = number.get();
    } else {
      diagnostics.add(Diagnostic.error(Code.BAD_NODE_VARIABLE,
          "`ansible_group_priority` of `" + group.name + "` must be an integer", setting.origin(),
          "expected a number such as 10").help("Use an integer. The group with the higher priority wins."));
    }
  }

  /** Puts a group below another one, unless that would close a circle: then says so. */
  void nest(DraftGroup parent, DraftGroup child, Span at) {
    if (child.name.equals(ALL)) {
      report(at, "`all` can't be a child of `" + parent.name + "`", "`all` already contains every group",
          "Remove this line. To set a variable on every node, use `[all:vars]`.");
    } else if (child.withDescendants().contains(parent)) {
      report(at, "The group `" + parent.name + "` contains itself",
          child == parent
              ? "a group can't be its own child"
              : "`" + child.name + "` already contains `" + parent.name + "`",
          "Remove an entry to break the cycle.");
    } else {
      parent.add(child);
    }
  }

  void report(Span at, String title, String label, String help) {
    diagnostics.add(Diagnostic.error(Code.INVENTORY_SYNTAX, title, at, label).help(help));
  }
}
