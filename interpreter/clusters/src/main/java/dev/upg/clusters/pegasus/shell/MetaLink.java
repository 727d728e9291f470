package dev.upg.clusters.pegasus.shell;

import dev.upg.clusters.pegasus.model.Address;
import dev.upg.clusters.pegasus.model.Leader;
import dev.upg.clusters.pegasus.model.PegasusModel;
import dev.upg.clusters.pegasus.model.Role;
import dev.upg.clusters.pegasus.model.ServerVersion;
import dev.upg.run.clock.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** How a shell reaches the meta servers of its list: patiently, for they may be electing a leader. Holds the model's monitor while it reads. */
record MetaLink(PegasusModel model, Clock clock, ServerVersion shell, List<String> list) {
  private static final Duration RETRY = Duration.ofMillis(200);

  /** A command got no answer. The shell prints the message to stdout. */
  static final class NoLeader extends Exception {
    NoLeader(String message) {
      super(message);
    }
  }

  /** @param shell the version of the shell itself, which forms what it prints */
  MetaLink(PegasusModel model, Clock clock, ServerVersion shell, String metas) {
    this(model, clock, shell, Stream.of(metas.split(",")).map(String::strip).filter(text -> !text.isEmpty()).toList());
  }

  /**
   * An address as the shell prints it. No name service is asked: only loopback has a name here, and where later shells show the
   * IP for {@code -r} they show the host all the same.
   */
  String shown(Address address, Options options) {
    if (!options.has('r') || shell.speaksJson()) {
      return address.toString();
    }
    return (address.host().equals("127.0.0.1") ? "localhost" : "UNRESOLVABLE") + ":" + address.port();
  }

  /** The meta servers as they were given, in that order. */
  List<Address> addresses() {
    return list.stream().flatMap(text -> Address.parse(text.replaceFirst("^localhost:", "127.0.0.1:")).stream())
        .toList();
  }

  /** Whether each entry of the list is an address, with an IP or the name of one of the cluster's hosts. */
  boolean resolves() {
    var hosts = model.servers().stream().map(server -> server.address().host()).toList();
    return addresses().size() == list.size()
        && addresses().stream().allMatch(address -> address.isIp() || hosts.contains(address.host()));
  }

  /** The list names a replica server instead of a meta server, and nothing else that answers. */
  private boolean onlyReplicaServers() {
    return !reaches(Role.META) && reaches(Role.REPLICA);
  }

  /** The error code of a request that no leader has answered. */
  String error(Query query) {
    if (onlyReplicaServers()) {
      return "ERR_HANDLER_NOT_FOUND";
    }
    boolean refused = query == Query.LIST || query == Query.CLUSTER_INFO && reaches(Role.META);
    return refused ? "ERR_NETWORK_FAILURE" : "ERR_TIMEOUT";
  }

  /** Asks the leader, or ends the command with {@code failure} and the error code. */
  <T> T require(Query query, String failure, Function<Leader, T> question) throws NoLeader, InterruptedException {
    return ask(query, question).orElseThrow(() -> new NoLeader(failure + error(query)));
  }

  /** Asks the leader, or waits for one; empty when there is none by then. */
  <T> Optional<T> ask(Query query, Function<Leader, T> question) throws InterruptedException {
    var start = clock.now();
    while (true) {
      synchronized (model) {
        model.advanceTo(clock.now());
        var leader = reaches(Role.META) ? model.leader() : Optional.<Leader>empty();
        if (leader.isPresent()) {
          return leader.map(question);
        }
      }
      if (clock.since(start).compareTo(query.patience()) >= 0 || onlyReplicaServers()) {
        return Optional.empty();
      }
      clock.sleepAtWork(RETRY);
    }
  }

  /** Brings the model to the present. */
  void catchUp() {
    synchronized (model) {
      model.advanceTo(clock.now());
    }
  }

  void sleep(Duration time) throws InterruptedException {
    clock.sleepAtWork(time);
  }

  /** Whether such a server of the list runs. A standby meta server passes requests on to the leader. */
  private boolean reaches(Role role) {
    synchronized (model) {
      return model.of(role).stream().anyMatch(server -> server.running() && addresses().contains(server.address()));
    }
  }
}
