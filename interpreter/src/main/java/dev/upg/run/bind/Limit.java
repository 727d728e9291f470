package dev.upg.run.bind;

import dev.upg.inventory.HostServers;
import dev.upg.inventory.Inventory;
import dev.upg.inventory.InventoryNode;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.diagnostic.Names;
import dev.upg.language.diagnostic.Spelling;
import dev.upg.language.value.Value;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Ansible's host patterns, for {@code --limit}. Unlike there, a term that matches nothing is an error: it may be a misspelled exclusion. */
final class Limit {
  private static final Pattern TERM = Pattern.compile("(?:[^\\s:\\[]|\\[[^]]*]?)++");
  private static final Pattern SUBSCRIPT = Pattern.compile("([^~].*)\\[(?:(-?\\d{1,9})|(\\d{1,9})[:-](\\d{0,9}))]");
  private static final Pattern WILDCARD = Pattern.compile("\\[!?[^]\\[\\\\&^]+]|(?s:.)");

  /** The nodes that each name stands for. */
  private final Map<String, List<String>> names = new LinkedHashMap<>();
  private final Set<String> ofInventory;
  private final List<String> discovered = new ArrayList<>();
  private final boolean mayBeGone;
  private final Diagnostics diagnostics;

  /**
   * An inventory's group wins over a node of the same name, and both over the playbook's group.
   *
   * @param mayBeGone whether nodes may have left the inventory since the run started
   */
  Limit(Optional<Inventory> inventory, Map<String, List<Value.NodeRef>> groups, boolean mayBeGone,
      Diagnostics diagnostics) {
    this.mayBeGone = mayBeGone;
    this.diagnostics = diagnostics;
    inventory.ifPresent(given -> {
      given.groups().forEach((name, nodes) -> names.put(name, nodes.stream().map(InventoryNode::name).toList()));
      given.nodes().forEach(node -> names.putIfAbsent(node.name(), List.of(node.name())));
      addServers(given.servers(), groups);
    });
    ofInventory = new LinkedHashSet<>(names.keySet());
    groups.entrySet().stream().filter(group -> !group.getValue().isEmpty())
        .forEach(
            group -> names.putIfAbsent(group.getKey(), group.getValue().stream().map(Value.NodeRef::name).toList()));
  }

  /** A host stands for its servers, and for itself if another group has it. */
  private void addServers(List<HostServers> servers, Map<String, List<Value.NodeRef>> groups) {
    var bound = groups.values().stream().flatMap(List::stream).map(Value.NodeRef::name).collect(Collectors.toSet());
    var parts = new LinkedHashMap<String, List<String>>();
    for (var found : servers) {
      for (var server : found.names()) {
        parts.computeIfAbsent(found.host(), host -> new ArrayList<>(bound.contains(host) ? List.of(host) : List.of()))
            .add(server);
        names.putIfAbsent(server, List.of(server));
        discovered.add(server);
      }
    }
    names.replaceAll(
        (name, nodes) -> nodes.stream().flatMap(node -> parts.getOrDefault(node, List.of(node)).stream()).toList());
  }

  /** Intersections and exclusions apply last, wherever they stand. */
  Set<String> select(List<String> patterns) {
    var terms = patterns.stream().flatMap(this::terms)
        .collect(Collectors.partitioningBy(term -> term.matches("[!&].*")));
    var plain = terms.getOrDefault(false, List.of());
    var narrowing = terms.getOrDefault(true, List.of());
    var selected = new HashSet<String>();
    (plain.isEmpty() ? List.of("all") : plain).forEach(term -> selected.addAll(nodes(term)));
    for (var term : narrowing) {
      // Ansible has a localhost in every inventory.
      var matched = Set
          .copyOf(term.equals("!localhost") ? names.getOrDefault("localhost", List.of()) : nodes(term.substring(1)));
      selected.removeIf(node -> matched.contains(node) == term.startsWith("!"));
    }
    if (selected.isEmpty() && !mayBeGone && !diagnostics.hasErrors() && !names.keySet().containsAll(patterns)) {
      report("`--limit " + String.join(",", patterns) + "` selects no node");
    }
    return selected;
  }

  /** Colons separate terms, except in a name such as an IPv6 address. */
  private Stream<String> terms(String pattern) {
    return pattern.matches("[\\s:]*") || names.containsKey(pattern.replaceFirst("^[!&]", ""))
        ? Stream.of(pattern)
        : TERM.matcher(pattern).results().map(found -> found.group());
  }

  private List<String> nodes(String term) {
    if (term.isEmpty()) {
      diagnostics.add(Diagnostic.error(Code.UNKNOWN_LIMIT, "`--limit` has an empty name")
          .help("Check for an unset shell variable. Separate nodes and groups with commas: `--limit kv-1,kv-2`."));
      return List.of();
    }
    try {
      var found = match(term);
      if (found.isEmpty() && !mayBeGone) {
        report(term.matches("~.*|.*[*?\\[].*")
            ? "`" + term + "` in `--limit` matches no node or group"
            : "Unknown node or group `" + term + "` in `--limit`"
                + Spelling.nearest(term, new TreeSet<>(ofInventory)).map(near -> "; did you mean `" + near + "`?")
                    .orElse(""));
      }
      return found.orElse(List.of(term));
    } catch (PatternSyntaxException e) {
      report("Invalid pattern `" + term + "` in `--limit`: " + e.getDescription());
      return List.of();
    }
  }

  private Optional<List<String>> match(String term) {
    if (names.containsKey(term)) {
      return Optional.of(names.get(term));
    }
    var subscript = SUBSCRIPT.matcher(term);
    if (subscript.matches()) {
      return match(subscript.group(1)).map(nodes -> part(nodes, subscript)).filter(nodes -> !nodes.isEmpty());
    }
    var pattern = Pattern.compile(term.startsWith("~") ? term.substring(1) : glob(term));
    return Optional.of(ofInventory.stream().filter(name -> pattern.matcher(name).lookingAt()).toList())
        .filter(found -> !found.isEmpty())
        .map(found -> found.stream().flatMap(name -> names.getOrDefault(name, List.of()).stream()).toList());
  }

  /** A range includes its end. */
  private static List<String> part(List<String> nodes, Matcher subscript) {
    int index = Integer.parseInt(Objects.requireNonNullElse(subscript.group(2), subscript.group(3)));
    int first = index < 0 ? index + nodes.size() : index;
    int last = subscript.group(4) == null
        ? first
        : subscript.group(4).isEmpty() ? nodes.size() : Integer.parseInt(subscript.group(4));
    return IntStream.range(0, nodes.size()).filter(i -> i >= first && i <= last).mapToObj(nodes::get).toList();
  }

  /** Without the anchor at its start, Java takes quadratic time to compile a long name. */
  private static String glob(String term) {
    return WILDCARD.matcher(term).results().map(found -> switch (found.group()) {
      case "*" -> ".*";
      case "?" -> ".";
      case String set when set.length() > 2 -> set.replace("[!", "[^");
      default -> Pattern.quote(found.group());
    }).collect(Collectors.joining("", "\\A", "\\z"));
  }

  private void report(String title) {
    diagnostics
        .add(Diagnostic.error(Code.UNKNOWN_LIMIT, title).help("`upg inventory -i FILE` lists the nodes and groups."
            + (discovered.isEmpty() ? "" : " Found on its hosts: " + Names.of(discovered) + ".")));
  }
}
