package dev.upg.tests.benchmark;

import dev.upg.clusters.folder.ScriptedCluster;
import dev.upg.clusters.host.WorkFolder;
import dev.upg.practice.PracticeClusters;
import dev.upg.practice.PracticeFolders;
import dev.upg.practice.PracticeOptions;
import dev.upg.practice.PracticeShape;
import dev.upg.run.clock.Clock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Restarts nine real brokers in three racks under a writer: with a plain script, with upg one at a time, and with upg a rack at a time. */
final class KafkaRacks {
  private static final String SCRIPT = """
      set -e
      for i in 1 2 3 4 5 6 7 8 9; do
        ssh -F "$0" "broker-$i" bash -e <<'END'
          cd kafka
          for process in /proc/[0-9]*; do
            if [ "$process/cwd" -ef . ] && grep -qzxF kafka.Kafka "$process/cmdline"; then server=$process; fi
          done
          kill "${server#/proc/}"
          while [ -e "$server/cwd" ]; do sleep 0.2; done
          setsid bin/kafka-server-start.sh -daemon config/server.properties
          until (: <> "/dev/tcp/$ADDRESS/$BROKER_PORT") 2> /dev/null; do sleep 0.2; done
          until behind=$(bin/kafka-topics.sh --bootstrap-server "$ADDRESS:$BROKER_PORT" --describe --under-replicated-partitions < /dev/null) &&
            [ -z "$behind" ]; do :; done
      END
      done
      """;

  private KafkaRacks() {}

  /** The arguments are the project's folder, and the seconds that each start is delayed by: these brokers have no logs to load. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    var root = Path.of(arguments[0]);
    try (var work = new WorkFolder();
        var cluster = start(root.resolve("playbooks/kafka/practice/racks.yml"), work.path())) {
      for (var home : cluster.homes().values()) {
        Files.writeString(home.resolve("start-delay"), arguments[1]);
      }
      var config = cluster.sshConfig().toString();
      var upg = List.of(root.resolve("upg").toString(), "run", "kafka/restart", "-i", cluster.inventory().toString(),
          "--ssh-config", config, "--limit", "brokers", "--set");
      double script = Watched.run(work.path(), List.of("sh", "-c", SCRIPT, config)).seconds();
      System.out.printf("a script that stops, starts and waits: %.0f s%n", script);
      double serial = Watched.run(work.path(), with(upg, "at_once=1")).seconds();
      System.out.printf("upg, one at a time: %.0f s, %.2f times the script%n", serial, serial / script);
      double racks = Watched.run(work.path(), with(upg, "at_once=3")).seconds();
      System.out.printf("upg, three at a time: %.0f s, %.2f times one at a time%n", racks, racks / serial);
      var writes = cluster.writes().orElseThrow();
      System.out.printf("%d writes, %d lost, %d refused for too few replicas%n", writes.acknowledged(),
          writes.lost().orElseThrow(), refusals(cluster));
    }
  }

  static ScriptedCluster start(Path description, Path work) throws IOException {
    var context = new PracticeFolders.Context(work, name -> Optional.ofNullable(System.getenv(name)),
        System.out::println);
    return (ScriptedCluster) PracticeClusters.in(description, context)
        .plan(new PracticeOptions(Clock.system(), List.of(), PracticeShape.USUAL)).start();
  }

  private static List<String> with(List<String> words, String last) {
    return Stream.concat(words.stream(), Stream.of(last)).toList();
  }

  /** The producer logs each response that it retries. */
  private static long refusals(ScriptedCluster cluster) throws IOException {
    return Files.readAllLines(cluster.homes().getOrDefault("broker-1", Path.of("")).resolve("producer.log")).stream()
        .filter(line -> line.contains("NOT_ENOUGH_REPLICAS")).count();
  }
}
