package dev.upg.cli.running;

import dev.upg.cli.options.Transport;
import dev.upg.cli.terminal.PassphrasePrompt;
import dev.upg.language.diagnostic.Cells;
import dev.upg.language.diagnostic.Names;
import dev.upg.transport.host.Connector;
import dev.upg.transport.host.HostAddress;
import dev.upg.transport.openssh.OpenSshConnector;
import dev.upg.transport.openssh.OpenSshOptions;
import dev.upg.transport.ssh.MachineConnector;
import dev.upg.transport.ssh.SshConnector;
import dev.upg.transport.ssh.SshOptions;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Chooses the SSH client for each node. It is a class of its own, or Java would load parts of SSH for short commands, too. */
final class Transports {
  private static final int NODES_SHOWN = 3;

  private Transports() {}

  static Connector connector(Transport transport, Optional<Path> sshConfig, PassphrasePrompt person) {
    var builtIn = options(sshConfig).withPassphrases(person);
    var usual = OpenSshOptions.ofUser(person);
    var system = sshConfig.map(usual::withConfigFile).orElse(usual);
    return switch (transport) {
      case auto -> new MachineConnector(new SshConnector(builtIn, Optional.of(new OpenSshConnector(system))));
      case sshj -> new MachineConnector(builtIn);
      case openssh -> new MachineConnector(new OpenSshConnector(system));
    };
  }

  /** One line for each setting that makes upg choose the system's {@code ssh}, with the place where its first node has it. */
  static List<String> notices(Transport transport, Optional<Path> sshConfig, Map<String, HostAddress> addresses) {
    var options = options(sshConfig);
    var nodes = new LinkedHashMap<String, List<String>>();
    var places = new HashMap<String, String>();
    new TreeMap<>(addresses).forEach((node, address) -> {
      if (transport == Transport.auto && !address.local()) {
        SshConnector.unsupported(address, options).ifPresent(reason -> {
          nodes.computeIfAbsent(reason.setting(), setting -> new ArrayList<>()).add(node);
          places.putIfAbsent(reason.setting(), reason.place());
        });
      }
    });
    return nodes.entrySet().stream().map(entry -> "Using OpenSSH for " + Names.of(entry.getValue(), NODES_SHOWN)
        + ": the built-in client doesn't support " + entry.getKey() + " (" + places.get(entry.getKey()) + ").")
        .map(Cells::visible).toList();
  }

  private static SshOptions options(Optional<Path> sshConfig) {
    var usual = SshOptions.ofUser();
    return sshConfig.map(file -> usual.withConfigFiles(List.of(file))).orElse(usual);
  }
}
