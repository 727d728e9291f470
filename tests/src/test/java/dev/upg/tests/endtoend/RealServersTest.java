package dev.upg.tests.endtoend;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Golden;
import dev.upg.clusters.folder.ScriptedCluster;
import dev.upg.practice.ClusterControl;
import dev.upg.practice.PracticeClusters;
import dev.upg.practice.PracticeFolders;
import dev.upg.practice.PracticeOptions;
import dev.upg.practice.PracticeShape;
import dev.upg.run.clock.Clock;
import dev.upg.tests.check.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the cases of {@code servers.txt} on real servers under a writer. {@code -Dservers=etcd,kafka/racks} selects some. */
@Tag("servers")
@Isolated
class RealServersTest {
  private static final Pattern FIRST_NODE = Pattern.compile("▸ (\\S+) +1 of ");

  @TempDir
  private Path folder;

  enum Scenario { REFUSED, ROLLED_BACK, CANARY, DOWN, KILLED, NEVER_STARTS, UNDISTURBED }

  record Case(String name, String file, Set<Scenario> scenarios, Map<String, String> options) {
    static Case parse(String line) {
      var words = line.split(" +");
      var options = new TreeMap<String, String>();
      Stream.of(words).skip(3).map(word -> word.split("=", 2)).forEach(pair -> options.put(pair[0], pair[1]));
      var scenarios = Stream.of(words[2].toUpperCase(Locale.ROOT).replace('-', '_').split(",")).map(Scenario::valueOf);
      return new Case(words[0], words[1], scenarios.collect(Collectors.toSet()), options);
    }

    String directory() {
      return name.substring(0, name.indexOf('/'));
    }

    Path playbook() {
      return Programs.ROOT.resolve("playbooks").resolve(directory()).resolve(file);
    }

    boolean has(Scenario scenario) {
      return scenarios.contains(scenario);
    }

    Optional<String> option(String name) {
      return Optional.ofNullable(options.get(name));
    }

    @Override
    public String toString() {
      return name;
    }
  }

  static List<Case> all() {
    return Golden.read(Programs.RESOURCES.resolve("servers.txt")).lines()
        .filter(line -> !line.isBlank() && !line.startsWith("#")).map(Case::parse).toList();
  }

