package dev.upg.tests.library;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import dev.upg.Edit;
import dev.upg.Executable;
import dev.upg.Golden;
import dev.upg.Thorough;
import dev.upg.Waiting;
import dev.upg.cli.Session;
import dev.upg.practice.FreePorts;
import dev.upg.tests.check.Programs;
import dev.upg.tests.crash.EveryKill;
import dev.upg.transport.host.ShellQuote;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the page of recipes, and the modules that it shows, against the real programs. */
@Thorough
final class RecipesTest {
  private static final String STORE = """
      #!/bin/sh
      [ "$1" = restart ] || exit 0
      [ ! -e ../observe ] || sh ../observe > seen
      [ ! -e broken ] && basename "$PWD" >> ../restarts
      """;

  @TempDir
  private Path folder;
  private final List<Process> processes = new ArrayList<>();
  private final List<FreePorts.Reservation> ports = new ArrayList<>();
  private HttpServer store;
  private volatile String metrics = "store_error_ratio 0\n";
  private int port;

  @BeforeEach
  void twoServers() throws IOException {
    store = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 10);
    store.createContext("/", exchange -> {
      try (exchange) {
        exchange.getResponseHeaders().add("Content-Type", "text/plain; version=0.0.4");
        exchange.sendResponseHeaders(200, 0);
        exchange.getResponseBody().write(metrics.getBytes(StandardCharsets.UTF_8));
      }
    });
    store.start();
    port = reserve();
    for (var node : List.of("a", "b")) {
      Executable.make(write(node + "/store", STORE));
    }
    write("hosts.ini", """
        [store]
        a home=DIR/a
        b home=DIR/b
        [monitor]
        m prometheus_port=PORT alertmanager_port=PORT
        [balancer]
        lb socket=DIR/admin.sock
        [all:vars]
        ansible_connection=local
        """);
  }

  @AfterEach
  void stop() throws InterruptedException {
    for (var process : processes) {
      process.destroyForcibly().waitFor();
    }
    store.stop(0);
    ports.forEach(FreePorts.Reservation::close);
  }

  private int reserve() throws IOException {
    ports.add(FreePorts.reserve());
    return ports.getLast().port();
  }

  private String filled(String text) {
    return text.replace("PORT", "" + port).replace("STORE", "127.0.0.1:" + store.getAddress().getPort()).replace("DIR",
        folder.toString());
  }

  private Path write(String name, String text) throws IOException {
    Files.createDirectories(folder.resolve(name).getParent());
    return Files.writeString(folder.resolve(name), filled(text));
  }

  private String read(String name) throws IOException {
    return Files.readString(folder.resolve(name));
  }

  private static String block(String language, int index) {
    return Pattern.compile("(?s)```" + language + "\n(.*?)```")
        .matcher(Golden.read(Programs.ROOT.resolve("playbooks/docs/recipes.md")))
        .results().toList().get(index).group(1);
  }

  private Session.Result shell(String script) throws Exception {
    var process = new ProcessBuilder("sh", "-c", filled(script)).directory(folder.toFile()).redirectErrorStream(true)
        .start();
    process.getOutputStream().close();
    var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Session.Result(process.waitFor(), output, "");
  }

  private void need(String program) throws Exception {
    assumeTrue(shell("command -v " + program).code() == 0, program + " isn't installed");
  }

  private void start(String... command) throws Exception {
    need(command[0]);
    processes.add(new ProcessBuilder(Stream.of(command).map(this::filled).toList()).directory(folder.toFile())
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.DISCARD).start());
  }

  private String get(String path) {
    try (var in = URI.create("http://127.0.0.1:" + port + path).toURL().openStream()) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      return "";
    }
  }

  private void upg(int code, String expected, String... arguments) {
    var result = new Session(folder).run(arguments);
    assertTrue(result.code() == code && result.seen().contains(expected), result.toString());
  }

  private void run(int code, String expected, String playbook) throws IOException {
    write("p.upg", playbook);
    upg(code, expected, "run", "p.upg", "-i", "hosts.ini");
  }

  /** A recipe's declarations with other statements. */
  private static String instead(int recipe, String statements) {
    return Edit.first(block("upg", recipe), "(?s)\n(guard|foreach) .*", "\n") + statements;
  }

  @Test
  void prometheus() throws Exception {
    run(0, "false [Prometheus is unavailable",
        instead(0, "say \"${metrics.holds(\"1\", one -> true)} [${metrics.problems()[0]}\""));
    write("prometheus.yml",
        """
            global: { scrape_interval: 1s, evaluation_interval: 200ms }
            rule_files: [rules.yml]
            scrape_configs:
              - job_name: store
                static_configs: [{ targets: ["STORE"], labels: { instance: a } }, { targets: ["STORE"], labels: { instance: b } }]
            """);
    write("rules.yml",
        """
            groups: [{ name: store, rules: [{ alert: Watchdog, expr: vector(1) }, { alert: Errors, expr: store_error_ratio > 0.1 }] }]
            """);
    start("prometheus", "--config.file=prometheus.yml", "--storage.tsdb.path=data",
        "--web.listen-address=127.0.0.1:PORT");
    Waiting.until(() -> get("/api/v1/query?query=count(store_error_ratio)").contains("\"2\""));
    run(0, "", block("upg", 0));
    metrics = "store_error_ratio 0.5\n";
    run(0, "", instead(0, """
        wait until metrics.problems().size() == 3 timeout 1m
        require metrics.problems({ instance: "b" }).map(one -> one.before(":")) == ["Errors is firing"]
        require metrics.problems(ignore: ["Watchdog", "Errors"]) == ["Prometheus has no alerting rules to check"]
        require metrics.values("1 + 0.5") == [1.5]
        require not ["no_such_metric", "0 / 0", "up / 0"].any(query -> metrics.holds(query, value -> true))
        """));
    run(3, "parse error", instead(0, "let found = metrics.values(\"up{\")"));
    run(3, "returns a matrix", instead(0, "let found = metrics.values(\"up[1m]\")"));
    run(3, "the error ratio is too high", block("upg", 0));
    assertEquals("a\nb\n", read("restarts"));
  }

  /** Returns HAProxy's port. */
  private int startAlertmanagerAndHaproxy() throws Exception {
    need("socat");
    int front = reserve();
    write("alertmanager.yml", "{ route: { receiver: nobody }, receivers: [{ name: nobody }] }");
    start("prometheus-alertmanager", "--config.file=alertmanager.yml", "--storage.path=data",
        "--web.listen-address=127.0.0.1:PORT",
        "--cluster.listen-address=");
    write("haproxy.cfg", """
        global
          maxconn 20
          stats socket DIR/admin.sock level admin
          stats socket DIR/user.sock level user
        listen store
          bind 127.0.0.1:%d
          balance first
          stick-table type ip size 1k
          stick on src
          server a STORE check inter 500ms
          server b STORE check inter 500ms
        """.formatted(front));
    start("/usr/sbin/haproxy", "-db", "-f", "haproxy.cfg");
    write("observe", """
        echo show stat -1 4 -1 | socat -t 10 - DIR/admin.sock | grep ^store | cut -d, -f18 | tr '\\n' ' '
        amtool --alertmanager.url=http://127.0.0.1:PORT silence query | grep -o 'instance="[ab]"' | tr -d '\\n"'
        """);
    Waiting.until(() -> state().equals("UP UP "));
    return front;
  }

  private String state() throws Exception {
    return shell("sh observe").out();
  }

  @ParameterizedTest
  @ValueSource(strings = {"resume", "abort"})
  void aFailedServerStaysDrained(String command) throws Exception {
    startAlertmanagerAndHaproxy();
    var broken = write("b/broken", "");
    run(3, "store/b drained in HAProxy", block("upg", 1));
    assertEquals("MAINT UP instance=a", read("a/seen"));
    assertEquals("UP MAINT ", state());
    Files.delete(broken);
    upg(0, "", command);
    assertEquals("UP MAINT instance=b", read("b/seen"));
    assertEquals("UP UP ", state());
  }

  @Test
  void aDrainRespectsSessionsAndThePreviousState() throws Exception {
    try (var client = new Socket(InetAddress.getLoopbackAddress(), startAlertmanagerAndHaproxy())) {
      run(0, "a still has sessions", instead(1, """
          wait until backend.sessions("a") == 1 timeout 1m
          try { with backend.drained("a", timeout: 100ms) { fail "entered" } } rescue problem { say problem }
          require backend.status("a") == "UP"
          with backend.drained("a", timeout: 100ms, close: true) { wait until backend.sessions("a") == 0 timeout 10s }
          """));
      assertEquals(-1, client.getInputStream().read());
    }
    shell("echo 'set server store/a state maint; set server store/b state drain' | socat -t 10 - DIR/admin.sock");
    run(0, "", instead(1,
        "with backend.drained(\"a\"), backend.drained(\"b\") { require backend.status(\"a\") == \"MAINT\" }"));
    assertEquals("MAINT DRAIN ", state());
    run(3, "no server `c`", instead(1, "with backend.drained(\"c\") {}"));
    run(3, "needs `level admin`",
        instead(1, "with haproxy.Backend(balancer[0], \"store\", \"DIR/user.sock\").drained(\"b\") {}"));
  }

  @Test
  void aStickyClientGoesToAnotherServer() throws Exception {
    int front = startAlertmanagerAndHaproxy();
    new Socket(InetAddress.getLoopbackAddress(), front).close();
    run(0, "", instead(1, """
        with backend.drained("a") {
          remote balancer[0] "setsid socat -T 20 -u TCP:127.0.0.1:%d /dev/null > /dev/null 2>&1 < /dev/null &"
          wait until backend.sessions("b") > 0 timeout 10s
        }
        """.formatted(front)));
  }

  @Test
  void sessionsOfAnOldWorkerCount() throws Exception {
    try (var client = new Socket(InetAddress.getLoopbackAddress(), startAlertmanagerAndHaproxy())) {
      run(0, "", instead(1, "wait until backend.sessions(\"a\") > 0 timeout 1m"));
      start("/usr/sbin/haproxy", "-db", "-f", "haproxy.cfg", "-sf", "" + processes.getLast().pid());
      Waiting.until(() -> shell("echo show info | socat -t 10 - DIR/admin.sock").out()
          .contains("Pid: " + processes.getLast().pid()));
      run(3, "in a worker from before HAProxy's last reload",
          instead(1, "with backend.drained(\"a\", timeout: 1s) { fail \"entered\" }"));
      client.shutdownOutput();
      run(0, "", instead(1, "with backend.drained(\"a\") {}"));
    }
  }

  @Test
  void aSilenceOutlastsTheAlertsOfItsBlock() throws Exception {
    startAlertmanagerAndHaproxy();
    write("alert",
        """
            amtool --alertmanager.url=http://127.0.0.1:PORT alert add "$1" instance=a --start=2020-01-01T00:00:00Z --end="$(date -u -d "$2" +%FT%TZ)"
            """);
    assertEquals(0, shell("sh alert Known +1hour").code());
    var block = "with alerts.silenced({ instance: \"a\" }, clear: %s) { remote store[0] \"sh DIR/alert %s\"; %s }";
    run(0, "", instead(1, block.formatted("1h", "Down +6seconds", "")));
    assertFalse(get("/api/v2/alerts").contains("Down"));
    run(0, "with alerts that haven't cleared: Stuck", instead(1, block.formatted("1s", "Stuck +1hour", "")));
    run(3, "broken", instead(1, block.formatted("1h", "Broken +1hour", "fail \"broken\"")));
    assertEquals("UP UP ", state());
  }

  @Test
  void oneOfSeveralAlertmanagersIsEnough() throws Exception {
    startAlertmanagerAndHaproxy();
    var down = "alertmanager.Server(monitor[0], port: " + reserve() + ")";
    run(0, "its silence may last", instead(1, "with " + down
        + ".silenced({ instance: \"a\" }, peers: [alerts]) { remote store[0] in store[0].home \"./store restart\" }"));
    assertEquals("UP UP instance=a", read("a/seen"));
    assertEquals("UP UP ", state());
    run(3, "Alertmanager doesn't respond", instead(1, "with " + down + ".silenced({ instance: \"a\" }) {}"));
  }

  @Test
  void anAlertmanagerThatRefusesDoesNotKeepTheOthersSilenced() throws Exception {
    startAlertmanagerAndHaproxy();
    store.createContext("/api", exchange -> {
      try (exchange) {
        exchange.sendResponseHeaders(Files.exists(folder.resolve("restarts")) ? 403 : 200, 0);
        exchange.getResponseBody().write("[]".getBytes(StandardCharsets.UTF_8));
      }
    });
    run(3, "NOT restored", instead(1, "with alertmanager.Server(monitor[0], port: " + store.getAddress().getPort()
        + ").silenced({ instance: \"a\" }, peers: [alerts]) { remote store[0] in store[0].home \"./store restart\" }"));
    assertEquals("UP UP instance=a", read("a/seen"));
    assertEquals("UP UP ", state());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aKillLeavesNoSilenceAndNoDrain(boolean aborts) throws Exception {
    startAlertmanagerAndHaproxy();
    EveryKill.of(filled("""
        playbook "Killed"
        use alertmanager
        use haproxy
        inventory { group web { nodes 2 } }
        let backend = haproxy.Backend(web[0], "store", "DIR/admin.sock")
        with alertmanager.Server(web[0], port: PORT).silenced({ instance: "a" }), backend.drained("a") {
          remote web[0] "sh DIR/observe | grep -x 'MAINT UP instance=a'"
        }
        """), folder, aborts, run -> assertEquals("UP UP ", state()));
  }

  /** Defines {@code upg} as a real process, which writes its ID to the file {@code pid}. */
  private Session.Result withUpg(String script) throws Exception {
    Files.writeString(folder.resolve("upg"), "echo $$ > pid; UPG_LOCK_DIR=$PWD exec " + ShellQuote.words(List.of(
        System.getProperty("java.home") + "/bin/java", "-XX:TieredStopAtLevel=1", "-cp",
        System.getProperty("java.class.path"), "dev.upg.cli.Main")) + " \"$@\"");
    return shell("upg() { sh ./upg \"$@\"; }\n" + script);
  }

  @Test
  void aResumeRenewsAnExpiredSilenceAndALostDrain() throws Exception {
    startAlertmanagerAndHaproxy();
    write("p.upg", instead(1, """
        with alerts.silenced({ instance: "a" }), backend.drained("a") {
          remote store[0] "kill -9 $(cat DIR/pid)"
          remote store[0] in store[0].home "./store restart"
        }
        """));
    withUpg("upg run p.upg -i hosts.ini");
    assertEquals("MAINT UP instance=a", state());
    shell("""
        silence() { amtool --alertmanager.url=http://127.0.0.1:PORT silence "$@"; }
        silence expire $(silence query -q)
        silence add -a someone -c other instance=b
        echo set server store/a state ready | socat -t 10 - DIR/admin.sock
        """);
    Waiting.until(() -> state().equals("UP UP instance=b"));
    upg(0, "", "resume");
    assertEquals("MAINT UP instance=a", read("a/seen").replace("instance=b", ""));
    assertEquals("UP UP instance=b", state());
  }

  @Test
  void aDrainIsNoHealthCheck() throws IOException {
    write("p.upg", instead(1,
        "foreach node in store { with backend.drained(node.name) { remote node \"systemctl restart store\" } }"));
    upg(1, "UPG7101", "lint", "p.upg");
  }

  @Test
  void configurationFile() throws IOException {
    write("p.upg", IntStream.iterate(0, index -> index + 1).mapToObj(index -> block("upg", index))
        .filter(recipe -> recipe.contains("file.write")).findFirst().orElseThrow());
    upg(0, "", "lint", "p.upg");
    for (int run = 0; run < 2; run++) {
      upg(0, "", "run", "p.upg", "-i", "hosts.ini", "--set", "password=sesame");
    }
    assertEquals("a\nb\nname = b\npassword = sesame\n", read("restarts") + read("b/store.conf"));
  }

  @Test
  void canary() throws Exception {
    write("canary.upg", block("upg", 2));
    for (int job = 0; job < 2; job++) {
      var result = withUpg(block("sh", job));
      assertEquals(0, result.code(), result.out());
      assertEquals(job == 0 ? "a\n" : "a\nb\n", read("restarts"));
    }
    write("a/broken", "");
    assertEquals(1, withUpg(block("sh", 0)).code());
  }

  @Test
  void ansibleRole() throws Exception {
    need("ansible-playbook");
    write("p.upg", block("upg", 3));
    write("install.yml", block("yaml", 0));
    write("roles/install/tasks/main.yml",
        "- shell: cd {{ home }} && test ! -e full && echo {{ store_version }} >> installed\n");
    var full = write("b/full", "");
    upg(3, "failed=1", "run", "p.upg", "-i", "hosts.ini", "--set", "version=2.10");
    assertEquals("a\n", read("restarts"));
    Files.delete(full);
    upg(0, "", "resume");
    assertEquals("a\nb\n2.10\n2.10\n", read("restarts") + read("a/installed") + read("b/installed"));
  }
}
