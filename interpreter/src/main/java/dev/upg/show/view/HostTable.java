package dev.upg.show.view;

import dev.upg.language.diagnostic.Cells;
import dev.upg.language.diagnostic.Names;
import dev.upg.run.event.HostState;
import dev.upg.run.plan.Plan;
import dev.upg.show.view.Screen.Style;
import dev.upg.show.view.Table.Cell;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The table of hosts: a line for each server, and the host's own facts on the first. What doesn't fit a column follows below. */
final class HostTable {
  private HostTable() {}

  static List<String> lines(List<HostState> hosts, Screen screen) {
    return lines(hosts, _ -> "", screen);
  }

  /** In the order of the plan's turns. */
  static List<String> lines(List<HostState> hosts, Plan plan, Screen screen) {
    var turns = new LinkedHashMap<String, Integer>();
    plan.servers().forEach(server -> server.turn().flatMap(_ -> hostOf(server.node(), hosts))
        .ifPresent(host -> turns.putIfAbsent(host.name(), turns.size() + 1)));
    var ordered = hosts.stream().sorted(Comparator.comparing(host -> turns.getOrDefault(host.name(), hosts.size() + 1)))
        .toList();
    return lines(ordered, host -> Optional.ofNullable(turns.get(host.name())).map(String::valueOf)
        .orElse(turns.isEmpty() ? "" : "-"), screen);
  }

  private static Optional<HostState> hostOf(String node, List<HostState> hosts) {
    return hosts.stream().filter(host -> host.servers().stream().anyMatch(server -> server.node().equals(node)))
        .findFirst();
  }

  private static List<String> lines(List<HostState> hosts, Function<HostState, String> turn, Screen screen) {
    boolean hasTurns = hosts.stream().anyMatch(host -> !turn.apply(host).isEmpty());
    var table = new Table(hasTurns ? "turn" : "", "host", "server", "role", "version", "health", "updates", "reboot");
    for (var host : hosts) {
      boolean isFirst = true;
      for (var server : host.servers()) {
        var name = server.database() + (server.node().equals(host.name()) ? "" : " (" + server.node() + ")");
        table.row(plain(isFirst ? turn.apply(host) : ""), plain(isFirst ? host.name() : ""), plain(name),
            plain(server.role()), plain(server.version().orElse("")), health(server),
            plain(isFirst ? String.valueOf(host.updates().size()) : ""),
            isFirst ? reboot(host) : plain(""));
        isFirst = false;
      }
    }
    var lines = new ArrayList<>(table.lines(screen, Integer.MAX_VALUE));
    var below = Stream.concat(rows("left out", hosts, HostState::leftOut, screen).stream(),
        rows("also running", hosts, HostState::services, screen).stream()).toList();
    if (!below.isEmpty()) {
      lines.add("");
      lines.addAll(below);
    }
    return lines;
  }

  private static Cell health(HostState.Server server) {
    if (server.version().isEmpty()) {
      return new Cell("NO RESPONSE", Style.RED);
    }
    return server.healthy() ? new Cell("healthy", Style.GREEN) : new Cell("cluster unhealthy", Style.YELLOW);
  }

  private static Cell reboot(HostState host) {
    return host.reboot().map(why -> new Cell("yes: " + Cells.oneLine(why), Style.YELLOW)).orElse(plain("not now"));
  }

  /** Hosts with the same texts share a row. */
  private static List<String> rows(String title, List<HostState> hosts, Function<HostState, List<String>> texts,
      Screen screen) {
    var alike = hosts.stream().filter(host -> !texts.apply(host).isEmpty()).collect(
        Collectors.groupingBy(texts, LinkedHashMap::new, Collectors.mapping(HostState::name, Collectors.toList())));
    var lines = new ArrayList<String>();
    alike.forEach((same, names) -> lines.addAll(StatusBlock.row(lines.isEmpty() ? title : "",
        Cells.oneLine(Names.of(names) + ": " + String.join(", ", same)), Style.PLAIN, screen)));
    return lines;
  }

  private static Cell plain(String text) {
    return Cell.of(Cells.oneLine(text));
  }
}
