package dev.upg.tests.benchmark;

import dev.upg.clusters.host.WorkFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Restarts three real members of etcd and of Redis under a writer: with a script that has the vendor's steps and no other check, and with upg. */
final class BareScripts {
  /** {@code on HOST} runs its input there; {@code halt PID} stops a process and waits for its end. */
  private static final String PRELUDE = """
      set -e
      config=$0
      on() {
        { echo 'halt() {
            kill "$1"
            while [ -e "/proc/$1/cwd" ]; do sleep 0.2; done
          }
          redis() { bin/redis-cli -h "$ADDRESS" -p "$@" < /dev/null | tr -d "\\r"; }'; cat; } | ssh -F "$config" "$1" bash -e
      }
      """;
  private static final String ETCD = """
      for i in 1 2 3; do
        on "etcd-$i" <<'END'
          sh "$PRACTICE/move-leader" < /dev/null || true
          for pid in $(pgrep -x etcd); do if [ "/proc/$pid/cwd" -ef . ]; then halt "$pid"; fi; done
          "$PRACTICE/start" < /dev/null
          until ./etcdctl --endpoints "http://$ADDRESS:$CLIENT_PORT" endpoint health --cluster < /dev/null; do sleep 0.2; done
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

  private BareScripts() {}

  /** The arguments are the project's folder, and the seconds that each start is delayed by: these servers have no data to load. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    for (var delay : arguments[1].split(",", -1)) {
      compare(Path.of(arguments[0]), "etcd", ETCD, delay);
      compare(Path.of(arguments[0]), "redis", REDIS, delay);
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
      double upg = Watched.run(work.path(), List.of(root.resolve("upg").toString(), "run", database + "/restart", "-i",
          cluster.inventory().toString(), "--ssh-config", config)).seconds();
      System.out.printf("%s, starts delayed by %s s: the script %.1f s, upg %.1f s, %.2f times%n", database, delay,
          script, upg, upg / script);
    }
  }
}
