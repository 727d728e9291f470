package dev.upg.tests.endtoend;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Golden;
import dev.upg.clusters.folder.ScriptedCluster;
import dev.upg.practice.PracticeClusters;
import dev.upg.practice.PracticeFolders;
import dev.upg.practice.PracticeOptions;
import dev.upg.practice.PracticeShape;
import dev.upg.run.clock.Clock;
import dev.upg.tests.check.Programs;
import java.io.IOException;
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
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the playbooks of {@code servers.txt} on real servers under a live writer.
 * {@code -Dservers=etcd,kafka/upgrade.upg} and {@code -Dscenarios=killed} select cases.
 */
@Tag("servers")
@Isolated
class RealServersTest {
  @TempDir
  private Path folder;

  record Case(String directory, String file, String scenario, Map<String, String> options) {
    Path playbook() {
      return Programs.ROOT.resolve("playbooks").resolve(directory).resolve(file);
    }

    Optional<String> option(String name) {
      return Optional.ofNullable(options.get(name));
    }

    @Override
    public String toString() {
      return directory + "/" + file + " " + scenario + (options.isEmpty() ? "" : " " + options);
    }
  }

  static List<Case> cases() {
    var cases = new ArrayList<Case>();
    for (var line : Golden.read(Programs.RESOURCES.resolve("servers.txt")).lines().toList()) {
      var words = line.split(" +");
      if (!line.isBlank() && !line.startsWith("#")
          && (isSelected("servers", words[0]) || isSelected("servers", words[0] + "/" + words[1]))) {
        var options = new TreeMap<String, String>();
        Stream.of(words).skip(3).map(word -> word.split("=", 2)).forEach(pair -> options.put(pair[0], pair[1]));
        Stream.of(words[2].split(",")).filter(scenario -> isSelected("scenarios", scenario))
            .forEach(scenario -> cases.add(new Case(words[0], words[1], scenario, options)));
      }
    }
    for (var name : System.getProperty("servers", "").split(",")) {
      assertTrue(cases.stream().anyMatch(test -> (test.directory() + "/" + test.file()).startsWith(name)),
          "servers.txt has no such case for " + name);
    }
    return cases;
  }

  private static boolean isSelected(String property, String name) {
    return List.of(System.getProperty(property, name).split(",")).contains(name);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("cases")
  @Timeout(value = 1, unit = TimeUnit.HOURS)
  void noAcknowledgedWriteIsLost(Case test) throws Exception {
    try (var cluster = start(test)) {
      if (test.scenario().equals("rolled-back")) {
        new WayBack(cluster, test.playbook(), folder, this::upg)
            .prove(List.of(System.getProperty("positions", test.option("positions").orElse("first,middle,last"))
                .split(",")));
        return;
      }
      var parameters = parameters(test, cluster);
      var run = UpgOverSsh.run(test.playbook(), cluster, parameters);
      long start = System.nanoTime();
      var output = switch (test.scenario()) {
        case "undisturbed", "withstood" -> upg(0, run);
        case "down" -> repair(run, cluster);
        case "refused" -> refuseAndFix(run, cluster, test.option("says").orElseThrow()) + upg(0, run);
        case "never-starts" -> failAndFix(run, cluster) + upg(0, UpgOverSsh.resume(parameters));
        case "killed" -> kill(run, test.option("kill-at")) + upg(0, UpgOverSsh.resume(parameters));
        default -> throw new AssertionError("unknown scenario: " + test);
      };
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

  private ScriptedCluster start(Case test) throws IOException {
    var context = new PracticeFolders.Context(folder, name -> Optional.ofNullable(System.getenv(name)),
        System.out::println);
    var faults = test.option("fault")
        .or(() -> Optional.of(test.scenario()).filter(Set.of("never-starts", "down")::contains)).stream().toList();
    var shape = new PracticeShape(test.option("from"), test.option("to"), Optional.empty(), Optional.empty());
    var plan = PracticeClusters
        .in(test.playbook().resolveSibling("practice").resolve(test.option("shape").orElse("")), context)
        .plan(new PracticeOptions(Clock.system(), faults, shape));
    return (ScriptedCluster) UpgOverSsh.start(plan);
  }

  private static Map<String, String> parameters(Case test, ScriptedCluster cluster) {
    var parameters = UpgOverSsh.parameters(test.playbook(), cluster);
    parameters.putAll(test.options());
    parameters.keySet().removeAll(Set.of("from", "to", "kill-at", "shape", "fault", "says"));
    return parameters;
  }

  /** The run must stop at the broken server, with all others still serving. */
  private String failAndFix(List<String> run, ScriptedCluster cluster) throws Exception {
    var output = upg(3, run);
    var failed = UpgOverSsh.failedNodes(output);
    assertEquals(1, failed.size(), output);
    for (var host : cluster.homes().keySet()) {
      if (!failed.contains(host)) {
        cluster.awaitHealthy(host);
      }
    }
    cluster.undoFaults();
    return output;
  }

  /** The fault has stopped the second host's server. */
  private String repair(List<String> run, ScriptedCluster cluster) throws Exception {
    var output = upg(0, run);
    var first = Pattern.compile("▸ (\\S+) +1 of ").matcher(output).results().map(match -> match.group(1)).findFirst();
    assertEquals(cluster.homes().keySet().stream().sorted().skip(1).findFirst(), first, output);
    return output;
  }

  private String refuseAndFix(List<String> run, ScriptedCluster cluster, String reason) throws Exception {
    var output = upg(3, run);
    assertTrue(Pattern.compile("(?s)preflight\\s+failed.*" + reason).matcher(output).find(), output);
    cluster.undoFaults();
    return output;
  }

  private String kill(List<String> run, Optional<String> step) throws Exception {
    return new UpgOverSsh(folder).kill(run, step.orElse(UpgOverSsh.STOP), step.isPresent() ? 1 : 2);
  }

  private String upg(int status, List<String> arguments) throws Exception {
    return new UpgOverSsh(folder).expect(status, arguments);
  }
}
