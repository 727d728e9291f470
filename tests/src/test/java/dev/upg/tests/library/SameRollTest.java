package dev.upg.tests.library;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Edit;
import dev.upg.Golden;
import dev.upg.cases.Response;
import dev.upg.cases.ScriptedHosts;
import dev.upg.language.check.CheckedModule;
import dev.upg.language.check.CheckedProgram;
import dev.upg.language.compile.Compiler;
import dev.upg.language.library.Library;
import dev.upg.language.source.SourceFile;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Statement;
import dev.upg.run.builtin.Natives;
import dev.upg.run.clock.Clock;
import dev.upg.run.eval.Program;
import dev.upg.run.event.RunEvent;
import dev.upg.run.execute.Cluster;
import dev.upg.run.execute.Operator;
import dev.upg.run.execute.Run;
import dev.upg.run.state.Recording;
import dev.upg.tests.check.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A module's {@code roll} and its playbooks call the same steps and hooks, with the same arguments, in the same order. All other changes and all
 * questions are inside those steps: see {@link ReportingSteps}.
 */
class SameRollTest {
  /** The call that stands for a playbook's statements from its preflight to its {@code roll}. */
  private static final Map<String, String> CALLS = Map.ofEntries(
      Map.entry("cassandra", "cassandra.roll(servers, rollout, snapshot, options.exempt_keyspaces, hooks)"),
      Map.entry("elasticsearch", "cluster.roll(rollout, hooks)"),
      Map.entry("etcd", "cluster.roll(rollout, snapshot_dir, keep_snapshots, hooks)"),
      Map.entry("galera", "cluster.roll(rollout, hooks)"),
      Map.entry("kafka", "cluster.roll(rollout, options.elect_leaders, hooks)"),
      Map.entry("mongodb", "cluster.roll(rollout, hooks)"),
      Map.entry("mysql", "cluster.roll(rollout, hooks)"),
      Map.entry("opensearch", "cluster.roll(rollout, hooks)"),
      Map.entry("rabbitmq", "cluster.roll(rollout, hooks)"),
      Map.entry("redis_cluster", "cluster.roll(rollout, hooks)"),
      Map.entry("zookeeper", "zookeeper.roll(ensemble, rollout, hooks)"));
  /** Only an upgrade has these parameters. */
  private static final Pattern UPGRADE_ONLY = Pattern.compile(", snapshot[^)]*?(?=, options|, hooks)");
  private static final Pattern ROLLING = Pattern.compile("(?ms)^\\w+\\.preflight\\(.*?^(upgrade\\.)?roll\\(.*?$");

  private static final Map<String, Object> PARAMETERS = Map.of("version", "2.0", "before_each", "leave", "after_each",
      "join");
  private static final Map<String, Object> OTHER_OPTIONS = Map.of("elect_leaders", "false", "snapshot", "false",
      "snapshot_dir", "elsewhere", "keep_snapshots", "7", "heal_timeout", "7m");
  private static final Library LIBRARY = ReportingSteps.library(CALLS.keySet().stream());

  @TempDir
  private Path folder;

  static Stream<Arguments> jobs() {
    return CALLS.keySet().stream().sorted()
        .flatMap(database -> Stream.of("upgrade", "restart", "rollback").map(job -> Arguments.of(database, job)));
  }

  @ParameterizedTest
  @MethodSource("jobs")
  void aModulesRollDoesWhatItsPlaybookDoes(String database, String job) throws IOException {
    var text = Golden.read(playbook(database, job));
    var own = compile(database, job, text);
    var ofModule = compile(database, job, withModulesRoll(database, job, text));
    assertSame(own, ofModule, database, "none", Map.of("at_once", "2"));
    if (job.equals("upgrade")) {
      assertSame(own, ofModule, database, "n3", OTHER_OPTIONS);
      assertSame(own, ofModule, database, "n1", Map.of());
    }
  }

  @Test
  void aStepThatOnlyThePlaybookHasIsFound() throws IOException {
    var text = Golden.read(playbook("galera", "upgrade"));
    var longer = Edit.first(text, "cluster\\.stop", "cluster.prepare(node, rollout); cluster.stop");
    assertNotEquals(steps(compile("galera", "upgrade", longer), "galera", "none", Map.of()),
        steps(compile("galera", "upgrade", withModulesRoll("galera", "upgrade", text)), "galera", "none", Map.of()));
  }