  static List<Case> selected() {
    var names = System.getProperty("servers");
    if (names == null) {
      return all();
    }
    var selected = new ArrayList<Case>();
    for (var name : names.split(",")) {
      var cases = all().stream().filter(test -> test.name().equals(name) || test.directory().equals(name)).toList();
      assertFalse(cases.isEmpty(), "servers.txt has no case for " + name);
      selected.addAll(cases);
    }
    return selected;
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("selected")
  @Timeout(value = 1, unit = TimeUnit.HOURS)
  void noAcknowledgedWriteIsLost(Case test) throws Exception {
    try (var cluster = start(test)) {
      long start = System.nanoTime();
      var parameters = parameters(test, cluster);
      var output = play(test, cluster, parameters);
      double seconds = (System.nanoTime() - start) / 1e9;
      var versions = Set.copyOf(cluster.awaitHealthy().values());
      if (parameters.containsKey("version")) {
        assertEquals(Set.of(parameters.get("version")), versions, output);
      }
      var writes = cluster.writes().orElseThrow();
      assertEquals("", Programs.rendered(writes.failure().stream().toList()), output);
      assertTrue(writes.acknowledged() > 1, "the writer made no progress");
      System.out.printf(Locale.ROOT, "RESULT %s: now %s, %.0f s, %d writes, %d lost, longest gap %.1f s%n", test,
          String.join(" ", versions), seconds, writes.acknowledged(), writes.lost().orElseThrow(),
          writes.longestGap().toMillis() / 1e3);
    }
  }

  /** Plays the case's scenarios, until the playbook has succeeded. Returns upg's output. */
  private String play(Case test, ScriptedCluster cluster, Map<String, String> parameters) throws Exception {
    var upg = new UpgOverSsh(folder);
    var control = cluster.control();
    var second = List.copyOf(control.nodes().keySet()).get(1);
    var command = UpgOverSsh.run(test.playbook(), cluster, parameters);
    var output = "";
    var primaries = primaries(cluster);
    assertEquals(test.directory().equals("redis_cluster"), !primaries.isEmpty(), primaries::toString);
    if (test.has(Scenario.REFUSED)) {
      output += upg.expect(3, command);
      var refusal = Pattern.compile("(?s)preflight\\s+failed.*" + test.option("says").orElseThrow());
      assertTrue(refusal.matcher(output).find(), output);
      cluster.undoFaults();
    }
    if (test.has(Scenario.ROLLED_BACK)) {
      new WayBack(cluster, test.playbook(), folder, upg::expect).prove(test.option("position"));
      assertEquals(primaries, primaries(cluster), "the primaries after the rollback");
    }
    if (test.has(Scenario.CANARY)) {
      var first = List.copyOf(control.nodes().values()).getFirst();
      output += upg.expect(0, Stream.concat(command.stream(), Stream.of("--limit", first)).toList());
    }
    if (test.has(Scenario.DOWN)) {
      cluster.awaitHealthy();
      control.inject("down", second);
    }
    if (test.has(Scenario.NEVER_STARTS)) {
      control.inject(ClusterControl.NEVER_STARTS, second);
    }
    if (test.has(Scenario.KILLED)) {
      // The first node may be the one that doesn't start.
      boolean atFirstNode = test.option("kill-at").isPresent() || test.has(Scenario.NEVER_STARTS);
      output += upg.kill(command, test.option("kill-at").orElse(UpgOverSsh.STOP), atFirstNode ? 1 : 2);
      command = UpgOverSsh.resume(parameters);
    }
    if (test.has(Scenario.NEVER_STARTS)) {
      var failure = upg.expect(3, command);
      assertOthersServe(failure, cluster);
      output += failure;
      control.heal(ClusterControl.NEVER_STARTS, second);
      command = UpgOverSsh.resume(parameters);
    }
    var end = upg.expect(0, command);
    if (test.has(Scenario.DOWN)) {
      assertEquals(Optional.of(second), FIRST_NODE.matcher(end).results().map(match -> match.group(1)).findFirst(),
          end);
    }
    assertEquals(primaries, primaries(cluster), output + end);
    return output + end;
  }

  /** Those of a Redis Cluster, by the servers' own files. Other databases have no such file. */
  private static Set<String> primaries(ScriptedCluster cluster) {
    return cluster.homes().entrySet().stream().filter(home -> {
      var file = home.getValue().resolve("nodes.conf");
      return Files.exists(file) && Golden.read(file).contains("myself,master");
    }).map(Map.Entry::getKey).collect(Collectors.toSet());
  }

  private ScriptedCluster start(Case test) throws IOException {
    var context = new PracticeFolders.Context(folder, name -> Optional.ofNullable(System.getenv(name)),
        System.out::println);
    var shape = new PracticeShape(test.option("from"), test.option("to"), Optional.empty(), Optional.empty());
    var plan = PracticeClusters
        .in(test.playbook().resolveSibling("practice").resolve(test.option("shape").orElse("")), context)
        .plan(new PracticeOptions(Clock.system(), test.option("fault").stream().toList(), shape));
    return (ScriptedCluster) UpgOverSsh.start(plan);
  }

  private static Map<String, String> parameters(Case test, ScriptedCluster cluster) {
    var parameters = UpgOverSsh.parameters(test.playbook(), cluster);
    parameters.putAll(test.options());
    parameters.keySet().removeAll(Set.of("from", "to", "kill-at", "shape", "fault", "says", "position"));
    return parameters;
  }

  /** The run must have stopped at the broken server. */
  private static void assertOthersServe(String output, ScriptedCluster cluster) throws IOException {
    var failed = UpgOverSsh.failedNodes(output);
    assertEquals(1, failed.size(), output);
    for (var host : cluster.homes().keySet()) {
      if (!failed.contains(host)) {
        cluster.awaitHealthy(host);
      }
    }
  }
}
