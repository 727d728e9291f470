package dev.upg.lsp;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.language.source.SourceFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** An editor that talks to a real {@code upg lsp} process. It uses plain JSON, so it shares no protocol code with the server. */
public final class Client implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final Process process;
  private final BlockingQueue<JsonNode> received = new LinkedBlockingQueue<>();
  private final Map<Path, JsonNode> published = new HashMap<>();
  private final Map<Path, String> open = new HashMap<>();
  private final List<String> otherMessages = new ArrayList<>();
  private int sequence;

  public Client(ProcessBuilder server) throws IOException {
    process = server.redirectError(ProcessBuilder.Redirect.INHERIT).start();
    Thread.ofPlatform().daemon().start(this::read);
  }

  /** Starts the server from the classes under test. */
  static Client start(Path cache, String path) throws IOException {
    var server = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xlog:disable", "-cp", System.getProperty("java.class.path"),
        "dev.upg.cli.Main", "lsp", "--stdio");
    server.environment().putAll(Map.of("XDG_CACHE_HOME", cache.toString(), "LC_ALL", "C.UTF-8", "PATH", path));
    return new Client(server);
  }

  public void initialize(Path root) {
    request("initialize", Map.of("rootUri", uri(root), "capabilities",
        Map.of("workspace", Map.of("didChangeWatchedFiles", Map.of("dynamicRegistration", true)))));
    notify("initialized", Map.of());
  }

  /** Opens or changes a file, and returns its diagnostics. */
  public JsonNode edit(Path file, String text) {
    int version = ++sequence;
    if (open.put(file, text) == null) {
      notify("textDocument/didOpen",
          Map.of("textDocument", Map.of("uri", uri(file), "languageId", "upg", "version", version, "text", text)));
    } else {
      notify("textDocument/didChange", Map.of("textDocument", Map.of("uri", uri(file), "version", version),
          "contentChanges", List.of(Map.of("text", text))));
    }
    return await(message -> message.at("/params/version").asInt() == version).at("/params/diagnostics");
  }

  /** The first request waits for the earlier changes, and the second for the check that they queued. */
  JsonNode diagnostics(Path file) {
    for (int i = 0; i < 2; i++) {
      response("textDocument/foldingRange", Map.of("textDocument", Map.of("uri", uri(file))));
    }
    return published.getOrDefault(file, JSON.createArrayNode());
  }

  List<String> otherMessages() {
    return otherMessages;
  }

  void closeFiles() {
    open.keySet().forEach(file -> notify("textDocument/didClose", Map.of("textDocument", Map.of("uri", uri(file)))));
    open.clear();
  }

  /** Sends a request with the offset in every form that a method may need. */
  public JsonNode at(String method, Path file, int offset, Map<String, ?> more) {
    return request("textDocument/" + method, params(file, offset, more));
  }

  /** Sends all requests before it waits for the first response. */
  Map<Integer, JsonNode> atEach(String method, Path file, List<Integer> offsets) {
    var pending = new HashMap<Integer, Integer>();
    offsets
        .forEach(offset -> pending.put(sendRequest("textDocument/" + method, params(file, offset, Map.of())), offset));
    var results = new HashMap<Integer, JsonNode>();
    while (!pending.isEmpty()) {
      var response = await(message -> !message.has("method") && pending.containsKey(message.path("id").asInt()));
      int offset = pending.remove(response.get("id").asInt());
      assertFalse(response.has("error"), () -> "at offset " + offset + ": " + response);
      results.put(offset, response.get("result"));
    }
    return results;
  }

  private Map<String, Object> params(Path file, int offset, Map<String, ?> more) {
    var source = new SourceFile("", open.get(file));
    var position = Map.of("line", source.line(offset) - 1, "character", source.column(offset) - 1);
    var params = new HashMap<String, Object>(Map.of("textDocument", Map.of("uri", uri(file)), "position", position,
        "positions", List.of(position), "range", Map.of("start", position, "end", position), "context",
        Map.of("includeDeclaration", true, "triggerKind", 1)));
    params.putAll(more);
    return params;
  }

  JsonNode request(String method, Object params) {
    var response = response(method, params);
    if (response.has("error")) {
      throw new IllegalStateException(response.at("/error/message").asString());
    }
    return response.get("result");
  }

  JsonNode response(String method, Object params) {
    int id = sendRequest(method, params);
    return await(message -> !message.has("method") && message.path("id").asInt() == id);
  }

  void notify(String method, Object params) {
    send(Map.of("jsonrpc", "2.0", "method", method, "params", params));
  }

  public Process process() {
    return process;
  }

  static String uri(Path file) {
    return file.toUri().toString();
  }

  static Path path(JsonNode uri) {
    return Path.of(URI.create(uri.asString()));
  }

  private int sendRequest(String method, Object params) {
    send(Map.of("jsonrpc", "2.0", "id", ++sequence, "method", method, "params", params));
    return sequence;
  }

  private void send(Object message) {
    try {
      var body = JSON.writeValueAsBytes(message);
      var out = process.getOutputStream();
      out.write(("Content-Length: " + body.length + "\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
      out.write(body);
      out.flush();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private JsonNode await(Predicate<JsonNode> expected) {
    try {
      while (true) {
        var message = received.poll(3, TimeUnit.MINUTES);
        assertTrue(message != null && message.isObject(), () -> "expected a message, found " + message);
        if (message.path("method").asString().equals("textDocument/publishDiagnostics")) {
          published.put(path(message.at("/params/uri")), message.at("/params/diagnostics"));
        } else if (message.has("method")) {
          otherMessages.add(message.toString());
        }
        if (expected.test(message)) {
          return message;
        }
      }
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  private void read() {
    var header = new StringBuilder();
    try (var in = process.getInputStream()) {
      for (int next = in.read(); next >= 0; next = in.read()) {
        if (header.append((char) next).indexOf("\r\n\r\n") >= 0) {
          received.add(
              JSON.readTree(in.readNBytes(Integer.parseInt(header.toString().replace("Content-Length:", "").strip()))));
          header.setLength(0);
        }
      }
    } catch (IOException | NumberFormatException e) {
      header.append(e);
    }
    received.add(JSON.valueToTree("the end of the output " + header));
  }

  @Override
  public void close() {
    process.destroyForcibly();
  }
}
