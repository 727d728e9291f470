package dev.upg.run.effect;

import dev.upg.language.value.Value;
import dev.upg.transport.host.Connector;
import dev.upg.transport.host.Host;
import dev.upg.transport.host.HostAddress;
import dev.upg.transport.host.SudoPasswords;
import java.util.Map;

/**
 * The machines of a run's nodes.
 *
 * @param addresses by the names of the nodes
 * @param waitsToReconnect whether a lost connection is waited for; a plan waits for nothing
 */
public record Hosts(Connector connector, Map<String, HostAddress> addresses, SudoPasswords sudo,
    boolean waitsToReconnect, Ways ways) {
  public Hosts(Connector connector, Map<String, HostAddress> addresses, SudoPasswords sudo, boolean waitsToReconnect) {
    this(connector, addresses, sudo, waitsToReconnect, new Ways(connector));
  }

  public HostAddress address(Value.NodeRef node) {
    return addresses.get(node.name());
  }

  /** Connects in the background to a node whose turn is next. */
  public void approach(Value.NodeRef node) {
    of(node).approach();
  }

  Host of(Value.NodeRef node) {
    return connector.host(address(node));
  }
}
