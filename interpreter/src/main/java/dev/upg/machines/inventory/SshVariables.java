package dev.upg.machines.inventory;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.machines.host.SshArguments;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The variables with arguments for {@code ssh}, in the order in which Ansible hands them on ({@code _build_command} of its
 * connection plugin {@code ssh}, ansible-core 2.20): of a setting that stands in several, the first one counts.
 */
final class SshVariables {
  private static final List<String> NAMES = List.of("ansible_ssh_args", "ansible_ssh_common_args",
      "ansible_ssh_extra_args");

  private SshVariables() {}

  /** What can't be used is told, and left out. */
  static SshArguments read(Map<String, Variable> variables, Diagnostics diagnostics) {
    var words = new ArrayList<String>();
    for (var name : NAMES) {
      var variable = variables.get(name);
      if (variable != null && variable.value().isPresent()) {
        words.addAll(words(variable, diagnostics));
      }
    }
    return SshArguments.read(words).arguments();
  }

  private static List<String> words(Variable variable, Diagnostics diagnostics) {
    if (!(variable.value().orElseThrow() instanceof String text)) {
      diagnostics.add(Diagnostic.warning(Code.BAD_NODE_VARIABLE, "upg ignores `" + variable.name() + "`",
          variable.origin(), "only Ansible can evaluate this")
          .help(
              "Replace the template with literal arguments, or move them to ~/.ssh/config, for "
                  + "example `ProxyJump bastion`."));
      return List.of();
    }
    try {
      var split = ShellWords.splitAll(text);
      if (split.unclosed().isPresent()) {
        throw new IllegalArgumentException("unclosed quote");
      }
      var words = split.words().stream().map(ShellWords.Word::text).toList();
      var line = SshArguments.read(words);
      if (!line.operands().isEmpty()) {
        throw new IllegalArgumentException("`" + line.operands().getFirst() + "` is not an `ssh` option");
      }
      if (!line.others().isEmpty()) {
        diagnostics.add(Diagnostic.warning(Code.BAD_NODE_VARIABLE,
            "`" + String.join(" ", line.others()) + "` in `" + variable.name() + "` is ignored",
            variable.origin(), "only Ansible uses this")
            .help("upg runs commands without agent, port or X11 forwarding."));
      }
      return words;
    } catch (IllegalArgumentException e) {
      diagnostics.add(Diagnostic.error(Code.BAD_NODE_VARIABLE,
          "`" + variable.name() + "` can't be " + Values.shown(text), variable.origin(), e.getMessage())
          .help("Use `ssh` options, for example `-o ProxyJump=bastion`."));
      return List.of();
    }
  }
}
