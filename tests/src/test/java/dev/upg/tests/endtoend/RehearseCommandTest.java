package dev.upg.tests.endtoend;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Gate;
import dev.upg.Golden;
import dev.upg.Thorough;
import dev.upg.cli.Session;
import dev.upg.tests.check.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** {@code upg rehearse} on the tutorial's practice cluster. */
final class RehearseCommandTest {
  private static final String PRACTICE = Programs.ROOT.resolve("playbooks/tutorial/practice").toString();
  private static final String PLAYBOOK = """
      playbook "No scope"
      param state: string = "off"
      inventory { group kv { nodes 3..; home: path } }
      remote kv[0] in kv[0].home "./kv balancer ${state}"
      remote kv[0] in kv[0].home "./kv balancer on"
      """;

  @TempDir
  private Path folder;

  @BeforeEach
  void write() throws IOException {
    Files.writeString(folder.resolve("a.upg"), PLAYBOOK);
  }

  @Gate
  @Test
  void thePrintedCommandRepeatsOnlyThatViolation() throws Exception {
    Files.writeString(folder.resolve("it's mine.upg"), PLAYBOOK);
    var first = rehearse("it's mine.upg", "--set", "state=<b>$HOME 'x'", "--only", "abort:4", "--jobs=1", "--format",
        "json");
    assertEquals(1, first.code(), first::seen);
    var json = new ObjectMapper().readTree(first.out());
    assertEquals(1, json.get("violations").size(), first::seen);
    var run = json.get("runs").valueStream().filter(one -> one.get("id").equals(json.at("/violations/0/run")))
        .findFirst().orElseThrow();

    var page = Files.readString(folder.resolve(run.get("report").asString()));
    for (var part : List.of("rehearsal failed", "&lt;b&gt;$HOME", "class=\"chart\"", "mine.upg:",
        "Down at once: 0 of 3",
        "would take about")) {
      assertTrue(page.contains(part), part);
    }

    var shell = new ProcessBuilder("sh", "-c",
        "upg() { printf '%s\\n' \"$@\"; }; " + run.get("repeat").asString() + " --format json").start();
    var again = new Session(folder).run(shell.inputReader().lines().toArray(String[]::new));
    assertEquals(1, again.code(), again::seen);
    var runs = new ObjectMapper().readTree(again.out()).get("runs");
    assertEquals(List.of("undisturbed", run.get("id").asString()), runs.findValuesAsString("id"));
    assertEquals(run.get("violations"), runs.get(1).get("violations"));
  }

  @Test
  void secretsStayOutOfTheOutputAndTheReports() throws IOException {
    Files.writeString(folder.resolve("a.upg"), PLAYBOOK.replace("state: string = \"off\"", "token: secret")
        .replace("\"./kv balancer ${state}", "env { TOKEN: token } \"echo $TOKEN; ./kv balancer off"));
    var result = rehearse("a.upg", "--set", "token=hunter2-hunter2", "--only", "abort:4", "--format", "junit");
    assertEquals(1, result.code(), result::seen);
    assertTrue(result.out().contains("--set 'token=***'"), result::seen);
    assertFalse(result.seen().contains("hunter2"), result::seen);
    try (var files = Files.walk(folder.resolve(".upg"))) {
      assertEquals(List.of(),
          files.filter(file -> Files.isRegularFile(file) && Golden.read(file).contains("hunter2")).toList());
    }
  }

  @Test
  void theStatementsOfOwnModulesAreCounted() throws IOException {
    Files.writeString(folder.resolve("store.upg"), """
        module store
        scope paused(node: node { home: path }) {
          enter { remote node in node.home "./kv balancer off" }
          leave { remote node in node.home "./kv balancer on" }
        }
        action flush(node: node) { remote node on resume rerun "true" }
        action unused(node: node) { remote node "false" }
        action roll(nodes: list<node { home: path }>) {
          with paused(nodes[0]) {
            foreach node in nodes where node == nodes[0] { flush(node) }
          }
          if nodes.is_empty() { remote nodes[0] "echo never" }
        }
        """);
    Files.writeString(folder.resolve("a.upg"), """
        playbook "In a module"
        use "./store.upg" as store
        inventory { group kv { nodes 3..; home: path } }
        store.roll(kv)
        """);
    var result = rehearse("a.upg", "--only", "fail", "--seed", "1", "--format", "json");
    var json = new ObjectMapper().readTree(result.out());
    assertEquals(List.of("store.upg:3", "store.upg:4", "store.upg:6"), lines(json.get("runs")), result::seen);
    assertEquals(List.of("store.upg:12"), lines(json.get("neverHit")), result::seen);
  }

  private static List<String> lines(JsonNode entries) {
    return entries.valueStream().filter(entry -> entry.hasNonNull("at"))
        .map(entry -> entry.at("/at/file").asString() + ":" + entry.at("/at/line").asInt()).distinct().sorted()
        .toList();
  }

  @Test
  void listsDisastersAndRefusesBadInput() throws IOException {
    Files.writeString(folder.resolve("module.upg"), "module m\n");
    Files.writeString(folder.resolve("typo.upg"), "playbook \"Typo\"\nsay nothing\n");
    var seen = new StringBuilder();
    for (var line : List.of("a.upg --list --only abort,fail --points 4 --seed 1", "a.upg --for 5", "a.upg --for 0s",
        "a.upg --points -1", "a.upg --seed x", "a.upg --list --only abort,fail --points 4 --seed 1 --skip 2",
        "a.upg --skip 2", "a.upg --seed 1 --skip -1",
        "a.upg --jobs 0", "a.upg --only kill,", "a.upg --only kil", "a.upg --format html", "a.upg --list --format json",
        "a.upg -i hosts.ini", "a.upg --set state",
        "a.upg --set stat=on", "a.upg --set-file missing.yml", "a.upg --limit kv-9", "a.upg --fault slo",
        "a.upg --after missing.upg", "missing.upg", "module.upg", "typo.upg")) {
      var result = rehearse(line.split(" "));
      seen.append("$ upg rehearse " + line + "\n" + result.err() + result.out() + "exit " + result.code() + "\n\n");
    }
    seen.append("$ upg rehearse a.upg, without --practice\n" + new Session(folder).run("rehearse", "a.upg").seen());
    Golden.compare(Programs.RESOURCES.resolve("crash/command.out"),
        seen.toString().replaceAll("(?m)^\\[[0-9hms ]+] .*\n", ""));
  }

  @Thorough
  @Test
  void aSignalEndsItWithTheResultSoFar() throws Exception {
    Files.writeString(folder.resolve("a.upg"), PLAYBOOK + "foreach node in kv { remote node \"true\" }\n".repeat(5));
    try (var upg = UpgProcess.start(folder, "-Djava.io.tmpdir=" + folder, "rehearse", "a.upg", "--practice", PRACTICE,
        "--only", "kill,drop", "--jobs", "1")) {
      assertEquals(3, upg.readUntil("] 1 of ").signal("TERM").end(), upg::seen);
      assertTrue(upg.seen().matches("(?s).*\nInterrupted\\. Tried [0-9.]+% and found no violations\\..*"), upg::seen);
    }
    try (var left = Files.list(folder)) {
      assertEquals(List.of(folder.resolve("a.upg")), left.toList());
    }
  }

  private Session.Result rehearse(String... arguments) {
    return new Session(folder)
        .run(Stream.concat(Stream.of("rehearse", "--practice", PRACTICE), Stream.of(arguments)).toArray(String[]::new));
  }
}
