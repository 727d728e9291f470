package dev.upg.run.session;

import dev.upg.language.value.Value;
import dev.upg.run.bind.Bound;
import dev.upg.run.lock.ClusterLock;
import dev.upg.run.lock.LockFailure;
import dev.upg.run.lock.LockNode;
import dev.upg.run.lock.LockTargets;
import dev.upg.transport.host.Connector;
import dev.upg.transport.host.HostAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * Where the locks of a run's nodes lie. A machine has one file, not one for each of its addresses or ports: those differ from one inventory to
 * another. This machine may hold many clusters, so each of its nodes has a file, named after the node and its variables. Thread-safe.
 */
final class LockNodes {
  /** Of each group, so that playbooks that share a group see each other. */
  static final int NODES_OF_A_GROUP = 3;
  /** So many nodes of each group are locked whatever the limit. A run on a few nodes of a large group doesn't connect to all. */
  private static final int ALWAYS_LOCKED = 32;

  /** The file's name on nodes that are reached by SSH. */
  static final String MACHINE = "machine";
  /** The fact with the file's name on this machine. */
  static final String LOCAL_LOCK = "local-lock";

  private final Bound bound;
  private final Optional<Continuation> earlier;
  private final Connector connector;
  private final String inventory;
  private final String cluster;
  private final Optional<String> folder;
  private final Set<String> givenUp;
  private final Map<Object, LockNode> known = new ConcurrentHashMap<>();

  LockNodes(RunRequest request, Connector connector) {
    this(request, request.bound(), request.continuation(), connector);
  }

  /** A run that is continued keeps its order of nodes, and so its keepers. */
  LockNodes(RunRequest request, Bound bound, Optional<Continuation> earlier, Connector connector) {
    this.givenUp = request.givenUp();
    this.bound = earlier.map(run -> run.inOrder(bound)).orElse(bound);
    this.earlier = earlier;
    this.connector = connector;
    this.inventory = localLock(request);
    this.cluster = request.store().cluster().orElse("");
    this.folder = request.lockFolder();
  }

  /** A run in a store records the name, because the process that resumes it may have the inventory at another path. */
  static String localLock(RunRequest request) {
    var sum = new CRC32C();
    request.store().cluster().map(Stream::of)
        .orElseGet(() -> request.inventories().stream().map(file -> request.absolute(file).toString()))
        .forEach(name -> sum.update(name.getBytes(StandardCharsets.UTF_8)));
    return request.subject().map(run -> run.opened().facts().get(LOCAL_LOCK))
        .orElse("inventory-%08x".formatted(sum.getValue()));
  }

  /**
   * The nodes that keep the cluster's lock: the first of each group, as everybody with this inventory finds them. This machine is part of a
   * cluster only if all of it is here. Nodes that were given up don't count, and are replaced only if none is left.
   */
  List<LockNode> ofCluster() {
    var usual = keepers(group -> group.limit(NODES_OF_A_GROUP).filter(this::counts));
    return usual.isEmpty() ? keepers(group -> group.filter(this::counts).limit(NODES_OF_A_GROUP)) : usual;
  }

  /** Besides the keepers, the nodes within the limit and the lowest addresses of each group. Neither depends on the inventory's order. */
  LockTargets targets() {
    var keepers = ofCluster();
    boolean isLocal = bound.nodes().filter(this::counts).allMatch(node -> bound.address(node).local());
    var byAddress = Comparator.comparing((Value.NodeRef node) -> RunIdentity.address(bound.address(node)))
        .thenComparing(Value.NodeRef::name);
    var lowest = bound.groups().values().stream()
        .flatMap(group -> group.stream().sorted(byAddress).limit(ALWAYS_LOCKED));
    var others = Stream.concat(bound.nodes().filter(bound::isInLimit), lowest)
        .filter(node -> counts(node) && bound.address(node).local() == isLocal).map(this::of).distinct()
        .filter(node -> !keepers.contains(node)).toList();
    return new LockTargets(keepers, others);
  }

