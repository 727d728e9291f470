package dev.upg.tests.library;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.upg.Golden;
import dev.upg.cli.Session;
import dev.upg.clusters.script.ScriptFiles;
import dev.upg.run.clock.Clock;
import dev.upg.tests.check.Programs;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the recipe against three stand-ins on loopback. No screen and no file of upg may have a secret, although errors echo them. */
final class VaultRecipeTest {
  private static final Set<String> SHARES = Set.of("{\"key\":\"sesame/1\"}", "{\"key\":\"sesame\\\"2\"}");
  private static final String KEYS = "[sesame/1, 'sesame\"2']";

  @TempDir
  private Path folder;
  private final List<HttpServer> servers = new ArrayList<>();
  private final Clock clock = Clock.leaping();

  @BeforeEach
  void start() throws IOException {
    var hosts = new StringBuilder("[vault]\n");
    for (var name : List.of("a", "b", "c")) {
      var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 10);
      var entered = new HashSet<String>();
      server.createContext("/v1/sys/", exchange -> handle(name, entered, exchange));
      server.start();
      servers.add(server);
      hosts.append(name + " ansible_connection=local port=" + server.getAddress().getPort() + "\n");
    }
    Files.writeString(folder.resolve("hosts.ini"), hosts);
    Files.createFile(folder.resolve("restarts"));
    var recipe = Golden.read(Programs.ROOT.resolve("playbooks/recipes/vault.upg"));
    for (var command : List.of("\"vault version\"", "\"systemctl restart vault\"")) {
      assertTrue(recipe.contains(command), command);
      recipe = recipe.replace(command,
          "env { NODE: node.name, PATH: \"" + folder + ":/usr/bin:/bin\" } " + command);
    }
    Files.writeString(folder.resolve("vault.upg"), recipe);
    program("vault", "echo 'Vault v1.19.1 (aa75903), built 2025-04-02T15:43:01Z'");
    program("systemctl", "echo \"$NODE\" >> " + folder.resolve("restarts"));
  }

  /** A file that this process has written may still be open in a child, and then can't be executed. */
  private void program(String name, String script) throws IOException {
    var text = Files.writeString(folder.resolve(name + ".txt"), "#!/bin/sh\n" + script + "\n");
    ScriptFiles.run("install", "-m", "755", text.toString(), folder.resolve(name).toString());
  }

  @AfterEach
  void stop() {
    servers.forEach(server -> server.stop(0));
  }

  private List<String> restarts() throws IOException {
    return Files.readAllLines(folder.resolve("restarts"));
  }

  private void handle(String name, Set<String> entered, HttpExchange exchange) throws IOException {
    var body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
    var token = exchange.getRequestHeaders().getFirst("X-Vault-Token");
    boolean isRestarted = restarts().contains(name);
    boolean isSealed = isRestarted && !entered.equals(SHARES);
    switch (exchange.getRequestMethod() + " " + exchange.getRequestURI()) {
      case "GET /v1/sys/seal-status" -> respond(exchange, 200,
          "{\"t\":2,\"sealed\":" + isSealed + ",\"version\":\"" + (isRestarted ? "1.19.1" : "1.19.0") + "\"}");
      case "GET /v1/sys/leader" -> respond(exchange, isSealed ? 503 : 200,
          "{\"is_self\":" + name.equals(restarts().contains("a") ? "b" : "a") + "}");
      case "GET /v1/sys/storage/raft/autopilot/state" -> respond(exchange, "sesame-token".equals(token) ? 200 : 403,
          "{\"token\":\"" + token + "\",\"data\":{\"healthy\":true,\"failure_tolerance\":1}}");
      case "POST /v1/sys/unseal" -> respond(exchange, unseal(entered, body) ? 200 : 400, body);
      default -> respond(exchange, 404, "{}");
    }
  }

  /** A wrong share shows only at the threshold, and discards the others. */
  private static boolean unseal(Set<String> entered, String body) {
    if (body.equals("{\"reset\":true}")) {
      entered.clear();
      return true;
    }
    entered.add(body);
    boolean isAccepted = entered.size() < SHARES.size() || entered.equals(SHARES);
    if (!isAccepted) {
      entered.clear();
    }
    return isAccepted;
  }

  private static void respond(HttpExchange exchange, int status, String body) throws IOException {
    try (exchange) {
      exchange.sendResponseHeaders(status, 0);
      exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
    }
  }

  private void secrets(String token, String keys) throws IOException {
    Files.writeString(folder.resolve("values.yml"), "tls: false\ntoken: " + token + "\nunseal_keys: " + keys + "\n");
  }

  private void upg(int code, String expected, String arguments) throws IOException {
    var result = new Session(folder).on(clock).run((arguments + " --set-file values.yml -v").split(" ", -1));
    assertTrue(result.code() == code && result.seen().contains(expected), result.toString());
    assertFalse(result.seen().contains("sesame"), result.seen());
    try (var files = Files.walk(folder)) {
      for (var file : files.filter(Files::isRegularFile).filter(path -> !path.endsWith("values.yml")).toList()) {
        assertFalse(Files.readString(file, StandardCharsets.ISO_8859_1).contains("sesame"), file.toString());
      }
    }
  }

  @Test
  void aSavedPlanRestartsTheLeaderLast() throws IOException {
    secrets("sesame-token", KEYS);
    upg(0, "{\"key\":\"<hidden>\"}", "plan vault.upg -i hosts.ini --out saved.upgplan");
    upg(0, "{\"key\":\"<hidden>\"}", "run saved.upgplan");
    assertEquals(List.of("b", "c", "a"), restarts());
  }

  @Test
  void aWrongTokenRestartsNothing() throws IOException {
    secrets("sesame-expired", KEYS);
    upg(3, "403", "run vault.upg -i hosts.ini");
    assertEquals(List.of(), restarts());
  }

  @Test
  void aResumeUnsealsWithCorrectedKeys() throws IOException {
    secrets("sesame-token", "[sesame/1, sesame-wrong]");
    upg(3, "400", "run vault.upg -i hosts.ini");
    assertEquals(List.of("b"), restarts());
    secrets("sesame-token", KEYS);
    upg(0, "", "resume --accept-changes -v");
    assertEquals(List.of("b", "c", "a"), restarts());
  }
}
