package dev.upg.cli.options;

import dev.upg.cli.options.RunOptions.Access;
import dev.upg.cli.terminal.Environment;
import dev.upg.cli.terminal.InvalidArguments;
import dev.upg.language.diagnostic.Names;
import dev.upg.run.bind.Acceptances;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * How nodes are reached, and which of their problems are overridden: the same for a new run and one that is continued.
 */
public final class NodeArguments {
  @Option(names = "--accept", paramLabel = "CODE=REASON", description = "Go ahead despite the preflight's findings with this code. The reason goes into the report. May be repeated.")
  private List<String> accepted = List.of();

  @Option(names = "--give-up", paramLabel = "NODE", split = ",", description = "Do without a node that is dead for good; may be repeated. It counts as down.")
  private List<String> dead = List.of();

  @Option(names = "--reason", paramLabel = "TEXT", description = "Why it is given up, for the summary and the report.")
  private Optional<String> reason = Optional.empty();

  @Mixin
  private VaultOptions vault = new VaultOptions();

  @Option(names = {"-K", "--ask-become-pass"}, description = "Ask for the sudo password at the start.")
  private boolean asksSudoPassword;

  @Mixin
  private AnsibleOption ansible = new AnsibleOption();

  @Option(names = "--transport", paramLabel = "TRANSPORT", description = "sshj (the built-in client), openssh (the "
      + "system's `ssh`) or auto (the default: openssh for hosts whose SSH settings need it).")
  private Optional<Transport> transport = Optional.empty();

  /** The values of {@code --set} by name, with the acceptances. A missing reason is refused when they are bound. */
  public Map<String, String> settings(List<String> settings) {
    return RunArguments.settings(Stream.concat(settings.stream(),
        accepted.stream().map(one -> Acceptances.PREFIX + one + (one.contains("=") ? "" : "="))).toList());
  }

  /** The reason for each node that is given up. */
  public Map<String, String> givenUp() {
    if (dead.isEmpty() ? reason.isPresent() : reason.filter(text -> !text.isBlank()).isEmpty()) {
      throw new InvalidArguments("`--give-up NODE` and `--reason TEXT` must be used together");
    }
    var reasons = new LinkedHashMap<String, String>();
    dead.forEach(node -> reasons.put(node, reason.orElseThrow().strip()));
    return reasons;
  }

  /** Why a node can't be given up, if {@code whose} lacks one of them. */
  public static Optional<String> refusal(Collection<String> givenUp, List<String> known, String whose) {
    return givenUp.stream().filter(node -> !known.contains(node)).findFirst()
        .map(node -> "Can't give up `" + node + "`: the nodes of " + whose + " are " + Names.of(known));
  }

  /** Those of {@code -i}, or else those of Ansible's settings. */
  List<Path> inventories(List<Path> given, Environment environment) {
    return ansible.inventories(given, environment);
  }

  public Access access(Optional<Path> sshConfig) {
    return new Access(sshConfig, transport, vault.ids(), asksSudoPassword, ansible.isOn());
  }
}
