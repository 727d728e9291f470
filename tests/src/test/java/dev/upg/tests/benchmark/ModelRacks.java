package dev.upg.tests.benchmark;

import dev.upg.clusters.host.WorkFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A parallel loop over model nodes in three racks, which are shells on this machine. Each shares ten shards with nodes of the other racks. */
final class ModelRacks {
  private static final String PLAYBOOK = """
      playbook "Racks"
      param at_once: int
      param restart: duration
      inventory { group store { nodes 1..; rack: string; shards: string } }
      foreach node in store parallel at_once group by node.rack apart by node.shards.split(",") {
        step "restart" {
          remote node timeout 1m "true"
          pause restart
          wait until (probe node timeout 1m "echo ok").lines == ["ok"] timeout 1m
        }
      }
      # The command's ancestors include upg. Its own CPU time is in ticks, and its peak memory in KiB.
      remote store[0] timeout 1m \"""
        pid=$$
        until [ "$(cat /proc/$pid/comm)" = java ]; do pid=$(awk '/^PPid/ { print $2 }' /proc/$pid/status); done
        { awk '{ print $14 + $15 }' /proc/$pid/stat; awk '/^VmHWM/ { print $2 }' /proc/$pid/status; } > /proc/$pid/cwd/cost
        \"""
      """;

  private record Cost(double seconds, double cpu, double mebibytes) {}

  private ModelRacks() {}

  /** The argument is the project's folder. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    var upg = Path.of(arguments[0], "upg").toString();
    var serial = run(upg, 120, 1, "1s");
    var racks = run(upg, 120, 40, "1s");
    System.out.printf("120 nodes: %.0f s one at a time, %.1f s a rack at a time, %.3f times%n", serial.seconds,
        racks.seconds, racks.seconds / serial.seconds);
    var small = run(upg, 100, 40, "0s");
    var large = run(upg, 1000, 40, "0s");
    System.out.printf("upg itself, 100 nodes: %.1f s of CPU, %.0f MiB; 1,000 nodes: %.1f s (%.1f times), %.0f MiB%n",
        small.cpu, small.mebibytes, large.cpu, large.cpu / small.cpu, large.mebibytes);
  }

  private static Cost run(String upg, int nodes, int atOnce, String restart) throws IOException, InterruptedException {
    try (var work = new WorkFolder()) {
      Files.writeString(work.path().resolve("racks.upg"), PLAYBOOK);
      Files.writeString(work.path().resolve("nodes.ini"), IntStream.range(0, nodes)
          .mapToObj(i -> "node-" + i + " ansible_connection=local rack=r" + i % 3 + " shards=" + shards(i, nodes))
          .collect(Collectors.joining("\n", "[store]\n", "\n")));
      double seconds = Watched.run(work.path(), List.of(upg, "run", "racks.upg", "-i", "nodes.ini", "--set",
          "at_once=" + atOnce, "--set", "restart=" + restart)).seconds();
      var cost = Files.readAllLines(work.path().resolve("cost"));
      return new Cost(seconds, Double.parseDouble(cost.get(0)) / 100, Double.parseDouble(cost.get(1)) / 1024);
    }
  }

  private static String shards(int node, int nodes) {
    return IntStream.range(0, 10)
        .mapToObj(copy -> "s" + copy + "-" + (node / 3 + copy * (node % 3)) % ((nodes + 2) / 3))
        .collect(Collectors.joining(","));
  }
}
