package dev.upg.inventory;

import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.source.Span;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Works out groups, precedence and addresses. The order is in the package's description. */
final class Resolver {
  private final Draft draft;
  private final List<VariableFiles> files;
  private final InventoryUse use;
  private final ProjectSettings project;
  /** The groups whose variables are left out. */
  private final Set<String> hidden;
  private final Map<String, List<String>> members = new LinkedHashMap<>();
  private final Map<DraftGroup, Integer> depths = new HashMap<>();
  private final Map<String, List<FileVariables>> groupFiles = new HashMap<>();

  /** @param files those of each folder, the strongest last */
  Resolver(Draft draft, List<VariableFiles> files, InventoryUse use, ProjectSettings project) {
    this(draft, files, use, project, Set.of());
  }

  private Resolver(Draft draft, List<VariableFiles> files, InventoryUse use, ProjectSettings project,
      Set<String> hidden) {
    this.hidden = hidden;
    this.use = use;
    this.project = project;
    this.draft = draft;
    this.files = List.copyOf(files);
  }

  Inventory resolve(Span file) {
    var all = draft.group(Draft.ALL);
    for (var group : draft.groups.values()) {
      if (group != all && group.parents.isEmpty()) {
        all.add(group);
      }
    }
    measureDepths(all);
    placeUngrouped(all);
    draft.groups.keySet().forEach(name -> groupFiles.put(name,
        files.stream().map(folder -> folder.read("group_vars", name)).toList()));
    draft.groups.forEach((name, group) -> members.put(name,
        group.withDescendants().stream().flatMap(part -> part.nodes.stream()).map(node -> node.name).distinct()
            .toList()));
    var settings = new LinkedHashMap<String, Map<String, Setting>>();
    var closed = new HashMap<String, List<VaultFile>>();
    draft.nodes.forEach((name, node) -> {
      var written = written(node);
      settings.put(name, effective(written.settings()));
      closed.put(name, written.closed());
    });
    hideComposedSecrets(settings);
    var templates = templates(settings);
    var nodes = new LinkedHashMap<String, InventoryNode>();
    draft.nodes.forEach((name, node) -> nodes.put(name, node(node, settings.get(name), closed.get(name), templates)));
    var groups = new LinkedHashMap<String, List<InventoryNode>>();
    members.forEach((group, names) -> groups.put(group, names.stream().map(nodes::get).toList()));
    var descendants = new HashMap<String, Set<String>>();
    draft.groups.forEach((name, group) -> descendants.put(name,
        group.withDescendants().stream().map(part -> part.name).collect(Collectors.toSet())));
    return new Inventory(List.copyOf(nodes.values()), groups, descendants, file, project.summary(),
        others -> new Resolver(draft, files, use, project, others).resolve(file), List.of());
  }

  /** {@code ungrouped} has exactly the nodes that no other group has, wherever their lines stood. */
  private void placeUngrouped(DraftGroup all) {
    var ungrouped = draft.group(Draft.UNGROUPED);
    for (var node : draft.nodes.values()) {
      boolean grouped = node.groups.stream().anyMatch(group -> group != all && group != ungrouped);
      if (grouped) {
        ungrouped.nodes.remove(node);
        node.groups.remove(ungrouped);
      } else {
        ungrouped.add(node);
      }
    }
  }

  /** Ansible's "special variables" that need no play. */
  private Optional<Object> special(String name, String variable) {
    var node = draft.nodes.get(name);
    return switch (variable) {
      case "inventory_hostname" -> Optional.of(name);
      case "inventory_hostname_short" -> Optional.of(name.matches("\\d+(\\.\\d+){3}") ? name : name.split("\\.", 2)[0]);
      case "groups" -> Optional.of(members);
      case "group_names" -> Optional.of(groupsOf(node).stream().skip(1).map(group -> group.name).sorted().toList());
      case "inventory_file" -> node.file.map(Resolver::absolute);
      case "inventory_dir" -> node.file.map(file -> absolute(file.resolveSibling("")));
      case "playbook_dir" -> use.playbookFolder().map(Resolver::absolute);
      default -> Optional.empty();
    };
  }

  static String absolute(Path path) {
    return path.toAbsolutePath().normalize().toString();
  }

