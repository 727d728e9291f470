package dev.upg.clusters.dolphindb.script;

import dev.upg.clusters.dolphindb.model.Chunk;
import dev.upg.clusters.dolphindb.model.DolphindbModel;
import dev.upg.clusters.dolphindb.model.Member;
import dev.upg.clusters.dolphindb.model.Mode;
import dev.upg.clusters.dolphindb.wire.Node.Refused;
import dev.upg.clusters.dolphindb.wire.Table;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The functions of a node, each on the nodes that have it; null is no value. To be called with the model's monitor.
 *
 * @param start has the agent of its host start a data node, with the program that is there now
 * @param stop sends SIGTERM to a data node
 */
public record Functions(DolphindbModel model, Site site, Consumer<Member> start, Consumer<Member> stop) {
  private static final String NO_CONTROLLER = "The script must be executed on an initialized controller. RefId: S01005";

  /** Runs a script on a node for a user who may run it. */
  public Object run(Member on, String script) throws Refused {
    var statement = script.strip().replaceAll(";+$", "");
    if (on.state() == Member.State.STOPPING) {
      throw new Refused("Cannot accept new task during a graceful shutdown of the server.RefId: S00005");
    }
    if (Queries.isQuery(statement)) {
      if (Queries.readsChunks(statement) && !(on.role() == Mode.SINGLE && on.serves())) {
        leader(on);
      }
      return new Queries(model).run(statement);
    }
    return value(on, TermParser.parse(statement));
  }

  /** Runs the node's startup script, which has a statement on each line. An error ends the script, but not the node. */
  public void runStartupScript(Member on) {
    for (var line : site.startupScript(on)) {
      try {
        run(on, line);
      } catch (Refused e) {
        return;
      }
    }
  }

  private Object value(Member on, Term term) throws Refused {
    return switch (term) {
      case Term.Literal(var value) -> value;
      case Term.Call(var name, var terms) -> call(on, name, values(on, terms));
      case Term.Partial partial -> partial;
    };
  }

  private List<Object> values(Member on, List<Term> terms) throws Refused {
    var values = new ArrayList<Object>();
    for (var term : terms) {
      values.add(value(on, term));
    }
    return values;
  }

  private Object call(Member on, String name, List<Object> arguments) throws Refused {
    if (!Versions.has(on.version(), name)) {
      throw unknown(name);
    }
    return switch (name) {
      case "version" -> on.version();
      case "getNodeType" -> on.role().ordinal();
      case "getControllerAlias" -> elected().name();
      case "getActiveMaster" -> activeMaster(on);
      case "isNodeInitialized" -> on.serves();
      case "isDataNodeInitialized" -> initialized(on);
      case "getClusterPerf" -> performance(on, !arguments.isEmpty() && (Boolean) arguments.getFirst());
      case "getRecoveryTaskStatus" -> new Views(model).recovery(!Versions.atLeast(leader(on).version(), "2.00.10"));
      case "getConfig" -> site.setting(on, arguments.getFirst().toString()).orElse(null);
      case "getHomeDir" -> site.setting(on, "home").orElseThrow();
      case "now" -> model.now();
      case "license" -> site.license(on);
      case "getBackupStatus" -> new Table("type STRING, dbName STRING, completed INT");
      case "getLoadedPlugins" -> plugins(on);
      case "getStreamingRaftGroups" -> new Streaming(model, site).groups(on);
      case "getStreamingLeader" -> new Streaming(model, site).leader(on, arguments.getFirst().toString());
      case "getStreamingStat" -> new Streaming(model, site).status(on);
      case "subscribeTable" -> Streaming.subscribe(on, dataNode(arguments), arguments.get(1), arguments.get(2));
      case "getDatanodeRestartInterval" -> controller(on).restartInterval();
      case "rpc" -> rpc(arguments);
      case "pnodeRun" -> pnodeRun(arguments);
      case "loadTable" -> arguments.equals(List.of("dfs://stock", "stock")) ? "stock" : unknownTable(arguments);
      case "tableInsert" -> insert(on, arguments);
      default -> {
        perform(on, name, arguments);
        yield null;
      }
    };
  }

