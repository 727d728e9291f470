package dev.upg.machines.inventory;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.machines.host.SshArguments;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Arguments for {@code ssh} in an inventory: what Ansible hands on counts, and what can't be used is told. */
final class SshVariablesTest {
  @TempDir
  Path folder;

  private InventoryNode node(String variables) throws IOException {
    var file = Files.writeString(folder.resolve("hosts.yml"), "all:\n  hosts:\n    a:\n" + variables.indent(6));
    return InventoryReader.read(file, new Diagnostics()).orElseThrow().node("a").orElseThrow();
  }

  private SshArguments arguments(String variables) throws IOException {
    var node = node(variables);
    assertEquals("", told(node));
    return node.address().arguments();
  }

  private static String told(InventoryNode node) {
    return node.problems().stream()
        .map(problem -> problem.severity().word() + " " + problem.title() + " | "
            + problem.at().map(label -> label.text()).orElse(""))
        .collect(Collectors.joining("\n"));
  }

  @Test
  void countInAnsiblesOrder() throws IOException {
    assertEquals(
        List.of("ControlPersist=60s", "Compression=yes", "ProxyCommand=ssh -W %h:%p -q ops@gate",
            "IdentityFile=\"~/.ssh/id#1\"",
            "Port=2222", "User=me"),
        arguments("""
            ansible_ssh_extra_args: -p 2222 -lme
            ansible_ssh_common_args: '-o ProxyCommand="ssh -W %h:%p -q ops@gate" -i ~/.ssh/id#1 -tt'
            ansible_ssh_args: -o ControlPersist=60s -C
            """).settings());
    assertEquals(Optional.of(Path.of("keys/ssh.cfg")),
        arguments("ansible_ssh_common_args: -F keys/ssh.cfg").configFile());
    assertEquals(SshArguments.NONE, arguments("ansible_ssh_common_args: ''\nansible_ssh_executable: /usr/bin/ssh"));
  }

  @Test
  void tellTheSameOfManyNodesOnce() throws IOException {
    var file = Files.writeString(folder.resolve("hosts"),
        "a[1:8] ansible_ssh_args=-A\nb ansible_ssh_args=-A\nc ansible_ssh_args=-A\n"
            + "d ansible_password=x\ne ansible_password=x\n");
    var told = NodeProblems.of(InventoryReader.read(file, new Diagnostics()).orElseThrow().nodes());
    assertEquals(List.of("Also affects b, c", "Also affects e"),
        told.stream().map(one -> one.notes().getLast().text()).toList());
  }

  @Test
  void tellWhatCannotBeUsed() throws IOException {
    assertEquals("error `ansible_ssh_common_args` can't be \"-o ProxyJump=gate db\" | `db` is not an `ssh` option",
        told(node("ansible_ssh_common_args: -o ProxyJump=gate db")));
    assertEquals("error `ansible_ssh_extra_args` can't be \"-o\" | `-o` has no value",
        told(node("ansible_ssh_extra_args: -o")));
    assertEquals("error `ansible_ssh_extra_args` can't be \"-o 'User=x\" | unclosed quote",
        told(node("ansible_ssh_extra_args: \"-o 'User=x\"")));
    assertEquals("warning `-A -L` in `ansible_ssh_args` is ignored | only Ansible uses this",
        told(node("ansible_ssh_args: -A -L 1:a:1 -p 23")));
    var template = node("ansible_ssh_common_args: -o ProxyJump={{ bastion }}");
    assertEquals("warning upg ignores `ansible_ssh_common_args` | only Ansible can evaluate this",
        told(template));
    assertEquals(SshArguments.NONE, template.address().arguments());
  }
}
