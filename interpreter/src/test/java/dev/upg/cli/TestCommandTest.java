package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import dev.upg.Executable;
import dev.upg.Golden;
import dev.upg.cli.terminal.Exit;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code upg test}, on the example of its guide. */
class TestCommandTest {
  private static final Path EXPECTED = Path.of("src/test/resources/cli");
  private static final String SECRET = "s3cret-w0rd";

  @TempDir
  private Path folder;

  @BeforeEach
  void writeExample() throws IOException {
    var files = Pattern.compile("(?s)\n`(\\S+)`:\n\n```\\w+\n(.*?)```")
        .matcher(Golden.read(Path.of("../playbooks/docs/testing.md")));
    while (files.find()) {
      write(files.group(1), files.group(2));
    }
  }

  @Test
  void theGuidesExamplePasses() {
    assertEquals(new Session.Result(0,
        "passed   tests/healthy.case\npassed   tests/never-starts.case\n\n2 passed, 0 failed\n", ""), upg("test"));
  }

  @Test
  void eachMistakeIsReported() throws IOException {
    var cases = Pattern.compile("(?ms)^== (\\S+)\n(.*?)(?=^== |\\z)")
        .matcher(Golden.read(EXPECTED.resolve("test-cases.txt")));
    while (cases.find()) {
      write("tests/" + cases.group(1) + ".case", cases.group(2));
    }
    var shown = Stream.of("test", "test tests/healthy.case tests/unused.case tests/empty.case --format junit",
        "test tests web.upg", "test missing", "test -i hosts.ini", "test --from-run 2")
        .map(command -> upg(command).shown(command)).collect(Collectors.joining("\n"));
    Golden.compare(EXPECTED.resolve("test-cases.out"), shown.replace(folder + "/", ""));
  }

  /** Each response stands for five seconds, so the wait times out before the fourth. */
  @Test
  void aTestFromBeforeEarlyChecksPasses() throws IOException {
    write("tests/slow.case", """
        do wait until (probe servers[0] "state").lines == ["up"] every 5s timeout 10s else { say "late" }
        do say (probe servers[0] "state").lines[0]
        says late
        says up
        on web-1: state
          times 3
          out down
        on web-1: state
          out up
        """);
    assertEquals(new Session.Result(0, "passed   tests/slow.case\n\n1 passed, 0 failed\n", ""),
        upg("test tests/slow.case"));
  }

  @Test
  void anInventoryScriptIsNotRun() throws IOException {
    write("tests/hosts.sh", "#!/bin/sh\ntouch " + folder + "/ran\necho {}\n");
    Executable.make(folder.resolve("tests/hosts.sh"));
    write("tests/a.case", "inventory hosts.sh\nrun 1\nvalue 1\n");
    assertEquals(Exit.PROBLEMS, upg("test tests/a.case").code());
    assertFalse(Files.exists(folder.resolve("ran")));
  }

  @Test
  void aRunBecomesATestThatHasNoSecretsAndReachesNothing() throws IOException {
    var requests = new AtomicInteger();
    var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", exchange -> {
      exchange.sendResponseHeaders(requests.incrementAndGet() == 1 ? 503 : 200, 0);
      exchange.getResponseBody().write(("token\n" + SECRET + "\n").getBytes(StandardCharsets.UTF_8));
      exchange.close();
    });
    server.start();
    try {
      write("hosts.ini",
          "[web]\na\nb\n[web:vars]\nansible_connection=local\nkey=" + SECRET + "-2\nhome=" + folder + "\n");
      var playbook = """
          playbook "Recorded"
          use http
          param token: secret
          param port: int
          inventory { group web { nodes 2; home: path; key: secret } }
          confirm "Start?"
          foreach node in web {
            let api = http.Server(node: node, host: "127.0.0.1", port: port, way: "direct")
            wait until http.query(api, "/health")?.status == 200 every 10ms timeout 1m
            require (probe node "printf %05000d 7").stdout.trim().ends_with("7")
            let reply = http.send(api, "POST", "/drain", "{}", authorization: token)
            require reply.body.starts_with("token\\n")
            remote node in node.home stdin node.key "cat; touch changed"
          }
          """;
      write("a.upg", playbook);
      var run = upg(
          "run a.upg -i hosts.ini --yes --set token=" + SECRET + " --set port=" + server.getAddress().getPort());
      assertEquals(Exit.FINE, run.code(), run.seen());
      Files.delete(folder.resolve("changed"));
      requests.set(0);

      var recording = upg("test new/a.case --from-run 2");
      assertEquals(Exit.FINE, recording.code(), recording.seen());
      var written = Files.readString(folder.resolve("new/a.case"))
          + Files.readString(folder.resolve("new/a.hosts.yml"));
      assertTrue(written.contains("  status 503\n  out token\n  out <hidden>\n"), written);
      assertFalse(written.contains(SECRET), written);
      assertEquals(Exit.FINE, upg("test new").code());
      assertEquals(Exit.REFUSED, upg("test new/a.case --from-run 2").code());

      write("a.upg", playbook.replace("touch changed", "touch changed too"));
      assertEquals(Exit.PROBLEMS, upg("test new").code());
      assertEquals(Exit.REFUSED, upg("test other/a.case --from-run 2").code());
      assertFalse(Files.exists(folder.resolve("other/a.hosts.yml")));
      assertEquals(Exit.REFUSED, upg("test other").code());

      write("new/a.case", Files.readString(folder.resolve("new/a.case")).replace("a.hosts.yml", "../hosts.ini"));
      var local = upg("test new");
      assertTrue(local.out().contains("touch changed too\n    > <hidden>"), local.seen());
      assertEquals(0, requests.get());
      assertFalse(Files.exists(folder.resolve("changed")));
    } finally {
      server.stop(0);
    }
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {"group members from \"db\" { nodes 2 } | ''",
      "group members from \"db\" { nodes 2; home: path from \"db-home\"; port: int?; zone: string? } | ''",
      "group members from \"db\" { nodes 2 }; group again from \"db\" { nodes 1.. } | ''",
      "group members from \"etcd\" { nodes 2 } | ' --group members=db'"})
  void aRecordedInventoryHasTheNamesThatThePlaybookLooksFor(String groups, String options) throws IOException {
    write("hosts.ini", "[db]\na zone=east\nb\n[db:vars]\nansible_connection=local\ndb-home=/srv/db\n");
    write("a.upg", "playbook \"a\"\ninventory { " + groups + " }\n"
        + "require members.all(node -> (probe node timeout 1m \"echo ok\").code == 0)\n");
    assertEquals(Exit.FINE, upg("run a.upg -i hosts.ini" + options).code());
    var recording = upg("test new/a.case --from-run 2");
    assertEquals(Exit.FINE, recording.code(), recording.seen());
    assertFalse(Files.readString(folder.resolve("new/a.hosts.yml")).contains("none"));
  }

  private Session.Result upg(String command) {
    return new Session(folder).with("PATH", System.getenv("PATH")).run(command.split(" ", -1));
  }

  private void write(String name, String text) throws IOException {
    Files.createDirectories(folder.resolve(name).getParent());
    Files.writeString(folder.resolve(name), text);
  }
}
