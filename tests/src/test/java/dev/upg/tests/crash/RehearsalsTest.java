package dev.upg.tests.crash;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Gate;
import dev.upg.Seed;
import dev.upg.tests.check.Programs;
import dev.upg.tests.endtoend.AuditedJournal;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * Runs {@code upg rehearse} for the lines of {@code rehearsals.txt}. {@code -Dplaybooks=REGEX} selects lines, and
 * {@code -Drehearse='--points all'} overrides their options. {@code -Dseed=N} picks the points, and
 * {@code -Dturn=N} replaces the lines with that turn of the {@link Rotation}.
 */
@Timeout(value = 2, unit = TimeUnit.HOURS)
final class RehearsalsTest {
  private static final int POINTS_PER_TURN = 3;
  /** The gate has time only for these. The models' other playbooks mostly import their steps. */
  private static final Set<String> IN_THE_GATE = Set.of("tests/src/test/resources/crash/every-statement.upg",
      "playbooks/pegasus/upgrade.upg", "playbooks/dolphindb/upgrade.upg", "playbooks/openmldb/upgrade.upg");
  /** After these, a shipped playbook needs nothing but {@code upg resume} or {@code upg abort}. */
  private static final Set<String> UNATTENDED = Set.of("kill", "kills", "abort", "drop", "drops");
  /**
   * The one exception. OpenMLDB's leaders can't move back to a stopped tablet, and an abort starts no server. The
   * simulated operator may try once more before it starts the tablet; the next abort must succeed.
   */
  private static final Pattern TABLET_STARTED = Pattern.compile("""
      upg is killed .*
      (?:`upg abort` fails: (tablet-\\d) is stopped: run `bash bin/start\\.sh start tablet` in \\S+ on its host, \
      then run `upg resume` or `upg abort`
      ){1,2}the operator starts \\1
      `upg abort` succeeds""");

  /**
   * The recipes have no practice cluster. Patroni's major upgrade must run as the owner of the data, and a rehearsal ignores {@code as USER}:
   * see {@code PatroniMajorUpgradeTest}. The jobs for hosts need several clusters: see {@code SharedHostsTest}.
   */
  @Test
  void everyPlaybookIsListed() throws IOException {
    try (var files = Files.walk(Programs.ROOT.resolve("playbooks"))) {
      assertEquals(
          files.map(file -> Programs.ROOT.relativize(file).toString()).filter(name -> name.matches(".*[^/]\\.upg"))
              .filter(name -> !name.startsWith("playbooks/recipes/") && !name.startsWith("playbooks/patroni/major-"))
              .filter(name -> !name.startsWith("playbooks/hosts/"))
              .sorted().toList(),
          Rehearsal.all().stream().map(Rehearsal::playbook).filter(name -> name.startsWith("playbooks/")).distinct()
              .sorted().toList());
    }
  }

  @Gate
  @Tag("rehearsals")
  @Execution(ExecutionMode.CONCURRENT)
  @ParameterizedTest(name = "{0}", allowZeroInvocations = true)
  @MethodSource
  void inTheGate(Rehearsal rehearsal) throws IOException {
    rehearse(rehearsal);
  }

  @Tag("rehearsals")
  @Execution(ExecutionMode.CONCURRENT)
  @ParameterizedTest(name = "{0}", allowZeroInvocations = true)
  @MethodSource
  void models(Rehearsal rehearsal) throws IOException {
    rehearse(rehearsal);
  }

  @Tag("rehearsals")
  @ParameterizedTest(name = "{0}", allowZeroInvocations = true)
  @MethodSource
  void realServers(Rehearsal rehearsal) throws IOException {
    rehearse(rehearsal);
  }

  static Stream<Rehearsal> inTheGate() {
    return selected().filter(RehearsalsTest::isInTheGate);
  }

  static Stream<Rehearsal> models() {
    return selected().filter(rehearsal -> rehearsal.database().isModel() && !isInTheGate(rehearsal));
  }

  private static boolean isInTheGate(Rehearsal rehearsal) {
    return IN_THE_GATE.contains(rehearsal.playbook());
  }

  static Stream<Rehearsal> realServers() {
    return selected().filter(rehearsal -> !rehearsal.database().isModel());
  }

  private static Stream<Rehearsal> selected() {
    var wanted = Pattern.compile(System.getProperty("playbooks", "")).asPredicate();
    var turn = Long.getLong("turn");
    var lines = turn == null
        ? Rehearsal.all().stream().map(line -> line.with("--seed " + Seed.VALUE))
        : Rotation.turn(Rehearsal.all(), turn, POINTS_PER_TURN).stream();
    var selected = lines.filter(rehearsal -> wanted.test(rehearsal.playbook())).toList();
    assertFalse(selected.isEmpty(), "-Dplaybooks matches no line of rehearsals.txt");
    return selected.stream().map(rehearsal -> rehearsal.with("--jobs 1").with(System.getProperty("rehearse", "")));
  }

  /** It runs in the repository's root, so the reports stay there and the printed commands work as they are. */
  private static void rehearse(Rehearsal rehearsal) throws IOException {
    var session = AuditedJournal.session(Programs.ROOT).with("TMPDIR", System.getProperty("java.io.tmpdir"));
    System.getenv().forEach(session::with);
    var arguments = new ArrayList<>(List.of("rehearse", rehearsal.playbook(), "--format", "json"));
    arguments.addAll(rehearsal.arguments(rehearsal.options().keySet()));
    var result = session.run(arguments.toArray(String[]::new));
    assertTrue(result.code() <= 1, result::seen);
    var json = new ObjectMapper().readTree(result.out());
    var runs = json.get("runs").valueStream().toList();
    System.out.println("upg rehearse " + rehearsal + ": " + json.get("tookMs").asLong() / 1000 + " s, "
        + runs.stream().collect(Collectors.groupingBy(run -> run.get("result").asString(), Collectors.counting()))
        + ", starting with " + runs.stream().limit(4).map(run -> run.get("id").asString()).toList());
    assertEquals("",
        runs.stream().filter(RehearsalsTest::isBad).map(JsonNode::toPrettyString).collect(Collectors.joining("\n")));
    assertEquals(0, result.code(), result::seen);
    // A turn of the rotation may get only points that depend on timing, such as a later check of a wait.
    assertTrue(
        rehearsal.options().containsKey("--skip") || runs.stream().anyMatch(run -> run.get("triggered").asInt() > 0),
        () -> "no disaster was triggered: " + result.seen());
  }

  private static boolean isBad(JsonNode run) {
    return !run.get("violations").isEmpty()
        || UNATTENDED.contains(run.path("kind").asString()) && run.get("interventions").asInt() > 0
            && !onlyNeededItsTablet(run);
  }

  private static boolean onlyNeededItsTablet(JsonNode run) {
    return run.get("kind").asString().equals("abort") && TABLET_STARTED
        .matcher(run.get("steps").valueStream().map(JsonNode::asString).collect(Collectors.joining("\n"))).matches();
  }
}
