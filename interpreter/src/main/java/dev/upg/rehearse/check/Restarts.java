package dev.upg.rehearse.check;

import dev.upg.practice.ClusterControl;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Counts the restarts of real servers by the processes that have listened on their ports. Thread-safe. */
public final class Restarts {
  private record Port(String server, int number) {}

  private final ClusterControl cluster;
  private final Map<Port, Set<ProcessHandle>> seen = new HashMap<>();

  Restarts(ClusterControl cluster) {
    this.cluster = cluster;
  }

  /** Call it before each change, and at the end. */
  public synchronized void observe() {
    for (var server : cluster.nodes().keySet()) {
      cluster.processes(server)
          .forEach(
              (port, process) -> seen.computeIfAbsent(new Port(server, port), key -> new HashSet<>()).add(process));
    }
  }

  /** For each server that was seen with a process, the count of the port whose process was replaced most often. */
  public synchronized Map<String, Integer> counts() {
    var counts = new HashMap<String, Integer>();
    seen.forEach((port, processes) -> counts.merge(port.server(), processes.size() - 1, Math::max));
    return counts;
  }
}
