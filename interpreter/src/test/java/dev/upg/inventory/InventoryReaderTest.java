package dev.upg.inventory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Golden;
import dev.upg.inventory.ansible.AnsibleConfig;
import dev.upg.inventory.vault.VaultKeys;
import dev.upg.language.diagnostic.Diagnostics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class InventoryReaderTest {
  private static final Path CASES = Path.of("src/test/resources/inventory");
  private static final ObjectMapper JSON = new ObjectMapper();

  @TempDir
  Path folder;

  @TestFactory
  Stream<DynamicTest> readsWhatAnsibleReads() throws IOException {
    return cases("ok").map(path -> DynamicTest.dynamicTest(path.getFileName().toString(), () -> {
      var diagnostics = new Diagnostics();
      var inventory = InventoryReader.read(input(path), InventoryUse.ALONE, diagnostics);
      assertTrue(inventory.isPresent(), () -> InventoryText.of(diagnostics));
      inventory.get().nodes().stream().flatMap(node -> node.problems().stream()).forEach(diagnostics::add);
      Golden.compare(CASES.resolve("ok").resolve(path.getFileName() + ".out"),
          masked(InventoryText.of(diagnostics) + InventoryText.of(inventory.get())));
    }));
  }

  /** They are told where somebody wants such a node. */
  @TestFactory
  Stream<DynamicTest> keepsNodesThatCannotBeReached() throws IOException {
    return cases("unusable").map(path -> DynamicTest.dynamicTest(path.getFileName().toString(), () -> {
      var diagnostics = new Diagnostics();
      var inventory = InventoryReader.read(input(path), InventoryUse.ALONE, diagnostics);
      assertTrue(inventory.isPresent(), () -> InventoryText.of(diagnostics));
      assertEquals("", InventoryText.of(diagnostics));
      inventory.get().nodes().stream().filter(node -> node.unusable().isPresent())
          .flatMap(node -> node.problems().stream()).forEach(diagnostics::add);
      Golden.compare(CASES.resolve("unusable").resolve(path.getFileName() + ".err"),
          masked(InventoryText.of(diagnostics)));
    }));
  }

  /**
   * In {@code ansible.json} is what ansible-inventory 2.20.3 printed with {@code --list --playbook-dir .}, in the folder
   * {@code playbook}, for {@code -i inventories/prod/hosts}.
   */
  @Test
  void readsVariablesBesideThePlaybookAsAnsibleDoes() throws IOException {
    var playbooks = CASES.resolve("playbook");
    var inventory = InventoryReader.read(List.of(playbooks.resolve("inventories/prod/hosts")),
        new InventoryUse(Optional.of(playbooks), VaultKeys.NONE, AnsibleConfig.NONE, InventoryUse.Purpose.RUN),
        new Diagnostics()).orElseThrow();
    assertEquals(JSON.readTree(playbooks.resolve("ansible.json").toFile()).path("_meta").path("hostvars"),
        JSON.readTree(JSON.writeValueAsString(variables(inventory))));
  }

  @TestFactory
  Stream<DynamicTest> reportsEverythingWrongInOneGo() throws IOException {
    return cases("errors").map(path -> DynamicTest.dynamicTest(path.getFileName().toString(), () -> {
      var diagnostics = new Diagnostics();
      var inventory = InventoryReader.read(input(path), InventoryUse.ALONE, diagnostics);
      assertTrue(inventory.isEmpty());
      assertTrue(diagnostics.hasErrors());
      Golden.compare(CASES.resolve("errors").resolve(path.getFileName() + ".err"),
          masked(InventoryText.of(diagnostics)));
    }));
  }

  /**
   * The files in ansible/ are what ansible-inventory 2.14.18 or 2.20.3 printed with --list for the inventories in ok/; only
   * numbers beyond 64 bits are text in them, as they are here.
   */
  @TestFactory
  Stream<DynamicTest> agreesWithAnsibleOnVariablesAndGroups() throws IOException {
    return cases("ok").map(path -> DynamicTest.dynamicTest(path.getFileName().toString(), () -> {
      var inventory = InventoryReader.read(input(path), InventoryUse.ALONE, new Diagnostics()).orElseThrow();
      var theirs = JSON.readTree(CASES.resolve("ansible").resolve(path.getFileName() + ".json").toFile());
      assertEquals(JSON.readTree(theirs.path("_meta").path("hostvars").toString()),
          JSON.readTree(JSON.writeValueAsString(variables(inventory))));
      inventory.groups().forEach((name, nodes) -> {
        assertEquals(members(theirs, name), nodes.stream().map(InventoryNode::name).toList(), name);
      });
    }));
  }

  /** The values are those that {@code ansible -m debug} of ansible-core 2.20.3 shows. */
  @Test
  void aTemplateThatOnlyNamesAVariableIsThatVariable() throws IOException {
    var file = Files.writeString(folder.resolve("hosts.yml"), """
        all:
          hosts:
            kv-1:
              ansible_host: "{{ address }}"
              address: "{{private_ip }}"
              private_ip: 10.0.0.1
              ports: "{{ all_ports }}"
              all_ports: [7000, 7001]
              name: "{{ inventory_hostname }}"
              circle: "{{ round }}"
              round: "{{ circle }}"
              nothing: "{{ nowhere }}"
              more: "{{ private_ip }}:7000"
              kept: !unsafe "{{ private_ip }}"
        """);
    var node = InventoryReader.read(file, new Diagnostics()).orElseThrow().nodes().getFirst();
    assertEquals("10.0.0.1", node.address().host());
    assertEquals(List.of(), node.problems());
    var values = new TreeMap<String, Object>();
    node.variables().forEach((name, variable) -> values.put(name, variable.value().orElseThrow()));
    assertEquals(List.of(7000L, 7001L), values.get("ports"));
    assertEquals("kv-1", values.get("name"));
    assertEquals("{{ private_ip }}", values.get("kept"));
    assertEquals("10.0.0.1:7000", values.get("more"));
    for (var name : List.of("circle", "round", "nothing")) {
      assertTrue(values.get(name) instanceof Unevaluated, name);
    }
  }

  @Test
  void callsAMissingFileByItsName() {
    assertEquals("error UPG1010 File not found: `nowhere/hosts.ini`"
        + " | Check the inventory path. It is relative to the current directory.\n",
        errors(Path.of("nowhere/hosts.ini")));
  }

  @Test
  void expandsTheHomeFolderInKeyFiles() throws IOException {
    var file = Files.writeString(folder.resolve("hosts"), "a ansible_ssh_private_key_file=~/.ssh/id\n");
    var node = InventoryReader.read(file, new Diagnostics()).orElseThrow().nodes().getFirst();
    assertEquals(Path.of(System.getProperty("user.home"), ".ssh/id"), node.address().identityFile().orElseThrow());
  }

  @Test
  void readsNoVariablesFromOutsideTheFolder() throws IOException {
    Files.createDirectories(folder.resolve("inner/host_vars"));
    Files.writeString(folder.resolve("secret.yml"), "x: 1\n");
    var file = Files.writeString(folder.resolve("inner/hosts.json"),
        "{\"_meta\": {\"hostvars\": {}}, \"g\": [\"../../secret\", \"a\"]}");
    var inventory = InventoryReader.read(file, new Diagnostics()).orElseThrow();
    assertTrue(inventory.nodes().stream().allMatch(node -> node.variables().isEmpty()));
  }

  @Test
  void survivesAFolderThatHoldsALinkToItself() throws IOException {
    Files.createSymbolicLink(folder.resolve("loop"), folder);
    Files.writeString(folder.resolve("hosts"), "[replica]\na\n");
    var diagnostics = new Diagnostics();
    var inventory = InventoryReader.read(folder, diagnostics);
    assertFalse(inventory.isEmpty() && !diagnostics.hasErrors());
  }

  @Test
  void readsLongChainsOfGroups() throws IOException {
    var text = new StringBuilder("[g0]\na\n");
    for (int i = 1; i < 1500; i++) {
      text.append("[g").append(i).append(":children]\ng").append(i - 1).append('\n');
    }
    var file = Files.writeString(folder.resolve("hosts"), text.append("[g1499:vars]\nx=1\n[g0:vars]\nx=2\n"));
    var inventory = InventoryReader.read(file, new Diagnostics()).orElseThrow();
    assertEquals(2L, inventory.nodes().getFirst().variables().get("x").value().orElseThrow());
    assertEquals(inventory.nodes(), inventory.groups().get("g1499"));
  }

  /** By node; one without variables isn't there, as in Ansible. */
  private static Map<String, JsonNode> variables(Inventory inventory) {
    var variables = new TreeMap<String, JsonNode>();
    for (var node : inventory.nodes()) {
      var values = JSON.createObjectNode();
      node.variables().forEach((name, variable) -> values.set(name, JSON.valueToTree(variable.value().orElse(null))));
      if (!values.isEmpty()) {
        variables.put(node.name(), values);
      }
    }
    return variables;
  }

  private static String errors(Path path) {
    var diagnostics = new Diagnostics();
    assertTrue(InventoryReader.read(path, diagnostics).isEmpty());
    return InventoryText.of(diagnostics);
  }

  /** In the order of {@code groups.NAME} (lib/ansible/inventory/group.py, {@code _get_hosts}): a group's own, its children's, theirs. */
  private static List<String> members(JsonNode inventory, String name) {
    var members = new LinkedHashSet<String>();
    var groups = new ArrayList<>(List.of(name));
    for (int i = 0; i < groups.size(); i++) {
      var group = inventory.path(groups.get(i));
      group.path("hosts").forEach(host -> members.add(host.asString()));
      group.path("children").forEach(child -> groups.add(child.asString()));
    }
    return List.copyOf(members);
  }

  private static Stream<Path> cases(String kind) throws IOException {
    try (var entries = Files.list(CASES.resolve(kind))) {
      return entries.filter(Files::isDirectory).sorted().toList().stream();
    }
  }

  /** The entries of a case that aren't folders of variables, as they would stand behind {@code -i}, one after the other. */
  private static List<Path> input(Path path) throws IOException {
    try (var entries = Files.list(path)) {
      return entries.filter(entry -> !entry.getFileName().toString().endsWith("_vars")).sorted().toList();
    }
  }

  private static String masked(String text) {
    return text.replace(CASES + "/unusable/", "").replace(CASES + "/ok/", "").replace(CASES + "/errors/", "");
  }
}
