package dev.upg.tests.harm;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.upg.practice.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When a started Redis server is made a replica, which discards its data. Both servers are real, and both say that they are the primary. */
class RedisFollowTest {
  private static final LibraryScript FOLLOW = new LibraryScript("redis/down.upg",
      """
          action follow(cluster: Cluster, node: Server) {
            wait until cluster.sentinels.all(one -> _field(_sentinel_reply(cluster, one, ["sentinel", "master", "m"]), "runid") != "")
              every 50ms timeout 1m
            _follow_primary(cluster, node)
            time.refresh()
            say info(cluster, node, "replication")["role"] ?? "no role"
          }
          """,
      "# follow the primary");
  private static final String PLAYBOOK = """
      playbook "Follow"
      use redis
      inventory {
        group servers: redis.Server { nodes 2; cli_options: string = "" }
        group sentinels: redis.Sentinel { nodes 3; cli_options: string = "" }
      }
      redis.follow(redis.Cluster(servers, sentinels, "m"), servers[0])
      """;

  @TempDir
  private Path home;
  private final List<Process> processes = new ArrayList<>();
  private final List<FreePorts.Reservation> ports = new ArrayList<>();
  private final List<Integer> sentinels = new ArrayList<>();
  private int own;
  private int other;

  @BeforeEach
  void startServers() throws IOException {
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/redis-server")), "redis-server isn't installed");
    own = start("", "Ready to accept");
    other = start("", "Ready to accept");
  }

  @AfterEach
  void stop() throws InterruptedException {
    for (var process : processes) {
      process.destroyForcibly().waitFor();
    }
    ports.forEach(FreePorts.Reservation::close);
  }

  @Test
  void aServerFollowsThePrimaryOfTheMajority() throws IOException {
    sentinel(own, 0);
    sentinel(other, 1);
    sentinel(other, 1);
    assertEquals("slave", follow(""));
  }

  @Test
  void sentinelsThatHaveMissedAFailoverDemoteNoPrimary() throws IOException {
    sentinel(other, 0);
    sentinel(other, 0);
    sentinel(own, 1);
    assertEquals("master", follow(""));
  }

  @Test
  void oneSentinelOfThreeDemotesNoPrimary() throws IOException {
    sentinel(other, 0);
    sentinels.addAll(List.of(reserve(), reserve()));
    assertEquals("master", follow(""));
  }

  @Test
  void aPrimaryThatWasDemotedSinceTheProbeIsNotFollowed() throws IOException {
    agree();
    assertEquals("master", follow("redis-cli -p %d replicaof 127.0.0.1 %d".formatted(other, own)));
  }

  /** As with a loopback address or NAT, the Sentinels' address leads elsewhere from this node. */
  @Test
  void anotherServerAtThePrimarysAddressIsNotFollowed() throws IOException {
    agree();
    LibraryScript.program(home.resolve("translating"), "exec /usr/bin/redis-cli $(echo \" $* \" | sed 's/ %d / %d /')"
        .formatted(other, start("", "Ready to accept")));
    assertEquals("master", follow("mkdir bin; cp translating bin/valkey-cli"));
  }

  private void agree() throws IOException {
    for (int i = 0; i < 3; i++) {
      sentinel(other, 0);
    }
  }

  private void sentinel(int primary, int epoch) throws IOException {
    var settings = "sentinel monitor m 127.0.0.1 %d 2\nsentinel config-epoch m %d\n".formatted(primary, epoch);
    sentinels.add(start(settings, "+monitor", "--sentinel"));
  }

  private int reserve() throws IOException {
    ports.add(FreePorts.reserve());
    return ports.getLast().port();
  }

  private int start(String settings, String ready, String... options) throws IOException {
    int port = reserve();
    var file = Files.writeString(home.resolve(port + ".conf"), "bind 127.0.0.1\nport " + port + "\n" + settings);
    var command = new ArrayList<>(List.of("redis-server", file.toString()));
    command.addAll(List.of(options));
    processes.add(new ProcessBuilder(command).directory(home.toFile()).start());
    assertTrue(processes.getLast().inputReader(UTF_8).lines().anyMatch(line -> line.contains(ready)));
    return port;
  }

  /** Returns the first server's role afterwards. */
  private String follow(String prelude) throws IOException {
    var inventory = new StringBuilder("[all:vars]\nansible_connection=local\naddress=127.0.0.1\nhome=" + home);
    inventory.append("\n[servers]\nown port=%d\nother port=%d\n[sentinels]\n".formatted(own, other));
    sentinels.forEach(port -> inventory.append("s%1$d sentinel_port=%1$d\n".formatted(port)));
    Files.writeString(home.resolve("hosts.ini"), inventory);
    return FOLLOW.run(home, PLAYBOOK, prelude);
  }
}
