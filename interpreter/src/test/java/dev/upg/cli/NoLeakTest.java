package dev.upg.cli;

import static dev.upg.cli.StoredCluster.assertSays;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import dev.upg.Thorough;
import dev.upg.cli.terminal.Exit;
import dev.upg.transport.host.CommandResult;
import dev.upg.transport.host.OutputListener;
import dev.upg.transport.host.ShellQuote;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.ObjectMapper;

/** Whole runs in which a node or a server echoes a secret: nothing that upg prints, sends or stores has a part of it. */
final class NoLeakTest {
  /** The words of each secret consist of these, and no other text has three of them in a row. */
  private static final String LETTERS = "JKQVWXZ";
  private static final Pattern PART = Pattern.compile("[" + LETTERS + "]{3}");
  private static final String SECRET = "JKQVWX  &'ü\"ZXWVQK";

  /** A way for the echo to reach a message. */
  enum Route {
    COMMAND_OUTPUT(0, "remote kv[0] in folder \"cat echo; cat echo >&2; false\""), HTTP_ERROR(120,
        "http.send(api, \"POST\", \"/400\")"), HTTP_NOT_JSON(120, "say http.ask(api, \"/200\").plain()"), HTTP_BODY(0,
            "let body = http.send(api, \"POST\", \"/200\").body\nfail body + (http.get(api, \"/200\") ?? \"\")"), JSON_TOKEN(
                0, "say json.parse(echo()).plain()"), JSON_TYPE(40, "say \"${json.of(echo()).int()}\""), NUMBER(40,
                    "say \"${echo().int()}\""), CHECKED_VALUE(200, "require echo() == \"\""), WAITED_VALUE(200,
                        "wait until echo() == \"\" every 10ms timeout 1s"), CHECKED_ELEMENT(60,
                            "require [echo()].all(text -> text == echo().upper() + \"!\")"), LOOP_ITEM(0,
                                "foreach text in [echo()] { step \"for ${text}\" { remote kv[0] \"echo ${text}; false\" } }"), TYPED_INPUT(
                                    200, "remote kv[0] stdin echo() \"cat; false\""), RESCUED(120,
                                        "try { http.send(api, \"POST\", \"/400\") } rescue error { fail error }"), SAVED_VALUE(
                                            0, "with kept() { fail \"no\" }"), QUESTION(0, "confirm echo()"), LONG_LINE(
                                                OutputListener.LONGEST_PIECE,
                                                "remote kv[0] in folder \"cat echo; false\"");

    /** Where upg cuts the text. */
    private final int border;
    private final String statement;

    Route(int border, String statement) {
      this.border = border;
      this.statement = statement;
    }
  }

  enum Encoding {
    PLAIN, JSON, ASCII_JSON, SHELL, BACKSLASHES, URL;

    String of(String text) throws IOException {
      return switch (this) {
        case PLAIN -> text;
        case JSON -> new ObjectMapper().writeValueAsString(text);
        case ASCII_JSON -> JSON.of(text).chars()
            .mapToObj(c -> c > '~' || c == '&' ? "\\u%04x".formatted(c) : Character.toString(c))
            .collect(Collectors.joining());
        case SHELL -> ShellQuote.words(List.of(text));
        case BACKSLASHES -> text.replaceAll("[ \\p{Punct}]", "\\\\$0");
        case URL -> URLEncoder.encode(text, UTF_8);
      };
    }
  }

  @Provide
  Arbitrary<String> secrets() {
    var word = Arbitraries.strings().withChars(LETTERS).ofMinLength(4).ofMaxLength(9);
    var signs = Arbitraries.of(" ", "  ", "\t", "\n", "&", "'", "\"", "\\", "/", "%", "+", "$", "<", "ü", "密", "😀")
        .list().ofMaxSize(3).map(all -> String.join("", all));
    return Combinators.combine(word, signs, word, signs, word).as((a, b, c, d, e) -> a + b + c + d + e);
  }