  /** The functions without a value. */
  private void perform(Member on, String name, List<Object> arguments) throws Refused {
    if (Set.of("triggerNodeReport", "forceCorrectVersionByReplica", "startDataNode", "stopDataNode").contains(name)) {
      leader(on);
    }
    switch (name) {
      case "updateLicense" -> site.updateLicense(on);
      case "triggerNodeReport" -> model.storage().reported(dataNode(arguments).name());
      case "forceCorrectVersionByReplica" ->
        model.storage().chunks().stream().filter(chunk -> chunk.id().equals(arguments.getFirst()))
            .forEach(chunk -> model.forceVersion(chunk, arguments.getLast().toString()));
      case "suspendRecovery", "resumeRecovery" -> controller(on).suspendRecovery(name.equals("suspendRecovery"));
      case "setDatanodeRestartInterval" ->
        controller(on).restartInterval(Integer.parseInt(arguments.getFirst().toString()));
      case "startDataNode" -> start.accept(dataNode(arguments));
      case "stopDataNode" -> stop.accept(dataNode(arguments));
      default -> throw unknown(name);
    }
  }

  private static Refused unknown(String function) {
    return new Refused("Syntax Error: [line #1] Cannot recognize the token " + function);
  }

  private Table plugins(Member on) {
    var table = new Table("plugin STRING, version STRING, user STRING, time TIMESTAMP");
    site.plugin(on).ifPresent(plugin -> table.row(plugin.get(0), plugin.get(2), "admin", on.stateSince()));
    return table;
  }

  private static Object unknownTable(List<Object> arguments) throws Refused {
    throw new Refused("There is no table " + arguments + " in the practice cluster");
  }

  private static Member controller(Member on) throws Refused {
    if (on.role() != Mode.CONTROLLER || !on.serves()) {
      throw new Refused(NO_CONTROLLER);
    }
    return on;
  }

  private Member elected() throws Refused {
    return model.leader().orElseThrow(() -> new Refused("<UnknownLeader>"));
  }

  /** @throws Refused with the way to the leader when the node isn't it */
  private Member leader(Member on) throws Refused {
    controller(on);
    var leader = elected();
    if (leader != on) {
      throw new Refused("<NotLeader>" + leader.site());
    }
    return leader;
  }

  private String activeMaster(Member on) throws Refused {
    controller(on);
    return elected().name();
  }

  private static boolean initialized(Member on) throws Refused {
    if (on.role() != Mode.DATANODE) {
      throw new Refused("Can't recognize function name isDataNodeInitialized");
    }
    return on.serves();
  }

  private Table performance(Member on, boolean withControllers) throws Refused {
    if (on.role() != Mode.CONTROLLER && on.role() != Mode.SINGLE) {
      throw new Refused("Only master or single mode supports function getClusterPerf");
    }
    if (on.role() == Mode.CONTROLLER) {
      elected();
    }
    return new Views(model).performance(withControllers);
  }

  private Member dataNode(List<Object> arguments) throws Refused {
    var name = arguments.getFirst().toString();
    return model.find(name).filter(member -> member.role() == Mode.DATANODE)
        .orElseThrow(() -> new Refused("The node " + name + " doesn't exist"));
  }

  private Object rpc(List<Object> arguments) throws Refused {
    var name = arguments.getFirst().toString();
    var target = model.find(name).filter(Member::serves).orElseThrow(() -> new Refused("<DataNodeNotAvail>" + name));
    var given = arguments.subList(2, arguments.size());
    return apply(target, arguments.get(1), given);
  }

  private Object apply(Member on, Object function, List<Object> given) throws Refused {
    if (!(function instanceof Term.Partial(var name, var first))) {
      throw new Refused("The second argument of rpc must be a function");
    }
    var arguments = values(on, first);
    arguments.addAll(given);
    return call(on, name, arguments);
  }

  /** A node that is away has no row: what a real cluster does then isn't documented. */
  private Table pnodeRun(List<Object> arguments) throws Refused {
    var table = new Table("node STRING, value STRING");
    for (var node : model.of(Mode.DATANODE)) {
      if (node.serves()) {
        var value = apply(node, arguments.getFirst(), List.of());
        table.row(node.name(), Optional.ofNullable(value).map(Object::toString).orElse(null));
      }
    }
    return table;
  }

  /** {@code tableInsert(loadTable("dfs://stock", "stock"), time, name, id)}. */
  private Integer insert(Member on, List<Object> arguments) throws Refused {
    model.insert(on, List.of(new Chunk.Row((Instant) arguments.get(1), (Long) arguments.get(3))));
    return 1;
  }
}
