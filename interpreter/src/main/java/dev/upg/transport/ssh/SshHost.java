package dev.upg.transport.ssh;

import dev.upg.transport.host.HostAddress;
import dev.upg.transport.host.HostFailure;
import dev.upg.transport.host.Way;
import dev.upg.transport.shell.CommandRunner;
import dev.upg.transport.shell.RunnerHost;

/** A machine reached by SSH. Thread-safe. */
final class SshHost extends RunnerHost {
  private final HostAddress address;
  private final SshConnector connector;

  SshHost(HostAddress address, SshConnector connector) {
    this.address = address;
    this.connector = connector;
  }

  @Override
  public void approach() {
    connector.approach(address);
  }

  @Override
  public Way way(String host, int port) throws HostFailure, InterruptedException {
    return connector.connection(address).way(host, port);
  }

  @Override
  protected CommandRunner runner() throws HostFailure, InterruptedException {
    return connector.connection(address).runner();
  }

  @Override
  protected String hostKey() throws HostFailure, InterruptedException {
    return connector.connection(address).hostKey();
  }

  @Override
  protected boolean hasBroken() throws HostFailure {
    return connector.connection(address).hasBroken();
  }

  @Override
  public void close() {
    connector.close(address);
  }
}
