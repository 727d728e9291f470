package dev.upg.transport.ssh;

import dev.upg.Thorough;
import dev.upg.transport.host.Connector;
import dev.upg.transport.openssh.OpenSshConnector;

/** The contracts, by the system's {@code ssh} to a real OpenSSH server. */
@Thorough
final class SshProgramHostTest extends RealServerContract {
  @Override
  Connector connector(SshFiles ssh) throws Exception {
    return new OpenSshConnector(ssh.program());
  }
}
