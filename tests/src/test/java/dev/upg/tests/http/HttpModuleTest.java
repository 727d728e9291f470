package dev.upg.tests.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsServer;
import dev.upg.cli.Session;
import dev.upg.inventory.InventoryReader;
import dev.upg.language.compile.Compiler;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.library.Library;
import dev.upg.language.source.SourceFile;
import dev.upg.practice.FreePorts;
import dev.upg.run.bind.Binder;
import dev.upg.run.builtin.Natives;
import dev.upg.run.clock.Clock;
import dev.upg.run.eval.Program;
import dev.upg.run.event.RunEvent;
import dev.upg.run.execute.Cluster;
import dev.upg.run.execute.Operator;
import dev.upg.run.execute.Run;
import dev.upg.run.state.Recording;
import dev.upg.transport.ssh.MachineConnector;
import dev.upg.transport.ssh.SshOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HttpModuleTest {
  private static final String PLAYBOOK = """
      playbook "HTTP"

      use http

      param port: int
      param password: secret
      param way: "tunnel" | "direct" = "tunnel"
      inventory { group web { nodes 1..1 } }

      let server = http.Server(node: web[0], host: "127.0.0.1", port: port, way: way, authorization: "upg")
      %s
      """;

  @TempDir
  private Path folder;
  private HttpServer server;
  private Library library = Library.standard();
  private final List<String> asked = new ArrayList<>();
  private final List<Headers> headers = new ArrayList<>();

  @BeforeEach
  void serve() throws IOException {
    serve(HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 10));
  }

  private void serve(HttpServer created) {
    server = created;
    server.createContext("/", exchange -> {
      try (exchange) {
        asked.add(exchange.getRequestMethod() + " " + exchange.getRequestURI() + " "
            + exchange.getRequestHeaders().getFirst("Authorization") + " "
            + new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
        headers.add(exchange.getRequestHeaders());
        var path = exchange.getRequestURI().getPath();
        int status = path.matches("/\\d+") ? Integer.parseInt(path.substring(1)) : 200;
        var body = (path.equals("/page") ? "<html> a page </html>" : "{\"code\":301,\"msg\":\"no\"}").getBytes(
            StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(status, body.length);
        exchange.getResponseBody().write(body);
      }
    });
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  private List<String> run(String statements, int port, String way) throws IOException {
    var hosts = Files.writeString(folder.resolve("hosts.ini"), "[web]\nhere ansible_connection=local\n");
    var diagnostics = new Diagnostics();
    var program = new Compiler(library).compile(new SourceFile("http.upg", PLAYBOOK.formatted(statements)),
        hosts).program().orElseThrow();
    var bound = Binder.bind(program, InventoryReader.read(hosts, diagnostics),
        Map.of("port", String.valueOf(port), "way", way, "password", "open sesame"), List.of(), diagnostics)
        .orElseThrow(() -> new AssertionError(diagnostics.sorted()));
    var said = new ArrayList<String>();
    try (var connector = new MachineConnector(SshOptions.ofUser())) {
      new Run(new Program(bound, Natives.all()), Cluster.of(connector), Clock.system(), event -> {
        switch (event) {
          case RunEvent.Said(var at, var node, var text, _) -> said.add(text);
          case RunEvent.Failed(var at, var node, var diagnostic, var facts, var waiting) ->
            said.add("failed: " + diagnostic.title());
          default -> {
            // Not looked at.
          }
        }
      }, Operator.answering(question -> false), Recording.none()).execute();
    }
    return said;
  }

  private int port() {
    return server.getAddress().getPort();
  }

  @Test
  void pathsAndValuesAreEncoded() throws IOException {
    run("let body = http.get(server, \"/my table/ü😀%20/5%?a={#}&q=${http.encode(\"a+b &/%20\")}\")", port(), "direct");
    assertEquals(List.of("GET /my%20table/%C3%BC%F0%9F%98%80%20/5%25?a=%7B%23%7D&q=a%2Bb%20%26%2F%2520 upg "), asked);
  }

  @ParameterizedTest
  @CsvSource({"get, 67108865", "query, 5000000000", "reply, 67108865"})
  void aResponseOverTheLimitIsAnError(String function, long length) throws IOException {
    server.createContext("/large", exchange -> {
      exchange.sendResponseHeaders(200, length);
      exchange.getResponseBody().flush();
    });
    assertEquals(List.of("failed: 127.0.0.1:" + port() + "/large: the response is larger than 64 MiB"),
        run("let body = http." + function + "(server, \"/large\")", port(), "direct"));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {"\" 5e-1 \".float() | 0.5", "\"-0\".float() == 0.0 | true",
      "\"NaN\".float() | failed: `NaN` is not a finite decimal number",
      "\"1d\".float() | failed: `1d` is not a finite decimal number",
      "\"1e999\".float() | failed: `1e999` is not a finite decimal number",
      "time.timestamp(1d + 250ms) | 1970-01-02T00:00:00.250Z",
      "[\"a\", \"b\", \"c\"].map(key -> json.of({ a: 1, b: none }).find(key)?.int() ?? 0) | [1, 0, 0]"})
  void valuesOfAnApiAreConverted(String expression, String expected) throws IOException {
    assertEquals(List.of(expected), run("say \"${" + expression + "}\"", port(), "direct"));
  }

  @Test
  void aHostThatRefusesTheConnectionResponds() throws IOException {
    int port = port();
    assertEquals(List.of("true"), run("say \"${http.host_responds(server)}\"", port, "direct"));
    server.stop(0);
    assertEquals(List.of("true"), run("say \"${http.host_responds(server)}\"", port, "direct"));
  }

  @ParameterizedTest
  @CsvSource({"tunnel", "direct"})
  void asksAndTellsEitherWay(String way) throws IOException {
    assertEquals(List.of("301 no", "<html> a page </html>", "301"), run("""
        let reply = http.ask(server, "/ConfGet", "{}")
        say "${reply.get("code").int()} ${reply.get("msg").text()}"
        say http.get(server, "/page") ?? "nothing"
        let told = http.tell(server, "/ConfSet?x=1", "{\\"key\\":${json.quote("a\\"b")}}")
        say "${told.get("code").int()}"
        """, port(), way));
    assertEquals(List.of("POST /ConfGet upg {}", "GET /page upg ", "POST /ConfSet?x=1 upg {\"key\":\"a\\\"b\"}"),
        asked);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {
      "http.ask(server, \"/page\") | /page: expected JSON, found <html> a page </html>",
      "http.reply(server, \"/404\") | /404 returned HTTP status 404: {\"code\":301,\"msg\":\"no\"}",
      "http.ask(server, \"/503\") | /503 returned HTTP status 503: {\"code\":301,\"msg\":\"no\"}"})
  void whatIsNoAnswerIsAFailureThatSaysWhatCame(String call, String words) throws IOException {
    assertEquals(List.of("failed: 127.0.0.1:" + port() + words), run("let said = " + call, port(), "direct"));
  }

  @Test
  void sendsEveryMethodAndReturnsAnyResponse() throws IOException {
    assertEquals(List.of("<html> a page </html>", "404", "503",
        "failed: 127.0.0.1:" + port() + "/412 returned HTTP status 412: {\"code\":301,\"msg\":\"no\"}"), run("""
            let put = server.send("PUT", "/page", json.write({ a: 1 }), authorization: http.basic("Aladdin", password))
            say put.body
            let deleted = server.send_once("DELETE", "/404", accept: [404])
            say "${deleted.status}"
            let response = server.query("/503")
            if response != none { say "${response.status}" }
            server.send("PATCH", "/412")
            """, port(), "tunnel"));
    // The login is the example in RFC 7617.
    assertEquals(List.of("PUT /page Basic QWxhZGRpbjpvcGVuIHNlc2FtZQ== {\"a\":1}", "DELETE /404 upg ", "GET /503 upg ",
        "PATCH /412 upg "), asked);
  }

  @Test
  void headersReplaceTheDefaults() throws IOException {
    assertEquals(List.of(),
        run("""
            let api = server.with(headers: { "X-Token": password + "\\n", "content-type": "text/plain", host: "a.example", accept: "", authorization: "own" })
            api.send("PUT", "/")
            api.send("PUT", "/", authorization: password)
            """,
            port(), "direct"));
    assertEquals(Map.of("X-token", List.of("open sesame"), "Content-type", List.of("text/plain"), "Host",
        List.of("a.example"), "Authorization", List.of("own"), "Connection", List.of("close"), "Content-length",
        List.of("0")), Map.copyOf(headers.getFirst()));
    assertEquals(List.of("open sesame"), headers.getLast().get("Authorization"));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      "X-Token:": "a"          | has an invalid name
      "content-Length": "1"    | is reserved
      a: "${password}\\nb: c"  | contains a line break or a control character
      a: "1", A: "2"           | is set twice
      """)
  void anInvalidHeaderIsRejected(String entries, String reason) throws IOException {
    var failure = run("server.with(headers: { " + entries + " }).send(\"PUT\", \"/\")", port(), "direct").getFirst();
    assertTrue(failure.endsWith(reason), failure);
    assertEquals(List.of(), asked);
  }

  @Test
  void everyBodyMayBeASecret() throws IOException {
    run("""
        let body = "key=${http.encode(password)}"
        let replies = [server.ask("/", body), server.reply("/", body), server.tell("/", body), server.tell_once("/", body)]
        let responses = [server.query("/", "POST", body), server.send("POST", "/", body), server.send_once("POST", "/", body)]
        """,
        port(), "direct");
    assertEquals(Collections.nCopies(7, "POST / upg key=open%20sesame"), asked);
  }

  @Test
  void theDeclarationsOfStoredRunsStillWork() throws IOException {
    var texts = new HashMap<>(library.files());
    texts.keySet().removeIf(name -> !name.endsWith(".upg"));
    texts.replaceAll((name, text) -> text.replaceFirst("  headers: .*\n", "").replace("string_or_secret", "string"));
    library = Library.of(texts);
    assertEquals(List.of("failed: `json.write` can't take a secret in this run's version of the library"), run("""
        server.send("PUT", "/", json.write([1]), authorization: password)
        say json.write([password]).upper()
        """, port(), "direct"));
    assertEquals(List.of("PUT / open sesame [1]"), asked);
  }

  @Test
  void aResumeReportsThatACompletedRequestHadOtherHeaders() throws IOException {
    var playbook = PLAYBOOK
        .formatted("server.with(headers: { tenant: tenant }).send(\"PUT\", \"/\")\nremote web[0] \"false\"");
    Files.writeString(folder.resolve("hosts.ini"), "[web]\nhere ansible_connection=local\n");
    Files.writeString(folder.resolve("values.yml"), "password: sesame\nport: " + port());
    Files.writeString(folder.resolve("a.upg"),
        playbook.replace("param port", "param tenant: string = \"a\"\nparam port"));
    var failed = new Session(folder).run("run", "a.upg", "-i", "hosts.ini", "--set-file", "values.yml");
    assertEquals(3, failed.code(), failed.seen());
    var resumed = new Session(folder).run("resume", "--accept-changes", "--set", "tenant=b").seen();
    assertTrue(resumed.contains("with other input or environment"), resumed);
    assertEquals(1, asked.size());
  }

  @Test
  void aLineBreakInAPathIsRejected() throws IOException {
    assertTrue(
        run("server.send(\"DELETE\", \"/a\\n\")", port(), "direct").getFirst().endsWith("contains a line break"));
    assertEquals(List.of(), asked);
  }

  @Test
  void httpsVerifiesBothSides() throws Exception {
    stop();
    var https = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 10);
    https.setHttpsConfigurator(SelfSigned.create(folder));
    serve(https);
    var all = "ca: CERT, certificate: CERT, key: KEY";
    assertHttps("<html> a page </html>", "127.0.0.1", all);
    assertHttps("No name matching localhost found", "localhost", all);
    assertHttps("TLS failed: the server's certificate is not trusted", "127.0.0.1", "certificate: CERT, key: KEY");
    assertHttps("requires both `certificate` and `key`", "127.0.0.1", "certificate: CERT");
    assertHttps("contains no PEM certificate", "127.0.0.1", "ca: KEY");
    assertHttps("contains no unencrypted PKCS #8 key", "127.0.0.1", "certificate: CERT, key: CERT");
    assertHttps("There is no readable file `missing.pem`", "127.0.0.1", "ca: \"missing.pem\"");
    assertEquals(1, asked.size());
  }

  private void assertHttps(String expected, String host, String files) throws IOException {
    var tls = files.replace("CERT", "\"" + folder.resolve("cert.pem") + "\"").replace("KEY",
        "\"" + folder.resolve("key.pem") + "\"");
    var output = run("""
        say http.Server(node: web[0], host: "%s", port: port, tls: http.Tls(%s)).get("/page", 1m) ?? "none"
        """.formatted(host, tls), port(), "tunnel").getFirst();
    assertTrue(output.contains(expected), output);
  }

  @Test
  void nobodyThereIsNoReplyAndNoOneElsesFailure() throws IOException {
    int nobody = FreePorts.next();
    assertEquals(List.of("none", "none"), run("""
        say if http.get(server, "/") == none then "none" else "something"
        say if http.reply(server, "/") == none then "none" else "something"
        """, nobody, "tunnel"));
    assertTrue(run("let said = http.ask(server, \"/\")", nobody, "direct").getFirst()
        .startsWith("failed: 127.0.0.1:" + nobody + " can't be reached: "));
    assertEquals(List.of("none"), run("say if http.reply(server, \"/503\") == none then \"none\" else \"something\"",
        port(), "tunnel"));
  }
}
