package dev.upg.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.upg.cli.terminal.Exit;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Secrets that a run gets from a response or a command. Each of them starts with {@link #MARK}, which nothing may show or store. */
final class ObtainedSecretsTest extends CommandsInFolder {
  private static final String MARK = "s3cr3t";
  private static final String LOGIN = "let api = server.with(headers: { \"X-Token\": server.ask_secret(\"/login\").get(\"auth\").get(\"token\") })\n";
  private static final String UNTIL_FIXED = "remote web[0] in here \"test -e fixed\"\n";

  /** Only the latest token is valid. */
  private final AtomicInteger logins = new AtomicInteger();
  private final List<String> accepted = new CopyOnWriteArrayList<>();
  private volatile int loginStatus = 200;
  private HttpServer server;

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::respond);
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  private void respond(HttpExchange exchange) throws IOException {
    var path = exchange.getRequestURI().getPath();
    boolean isLogin = path.equals("/login");
    var token = MARK + "-" + (isLogin ? logins.incrementAndGet() : logins.get());
    boolean isValid = token.equals(exchange.getRequestHeaders().getFirst("X-Token"));
    if (isValid) {
      accepted.add(path);
    }
    var body = ("{\"auth\":{\"token\":\"" + token + "\"}}").getBytes(UTF_8);
    exchange.sendResponseHeaders(isLogin ? loginStatus : isValid ? 200 : 403, body.length);
    exchange.getResponseBody().write(body);
    exchange.close();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aResumeLogsInAgainAndRepeatsNothing(boolean hasSecretParameter) throws IOException {
    begin(hasSecretParameter, Exit.STOPPED,
        LOGIN + "api.send(\"POST\", \"/first\")\n" + UNTIL_FIXED + "api.send(\"POST\", \"/second\")");
    write("fixed", "");
    ends(Exit.FINE, "resume");
    assertEquals(List.of("/first", "/second"), accepted);
    ends(Exit.FINE, "report");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aResumeThatCannotLogInUsesTheSavedTokenOrSaysWhyNot(boolean isSaved) throws IOException {
    write("token", MARK + "-0");
    begin(isSaved, Exit.STOPPED, "let token = probe web[0] in here secret \"cat token\"\n" + UNTIL_FIXED
        + "server.with(headers: { \"X-Token\": token }).send(\"POST\", \"/second\")");
    Files.delete(folder.resolve("token"));
    write("fixed", "");
    int status = isSaved ? Exit.FINE : Exit.STOPPED;
    assertEnds(ends(status, "resume"), status, isSaved ? "Using the earlier one" : "doesn't have the earlier one");
    assertEquals(isSaved ? List.of("/second") : List.of(), accepted);
  }

  @ParameterizedTest
  @ValueSource(strings = {"abort", "resume"})
  void aScopeIsRestoredWithANewToken(String command) throws IOException {
    beginInScope();
    write("fixed", "");
    logins.incrementAndGet();
    ends(Exit.FINE, command);
    assertEquals(List.of("/drain", "/enable"), accepted);
  }

  @Test
  void anAbortSaysWhyItHasNoTokenAndCanBeRepeated() throws IOException {
    beginInScope();
    loginStatus = 403;
    assertEnds(ends(Exit.STOPPED, "abort"), Exit.STOPPED, "Can't obtain the secret at a.upg", "HTTP status 403");
    loginStatus = 200;
    ends(Exit.FINE, "abort");
    assertEquals(List.of("/drain", "/enable"), accepted);
  }

  private void beginInScope() throws IOException {
    begin(false, Exit.STOPPED, """
        scope drained(balancer: http.Server) {
          enter { balancer.send("POST", "/drain") }
          leave on failure skip { balancer.send("POST", "/enable") }
        }
        """ + LOGIN + "with drained(api) {\n" + UNTIL_FIXED + "}");
  }

  /** A job's output is a file on the node, which a resume would report with another token in its mask. */
  @Test
  void aCommandThatGetsATokenWritesItToNoFile() throws IOException {
    begin(false, Exit.FINE, """
        let token = server.ask_secret("/login").get("auth").get("token")
        remote web[0] env { TOKEN: token } "echo $TOKEN >&2"
        """);
    try (var runs = Files.list(folder.resolve(".upg/runs"))) {
      var journal = Files.readString(runs.filter(Files::isDirectory).findFirst().orElseThrow().resolve("journal"));
      assertFalse(journal.contains("/.upg/jobs/"), journal);
    }
  }

  @Test
  void aPlanLogsInButSendsNoSecretChange() throws IOException {
    prepare(false, LOGIN
        + "say api.get(\"/status\") ?? \"down\"\n"
        + "let key = api.tell_secret(\"/keys\").get(\"auth\")\nremote web[0] stdin key \"cat\"");
    ends(Exit.FINE, "plan", "a.upg", "-i", "hosts.ini", "--set-file", "values.yml");
    assertEquals(List.of("/status"), accepted);
  }

  @Test
  void aCommandsSecretIsMaskedWhereverItReturns() throws IOException {
    write("key", "-----BEGIN-----\n" + MARK + "-line\n-----END-----\n");
    write("login", "Key    Value\ntoken  " + MARK + "-table\n");
    var result = begin(false, Exit.FINE, """
        let key = probe web[0] in here secret "cat key; cat key >&2"
        let token = (probe web[0] in here secret "cat login").find("^token +(.*)")
        remote web[0] in here stdin key env { TOKEN: token } "tee log; echo \\" $TOKEN\\" | tee -a log"
        say (probe web[0] "echo 'Key    Value'").stdout
        """);
    assertEquals("-----BEGIN----- " + MARK + "-line -----END----- " + MARK + "-table", changes());
    assertEnds(result, Exit.FINE, "Key    Value");
  }

  @ParameterizedTest
  @ValueSource(strings = {"probe web[0] in here secret \"cat key; cat key >&2; exit 1\"",
      "(probe web[0] in here secret \"cat key\").get(\"token\")", "(probe web[0] in here secret \"cat key\").item(0)",
      "(probe web[0] in here secret \"cat key\").find(\"token=(.*)\")", "probe web[0] secret \"true\"",
      "server.ask_secret(\"/denied\")", "server.ask_secret(\"/login\").get(\"auth\").get(\"missing\")"})
  void aFailureQuotesNoneOfIt(String expression) throws IOException {
    write("key", "{" + MARK + "-broken");
    begin(false, Exit.STOPPED, "remote web[0] \"true\"\nremote web[0] stdin (" + expression + ") \"cat\"");
  }

  private static final String CREATED = """
      let token = remote web[0] in here secret "echo >> created; cat prefix; wc -l < created"
      remote web[0] in here env { TOKEN: token } "echo $TOKEN | tee -a log"
      """ + UNTIL_FIXED + "remote web[0] in here env { TOKEN: token } \"echo $TOKEN | tee -a log\"";

  @Test
  void aChangesSecretIsKeptEncrypted() throws IOException {
    write("prefix", MARK);
    begin(true, Exit.STOPPED, CREATED);
    write("fixed", "");
    ends(Exit.FINE, "resume");
    assertEquals(MARK + "1 " + MARK + "1", changes());
  }

  @Test
  void withoutAKeyOnlyTheOperatorRepeatsTheChange() throws IOException {
    write("prefix", MARK);
    begin(false, Exit.STOPPED, CREATED);
    write("fixed", "");
    assertEnds(ends(Exit.STOPPED, "resume"), Exit.STOPPED, "no secret parameter", "upg resume --rerun");
    assertEquals(MARK + "1", changes());
    ends(Exit.FINE, "resume", "--rerun");
    assertEquals(MARK + "1 " + MARK + "2", changes());
  }

  private static final String REPLACED = """
      scope replaced() {
        let before = probe web[0] in here secret "cat conf"
        enter { remote web[0] in here "echo temporary > conf" }
        leave on failure skip { remote web[0] in here stdin before "tee conf" }
      }
      with replaced() {
      """ + UNTIL_FIXED + "}";

  @ParameterizedTest
  @ValueSource(strings = {"abort", "resume"})
  void aScopeRestoresTheSecretThatItFound(String command) throws IOException {
    write("conf", MARK + "-original");
    begin(true, Exit.STOPPED, REPLACED);
    write("fixed", "");
    ends(Exit.FINE, command);
    assertEquals(MARK + "-original", Files.readString(folder.resolve("conf")));
  }

  @Test
  void aScopeThatCannotSaveItsSecretIsNotEntered() throws IOException {
    write("conf", MARK + "-original");
    assertEnds(begin(false, Exit.STOPPED, REPLACED), Exit.STOPPED, "can't save the secret `before`");
    assertEquals(MARK + "-original", Files.readString(folder.resolve("conf")));
  }

  private void prepare(boolean hasSecretParameter, String statements) throws IOException {
    write("hosts.ini", "[web]\nweb-1 ansible_connection=local\n");
    write("values.yml", "here: " + folder + (hasSecretParameter ? "\nrole: open-sesame\n" : "\n"));
    write("a.upg", """
        playbook "login"
        use http
        param here: path
        param role: secret? = none
        inventory { group web { nodes 1 } }
        let server = http.Server(web[0], "127.0.0.1", %d, way: "direct")
        %s
        """.formatted(server.getAddress().getPort(), statements));
  }

  private Session.Result begin(boolean hasSecretParameter, int status, String statements) throws IOException {
    prepare(hasSecretParameter, statements);
    return ends(status, "run", "a.upg", "-i", "hosts.ini", "--set-file", "values.yml", "-vv");
  }

  private Session.Result ends(int status, String... arguments) throws IOException {
    var result = run(arguments);
    assertEnds(result, status);
    assertFalse(result.seen().contains(MARK), result.seen());
    if (Files.exists(folder.resolve(".upg"))) {
      try (var files = Files.walk(folder.resolve(".upg"))) {
        for (var file : files.filter(Files::isRegularFile).toList()) {
          assertFalse(new String(Files.readAllBytes(file), UTF_8).contains(MARK), file.toString());
        }
      }
    }
    return result;
  }
}
