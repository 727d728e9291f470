package dev.upg.inventory;

import java.util.List;
import java.util.regex.Pattern;

/**
 * The servers that were found on one node of the inventory. Each becomes a node, {@code HOST-PORT}.
 *
 * @param group the inventory's group, as the playbook calls it
 * @param ports empty if the host stays one node
 */
public record HostServers(String group, String host, List<Long> ports) {
  public HostServers {
    ports = ports.stream().distinct().sorted().toList();
  }

  /** The host's servers among the nodes of a run. */
  public static HostServers among(List<String> nodes, String group, String host) {
    var name = Pattern.compile(Pattern.quote(host) + "-[1-9]\\d{0,4}").asMatchPredicate();
    return new HostServers(group, host, nodes.contains(host)
        ? List.of()
        : nodes.stream().filter(name).map(node -> Long.valueOf(node.substring(host.length() + 1))).toList());
  }

  public String name(long port) {
    return host + "-" + port;
  }

  public List<String> names() {
    return ports.stream().map(this::name).toList();
  }
}
