package dev.upg.cli.options;

import java.util.Optional;
import picocli.CommandLine.Option;

/** By what hosts are reached. */
public final class TransportOption {
  @Option(names = "--transport", paramLabel = "TRANSPORT", description = "sshj (the built-in client), openssh (the "
      + "system's `ssh`) or auto (the default: openssh for hosts whose SSH settings need it).")
  private Optional<Transport> given = Optional.empty();

  public Optional<Transport> given() {
    return given;
  }
}
