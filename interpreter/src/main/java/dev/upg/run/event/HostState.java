package dev.upg.run.event;

import java.util.List;
import java.util.Optional;

/**
 * A row of the table of hosts.
 *
 * @param updates the packages that would be updated
 * @param leftOut the updates that would change a database's version
 * @param reboot why it needs one
 * @param services what else runs there
 */
public record HostState(String name, List<Server> servers, List<String> updates, List<String> leftOut,
    Optional<String> reboot, List<String> services) {
  /**
   * A server of the host.
   *
   * @param node its name in the inventory
   * @param role may be empty
   * @param version empty if it doesn't respond
   * @param healthy whether it responds, and its cluster passes the health check
   */
  public record Server(String database, String node, String role, Optional<String> version, boolean healthy) {}
}
