package dev.upg.run.effect;

import dev.upg.language.value.Value;
import dev.upg.transport.host.Connector;
import dev.upg.transport.host.Host;
import dev.upg.transport.host.HostAddress;
import dev.upg.transport.host.SudoPasswords;
import java.util.Map;
import java.util.Optional;

/**
 * The machines of a run's nodes.
 *
 * @param addresses of the inventory's nodes, by name
 * @param waitsToReconnect whether a lost connection is waited for; a plan waits for nothing
 */
public record Hosts(Connector connector, Map<String, HostAddress> addresses, SudoPasswords sudo,
    boolean waitsToReconnect, Ways ways) {
  /** Differs from the address of an inventory's local nodes, so that a connector can treat it differently. */
  public static final HostAddress THIS_MACHINE = new HostAddress(Value.NodeRef.THIS_MACHINE, Optional.empty(),
      Optional.empty(), Optional.empty(), true);

  public Hosts(Connector connector, Map<String, HostAddress> addresses, SudoPasswords sudo, boolean waitsToReconnect) {
    this(connector, addresses, sudo, waitsToReconnect, new Ways(connector));
  }

  public HostAddress address(Value.NodeRef node) {
    return address(node.name());
  }

  /** Null if the node has left the inventory. */
  public HostAddress address(String node) {
    return node.equals(Value.NodeRef.THIS_MACHINE) ? THIS_MACHINE : addresses.get(node);
  }

  /** Connects in the background to a node whose turn is next. */
  public void approach(Value.NodeRef node) {
    of(node).approach();
  }

  Host of(Value.NodeRef node) {
    return connector.host(address(node));
  }
}
