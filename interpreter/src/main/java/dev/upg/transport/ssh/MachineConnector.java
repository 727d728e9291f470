package dev.upg.transport.ssh;

import dev.upg.transport.host.Connector;
import dev.upg.transport.host.Endpoint;
import dev.upg.transport.host.Host;
import dev.upg.transport.host.HostAddress;
import dev.upg.transport.local.LocalHost;

/** Reaches every machine: this one directly, all others by SSH, whatever carries it. */
public final class MachineConnector implements Connector {
  private final Connector ssh;
  private final LocalHost local = new LocalHost();

  public MachineConnector(SshOptions options) {
    this(new SshConnector(options));
  }

  public MachineConnector(Connector ssh) {
    this.ssh = ssh;
  }

  @Override
  public Endpoint endpoint(HostAddress address) throws InterruptedException {
    return address.local() ? Endpoint.of(address) : ssh.endpoint(address);
  }

  @Override
  public Host host(HostAddress address) {
    return address.local() ? local : ssh.host(address);
  }

  @Override
  public void close() {
    ssh.close();
    local.close();
  }
}
