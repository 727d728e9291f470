package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.upg.Executable;
import dev.upg.cli.terminal.Exit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** With the real {@code ansible-inventory}. */
class InventoryPluginsTest extends InProject {
  @BeforeEach
  void constructed() throws IOException {
    write("inventory/10-hosts.ini", "one role=db series=3.10\nother role=web");
    write("inventory/30-groups.yml", "plugin: constructed\nkeyed_groups: [{key: role, separator: ''}]");
    write("inventory/group_vars/db/plain.yml", "ansible_connection: local\nhome: '{{ inventory_dir | basename }}'");
  }

  private void script(String body) throws IOException {
    var path = System.getenv("PATH");
    assumeTrue(Stream.of(path.split(":")).anyMatch(one -> Files.isExecutable(Path.of(one, "ansible-inventory"))),
        "ansible-core isn't installed");
    session.with("PATH", path);
    Executable.make(write("inventory/20-cloud.sh", "#!/bin/sh\n" + body));
  }

  @Test
  void pluginsBuildOnTheFilesBeforeThem() throws IOException {
    script("""
        echo '{"cloud": ["two"], "_meta": {"hostvars": {"two": {"role": "db", "series": "4.0"}}}}'
        """);
    write("inventory/20-cloud.ini", "[cloud]\nregion = east");
    write("inventory/group_vars/db/vault.yml",
        Files.readString(Path.of("src/test/resources/cli/vault/group_vars/all/vault.yml")));
    playbook("series: version; home: path", "${node.name}=${node.series}@${node.home}");
    assertEquals("one=3.10@inventory two=4.0@inventory", shown("-i inventory"));
  }

  @Test
  void aPluginRevealsNothingEncrypted() throws IOException {
    script("echo {}");
    var vault = Files.readString(Path.of("src/test/resources/cli/vault/group_vars/all/vault.yml"));
    var command = "inventory -i inventory --vault-password-file "
        + Path.of("src/test/resources/vault/password").toAbsolutePath();
    write("inventory/group_vars/all.yml", vault);
    write("inventory/30-groups.yml",
        "plugin: constructed\nuse_vars_plugins: true\ncompose: {url: role ~ port, copy: url, kind: role}");
    assertFalse(expect(Exit.FINE, command, "url <hidden>", "kind db ansible-inventory\n").contains("db7100"));
    write("inventory/15-hosts.yml", vault);
    expect(Exit.REFUSED, command, "can't be encrypted");
  }

  @Test
  void aSourceThatFailsIsAnError() throws IOException {
    script("echo credentials-expired >&2; exit 1");
    expect(Exit.REFUSED, "run show.upg -i inventory", "`ansible-inventory` failed", "expired");
  }

  @Test
  void withoutAnsibleTheAdviceExportsEverySource() {
    expect(Exit.REFUSED, "inventory -i hosts.ini -i inventory", "ansible-inventory -i hosts.ini -i inventory --list");
  }

  @Test
  void anUnsafeStringOfAnExportIsText() throws IOException {
    write("hosts.json",
        """
            {"db": {"hosts": [{"__ansible_unsafe": "a"}]},
             "_meta": {"hostvars": {"a": {"ansible_connection": {"__ansible_unsafe": "local"}, "tags": [{"__ansible_unsafe": "{{ x }}"}]}}}}
            """);
    playbook("tags: list<string>", "${node.tags[0]}");
    assertEquals("{{ x }}", shown("-i hosts.json"));
  }
}
