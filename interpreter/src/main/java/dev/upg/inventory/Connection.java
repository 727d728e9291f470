package dev.upg.inventory;

import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.transport.host.HostAddress;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** What the {@code ansible_…} variables say about how to reach a node and who to be there. */
record Connection(HostAddress address, Optional<String> become) {
  /** What counts here; a value that can't be used is an error at once. */
  static final Set<String> USED = Set.of("ansible_host", "ansible_ssh_host", "ansible_port", "ansible_ssh_port",
      "ansible_user", "ansible_ssh_user", "ansible_connection", "ansible_become", "ansible_become_user",
      "ansible_sudo_user", "ansible_become_method", "ansible_private_key_file", "ansible_ssh_private_key_file");
  private static final Set<String> SSH = Set.of("ssh", "smart", "paramiko", "paramiko_ssh", "openssh",
      "ansible.builtin.ssh", "ansible.builtin.paramiko_ssh");
  private static final Set<String> LOCAL = Set.of("local", "ansible.builtin.local");
  private static final Set<String> SUDO = Set.of("sudo", "ansible.builtin.sudo");

  static Connection of(String node, Map<String, Variable> variables, Diagnostics diagnostics) {
    UnusedVariables.report(variables, diagnostics);
    return new Reader(node, new SshVariables(variables, diagnostics)).read();
  }

  /** @param value of a variable, by name */
  static boolean isLocal(String node, Function<String, Optional<Object>> value) {
    return value.apply("ansible_connection").map(LOCAL::contains).orElseGet(() -> node.equals("localhost")
        && Stream
            .of("ansible_ssh_host", "ansible_host", "ansible_ssh_port", "ansible_port", "ansible_ssh_user",
                "ansible_user")
            .map(value).allMatch(Optional::isEmpty));
  }

  private record Reader(String node, SshVariables variables) {
    Connection read() {
      variables.require(method -> SUDO.contains(method.toString()), "only `sudo` is supported",
          "Give the user `sudo` on the node, and set `ansible_become_method=sudo`.", "ansible_become_method");
      var become = become();
      variables.require(kind -> LOCAL.contains(kind.toString()) || SSH.contains(kind.toString()),
          "expected `ssh` or `local`", "Enable SSH on the node, or remove the node from this inventory.",
          "ansible_connection");
      if (isLocal(node, name -> variables.first(name).flatMap(Variable::value))) {
        return new Connection(HostAddress.ofLocalMachine(), become);
      }
      var host = text("ansible_ssh_host", "ansible_host").orElse(node);
      var port = variables.parsed(Values::wholeNumber, "a number from 1 to 65535", "ansible_ssh_port", "ansible_port");
      variables.require(any -> port.filter(number -> number < 1 || number > 65535).isEmpty(),
          "expected a number from 1 to 65535", "Correct the port.", "ansible_ssh_port", "ansible_port");
      return new Connection(new HostAddress(host, port.map(Long::intValue), text("ansible_ssh_user", "ansible_user"),
          identity(), variables.arguments(), false), become);
    }

    private Optional<String> become() {
      return variables.parsed(Values::truth, "`true` or `false`", "ansible_become").filter(yes -> yes)
          .map(yes -> text("ansible_sudo_user", "ansible_become_user").orElse("root"));
    }

    private Optional<Path> identity() {
      var name = text("ansible_ssh_private_key_file", "ansible_private_key_file");
      try {
        return name.map(file -> file.equals("~") || file.startsWith("~/")
            ? Path.of(System.getProperty("user.home") + file.substring(1))
            : Path.of(file));
      } catch (InvalidPathException e) {
        variables.refuse(variables.first("ansible_ssh_private_key_file", "ansible_private_key_file").orElseThrow(),
            "expected the path to a key",
            "Set it to the private key file.");
        return Optional.empty();
      }
    }

    private Optional<String> text(String... names) {
      return variables.parsed(value -> value instanceof String || value instanceof Long || value instanceof Double
          ? Optional.of(value.toString()).filter(text -> !text.isBlank())
          : Optional.empty(), "a non-empty string", names);
    }
  }
}
