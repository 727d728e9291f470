package dev.upg.transport.host;

import java.util.Locale;

/** The host name or IP address, in lower case, and the port that SSH connects to. */
public record Endpoint(String host, int port) {
  private static final int SSH_PORT = 22;

  public Endpoint {
    host = host.toLowerCase(Locale.ROOT);
  }

  /** As the inventory has it, without the SSH configuration. */
  public static Endpoint of(HostAddress address) {
    return new Endpoint(address.host(), address.port().orElse(SSH_PORT));
  }
}