  @Provide
  Arbitrary<String> tokens() {
    return Arbitraries.strings().withChars(LETTERS).ofMinLength(16).ofMaxLength(24);
  }

  @Thorough
  @Property(tries = 32, shrinking = ShrinkingMode.OFF)
  void noPartOfASecretIsShownOrStored(@ForAll("secrets") String secret, @ForAll Route route, @ForAll Encoding encoding,
      @ForAll @IntRange(max = 30) int before) throws IOException {
    try (var site = new Site(secret, "x".repeat(Math.max(0, route.border - before)) + encoding.of(secret))) {
      var notify = " --notify " + site.url("/hook");
      site.playbook(route.statement);
      site.upg("plan a.upg -i hosts.ini --set-file ../secret.json --out a.upgplan");
      assertEquals(Exit.STOPPED, site.upg("run a.upg -i hosts.ini --set-file ../secret.json -vv" + notify).code());
      assertEquals(Exit.STOPPED, site.upg("resume --format json" + notify).code());
      List.of("show", "report", "report --format json").forEach(line -> assertEquals(Exit.FINE, site.upg(line).code()));
      site.assertNoLeak();
    }
  }

  @ParameterizedTest
  @EnumSource
  @Thorough
  void aSecretAtTheCutIsMasked(Route route) throws IOException {
    try (var site = new Site(SECRET, "x".repeat(Math.max(0, route.border - 12)) + SECRET)) {
      site.playbook(route.statement);
      var result = site.upg("run a.upg -i hosts.ini --set-file ../secret.json -vv");
      assertEquals(Exit.STOPPED, result.code(), result.seen());
      site.assertNoLeak();
    }
  }

  @Thorough
  @Test
  void truncatedOutputDoesNotEndInASecret() throws IOException {
    try (var site = new Site(SECRET, "x".repeat(CommandResult.KEPT_CHARACTERS - 6) + SECRET)) {
      site.playbook("let result = remote kv[0] in folder \"cat echo\"\nsay result.stdout");
      assertSays("too large", site.upg("run a.upg -i hosts.ini --set-file ../secret.json"));
      assertSays("too large", site.upg("resume"));
      site.assertNoLeak();
    }
  }

  @Test
  void aResumedRunGetsTheRealResponse() throws IOException {
    try (var site = new Site(SECRET, Encoding.ASCII_JSON.of(SECRET))) {
      site.playbook("""
          let body = http.send(api, "POST", "/200").body
          remote kv[0] in folder stdin json.parse(body).text() "test -e mended && cat > received"
          """);
      assertEquals(Exit.STOPPED, site.upg("run a.upg -i hosts.ini --set-file ../secret.json").code());
      Files.writeString(site.root.resolve("mended"), "");
      Files.writeString(site.root.resolve("echo"), "\"changed\"");
      assertEquals(Exit.FINE, site.upg("resume").code());
      assertEquals(SECRET, Files.readString(site.root.resolve("received")));
      site.assertNoLeak();
    }
  }

  /** A local command can print upg's environment, and a service may quote the token in its error. */
  @Test
  void aWebhookLogsInAndItsTokensAreMasked() throws IOException {
    var token = "JKQVWXZ0JKQVWXZ1";
    try (var site = new Site("unused", "")) {
      var url = site.url("/200/QQQ?access_token=" + token).replace("://", "://bot:ZZZZ%40+XXXX@");
      Files.writeString(site.root.resolve("echo"), "{\"errcode\":1,\"errmsg\":\"" + token + " " + url + "\"}");
      Files.writeString(site.folder.resolve("a.upg"), """
          playbook "Echo"
          inventory { group kv { nodes 1.. } }
          let result = remote kv[0] "cat %1$s/echo"
          remote kv[0] "test -e %1$s/mended"
          say result.stdout
          """.formatted(site.root));
      assertSays("errcode 1, <hidden>", site.upg("run a.upg -i hosts.ini --notify dingtalk=" + url));
      Files.writeString(site.root.resolve("mended"), "");
      assertEquals(Exit.FINE, site.upg("resume --notify dingtalk=" + url).code());
      assertEquals(List.of("Basic Ym90OlpaWlpAK1hYWFg="), site.logins.stream().distinct().toList());
      for (var mistake : List.of("--notify http://127.0.0.1 " + url, "--notfy=" + url, "slack=" + url,
          "--format " + url,
          "--notify " + url.substring("http://".length()))) {
        assertEquals(Exit.REFUSED, site.upg("run a.upg -i hosts.ini " + mistake).code());
      }
      site.assertNoLeak();
    }
  }

