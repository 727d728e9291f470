package dev.upg.run.history;

import dev.upg.run.event.ClusterStatus;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.ServerId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The named servers of one node, each with its versions and with what the final check has found. */
final class NodeServers {
  private static final class Server {
    final List<ChangeAttempt> changes = new ArrayList<>();
    final SeenVersion seen = new SeenVersion();
    boolean isFoundDown;
    boolean isKnownDown;
    boolean isResponding;
  }

  private final Map<ServerId, Server> all = new LinkedHashMap<>();
  /** Also of those that the run hasn't worked on. */
  private final Set<String> names = new LinkedHashSet<>();

  private Server server(ServerId id) {
    return all.computeIfAbsent(id, any -> new Server());
  }

  void hosts(List<String> more) {
    names.addAll(more);
  }

  void changed(ServerId id, ChangeAttempt change) {
    server(id).changes.add(change);
  }

  void seen(ServerId id, Entry.VersionSeen seen, int index) {
    server(id).seen.apply(seen, index);
  }

  void foundDown(ServerId id, boolean isCertain) {
    server(id).isFoundDown = true;
    server(id).isKnownDown |= isCertain;
  }

  void foundResponding(ServerId id) {
    server(id).isResponding = true;
  }

  void forgetFindings(boolean keepsDoubt) {
    for (var server : all.values()) {
      server.isFoundDown &= keepsDoubt;
      server.isKnownDown = false;
      server.isResponding = false;
    }
  }

  /** Whether the run has stopped or started a server of exactly this description. */
  boolean wasDown(ServerId id) {
    return Stream.ofNullable(all.get(id)).flatMap(server -> server.changes.stream())
        .anyMatch(change -> change.intent.meaning().transition().beginsOutage());
  }

  /** A server has started in another place, such as the directory of its new version. */
  void moved(ServerId from, ServerId to) {
    var server = all.remove(from);
    if (server != null) {
      all.put(to, server);
    }
  }

  /**
   * Empty unless there are several.
   *
   * @param down those with an outage. If one is {@link ServerId#ANY}, nothing says which server it is
   * @param changes those of the node
   */
  List<ClusterStatus.Server> states(List<ServerId> down, List<ChangeAttempt> changes) {
    var untouched = names.stream().filter(name -> namesakes(name) == 0).toList();
    if (all.size() + untouched.size() < 2) {
      return List.of();
    }
    var unnamed = changes.stream().filter(change -> change.intent.server().isEmpty()).toList();
    var states = new ArrayList<ClusterStatus.Server>();
    all.forEach((id, server) -> states.add(new ClusterStatus.Server(title(id),
        server.isFoundDown || down.stream().anyMatch(id::overlaps), server.isKnownDown,
        server.isResponding && !server.isFoundDown, server.seen.first(),
        server.seen.last(), server.seen.isOutdatedBy(server.changes) || server.seen.isOutdatedBy(unnamed))));
    untouched.forEach(name -> states.add(ClusterStatus.Server.untouched(name, down.contains(ServerId.ANY))));
    return List.copyOf(states);
  }

  /** Its place is added only if another server has its name. */
  String title(ServerId id) {
    return namesakes(id.name()) > 1 ? id.name() + " in " + id.place() : id.name();
  }

  private long namesakes(String name) {
    return all.keySet().stream().filter(id -> id.name().equals(name)).count();
  }
}
