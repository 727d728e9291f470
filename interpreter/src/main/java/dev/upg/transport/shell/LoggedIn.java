package dev.upg.transport.shell;

import dev.upg.transport.host.HostFailure;
import dev.upg.transport.host.Way;
import java.io.IOException;

/** An SSH connection over which somebody is logged in, and its failures in the words of both clients. Thread-safe. */
public interface LoggedIn extends SessionSource {
  /** As the inventory calls the host. */
  String name();

  /** The command that reaches the host by hand. */
  String byHand();

  /** The fingerprint of the key that the server presented; empty with OpenSSH before 8.5. */
  String hostKey();

  boolean isAlive();

  Way way(String host, int port) throws HostFailure, InterruptedException;

  default HostFailure lostBeforeCommand(IOException e) {
    return new HostFailure.Unreachable(name(), byHand(),
        "The connection to `" + name() + "` was lost before the command was sent: " + e.getMessage(), e);
  }

  default HostFailure tunnelRefused(String host, int port, boolean isProhibited, IOException e) {
    return isProhibited
        ? new HostFailure.CannotRun(name(), "`" + name() + "` doesn't allow port forwarding: " + e.getMessage(),
            "Enable `AllowTcpForwarding` in its sshd_config, or connect directly.")
        : new HostFailure.Unreachable(name(), byHand() + " -W " + host + ":" + port,
            "`" + name() + "` can't connect to " + host
                + ":" + port + ": nothing is listening on that port, or a firewall blocks it",
            e);
  }

  default HostFailure tunnelFailed(String host, int port, IOException e) {
    return new HostFailure.Unreachable(name(), byHand(),
        "Can't open a tunnel through `" + name() + "` to " + host + ":" + port + ": " + e.getMessage(), e);
  }
}