  /** The variables aren't used here: a plan notifies nobody, and the flags override them. */
  @Thorough
  @Property(tries = 8, shrinking = ShrinkingMode.OFF)
  void credentialsInTheEnvironmentAreMasked(@ForAll("tokens") String token, @ForAll("tokens") String password,
      @ForAll Encoding encoding) throws IOException {
    try (var site = new Site("unused", "")) {
      site.variables.put("UPG_NOTIFY", "slack=" + site.url("/200/" + token) + " typo=" + site.url("/JJJJ"));
      site.variables.put("UPG_STORE", "postgresql://upg:" + password + "@127.0.0.1/upg");
      Files.writeString(site.root.resolve("echo"), encoding.of(site.variables.toString()));
      site.playbook("let text = echo()\nsay text\nremote kv[0] \"echo ${text}\"");
      var inputs = " -i hosts.ini --set-file ../secret.json --store local";
      assertSays("hidden", site.upg("plan a.upg -v --out a.upgplan" + inputs));
      assertSays("hidden", site.upg("plan a.upg --format json" + inputs));
      var result = site.upg("run a.upgplan -vv --store local --notify " + site.url("/hook"));
      assertEquals(Exit.FINE, result.code(), result.seen());
      site.assertNoLeak();
    }
  }

  @Thorough
  @Test
  void aPlanMasksThePasswordOfItsStore() throws IOException {
    try (var site = new Site("unused", "")) {
      var url = site.url("/upg").replace("http://", "postgresql://upg:JKQVWXZ0JKQ@");
      site.server.stop(0);
      Files.writeString(site.root.resolve("echo"), url);
      site.playbook("say echo()");
      assertSays("upg:<hidden>@", site.upg("plan a.upg -i hosts.ini --set-file ../secret.json --store " + url));
    }
  }

  @Thorough
  @Property(tries = 6, shrinking = ShrinkingMode.OFF)
  void wrappedBase64IsMaskedInEveryOutput(@ForAll("secrets") String secret,
      @ForAll @IntRange(min = 1, max = 2) int groups,
      @ForAll boolean isPem) throws IOException {
    int width = isPem ? 64 : 76;
    // The line breaks inside the secret, after so many groups of four characters.
    var bytes = ("\0".repeat((width / 4 - groups) * 3) + secret + "\0".repeat(9)).getBytes(UTF_8);
    var wrapped = Base64.getMimeEncoder(width, new byte[]{'\n'}).encodeToString(bytes);
    try (var site = new Site(secret, wrapped)) {
      site.playbook("say echo()\nremote kv[0] in folder \"cat echo; false\"");
      assertSays("AAAA<hidden>\n", site.upg("run a.upg -i hosts.ini --set-file ../secret.json -vv"));
      site.assertNoLeak();
      var parts = List.of(wrapped.substring(width - groups * 4, width), wrapped.substring(width + 1, width + 9));
      site.seen.forEach(
          text -> assertFalse(text.contains("AAAA" + parts.getFirst()) || text.contains(parts.getLast()), text));
    }
  }

