package dev.upg.tests.library;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Thorough;
import dev.upg.cli.Session;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server comes back with a smaller heap, and the operator follows each piece of advice. */
@Thorough
class DriftAdviceTest {
  private static final String PLAYBOOK = """
      playbook "Restart"
      use service
      param expected_changes: list<string> = []
      inventory { group kv { nodes 2; home: path } }
      fun process(node: node { home: path }) -> service.Service {
        return service.Service(node: node, name: "kv", home: node.home, programs: ["java"], start_command: "sh start")
      }
      action restart(server: service.Service, expected: list<string>) {
        let before = server.started_with()
        step "stop" { server.stop() }
        step "start" {
          server.start()
          wait until server.alive() timeout 1m
        }
        step "compare settings" { service.require_unchanged(before, server.started_with(), expected) }
      }
      foreach node in kv { restart(process(node), expected_changes) }
      """;
  private static final List<String> NODES = List.of("kv-1", "kv-2");

  @TempDir
  private Path folder;

  @BeforeEach
  void startWithALargeHeap() throws Exception {
    var inventory = new StringBuilder("[kv]\n");
    for (var node : NODES) {
      var home = Files.createDirectory(folder.resolve(node));
      StandInServer.install(home, "24G", "main -Xmx$(cat installed)");
      assertEquals(0, new ProcessBuilder("sh", "start").directory(home.toFile()).start().waitFor());
      inventory.append(node + " ansible_connection=local home=" + home + "\n");
    }
    configure("1G");
    Files.writeString(folder.resolve("hosts.ini"), inventory);
    Files.writeString(folder.resolve("restart.upg"), PLAYBOOK);
  }

  @Test
  void rerunRestartsTheServerWithTheRestoredOption() throws IOException {
    assertHeapIsReported(upg(3, "run restart.upg -i hosts.ini --yes"));
    configure("24G");
    assertHeapIsReported(upg(3, "resume"));
    upg(0, "resume --rerun");
    assertEquals(List.of("24G 1G 24G", "24G 24G"), starts());
  }

  @Test
  void anIntendedChangeIsAcceptedOnceForAllServers() throws IOException {
    var output = upg(3, "run restart.upg -i hosts.ini").replaceAll("\\s+", " ");
    var advice = Pattern.compile("intended, run `upg ([^`]+)`").matcher(output).results().findFirst().orElseThrow();
    assertTrue(upg(0, advice.group(1).replace("'", "")).contains("changed: kv-2: -Xmx was 24576m, is 1024m"));
    assertEquals(List.of("24G 1G", "24G 1G"), starts());
  }

  @Test
  void theOldOptionsAreRememberedWhileTheServerDoesNotStart() throws IOException {
    var script = folder.resolve("kv-1/start");
    var working = Files.readString(script);
    Files.writeString(script, "true\n");
    assertTrue(upg(3, "run restart.upg -i hosts.ini").contains("exited after it was started"));
    Files.writeString(script, working);
    assertHeapIsReported(upg(3, "resume"));
  }

  private void configure(String heap) throws IOException {
    for (var node : NODES) {
      Files.writeString(folder.resolve(node).resolve("installed"), heap + "\n");
    }
  }

  private List<String> starts() throws IOException {
    return List.of(StandInServer.starts(folder.resolve("kv-1")), StandInServer.starts(folder.resolve("kv-2")));
  }

  private static void assertHeapIsReported(String output) {
    assertTrue(output.contains("kv-1: -Xmx was 24576m, is 1024m"), output);
  }

  private String upg(int status, String arguments) {
    var result = new Session(folder).run(arguments.split(" "));
    assertEquals(status, result.code(), result::seen);
    return result.seen();
  }
}