  /** False if an earlier process of the run may have locked a machine that isn't among the {@link #targets} any more. */
  boolean hasSameTargets() {
    return earlier.stream().flatMap(Continuation::identities)
        .allMatch(identity -> RunIdentity.hasSameMachines(identity, RunIdentity.of(bound)));
  }

  private boolean counts(Value.NodeRef node) {
    return !givenUp.contains(node.name());
  }

  private List<LockNode> keepers(UnaryOperator<Stream<Value.NodeRef>> choice) {
    var first = bound.groups().values().stream().flatMap(group -> choice.apply(group.stream())).toList();
    var remote = new LinkedHashSet<>(
        first.stream().filter(node -> !bound.address(node).local()).map(this::of).toList());
    // The inventory's own file is for playbooks that read other variables, and for upg up to 0.2.0.
    return remote.isEmpty()
        ? first.stream().limit(1).flatMap(node -> Stream.of(local(node, inventory), of(node))).toList()
        : List.copyOf(remote);
  }

  private LockNode local(Value.NodeRef node, String key) {
    return known.computeIfAbsent(List.of(node.name(), key), absent -> new LockNode(node.name(), key,
        connector.host(bound.address(node)), folder,
        inventory + recordSuffix(node.name())));
  }

  /** Follows the inventory's key in the name of a local node's record. */
  static String recordSuffix(String node) {
    return "." + node.replaceAll("[^\\w.-]", "_") + ".last";
  }

  /** Whether a lock is on this machine, and belongs to a run whose working directory has been deleted. Nobody can resume that. */
  boolean isOrphaned(LockFailure.Held held) {
    return Optional.ofNullable(bound.addresses().get(held.node())).filter(HostAddress::local).isPresent()
        && !held.holder().isInStore() && held.holder().host().equals(ThisProcess.machine())
        && LockHolderState.folder(held.holder()).map(run -> run.path().resolve("../../..").normalize())
            .filter(Files::notExists).isPresent();
  }

  /**
   * The nodes that a run knew by these names, also where they are called otherwise now, and those that were given up.
   *
   * @param identity of that run
   */
  Set<LockNode> of(Set<String> names, Map<String, String> identity) {
    var addresses = names.stream().map(name -> RunIdentity.address(identity, name)).flatMap(Optional::stream)
        .collect(Collectors.toSet());
    return bound.nodes().filter(node -> names.contains(node.name())
        || !counts(node) || addresses.contains(RunIdentity.address(bound.address(node)))).map(this::of)
        .collect(Collectors.toSet());
  }

  /** By the name of each node, which run changed it last; without those of which nobody knows. */
  Map<String, LockFailure.Held> lastChanges() {
    var all = bound.nodes().filter(bound::isInLimit).filter(this::counts).distinct().toList();
    var changes = ClusterLock.lastChanges(all.stream().map(this::of).collect(Collectors.toSet()));
    var byName = new LinkedHashMap<String, LockFailure.Held>();
    all.stream().filter(node -> changes.containsKey(of(node))).forEach(node -> byName.put(node.name(), changes.get(of(
        node))));
    return byName;
  }

  /** Whether one of these nodes keeps the cluster's lock. */
  boolean keepsOneOf(Set<String> names) {
    var keepers = ofCluster();
    return bound.nodes().anyMatch(node -> names.contains(node.name()) && keepers.contains(of(node)));
  }

  LockNode of(Value.NodeRef node) {
    return bound.address(node).local()
        ? local(node,
            "local-"
                + RunIdentity.digest(cluster + " " + node.name() + " " + RunIdentity.shown(node, bound.address(node))))
        : known.computeIfAbsent(bound.address(node),
            address -> new LockNode(node.name(), MACHINE, connector.host(bound.address(node)), Optional.empty()));
  }
}