  @Test
  void aWebhookThatThePlaybookUsesTooMayBeLeftOutOnResume() throws IOException {
    try (var site = new Site("unused", "")) {
      var url = site.url("/hook/0123456789abcdef");
      site.playbook(
          "remote kv[0] in folder \"echo " + url + " >> log\"\nremote kv[0] in folder \"test -e mended\"");
      site.upg("run a.upg -i hosts.ini --set-file ../secret.json --notify " + url);
      Files.writeString(site.root.resolve("mended"), "");
      var resumed = site.upg("resume");
      assertEquals(Exit.FINE, resumed.code(), resumed.seen());
      assertFalse(resumed.seen().contains("<hidden>"), resumed.seen());
      assertEquals(url + "\n", Files.readString(site.root.resolve("log")));
    }
  }

  /** A node and a server that both answer with the file {@code echo}. The server's status is the start of the path. */
  private static final class Site implements AutoCloseable {
    private final Path root = Files.createTempDirectory("upg-leak-");
    private final Path folder = Files.createDirectory(root.resolve("work"));
    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final List<String> seen = new CopyOnWriteArrayList<>();
    private final List<String> logins = new CopyOnWriteArrayList<>();
    private final Map<String, String> variables = new TreeMap<>();

    Site(String secret, String echo) throws IOException {
      Files.writeString(root.resolve("echo"), echo);
      Files.writeString(root.resolve("secret.json"), "{\"password\": " + Encoding.JSON.of(secret) + "}");
      Files.writeString(folder.resolve("hosts.ini"), "[kv]\nkv-1 ansible_connection=local\n");
      server.createContext("/", exchange -> {
        seen.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
        logins.add(Objects.toString(exchange.getRequestHeaders().getFirst("Authorization"), ""));
        exchange.sendResponseHeaders(exchange.getRequestURI().getPath().startsWith("/400") ? 400 : 200, 0);
        Files.copy(root.resolve("echo"), exchange.getResponseBody());
        exchange.close();
      });
      server.start();
    }

    String url(String path) {
      return "http://127.0.0.1:" + server.getAddress().getPort() + path;
    }

    void playbook(String statements) throws IOException {
      Files.writeString(folder.resolve("a.upg"), """
          playbook "Echo"
          use http
          use json
          param password: secret
          param folder: path = "%s"
          inventory { group kv { nodes 1.. } }
          probe echo() -> string { return (probe kv[0] in folder "cat echo").stdout }
          scope kept() {
            let old = echo()
            enter { remote kv[0] "true" }
            leave { remote kv[0] stdin old "cat; false" }
          }
          let api = http.Server(node: kv[0], host: "127.0.0.1", port: %d, way: "direct")
          %s
          """.formatted(root, server.getAddress().getPort(), statements));
    }

    Session.Result upg(String line) {
      var session = new Session(folder);
      variables.forEach(session::with);
      var result = session.run(line.split(" "));
      seen.add(result.seen());
      assertFalse(result.seen().contains("error[UPG1") || result.code() == Exit.BUG, result.seen());
      return result;
    }

    void assertNoLeak() throws IOException {
      assertTrue(Files.isDirectory(folder.resolve(".upg/runs")));
      try (var files = Files.walk(folder)) {
        for (var file : files.filter(Files::isRegularFile).toList()) {
          seen.add(file + ": "
              + new String(Files.readAllBytes(file), UTF_8).replaceAll("\"encrypted\":\"[^\"]*+\"", ""));
        }
      }
      for (var text : seen) {
        var part = PART.matcher(text);
        assertFalse(part.find(), () -> text.lines().findFirst().orElse("") + " … "
            + text.substring(Math.max(0, part.start() - 100), Math.min(text.length(), part.end() + 30)));
      }
    }

    @Override
    public void close() throws IOException {
      server.stop(0);
      try (var files = Files.walk(root)) {
        for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(file);
        }
      }
    }
  }
}
