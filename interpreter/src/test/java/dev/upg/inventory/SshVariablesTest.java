package dev.upg.inventory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.transport.host.SshArguments;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Arguments for {@code ssh} in an inventory: what Ansible hands on counts, and what can't be used is told. */
final class SshVariablesTest {
  @TempDir
  Path folder;

  private InventoryNode node(String variables) throws IOException {
    var file = Files.writeString(folder.resolve("hosts.yml"), "all:\n  hosts:\n    a:\n" + variables.indent(6));
    return InventoryReader.read(file, new Diagnostics()).orElseThrow().nodes().getFirst();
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
    assertTrue(template.unusable().isPresent());
    assertTrue(told(template).contains("`ansible_ssh_common_args`"), told(template));
    assertEquals("error `ansible_ssh_args` can't be [-J, gate] | expected a string",
        told(node("ansible_ssh_args: [-J, gate]")));
    assertEquals("error `ansible_user` conflicts with `User=root` in `ansible_ssh_args` | Ansible ignores this value",
        told(node("ansible_ssh_args: -l root -p 23\nansible_user: ops\nansible_port: 23")));
    assertEquals("warning `-o ForwardAgent` in `ansible_ssh_args` is ignored | only Ansible uses this",
        told(node("ansible_ssh_args: -o ForwardAgent=yes -o ForwardX11=no")));
  }

  @Test
  void otherVariablesBecomeSettings() throws IOException {
    assertEquals(new SshArguments(Optional.of("./wrapper"), Optional.empty(), List.of("PKCS11Provider=/p.so",
        "Compression=yes", "StrictHostKeyChecking=no", "ConnectTimeout=40", "ConnectTimeout=5")), arguments("""
            ansible_ssh_common_args: -o ConnectTimeout=5
            ansible_ssh_timeout: 40
            ansible_host_key_checking: 'False'
            ansible_ssh_args: -C
            ansible_ssh_pkcs11_provider: /p.so
            ansible_ssh_executable: ./wrapper
            """));
    assertEquals(SshArguments.NONE, arguments("ansible_host_key_checking: no\nansible_ssh_host_key_checking: yes"));
    assertEquals(List.of("ProxyCommand=nc %h %p"),
        arguments("ansible_connection: paramiko\nansible_paramiko_proxy_command: nc %h %p").settings());
  }
}