  private FileVariables written(DraftNode node) {
    var effective = new FileVariables();
    var groups = groupsOf(node).stream().filter(group -> !hidden.contains(group.name)).toList();
    groups.forEach(group -> effective.settings().addAll(group.settings));
    groupFiles.get(Draft.ALL).forEach(effective::add);
    for (int folder = 0; folder < files.size(); folder++) {
      for (var group : groups.subList(1, groups.size())) {
        effective.add(groupFiles.get(group.name).get(folder));
      }
    }
    effective.settings().addAll(ownSettings(node));
    files.forEach(folder -> effective.add(folder.read("host_vars", node.name)));
    return effective;
  }

  /** A node has one address, whichever of its entries describes it. */
  private List<Setting> ownSettings(DraftNode node) {
    var foreign = hidden.stream().flatMap(group -> node.listedWith.getOrDefault(group, List.of()).stream())
        .filter(setting -> !Set.of("ansible_host", "ansible_ssh_host").contains(setting.name())).toList();
    return node.settings.stream().filter(setting -> !foreign.contains(setting)).toList();
  }

  private Map<String, Setting> effective(List<Setting> written) {
    var settings = new LinkedHashMap<String, Setting>();
    boolean merges = project.mergesMaps();
    written.forEach(setting -> settings.merge(setting.name(), setting,
        (weaker, stronger) -> merges ? stronger.over(weaker) : stronger));
    return settings;
  }

  private Templates templates(Map<String, Map<String, Setting>> settings) {
    return new Templates(settings, this::special, project::login, use.config()::environment);
  }

  /** Ansible exports in plain text what a plugin has made from an encrypted value. */
  private void hideComposedSecrets(Map<String, Map<String, Setting>> settings) {
    draft.composed.forEach((name, words) -> {
      var templates = templates(settings);
      settings.forEach((node, own) -> {
        if (words.stream().filter(own::containsKey)
            .map(word -> templates.result(node, own.get(word)).value().orElse(""))
            .anyMatch(value -> Values.hasLeaf(value, Vaulted.class::isInstance))) {
          own.computeIfPresent(name,
              (any, plain) -> new Setting(name, plain.value().map(Vaulted::all), plain.origin(), plain.problem()));
        }
      });
    });
  }

  private InventoryNode node(DraftNode node, Map<String, Setting> own, List<VaultFile> closed,
      Templates templates) {
    var settings = new LinkedHashMap<>(own);
    project.complete(settings,
        Connection.isLocal(node.name, name -> Optional.ofNullable(own.get(name)).flatMap(Setting::value)));
    var variables = new LinkedHashMap<String, Variable>();
    var problems = new Diagnostics();
    settings.forEach((name, setting) -> {
      var variable = new Variable(setting, () -> templates.result(node.name, setting));
      Optional.of(variable).filter(any -> Connection.USED.contains(name))
          .flatMap(any -> setting.problem().or(() -> Unusable.forAddress(variable)))
          .ifPresentOrElse(problems::add, () -> variables.put(name, variable));
    });
    var connection = Connection.of(node.name, variables, problems);
    return new InventoryNode(node.name, variables, connection.address(), connection.become(), node.origin,
        problems.sorted(), closed);
  }

  /** All groups above a node, the weakest first; {@code all} has depth 0 and so comes first. */
  private List<DraftGroup> groupsOf(DraftNode node) {
    var found = DraftGroup.reached(node.groups, group -> group.parents);
    found.add(draft.group(Draft.ALL));
    return found.stream().sorted(Comparator.<DraftGroup>comparingInt(depths::get)
        .thenComparingLong(group -> group.priority).thenComparing(group -> group.name)).toList();
  }

  /** The longest way from {@code all} to each group; a group is done once all its parents are. */
  private void measureDepths(DraftGroup all) {
    var waitingFor = new HashMap<DraftGroup, Integer>();
    depths.put(all, 0);
    var done = new ArrayDeque<>(List.of(all));
    while (!done.isEmpty()) {
      var parent = done.pop();
      for (var child : parent.children) {
        depths.merge(child, depths.get(parent) + 1, Math::max);
        if (waitingFor.merge(child, 1, Integer::sum) == child.parents.size()) {
          done.push(child);
        }
      }
    }
  }
}
