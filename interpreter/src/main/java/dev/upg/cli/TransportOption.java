package dev.upg.cli;

import java.util.Optional;
import picocli.CommandLine.Option;

/** By what hosts are reached. */
final class TransportOption {
  @Option(names = "--transport", paramLabel = "TRANSPORT", description = "sshj (built in, the default) or openssh "
      + "(the system's `ssh`, for security keys, GSSAPI, ProxyCommand, certificates and other OpenSSH features).")
  private Optional<Transport> given = Optional.empty();

  Optional<Transport> given() {
    return given;
  }
}
