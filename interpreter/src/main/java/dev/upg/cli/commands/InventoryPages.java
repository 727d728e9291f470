package dev.upg.cli.commands;

import dev.upg.inventory.Inventory;
import dev.upg.inventory.InventoryNode;
import dev.upg.inventory.InventoryReader;
import dev.upg.inventory.Variable;
import dev.upg.inventory.ansible.AnsibleConfig;
import dev.upg.language.diagnostic.Cells;
import dev.upg.run.json.JsonOutput;
import dev.upg.transport.host.HostAddress;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * An inventory as resolved, node by node. Not shown is what a playbook declares as secret, has a name like one, or is made from one.
 *
 * @param secrets names of variables that aren't shown, beside those whose names tell
 */
record InventoryPages(Inventory inventory, Set<String> secrets) {
  private static final Pattern SECRET = Pattern.compile("(?i).*(passw(or)?d|passphrase|_pass|secret|token|api_?key).*");
  private static final String HIDDEN = "<hidden>";

  void printText(PrintWriter out) {
    var separator = "";
    for (var node : inventory.nodes()) {
      out.print(separator);
      separator = "\n";
      out.println(Cells.visible(node.name()));
      out.println("  groups     " + String.join(", ", groups(node)));
      out.println("  address    " + node.unusable().map(problem -> "none: " + Cells.oneLine(problem.title()))
          .orElseGet(() -> address(node.address())));
      node.address().identityFile().ifPresent(key -> out.println("  key        " + key));
      node.become().ifPresent(user -> out.println("  become     " + user));
      printVariables(node, out);
    }
  }

  /** {@code {"version":1,"nodes":[{name, groups[], address, unusable?, become?, variables{name: {value, origin}}}]}}. */
  void printJson(PrintWriter out) throws IOException {
    var json = JsonOutput.document();
    var nodes = json.putArray("nodes");
    for (var node : inventory.nodes()) {
      var one = nodes.addObject().put("name", node.name());
      groups(node).forEach(one.putArray("groups")::add);
      one.put("address", address(node.address()));
      node.unusable().ifPresent(problem -> one.put("unusable", problem.title()));
      node.become().ifPresent(user -> one.put("become", user));
      var variables = one.putObject("variables");
      node.variables().values().forEach(variable -> variables.putObject(variable.name())
          .<ObjectNode>set("value", json(isSecret(variable) ? HIDDEN : variable.value().orElse(null)))
          .put("origin", origin(variable)));
    }
    JsonOutput.println(json, out);
  }

  /** {@code user@host:port}, with what the inventory leaves open left out. */
  private static String address(HostAddress address) {
    if (address.local()) {
      return "this machine";
    }
    return address.user().map(user -> user + "@").orElse("") + address.host()
        + address.port().map(port -> ":" + port).orElse("");
  }

  private void printVariables(InventoryNode node, PrintWriter out) {
    if (node.variables().isEmpty()) {
      return;
    }
    out.println("  variables");
    int names = width(node.variables().keySet().stream().toList());
    var values = node.variables().values().stream().map(this::shown).toList();
    int column = Math.min(40, width(values));
    int i = 0;
    for (var variable : node.variables().values()) {
      out.println("    " + Cells.pad(Cells.visible(variable.name()), names) + "  " + Cells.pad(values.get(i++), column)
          + "  " + origin(variable));
    }
  }

  private String shown(Variable variable) {
    return isSecret(variable)
        ? HIDDEN
        : variable.spelled().map(value -> Cells.oneLine(value.toString())).orElse("none");
  }

  private boolean isSecret(Variable variable) {
    return Stream.concat(Stream.of(variable.name()), variable.sources().stream())
        .anyMatch(name -> secrets.contains(name) || SECRET.matcher(name).matches());
  }

  private static String origin(Variable variable) {
    var at = variable.origin();
    return switch (at.file().name()) {
      case AnsibleConfig.ENVIRONMENT -> "$" + at.text();
      case InventoryReader.EXPORTER -> InventoryReader.EXPORTER;
      default -> at.file().name() + ":" + at.line();
    };
  }

  private List<String> groups(InventoryNode node) {
    return inventory.groups().entrySet().stream()
        .filter(group -> group.getValue().stream().anyMatch(member -> member.name().equals(node.name())))
        .map(Map.Entry::getKey).toList();
  }

  private static int width(List<String> texts) {
    return texts.stream().mapToInt(Cells::width).max().orElse(0);
  }

  /** @param value String, Boolean, Long, Double, List or Map of these, or null */
  private static JsonNode json(Object value) {
    var nodes = JsonNodeFactory.instance;
    return switch (value) {
      case null -> nodes.nullNode();
      case Boolean bool -> nodes.booleanNode(bool);
      case Long number -> nodes.numberNode(number);
      case Double number -> nodes.numberNode(number);
      case List<?> list -> nodes.arrayNode().addAll(list.stream().map(InventoryPages::json).toList());
      case Map<?, ?> map -> {
        var object = nodes.objectNode();
        map.forEach((key, item) -> object.set(String.valueOf(key), json(item)));
        yield object;
      }
      default -> nodes.stringNode(value.toString());
    };
  }
}