  @Test
  void everyModuleWithAUsableRollIsCompared() {
    var library = Library.standard();
    assertEquals(CALLS.keySet(), library.listed().stream()
        .filter(name -> !name.equals("rolling") && hasUsableRoll(library.load(name))).collect(Collectors.toSet()));
  }

  private static boolean hasUsableRoll(CheckedModule module) {
    return module.function("roll").filter(roll -> !(roll.declaration() instanceof Declaration.Function function
        && function.body().orElseThrow().statements().getFirst() instanceof Statement.Fail)).isPresent();
  }

  private void assertSame(CheckedProgram own, CheckedProgram ofModule, String database, String down,
      Map<String, Object> options)
      throws IOException {
    var expected = steps(own, database, down, options);
    assertTrue(expected.contains("rolling.stop(n2") && expected.contains("n2: sh -ec join"), expected);
    assertTrue(expected.endsWith("done: [n1, n2, n3, n4, n6]"), expected);
    assertEquals(expected, steps(ofModule, database, down, options), "down: " + down + ", options: " + options);
  }

  private static Path playbook(String database, String job) {
    return Programs.ROOT.resolve("playbooks").resolve(database).resolve(job + ".upg");
  }

  private static String withModulesRoll(String database, String job, String text) {
    var call = CALLS.getOrDefault(database, "");
    var statements = ROLLING.matcher(text);
    assertTrue(statements.find(), text);
    return statements.replaceFirst(job.equals("upgrade")
        ? call
        : UPGRADE_ONLY.matcher(call).replaceFirst("").replace("options.exempt", "exempt_keyspaces: options.exempt")
            .replace(", hooks", ", hooks: hooks"));
  }

  private static CheckedProgram compile(String database, String job, String text) {
    var compiled = new Compiler(LIBRARY).compile(new SourceFile(job + ".upg", text), playbook(database, job));
    return compiled.program().orElseThrow(() -> new AssertionError(compiled.diagnostics().toString()));
  }

  private record Step(Instant at, String node, String text) {}

  /** Returns a line for each step and command, and one for the nodes that the summary calls done. Last checks in a row count as one. */
  private String steps(CheckedProgram program, String database, String down, Map<String, Object> options)
      throws IOException {
    var parameters = new HashMap<>(PARAMETERS);
    parameters.putAll(options);
    parameters.keySet().retainAll(program.declaredParameters().keySet());
    var clock = Clock.virtual(Instant.EPOCH);
    var seen = new ConcurrentLinkedQueue<Step>();
    var done = new ConcurrentSkipListSet<String>();
    var failures = new ConcurrentLinkedQueue<String>();
    new Run(new Program(LibraryCase.bind(program, inventory(database, down), parameters), Natives.all()),
        Cluster.of(new ScriptedHosts(request -> Response.of(0, "", ""), clock)), clock, event -> {
          if (event instanceof RunEvent.Said said) {
            seen.add(new Step(said.at(), said.node().orElse(""), said.text()));
          } else if (event instanceof RunEvent.CommandStarted command && command.changes()) {
            seen.add(new Step(command.at(), command.node(), command.node() + ": " + command.text()));
          } else if (event instanceof RunEvent.NodeEnded turn && !turn.helper()) {
            done.add(turn.node());
          } else if (event instanceof RunEvent.Failed failed) {
            failures.add(failed.diagnostic().toString());
          }
        }, Operator.answering(question -> false), Recording.none()).execute();
    assertEquals(List.of(), List.copyOf(failures));
    var lines = new ArrayList<String>();
    seen.stream().sorted(Comparator.comparing(Step::at).thenComparing(Step::node)).forEach(step -> {
      var line = step.at().getEpochSecond() + "s " + step.text();
      if (!step.text().startsWith(ReportingSteps.LAST_CHECK) || !lines.contains(line)) {
        lines.add(line);
      }
    });
    lines.add("done: " + done);
    return String.join("\n", lines);
  }

  /** The host of the node that is down is named so. */
  private Path inventory(String database, String down) throws IOException {
    var nodes = Stream.of("n1", "n2", "n3", "n4", "n5", "n6")
        .map(node -> node + " ansible_host=" + (node.equals(down) ? "down" : node)
            + " home=/opt/db port=1 config=db.conf\n");
    return Files.writeString(folder.resolve("hosts.ini"),
        nodes.collect(Collectors.joining("", "[" + database + "]\n", "")));
  }
}
