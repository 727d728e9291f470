package dev.upg.tests.benchmark;

import dev.upg.clusters.host.WorkFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Restarts three real servers of each of four databases under a writer: with a script that has the vendor's steps and no other check, and with upg. */
final class BareScripts {
  /**
   * {@code on HOST} runs its input there, and {@code halt PID} stops a process and waits for its end. {@code halt} and {@code back} print the time,
   * which goes to the file {@code times}.
   */
  private static final String PRELUDE = """
      set -e
      config=$0
      on() {
        { echo 'halt() {
            echo "at $(date +%s%N)"
            kill "$1"
            while [ -e "/proc/$1/cwd" ]; do sleep 0.2; done
          }
          back() { echo "at $(date +%s%N)"; }
          java_pid() { for pid in $(pgrep -f "$1"); do if [ "/proc/$pid/cwd" -ef . ]; then echo "$pid"; fi; done; }
          redis() { bin/redis-cli -h "$ADDRESS" -p "$@" < /dev/null | tr -d "\\r"; }'; cat; echo back; } | ssh -F "$config" "$1" bash -e > output
        sed -n 's/^at //p' output >> times
      }
      """;
  private static final String ETCD = """
      for i in 1 2 3; do
        on "etcd-$i" <<'END'
          sh "$PRACTICE/move-leader" < /dev/null || true
          for pid in $(pgrep -x etcd); do if [ "/proc/$pid/cwd" -ef . ]; then halt "$pid"; fi; done
          "$PRACTICE/start" < /dev/null
          until ./etcdctl --endpoints "http://$ADDRESS:$CLIENT_PORT" --dial-timeout 200ms --command-timeout 200ms \\
            endpoint health --cluster < /dev/null; do sleep 0.2; done
      END
      done
      """;
  /** The primary is on the first host. */
  private static final String REDIS = """
      for i in 3 2 1; do
        on "redis-$i" <<'END'
          role() { redis "$PORT" info replication; }
          if role | grep -q role:master; then
            until python3 "$PRACTICE/move-leader" < /dev/null; do sleep 0.2; done
            until role | grep -q master_link_status:up; do sleep 0.2; done
          fi
          halt "$(redis "$PORT" info server | sed -n 's/^process_id://p')"
          "$PRACTICE/start" server < /dev/null
          until role | grep -q master_link_status:up; do sleep 0.2; done
      END
      done
      for i in 1 2 3; do
        on "redis-$i" <<'END'
          halt "$(redis "$SENTINEL_PORT" info server | sed -n 's/^process_id://p')"
          "$PRACTICE/start" sentinel < /dev/null
          until redis "$SENTINEL_PORT" sentinel ckquorum mymaster | grep -q '^OK 3'; do sleep 0.2; done
      END
      done
      """;

  private static final String ZOOKEEPER = """
      for i in 1 2 3; do
        on "zk-$i" <<'END'
          halt "$(java_pid QuorumPeerMain)"
          "$PRACTICE/start" < /dev/null
          until (exec 3<> "/dev/tcp/$ADDRESS/$CLIENT_PORT" && echo srvr >&3 && timeout 1 cat <&3) 2> /dev/null | grep -q '^Mode: '; do sleep 0.2; done
      END
      done
      """;
  private static final String KAFKA = """
      for i in 1 2 3; do
        on "kafka-$i" <<'END'
          cd kafka
          halt "$(java_pid kafka.Kafka)"
          "$PRACTICE/start" < /dev/null
          until (: <> "/dev/tcp/$ADDRESS/$BROKER_PORT") 2> /dev/null; do sleep 0.2; done
          until behind=$(bin/kafka-topics.sh --bootstrap-server "$ADDRESS:$BROKER_PORT" --describe --under-replicated-partitions < /dev/null) &&
            [ -z "$behind" ]; do :; done
      END
      done
      """;
  private static final Map<String, String> SCRIPTS = Map.of("etcd", ETCD, "redis", REDIS, "zookeeper", ZOOKEEPER,
      "kafka", KAFKA);

  private BareScripts() {}

  /** The arguments are the project's folder, the seconds that each start is delayed by (these servers have no data to load), and the databases. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    for (var delay : arguments[1].split(",", -1)) {
      for (var database : arguments[2].split(",", -1)) {
        compare(Path.of(arguments[0]), database, Objects.requireNonNull(SCRIPTS.get(database), database), delay);
      }
    }
  }

  private static void compare(Path root, String database, String steps, String delay)
      throws IOException, InterruptedException {
    try (var work = new WorkFolder();
        var cluster = KafkaRacks.start(root.resolve("playbooks/" + database + "/practice/cluster.yml"), work.path())) {
      if (!delay.equals("0")) {
        for (var home : cluster.homes().values()) {
          Files.writeString(home.resolve("start-delay"), delay);
        }
      }
      var config = cluster.sshConfig().toString();
      double script = Watched.run(work.path(), List.of("sh", "-c", PRELUDE + steps, config)).seconds();
      var launcher = root.resolve("upg").toString();
      double upg = Watched.run(work.path(), List.of(launcher, "run", database + "/restart", "-i",
          cluster.inventory().toString(), "--ssh-config", config)).seconds();
      System.out.printf("%s, starts delayed by %s s: the script %.1f s, upg %.1f s, %.2f times%n", database, delay,
          script, upg, upg / script);
      System.out.printf("  short of a server, mean: the script %.1f s, upg %.1f s%n", scriptAbsence(work.path()),
          upgAbsence(work.path(), launcher));
    }
  }

  private static double scriptAbsence(Path work) throws IOException {
    var times = Files.readAllLines(work.resolve("times")).stream().map(Long::valueOf).toList();
    return IntStream.range(0, times.size() / 2).mapToDouble(i -> (times.get(2 * i + 1) - times.get(2 * i)) / 1e9)
        .average()
        .orElseThrow();
  }

  private static double upgAbsence(Path work, String launcher) throws IOException, InterruptedException {
    Watched.run(work, List.of(launcher, "report", "--format", "json", "--out", "report.json"));
    return new ObjectMapper().readTree(work.resolve("report.json").toFile()).findValues("outOfService").stream()
        .flatMap(JsonNode::valueStream).mapToDouble(period -> Duration
            .between(Instant.parse(period.path("start").asString()), Instant.parse(period.path("end").asString()))
            .toMillis() / 1e3)
        .average().orElseThrow();
  }
}
