package dev.upg.tests.harm;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.upg.Gate;
import dev.upg.cli.Session;
import dev.upg.practice.FreePorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which ACL users a restart would lose, on a real Redis server. */
@Gate
class RedisUsersTest {
  /** Redis lists each of these in other words. */
  private static final String USERS = """
      user app on >first-secret allkeys +@read +@write +@connection -@dangerous
      user jobs >first-secret >second-secret <first-secret on %R~a:* %W~a:* &news +config|get (~b:* +set)
      user ops on nopass allcommands -flushall allchannels
      """;
  private static final String CHECK = "say \"found: ${report.texts(redis.check_saved(cluster, node, []))}\"";
  private static final Pattern PASSWORD = Pattern.compile("(first|second|third)-secret|#[0-9a-f]{64}");

  @TempDir
  private Path folder;
  private final List<Process> processes = new ArrayList<>();
  private FreePorts.Reservation port;

  @BeforeEach
  void reservePort() throws Exception {
    port = FreePorts.reserve();
    assumeTrue(!shell("command -v redis-server").isEmpty(), "redis-server isn't installed");
    Files.writeString(folder.resolve("hosts.ini"),
        "[servers]\nr ansible_connection=local address=127.0.0.1 port=%d home='%s'\n".formatted(port.port(), folder));
  }

  @AfterEach
  void stop() throws InterruptedException {
    for (var process : processes) {
      process.destroyForcibly().waitFor();
    }
    port.close();
  }

  private String shell(String script) throws Exception {
    var process = new ProcessBuilder("sh", "-c", script).directory(folder.toFile()).redirectErrorStream(true).start();
    var output = new String(process.getInputStream().readAllBytes(), UTF_8);
    process.waitFor();
    return output;
  }

  /** @param place where the users are defined */
  private void start(String place) throws Exception {
    Files.writeString(folder.resolve("users.acl"), USERS);
    var users = switch (place) {
      case "aclfile" -> "aclfile users.acl\n";
      case "include" -> "include \"" + folder + "/*.acl\"\n";
      default -> USERS + "user quoted on \">a b\\x41\\\"\" '~c'\n";
    };
    var file = Files.writeString(folder.resolve("redis.conf"), "bind 127.0.0.1\nport " + port.port() + "\n" + users);
    var process = new ProcessBuilder("redis-server", file.toString()).directory(folder.toFile()).start();
    processes.add(process);
    assertTrue(process.inputReader(UTF_8).lines().anyMatch(line -> line.contains("Ready to accept")));
  }

  private void send(String commands) throws Exception {
    Files.writeString(folder.resolve("commands"), commands.replace(";", "\n") + "\n");
    var replies = shell("redis-cli -p " + port.port() + " < commands");
    assertFalse(replies.contains("ERR"), replies);
  }

  /** Also holds that no password or hash is shown or stored. */
  private String run(String statements) throws Exception {
    Files.writeString(folder.resolve("users.upg"), """
        playbook "Users"
        use redis
        use report
        use service
        inventory { group servers: redis.Server { nodes 1; cli_options: string = "" } }
        let cluster = redis.Cluster(servers, [], "none")
        let node = servers[0]
        %s
        """.formatted(statements));
    var seen = new Session(folder).run("run", "users.upg", "-i", "hosts.ini").seen();
    var stored = shell("find .upg -type f -exec gzip -cdf {} +");
    assertTrue(stored.contains("ACL users"), stored);
    assertFalse(PASSWORD.matcher(seen + stored).find(), seen + stored);
    return seen;
  }

  private static void assertContains(String part, String text) {
    assertTrue(text.contains(part), text);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({"aclfile, ACL SAVE", "config, CONFIG REWRITE", "include, Copy those lines"})
  void onlyWhatDiffersFromTheFilesIsFound(String place, String advice) throws Exception {
    start(place);
    assertContains("found: []", run(CHECK));
    send("acl setuser app resetpass >third-secret; acl setuser jobs +config|set; acl setuser new on; acl deluser ops");
    var seen = run(CHECK);
    assertContains("a restart would change user:app, user:jobs, user:new, user:ops, because", seen);
    assertContains(advice, seen);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({"aclfile, acl save", "config, config rewrite"})
  void followingTheAdviceClearsTheFinding(String place, String command) throws Exception {
    start(place);
    send("acl setuser new on >third-secret ~* +@all -@admin; acl setuser default -flushall; " + command);
    assertContains("found: []", run(CHECK));
  }

  @Test
  void aRewriteThatRepeatsIncludedUsersIsFound() throws Exception {
    start("include");
    send("config rewrite");
    assertContains("Duplicate user", shell("timeout 10 redis-server redis.conf"));
    assertContains("wouldn't start again, because its files have two `user` lines for app, jobs, ops", run(CHECK));
  }

  @Test
  void aLoginThatMayNotListTheUsersIsReported() throws Exception {
    start("config");
    send("acl setuser default -acl");
    assertContains("can't check whether a restart loses ACL users of Redis on r: grant `+acl|list", run(CHECK));
  }

  /** ACL LOAD does to the users what a restart does. */
  @Test
  void whatARestartHasLostFailsTheComparison() throws Exception {
    assumeTrue(!shell("cat /etc/machine-id 2> /dev/null").isEmpty(), "this machine has no ID");
    start("aclfile");
    send("acl setuser app resetpass >third-secret; acl setuser new on; acl setuser ops +flushall");
    var seen = run("""
        let before = redis.server_settings(cluster, node)
        remote node "redis-cli -p ${node.port} acl load"
        service.require_unchanged(before, redis.server_settings(cluster, node), [])
        """);
    assertContains("expected_changes='user:app,user:new,user:ops'", seen);
  }
}
