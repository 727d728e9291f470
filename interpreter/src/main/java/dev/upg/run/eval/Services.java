package dev.upg.run.eval;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.check.CheckedModule;
import dev.upg.language.value.Value;
import dev.upg.run.journal.Place;
import dev.upg.run.journal.ServerId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The {@code service.Service} values that this process has seen: the modules that have described them, and the checks that have probed them. Thread-safe. */
public final class Services {
  private static final String MODULE = "service";
  private static final String RECORD = "Service";

  record Server(String node, ServerId id) {}

  /** A function has returned the server to code of the module {@code caller}. */
  private record Origin(ServerId id, CheckedFunction function, CheckedModule caller) {}

  private final Map<String, Set<Origin>> origins = new ConcurrentHashMap<>();
  private final Map<Place, Set<Server>> probed = new ConcurrentHashMap<>();

  Services() {}

  static Optional<Server> of(Value value, Frame frame) {
    if (!(value instanceof Value.Fields(var type, var fields) && type.equals(RECORD)
        && fields.get("node") instanceof Value.NodeRef node && fields.containsKey("programs"))) {
      return Optional.empty();
    }
    var where = text(fields, "unit").or(() -> text(fields, "container")).or(() -> text(fields, "home"));
    var place = Stream
        .of(where, text(fields, "port").map(port -> "port " + port), text(fields, "pid_file"),
            text(fields, "pattern").filter(pattern -> !pattern.equals("*")))
        .flatMap(Optional::stream).collect(Collectors.joining(", "));
    var reporter = frame.reporter();
    return text(fields, "name")
        .map(name -> new Server(node.name(), new ServerId(reporter.hideSecrets(name), reporter.hideSecrets(place))));
  }

  private static Optional<String> text(Map<String, Value> fields, String name) {
    return Optional.ofNullable(fields.get(name)).filter(value -> !value.equals(Value.NONE)).map(Value::show);
  }

  void returned(CheckedFunction function, Value result, Frame caller) {
    of(result, caller).ifPresent(server -> origins.computeIfAbsent(server.node, any -> ConcurrentHashMap.newKeySet())
        .add(new Origin(server.id, function, caller.module())));
  }

  void probes(List<Value> arguments, Frame caller) {
    for (var argument : arguments) {
      of(argument, caller).ifPresent(server -> probed
          .computeIfAbsent(caller.position().purpose().owner(), any -> ConcurrentHashMap.newKeySet()).add(server));
    }
  }

  /** The servers of a node that a check has given to a probe. */
  public List<ServerId> probedBy(Frame check, String node) {
    return probed.getOrDefault(check.position().purpose().owner(), Set.of()).stream()
        .filter(server -> server.node.equals(node)).map(Server::id).toList();
  }

  /** Whether this process has seen a server of that name. */
  public boolean knows(String node, ServerId server) {
    return on(node).anyMatch(origin -> origin.id.name().equals(server.name()));
  }

  /** The modules that have described this server, or else one of its name. {@link ServerId#ANY} gives those of all the node's servers. */
  public Set<CheckedModule> modules(String node, ServerId server) {
    boolean isExact = on(node).anyMatch(origin -> origin.id.equals(server));
    return on(node)
        .filter(origin -> origin.id.overlaps(server) || (!isExact && origin.id.name().equals(server.name())))
        .flatMap(origin -> origin.function.signature().name().equals(RECORD)
            ? Stream.of(origin.caller)
            : Stream.of(origin.function.module()))
        .map(CheckedModule::host).filter(module -> !module.isPlaybook() && !module.name().equals(MODULE))
        .collect(Collectors.toSet());
  }

  /** The servers that this binding of {@code rolling} has as members on a node. */
  public List<ServerId> members(String node, CheckedModule binding) {
    return on(node).filter(origin -> isSuppliedTo(binding, origin.function)).map(Origin::id).distinct().toList();
  }

  /** The names of those of all modules. */
  List<String> memberNames(String node) {
    return on(node)
        .filter(origin -> origin.function.module().implemented().stream()
            .anyMatch(binding -> isSuppliedTo(binding, origin.function)))
        .map(origin -> origin.id.name()).distinct().sorted().toList();
  }

  private static boolean isSuppliedTo(CheckedModule binding, CheckedFunction function) {
    return binding.supplied(ServerCall.MEMBER).filter(supplied -> supplied.function().equals(function)).isPresent();
  }

  private Stream<Origin> on(String node) {
    return origins.getOrDefault(node, Set.of()).stream();
  }
}
