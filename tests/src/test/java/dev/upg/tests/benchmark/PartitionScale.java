package dev.upg.tests.benchmark;

import dev.upg.clusters.host.WorkFolder;
import dev.upg.practice.PracticeClusters;
import dev.upg.practice.PracticeOptions;
import dev.upg.practice.PracticeShape;
import dev.upg.run.clock.Clock;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** How the CPU time of plans, runs and health checks grows with the number of partitions. */
final class PartitionScale {
  private interface Cost { double seconds(int partitions) throws IOException, InterruptedException; }

  private PartitionScale() {}

  /** The arguments are the project's folder, and a pattern for the lines to measure. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    var root = Path.of(arguments[0]);
    var upg = root.resolve("upg").toString();
    var responses = new GeneratedResponses(root);
    var only = arguments[1];
    compare(only, "OpenMLDB, plan", 200, size -> plan(upg, "openmldb", size));
    compare(only, "Pegasus, plan", 200, size -> plan(upg, "pegasus", size));
    compare(only, "OpenMLDB, run of one tablet", 20, size -> run(upg, "openmldb", "tablet-1", size));
    compare(only, "Pegasus, run of one server", 200, size -> run(upg, "pegasus", "replica-1", size));
    compare(only, "Kafka, health check", 2000, responses::kafka);
    compare(only, "OpenSearch, health check", 2000, size -> responses.opensearch("problems-green-2.19.1.case", size));
    compare(only, "OpenSearch, preflight", 2000, size -> responses.opensearch("findings-none-2.19.1.case", size));
    compare(only, "Redis Cluster, health check", 1600,
        size -> responses.redisCluster("problems-healthy-7.4.7.case", size));
    compare(only, "Redis Cluster, preflight", 1600, size -> responses.redisCluster("preflight-healthy.case", size));
  }

  private static void compare(String only, String title, int size, Cost cost) throws IOException, InterruptedException {
    if (title.matches(only)) {
      double small = cost.seconds(size);
      double large = cost.seconds(10 * size);
      System.out.printf("%s: %.1f s of CPU for %d, %.1f s for %d, %.1f times%n", title, small, size, large, 10 * size,
          large / small);
    }
  }

  /** The model runs in this process, so it doesn't count. */
  private static double plan(String upg, String database, int partitions) throws IOException, InterruptedException {
    var options = new PracticeOptions(Clock.leaping(), List.of("many-partitions=" + partitions), PracticeShape.USUAL);
    try (var work = new WorkFolder(); var cluster = PracticeClusters.of(database).plan(options).start()) {
      var command = new ArrayList<>(List.of(upg, "plan", database + "/upgrade", "-i", cluster.inventory().toString(),
          "--ssh-config", cluster.sshConfig().toString()));
      for (var name : List.of("version", "archive", "tools")) {
        if (cluster.parameters().containsKey(name)) {
          command.addAll(List.of("--set", name + "=" + cluster.parameters().get(name)));
        }
      }
      return Watched.run(work.path(), command).cpu();
    }
  }

  /** The model counts too: it shares the run's simulated clock. */
  private static double run(String upg, String database, String node, int partitions)
      throws IOException, InterruptedException {
    try (var work = new WorkFolder()) {
      return Watched.run(work.path(), List.of(upg, "run", database + "/restart", "--practice", "--fault",
          "many-partitions=" + partitions, "--limit", node, "--yes")).cpu();
    }
  }
}
