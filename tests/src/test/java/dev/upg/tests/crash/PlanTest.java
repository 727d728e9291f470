package dev.upg.tests.crash;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Golden;
import dev.upg.Thorough;
import dev.upg.cli.Session;
import dev.upg.clusters.folder.ScriptedCluster;
import dev.upg.practice.PracticeCluster;
import dev.upg.practice.PracticeOptions;
import dev.upg.practice.PracticeShape;
import dev.upg.run.clock.Clock;
import dev.upg.tests.check.Programs;
import dev.upg.tests.endtoend.AuditedJournal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A plan leaves each practice cluster as it was. */
@Thorough
final class PlanTest {
  @TempDir
  private Path folder;

  @ParameterizedTest(name = "{0}")
  @MethodSource("dev.upg.tests.crash.RehearsalsTest#models()")
  void changesNothing(Rehearsal rehearsal) throws IOException {
    var clock = Clock.leaping();
    var shape = new PracticeShape(Optional.empty(), Optional.empty(), Optional.empty(),
        rehearsal.values("--practice-nodes").stream().map(Integer::valueOf).findFirst());
    try (var cluster = rehearsal.database().plan(new PracticeOptions(clock, rehearsal.values("--fault"), shape))
        .start()) {
      var session = AuditedJournal.session(folder).on(clock);
      for (var first : rehearsal.values("--after")) {
        upg(session, "run", first, cluster, rehearsal.arguments(List.of("--limit")));
      }
      var before = state(cluster);
      var plan = upg(session, "plan", rehearsal.playbook(), cluster, rehearsal.arguments(List.of("--set")));
      assertTrue(plan.contains("Nothing was changed."), plan);
      assertEquals(before, state(cluster));
      for (var home : cluster.homes().values()) {
        assertEquals(List.of(), NodeFolder.jobs(home));
      }
    }
  }

  /** A model in a practice directory has all of its state in the files of its hosts. */
  private static Object state(PracticeCluster cluster) throws IOException {
    if (!(cluster instanceof ScriptedCluster)) {
      return cluster.state();
    }
    var contents = new TreeMap<Path, String>();
    for (var home : cluster.homes().values()) {
      try (var files = Files.list(home)) {
        files.filter(Files::isRegularFile).forEach(file -> contents.put(file, Golden.read(file)));
      }
    }
    return contents;
  }

  private static String upg(Session session, String command, String playbook, PracticeCluster cluster,
      List<String> options) {
    var file = Programs.ROOT.resolve(playbook);
    var arguments = new ArrayList<>(List.of(command, file.toString(), "-i", cluster.inventory().toString(),
        "--ssh-config", cluster.sshConfig().toString()));
    Programs.compile(file).program().orElseThrow().declaredParameters().keySet().stream()
        .filter(cluster.parameters()::containsKey)
        .forEach(name -> arguments.addAll(List.of("--set", name + "=" + cluster.parameters().get(name))));
    arguments.addAll(options);
    var result = session.run(arguments.toArray(String[]::new));
    assertEquals(0, result.code(), result::seen);
    return result.seen();
  }
}
