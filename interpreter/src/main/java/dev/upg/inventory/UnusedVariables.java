package dev.upg.inventory;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Diagnostics;
import java.util.Map;
import java.util.Optional;

/** {@code ansible_…} variables that change how Ansible connects and have no effect here. Each is told, with what to do. */
final class UnusedVariables {
  private UnusedVariables() {}

  static void report(Map<String, Variable> variables, Diagnostics diagnostics) {
    for (var variable : variables.values()) {
      remedy(variable).filter(any -> variable.value().isPresent())
          .ifPresent(help -> diagnostics.add(warning(variable).help(help)));
    }
  }

  /** A line with a password isn't shown: the place is named in words. */
  private static Diagnostic warning(Variable variable) {
    var name = variable.name();
    if (!isSecret(name)) {
      return Diagnostic.warning(Code.BAD_NODE_VARIABLE, "upg ignores `" + name + "`", variable.origin(),
          "only Ansible uses this");
    }
    var place = variable.origin().file().name() + ":" + variable.origin().line();
    return Diagnostic.error(Code.BAD_NODE_VARIABLE, "upg ignores `" + name + "` in " + place).asWarning();
  }

  private static boolean isSecret(String name) {
    return name.endsWith("pass") || name.endsWith("password") || name.endsWith("passphrase")
        || name.endsWith("private_key");
  }

  private static Optional<String> remedy(Variable variable) {
    return Optional.ofNullable(switch (variable.name()) {
      case "ansible_password", "ansible_ssh_pass", "ansible_ssh_password" ->
        "Log in with a key: set `ansible_ssh_private_key_file`, or load the key into ssh-agent.";
      case "ansible_sftp_extra_args", "ansible_scp_extra_args" ->
        "upg sends files and commands over one connection: put its options in `ansible_ssh_common_args`.";
      case "ansible_ssh_private_key", "ansible_private_key", "ansible_ssh_private_key_passphrase",
          "ansible_private_key_passphrase" ->
        "Load the key into ssh-agent: `ssh-add FILE`.";
      case "ansible_ssh_retries" -> "To retry connections, add `-o ConnectionAttempts=N` to `ansible_ssh_common_args`.";
      case "ansible_ssh_transfer_method" -> "Remove it: upg sends files and commands over one connection.";
      case "ansible_become_exe", "ansible_become_flags", "ansible_sudo_exe", "ansible_sudo_flags",
          "ansible_sudo_chdir" ->
        "upg runs `sudo -u USER sh`: allow that in the node's sudoers.";
      case "ansible_shell_type",
          "ansible_shell_executable" ->
        variable.value().filter(kind -> kind.toString().matches("(.*/)?sh")).isPresent()
            ? null
            : "upg runs commands with `sh` on the node.";
      default -> null;
    });
  }
}
