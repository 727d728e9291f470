package dev.upg.inventory;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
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

  static Connection of(String node, Map<String, Variable> variables, Diagnostics diagnostics) {
    return new Reader(node, variables, diagnostics).read();
  }

  /** @param value of a variable, by name */
  static boolean isLocal(String node, Function<String, Optional<Object>> value) {
    return value.apply("ansible_connection").map(LOCAL::contains).orElseGet(() -> node.equals("localhost")
        && Stream
            .of("ansible_ssh_host", "ansible_host", "ansible_ssh_port", "ansible_port", "ansible_ssh_user",
                "ansible_user")
            .map(value).allMatch(Optional::isEmpty));
  }

  private record Reader(String node, Map<String, Variable> variables, Diagnostics diagnostics) {
    Connection read() {
      UnusedVariables.report(variables, diagnostics);
      method();
      var become = become();
      if (local()) {
        return new Connection(HostAddress.ofLocalMachine(), become);
      }
      var host = text("ansible_ssh_host", "ansible_host").orElse(node);
      var port = first(Values::wholeNumber, "expected a number from 1 to 65535", "ansible_ssh_port", "ansible_port");
      port.filter(number -> number < 1 || number > 65535).ifPresent(number -> wrong(
          said("ansible_ssh_port", "ansible_port").orElseThrow(), "expected a number from 1 to 65535",
          "Correct the port."));
      return new Connection(new HostAddress(host, port.map(Long::intValue), text("ansible_ssh_user", "ansible_user"),
          identity(), SshVariables.read(variables, diagnostics), false), become);
    }

    private boolean local() {
      said("ansible_connection").filter(said -> !LOCAL.contains(value(said)) && !SSH.contains(value(said)))
          .ifPresent(said -> wrong(said, "expected `ssh` or `local`",
              "Enable SSH on the node, or remove the node from this inventory."));
      return isLocal(node, name -> said(name).flatMap(Variable::value));
    }

    private void method() {
      said("ansible_become_method").filter(said -> !Set.of("sudo", "ansible.builtin.sudo").contains(value(said)))
          .ifPresent(said -> wrong(said, "only `sudo` is supported",
              "Give the user `sudo` on the node, and set `ansible_become_method=sudo`."));
    }

    private Optional<String> become() {
      return first(Values::truth, "expected `true` or `false`", "ansible_become").filter(yes -> yes)
          .map(yes -> text("ansible_sudo_user", "ansible_become_user").orElse("root"));
    }

    private Optional<Path> identity() {
      var name = text("ansible_ssh_private_key_file", "ansible_private_key_file");
      try {
        return name.map(file -> file.equals("~") || file.startsWith("~/")
            ? Path.of(System.getProperty("user.home") + file.substring(1))
            : Path.of(file));
      } catch (InvalidPathException e) {
        wrong(said("ansible_ssh_private_key_file", "ansible_private_key_file").orElseThrow(),
            "expected the path to a key",
            "Set it to the private key file.");
        return Optional.empty();
      }
    }

    private Optional<Variable> said(String... names) {
      return new SshVariables(variables, diagnostics).first(names);
    }

    private Optional<String> text(String... names) {
      return first(value -> value instanceof String || value instanceof Long || value instanceof Double
          ? Optional.of(value.toString()).filter(text -> !text.isBlank())
          : Optional.empty(), "expected a non-empty string", names);
    }

    private <T> Optional<T> first(Function<Object, Optional<T>> reader, String wanted, String... names) {
      var said = said(names);
      var read = said.flatMap(variable -> reader.apply(variable.value().orElseThrow()));
      if (said.isPresent() && read.isEmpty()) {
        wrong(said.get(), wanted, "Correct the value, or remove the variable to use ~/.ssh/config.");
      }
      return read;
    }

    private static String value(Variable variable) {
      return variable.value().map(Object::toString).orElse("");
    }

    private void wrong(Variable variable, String wanted, String help) {
      diagnostics.add(Diagnostic.error(Code.BAD_NODE_VARIABLE,
          "`" + variable.name() + "` can't be " + variable.value().map(Values::shown).orElse("empty"),
          variable.origin(),
          wanted).help(help));
    }
  }
}
