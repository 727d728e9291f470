package dev.upg.inventory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.inventory.ansible.AnsibleConfig;
import dev.upg.inventory.vault.VaultKeys;
import dev.upg.language.diagnostic.Diagnostics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.ObjectMapper;

class TemplatesTest {
  private static final Path CASES = Path.of("src/test/resources/inventory/templates");
  private static final ObjectMapper JSON = new ObjectMapper();

  @TempDir
  Path folder;

  /** A case that the recording lacks is an error in Ansible. */
  @TestFactory
  Stream<DynamicTest> agreesWithAnsible() throws IOException {
    var recorded = JSON.readTree(CASES.resolve("ansible.json").toFile());
    var config = AnsibleConfig.off(name -> Optional.of("deploy").filter(any -> name.equals("DEPLOY_USER")), CASES);
    var node = InventoryReader.read(List.of(CASES.resolve("hosts.yml")),
        new InventoryUse(Optional.of(CASES), VaultKeys.NONE, config, InventoryUse.Purpose.RUN), new Diagnostics())
        .orElseThrow().nodes().getFirst();
    assertTrue(recorded.propertyStream().allMatch(entry -> node.variables().containsKey(entry.getKey())));
    return node.variables().values().stream().filter(variable -> variable.name().startsWith("case_"))
        .map(variable -> DynamicTest.dynamicTest(variable.name(), () -> {
          var value = variable.value().orElse(null);
          assertEquals(recorded.get(variable.name()),
              value instanceof Unevaluated ? null : JSON.readTree(JSON.writeValueAsString(value)),
              variable.origin().text() + " is " + value);
        }));
  }

  @ParameterizedTest
  @CsvSource(delimiterString = " => ", quoteCharacter = '"', textBlock = """
      {{ ansible_default_ipv4.address | default('127.0.0.1') }} => `ansible_default_ipv4`
      {{ hostvars.a.get('ansible_eth0', 1) }} => `ansible_eth0`
      {{ ansible_facts is defined }} => `ansible_facts`
      {{ lookup('pipe', 'id') | default('x') }} => the lookup `pipe`
      {{ 'a' | ansible.utils.ipaddr }} => the filter `ansible.utils.ipaddr`
      {{ '10' | int(base=16) }} => the argument `base` of `int`
      {{ 'a'.getClass() }} => the method `getClass`
      {% include 'x' %} => `{% include %}`
      {{ 1 == 1 == true }} => a chain of comparisons
      {{ range(9999999999) }} => a million
      x{{ value }} => refers to itself
      {{ hostvars }} => refers to itself
      """)
  void refusesByName(String template, String reason) throws IOException {
    var file = Files.writeString(folder.resolve("hosts"), "a\n[all:vars]\nvalue=" + template);
    var value = InventoryReader.read(file, new Diagnostics()).orElseThrow().nodes().getFirst().variables().get("value")
        .value().orElseThrow();
    assertTrue(value instanceof Unevaluated refused && refused.why().contains(reason), value::toString);
  }

  @Test
  void evaluatesOnlyWhatIsRead() throws IOException {
    var asked = new ArrayList<String>();
    var config = AnsibleConfig.off(name -> Optional.of(name).filter(asked::add), folder);
    var file = Files.writeString(folder.resolve("hosts"),
        "a\n[all:vars]\none={{ lookup('env', 'ONE') }}\nansible_python_interpreter={{ lookup('env', 'TWO') }}");
    var node = InventoryReader
        .read(List.of(file), new InventoryUse(Optional.empty(), VaultKeys.NONE, config, InventoryUse.Purpose.RUN),
            new Diagnostics())
        .orElseThrow().nodes().getFirst();
    assertEquals(Optional.of("ONE"), node.variables().get("one").value());
    assertEquals(List.of("ONE"), asked);
  }
}
