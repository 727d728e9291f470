package dev.upg.tests.endtoend;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import dev.upg.Thorough;
import dev.upg.clusters.folder.ScriptedCluster;
import dev.upg.practice.PracticeClusters;
import dev.upg.practice.PracticeFolders;
import dev.upg.practice.PracticeOptions;
import dev.upg.practice.PracticeShape;
import dev.upg.run.clock.Clock;
import dev.upg.tests.check.Programs;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Follows the commands that the Patroni module's messages advise, on real servers. */
@Thorough
@Isolated
final class PatroniAdviceTest {
  private static final Path PLAYBOOK = Programs.ROOT.resolve("playbooks/patroni/upgrade.upg");
  private static final String NEXT_CENTURY = "2100-01-01T00:00+00:00";

  @TempDir
  private Path folder;

  @Test
  void theUpgradeSucceedsOnceTheAdviceIsFollowed() throws Exception {
    var context = new PracticeFolders.Context(folder, name -> Optional.ofNullable(System.getenv(name)),
        System.out::println);
    try (var cluster = (ScriptedCluster) PracticeClusters.in(PLAYBOOK.resolveSibling("practice"), context)
        .plan(new PracticeOptions(Clock.system(), List.of(), PracticeShape.USUAL)).start()) {
      var home = cluster.homes().get("pg-1");
      var run = new ArrayList<>(List.of("run", PLAYBOOK.toString(), "--yes", "-i", cluster.inventory().toString(),
          "--ssh-config", cluster.sshConfig().toString()));
      cluster.parameters().forEach((name, value) -> run.addAll(List.of("--set", name + "=" + value)));

      patronictl(home, "patronictl restart practice pg-3 --scheduled " + NEXT_CENTURY);
      patronictl(home, "patronictl switchover --leader pg-1 --candidate pg-2 --scheduled " + NEXT_CENTURY);
      var refused = upg(3, run);
      var advised = Pattern.compile("`(patronictl [^`]*)`").matcher(refused.replaceAll("\\s+", " ")).results()
          .map(match -> match.group(1)).distinct().toList();
      assertEquals(2, advised.size(), refused);
      for (var command : advised) {
        patronictl(home, command);
      }

      var proxy = switchingOverBeforePause(home);
      try {
        var port = Files.writeString(folder.resolve("proxy.ini"),
            "[patroni]\npg-1 address=127.0.0.1 port=" + proxy.getAddress().getPort() + "\n");
        run.addAll(List.of("-i", port.toString()));
        var failed = upg(3, run);
        assertTrue(failed.contains("pg-2 was not touched: it has become the primary"), failed);
        var resumed = upg(0, List.of("resume", "--yes"));
        assertTrue(resumed.contains("▸ pg-2  switchover"), resumed);
      } finally {
        proxy.stop(0);
      }
      assertEquals(Set.of(cluster.parameters().get("version")), Set.copyOf(cluster.awaitHealthy().values()));
      assertEquals(0, cluster.writes().orElseThrow().lost().orElseThrow());
    }
  }

  /** Forwards to the primary's API. Just before upg first pauses Patroni, `pg-2` becomes the primary. */
  private static HttpServer switchingOverBeforePause(Path home) throws IOException {
    var api = "http://" + Pattern.compile("restapi: \\{ listen: \"([^\"]+)")
        .matcher(Files.readString(home.resolve("patroni.yml"))).results().findFirst().orElseThrow().group(1);
    var isDue = new AtomicBoolean(true);
    var proxy = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    proxy.createContext("/", exchange -> {
      try (exchange; var client = HttpClient.newHttpClient()) {
        if (exchange.getRequestMethod().equals("PATCH") && isDue.getAndSet(false)) {
          patronictl(home, "patronictl switchover --leader pg-1 --candidate pg-2");
        }
        var response = client.send(HttpRequest.newBuilder(URI.create(api + exchange.getRequestURI()))
            .method(exchange.getRequestMethod(),
                HttpRequest.BodyPublishers.ofByteArray(exchange.getRequestBody().readAllBytes()))
            .build(), HttpResponse.BodyHandlers.ofByteArray());
        exchange.sendResponseHeaders(response.statusCode(), response.body().length);
        exchange.getResponseBody().write(response.body());
      } catch (InterruptedException e) {
        throw new IOException(e);
      }
    });
    proxy.start();
    return proxy;
  }

  /** {@code --force} takes the place of the operator's confirmation. */
  private static void patronictl(Path home, String command) throws IOException, InterruptedException {
    var builder = new ProcessBuilder("sh", "-c", command + " --force").redirectErrorStream(true);
    builder.environment().put("PATRONICTL_CONFIG_FILE", home.resolve("patroni.yml").toString());
    var process = builder.start();
    var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), output);
  }

  private String upg(int status, List<String> arguments) throws IOException, InterruptedException {
    try (var upg = UpgProcess.start(folder, arguments.toArray(String[]::new))) {
      assertEquals(status, upg.end(), upg::seen);
      LastCheckRule.assertOnRuns(folder);
      return upg.seen();
    }
  }
}
