package dev.upg.tests.endtoend;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Gate;
import dev.upg.Thorough;
import dev.upg.cli.Session;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import tools.jackson.databind.ObjectMapper;

/** The command: signals, exit status, and what it prints for machines and for those who mistype. */
@Execution(ExecutionMode.CONCURRENT)
class CommandTest {
  private static final String PLAYBOOK = Path
      .of(System.getProperty("upg.root"), "playbooks/pegasus/high-availability.upg").toString();
  private static final List<String> SCOPES = List.of("cluster.meta_level(\"steady\")",
      "cluster.add_secondary_limit(100)",
      "cluster.restart_window(assign_delay)");

  @TempDir
  private Path folder;

  @Thorough
  @Test
  void ctrlCInTheMiddleOfADrainPutsSettingsBackAndExitsWithThree() throws Exception {
    assertPutsBackAfter("INT");
  }

  @Thorough
  @Test
  void aTerminationDoesTheSame() throws Exception {
    assertPutsBackAfter("TERM");
  }

  private void assertPutsBackAfter(String signal) throws Exception {
    try (var upg = UpgProcess.start(folder, line("--practice", "-v"))) {
      upg.readUntil("drain").readUntil("secondaries(cluster, node)").signal(signal);
      assertEquals(3, upg.end(), upg.seen());
      LastCheckRule.assertOnRuns(folder);
      assertTrue(upg.seen().contains("stopping (" + (signal.equals("INT") ? "Ctrl-C" : "SIGTERM") + ")"), upg.seen());
      SCOPES.forEach(scope -> assertTrue(
          upg.seen().lines().anyMatch(line -> line.contains(" restored ") && line.contains("[" + scope + "]")),
          upg.seen()));
      assertFalse(upg.seen().contains("send SIGTERM"), upg.seen());
      assertTrue(upg.seen().contains("replica-2, replica-3, replica-4, replica-5"), upg.seen());
    }
  }

  @Gate
  @Test
  void forMachinesEachLineIsOneObject() throws Exception {
    var upg = run("--practice", "--limit", "collector-1", "--format", "json", "-vv");
    assertEquals(0, upg.code(), upg.seen());
    var json = new ObjectMapper();
    var nodes = Stream.<String>builder();
    for (var line : upg.seen().lines().toList()) {
      var event = json.readTree(line);
      assertTrue(event.isObject() && event.hasNonNull("event") && event.hasNonNull("at"), line);
      if (event.get("event").asString().equals("node-started")) {
        nodes.add(event.get("node").asString());
      }
    }
    assertEquals(List.of("collector-1"), nodes.build().distinct().toList());
    assertTrue(upg.seen().contains("\"name\":\"without-primary\",\"title\":\"partitions without a primary\","
        + "\"totalMs\":0,\"partsMs\":{}}"), upg.seen());
    assertTrue(upg.seen().lines().reduce((first, last) -> last).orElseThrow().contains("\"run-ended\""));
  }

  @Thorough
  @Test
  void thePlanFitsInSixtyLines() {
    var upg = new Session(folder).run("plan", PLAYBOOK, "--practice");
    assertEquals(0, upg.code(), upg.seen());
    assertTrue(upg.seen().lines().count() <= 60, upg.seen());
    assertTrue(upg.seen().contains("for replica-1, replica-2, replica-3, replica-4, replica-5, one at a time"),
        upg.seen());
    assertTrue(upg.seen().contains("drain: moving primaries away, dropping secondaries"), upg.seen());
  }

  @Test
  void wrongAndMissingParametersAreRefusedTogether() throws Exception {
    var upg = new Session(folder).run("run", "pegasus/replica-server", "-i", inventory(), "--set", "version=abc",
        "--set", "assign_dealy=1h");
    assertEquals(2, upg.code(), upg.seen());
    assertTrue(upg.seen().contains("Invalid value `abc` for the parameter `version`"), upg.seen());
    assertTrue(upg.seen().contains("The parameter `archive` needs a value"), upg.seen());
    assertTrue(upg.seen().contains("did you mean `assign_delay`?"), upg.seen());
    assertFalse(Files.exists(folder.resolve(".upg")));
  }

  @Test
  void aPracticeRunSaysThatItCannotBeResumed() throws Exception {
    Files.writeString(folder.resolve("a.upg"), """
        playbook "Fails"
        use pegasus
        inventory { group replica { nodes 1.. } }
        remote replica[0] timeout 1m "true"
        require replica.is_empty() else "down: start it, then run `upg resume`"
        """);
    var out = new Session(folder).answering("stop").run("run", "a.upg", "--practice").seen();
    assertTrue(out.contains("end the practice run"), out);
    for (var text : List.of(out, new Session(folder).run("show").out())) {
      assertTrue(text.contains("then run the same command again") && !text.contains("upg resume"), text);
    }
  }

  @Test
  void aFaultThatDoesNotExistIsRefused() throws Exception {
    var upg = run("--practice", "--fault", "earthquake");
    assertEquals(2, upg.code(), upg.seen());
    assertTrue(upg.seen().contains("Unknown fault `earthquake`"), upg.seen());
    assertTrue(upg.seen().contains("--fault list"), upg.seen());
    assertFalse(Files.exists(folder.resolve(".upg")));
  }

  @Test
  void aNodeThatDoesNotExistIsRefused() throws Exception {
    var upg = run("--practice", "--limit", "replica-22");
    assertEquals(2, upg.code(), upg.seen());
    assertTrue(upg.seen().contains("Unknown node or group `replica-22`"), upg.seen());
    assertTrue(upg.seen().contains("did you mean `replica-2`?"), upg.seen());
  }

  private Session.Result run(String... arguments) {
    return AuditedJournal.session(folder).run(line(arguments));
  }

  private static String[] line(String... arguments) {
    return Stream.concat(Stream.of("run", PLAYBOOK), Stream.of(arguments)).toArray(String[]::new);
  }

  private String inventory() throws IOException {
    var file = folder.resolve("hosts.ini");
    Files.writeString(file, """
        [meta]
        meta-1 home=/opt/pegasus
        [replica]
        replica-[1:3] home=/opt/pegasus
        [collector]
        collector-1 home=/opt/pegasus
        """);
    return file.toString();
  }
}
