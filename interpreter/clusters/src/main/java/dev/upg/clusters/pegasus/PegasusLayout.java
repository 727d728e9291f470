package dev.upg.clusters.pegasus;

import dev.upg.clusters.hosted.ActiveFaults;
import dev.upg.clusters.hosted.Layout;
import dev.upg.clusters.hosted.Releases;
import dev.upg.clusters.pegasus.model.Address;
import dev.upg.clusters.pegasus.model.MetaServer;
import dev.upg.clusters.pegasus.model.PegasusConfig;
import dev.upg.clusters.pegasus.model.PegasusModel;
import dev.upg.clusters.pegasus.model.Placement;
import dev.upg.clusters.pegasus.model.ReplicaServer;
import dev.upg.clusters.pegasus.model.Role;
import dev.upg.clusters.pegasus.model.ServerState;
import dev.upg.clusters.pegasus.model.ServerVersion;
import dev.upg.practice.PracticeShape;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;

/**
 * Which servers and tables the practice cluster has, and what they run. Servers stand apart by port, as all are on loopback.
 *
 * @param tools the release of the admin shell
 */
public record PegasusLayout(ServerVersion from, ServerVersion to, ServerVersion tools,
    List<Node> nodes) implements Layout {
  static final String TITLE = "the practice Pegasus cluster";
  private static final ServerVersion USUAL = new ServerVersion("2.4.0", "8bdca79a7f871e91283bd0270e5bd7913d8c295e");
  /**
   * At least one release of each generation of outputs, known by {@code 2.4} or {@code 2.4.0}. Zeros stand for the digits of a commit
   * that aren't known here.
   */
  private static final Releases<ServerVersion> RELEASES = new Releases<>(TITLE,
      List.of(new ServerVersion("1.12.3", "0".repeat(40)), new ServerVersion("2.0.0", "0".repeat(40)), USUAL,
          new ServerVersion("2.5.0", "0ca31b70eac70000000000000000000000000000"),
          new ServerVersion("2.6.0-SNAPSHOT", "db756dcdf24e2af6169659a67548501ed61f106c")),
      release -> List.of(release.speaksJson() ? "master" : StringUtils.substringBeforeLast(release.number(), "."),
          release.number()));
  private static final int USUAL_REPLICA_SERVERS = 5;
  private static final int MOST_REPLICA_SERVERS = 30;
  static final int PARTITIONS = 8;
  private static final int REPLICAS = 3;
  private static final List<String> TABLES = List.of("temp", "usertable", "thin");

  record Node(String name, Role role, Address address) {}

  /**
   * The layout that is asked for. What isn't said follows from what is: one release to the next, 2.4 to 2.5 by itself.
   *
   * @throws IllegalArgumentException when there is no such release or number of servers; the message is for the user
   */
  public static PegasusLayout of(PracticeShape shape) {
    var step = RELEASES.asked(shape, USUAL);
    var tools = shape.tools().map(text -> RELEASES.named("--practice-tools", text)).orElse(step.from());
    int servers = shape.nodes().orElse(USUAL_REPLICA_SERVERS);
    if (servers < REPLICAS || servers > MOST_REPLICA_SERVERS) {
      throw new IllegalArgumentException("`--practice-nodes` has `" + servers
          + "`, but a practice Pegasus cluster has " + REPLICAS + " to " + MOST_REPLICA_SERVERS + " replica servers");
    }
    return new PegasusLayout(step.from(), step.to(), tools,
        Stream.of(nodes(Role.META, 3, 34601), nodes(Role.REPLICA, servers, 34801), nodes(Role.COLLECTOR, 1, 34101))
            .flatMap(List::stream).toList());
  }

  private static List<Node> nodes(Role role, int count, int firstPort) {
    return IntStream.range(0, count)
        .mapToObj(i -> new Node(role.word() + "-" + (i + 1), role, new Address("127.0.0.1", firstPort + i))).toList();
  }

  /** As the configuration names the meta servers. */
  String metaServers() {
    return nodes(Role.META).stream().map(node -> node.address().toString())
        .collect(Collectors.joining(","));
  }

  @Override
  public List<String> hosts() {
    return nodes.stream().map(Node::name).toList();
  }

  List<String> names(Role role) {
    return nodes(role).stream().map(Node::name).toList();
  }

  List<Node> nodes(Role role) {
    return nodes.stream().filter(node -> node.role() == role).toList();
  }

  @Override
  public String description() {
    return "practice Pegasus " + from.number() + ": " + names(Role.META).size() + " meta servers, "
        + names(Role.REPLICA).size() + " replica servers, " + names(Role.COLLECTOR).size() + " collector";
  }

  /** The cluster at rest, with {@code meta-1} leading. */
  PegasusModel model(String zookeeperHosts, ActiveFaults faults, Instant now) {
    var replicas = new ArrayList<Integer>(faults.has(Fault.NO_TABLES) ? List.of() : List.of(REPLICAS, REPLICAS));
    faults.argument(Fault.THIN_TABLE).map(Integer::valueOf).ifPresent(replicas::add);
    var names = new ArrayList<>(TABLES.subList(0, replicas.size()));
    int further = faults.argument(Fault.MANY_PARTITIONS).map(Integer::parseInt).orElse(0) / PARTITIONS;
    for (int i = 1; i <= further; i++) {
      names.add("table_" + i);
      replicas.add(REPLICAS);
    }
    var config = PegasusConfig.production("practice", zookeeperHosts);
    var metas = new ArrayList<MetaServer>();
    var servers = new ArrayList<ReplicaServer>();
    var collectors = new ArrayList<ServerState>();
    for (var node : nodes) {
      switch (node.role()) {
        case META -> metas.add(new MetaServer(node.name(), node.address(), from, now, config));
        case REPLICA -> servers.add(new ReplicaServer(node.name(), node.address(), from, now));
        case COLLECTOR -> collectors.add(new ServerState(node.name(), node.role(), node.address(), from, now));
      }
    }
    var addresses = servers.stream().map(ReplicaServer::address).toList();
    var tables = IntStream.range(0, replicas.size())
        .mapToObj(i -> Placement.table(i + 1, names.get(i), PARTITIONS, replicas.get(i), addresses, now)).toList();
    var model = new PegasusModel(config, metas, metas.getFirst(), servers, collectors, tables, now);
    // `flushed=yes`, which the cluster gives to a run, is true.
    tables.forEach(table -> model.environments().wasCompacted(table.id(), now));
    return model;
  }
}
