package dev.upg.transport.ssh;

import dev.upg.Thorough;
import dev.upg.transport.host.Connector;

/** The contracts, by sshj to a real OpenSSH server. */
@Thorough
final class OpenSshHostTest extends RealServerContract {
  @Override
  Connector connector(SshFiles ssh) {
    return new SshConnector(ssh.options());
  }
}
