package dev.upg.clusters.pegasus.shell;

import dev.upg.clusters.pegasus.model.Address;
import dev.upg.clusters.pegasus.model.Leader;
import dev.upg.clusters.pegasus.model.MetaServer;
import dev.upg.clusters.pegasus.model.PegasusModel;
import dev.upg.clusters.pegasus.model.ReplicaServer;
import dev.upg.clusters.pegasus.model.Role;
import dev.upg.clusters.pegasus.model.ServerState;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** The remote commands as the servers answer them. */
record RemoteEndpoint(PegasusModel model) {
  /** @param timedOut it costs the caller the time of a call that isn't answered */
  record Reply(boolean answered, boolean timedOut, String text) {}

  private static final Reply REFUSED = new Reply(false, false, "ERR_NETWORK_FAILURE");
  private static final Reply TIMED_OUT = new Reply(false, true, "ERR_TIMEOUT");

  Reply call(Address node, String command, List<String> arguments) {
    synchronized (model) {
      return model.servers().stream().filter(server -> server.address().equals(node) && server.role() != Role.COLLECTOR)
          .findFirst().map(server -> call(server, command, arguments)).orElse(REFUSED);
    }
  }

  private Reply call(ServerState server, String command, List<String> arguments) {
    if (!server.running()) {
      boolean timesOut = switch (server) {
        case ReplicaServer replica -> replica.alive();
        case MetaServer meta -> meta.missedCallTimesOut();
        default -> false;
      };
      return timesOut || server.dropsPackets() ? TIMED_OUT : REFUSED;
    }
    if (server instanceof ReplicaServer replica && !replica.ready()) {
      return TIMED_OUT;
    }
    return new Reply(true, false, GeneralCommands.reply(server, command, arguments).or(() -> switch (server) {
      case MetaServer meta -> ofMeta(meta, command, arguments);
      case ReplicaServer replica -> ofReplica(replica, command, arguments);
      default -> Optional.empty();
    }).orElse("unknown command '" + command + "'"));
  }

  /**
   * What {@code server_stat} of the shells after 2.5 makes of the server's metrics, which it reads by HTTP. That of other
   * servers and of meta servers isn't known: as unknown there as any other path.
   */
  Reply statistics(Address node) {
    synchronized (model) {
      var server = model.cluster().replica(node);
      if (server.filter(ReplicaServer::running).isEmpty()) {
        return REFUSED;
      }
      if (!server.get().version().speaksJson()) {
        return new Reply(false, false, "service not found for \"metrics\"");
      }
      var primaries = model.cluster().primariesOf(node);
      return new Reply(true, false, GeneralCommands.metrics(server.get().counts(), primaries,
          model.cluster().replicasOf(node) - primaries));
    }
  }

  private Optional<String> ofMeta(MetaServer meta, String command, List<String> arguments) {
    var setting = new Setting(command, arguments, meta.version());
    if (command.equals("meta.live_percentage")) {
      return Optional.of(setting.number(0, model.cluster().config().livePercentage(), meta.livePercentage(),
          value -> meta.setLivePercentage((int) value)));
    }
    return model.leader().filter(leader -> leader.server() == meta)
        .flatMap(leader -> ofLeader(leader, command, arguments));
  }

  private Optional<String> ofLeader(Leader leader, String command, List<String> arguments) {
    var setting = new Setting(command, arguments, leader.server().version());
    return Optional.ofNullable(switch (command) {
      case "meta.lb.assign_delay_ms" ->
        setting.number(1, model.cluster().config().assignDelayMs(), leader.assignDelayMs,
            value -> leader.assignDelayMs = value);
      case "meta.lb.add_secondary_max_count_for_one_node" ->
        setting.number(0, model.cluster().config().addSecondaryMax(),
            leader.addSecondaryMax, value -> leader.addSecondaryMax = (int) value);
      case "meta.lb.add_secondary_enable_flow_control" ->
        setting.flag(leader.flowControl, value -> leader.flowControl = value);
      case "meta.lb.only_move_primary" -> setting.flag(leader.onlyMovePrimary, value -> leader.onlyMovePrimary = value);
      case "meta.lb.only_primary_balancer" ->
        setting.flag(leader.onlyPrimaryBalancer, value -> leader.onlyPrimaryBalancer = value);
      case "meta.lb.assign_secondary_black_list" ->
        setting.addresses(leader.blackList, value -> leader.blackList = value);
      case "meta.lb.get_balance_operation_count" -> ClusterInfoCommand.operations(leader,
          arguments.isEmpty() ? "total" : arguments.getFirst());
      default -> null;
    });
  }

  private Optional<String> ofReplica(ReplicaServer server, String command, List<String> arguments) {
    if (command.equals("replica.deny-client") && arguments.equals(List.of("true"))) {
      // The model has no clients that could notice.
      model.harmed("deny-client has made " + server.name() + " deny all reads and writes");
      return Optional.of(new Setting(command, arguments, server.version()).flag(false, value -> {}));
    }
    if (!command.equals("replica.kill_partition")) {
      return new ReplicaQueries(model, server).reply(command, arguments);
    }
    return Optional.of(model.killPartitions(server, id(arguments, 0), id(arguments, 1)));
  }

  /** A word that is no number counts as 0, as it does there. */
  private static OptionalInt id(List<String> arguments, int position) {
    if (arguments.size() <= position) {
      return OptionalInt.empty();
    }
    var digits = arguments.get(position);
    return OptionalInt.of(digits.matches("\\d{1,9}") ? Integer.parseInt(digits) : 0);
  }
}
