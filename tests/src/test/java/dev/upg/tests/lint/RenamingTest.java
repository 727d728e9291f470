package dev.upg.tests.lint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.lint.Profile;
import dev.upg.tests.check.Programs;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What lint finds while a function has a meaningless name, it finds under every name. A mark or the function's body removes the finding. */
final class RenamingTest {
  private static final String MEANINGLESS = "xyzzy";
  private static final List<String> NAMES = List.of("healthy", "cluster_ok", "leads", "is_replica", "failover",
      "shard", "has_backup", "deleted", "quorum", "jobs_done", "revert");
  private static final String HEAD = """
      playbook "Renamed"
      inventory { group db { nodes 3..; shard: string } }
      probe ask(n: node) -> string { return (probe n "dbctl ask").stdout.trim() }
      probe await(n: node) { wait until ask(n) == "yes" timeout 1m }
      action cycle(n: node) { remote n "systemctl restart db"; await(n) }
      ## @disrupts
      ## @needs hand-over
      action bounce(n: node) { cycle(n) }
      """;
  private static final String PROBE = "probe NAME(n: node) -> bool { return ask(n) == \"yes\" }";
  private static final String TEXT = "probe NAME(n: node) -> string { return ask(n) }";
  private static final String ACTION = "action NAME(n: node) { remote n \"dbctl resign\" }";
  private static final String LEADS = PROBE.replace("yes", "primary");

  /** The rule reports the statements if {@code NAME} is the opaque function, but not if it is the known one. */
  record Shape(String rule, String statements, String opaque, String known) {}

  static List<Shape> shapes() {
    var disk = "probe NAME(n: node) -> bool { return (probe n \"df /\").lines.size() > 1 }";
    var handOver = "foreach n in db { NAME(n); bounce(n); await(n) }";
    var followers = "foreach n in db where not NAME(n) { bounce(n); await(n) }";
    var ready = "probe NAME(n: node) -> bool { return (probe n accept [0, 2] \"pg_isready\").code == 0 }";
    var install = "action NAME(n: node) { remote n \"apt-get install -y postgresql=2\"; await(n) }";
    var restart = "foreach n in db { remote n \"systemctl restart db\"; wait until NAME(%s) timeout 1m }";
    return List.of(new Shape("no-hand-over", handOver, ACTION, "## @step hand-over\n" + ACTION),
        new Shape("no-hand-over", handOver, ACTION, ACTION.replace("resign", "switchover")),
        new Shape("no-hand-over", followers, PROBE, LEADS),
        new Shape("no-hand-over", followers, PROBE,
            PROBE + "\n## @leader-last NAME\naction turn(n: node) { cycle(n) }"),
        new Shape("no-hand-over", followers, PROBE,
            "probe NAME(n: node) -> bool { return (probe n accept [0, 22] \"curl -f db/primary\").code == 0 }"),
        new Shape("no-hand-over", "foreach n in db { require NAME(n); bounce(n); await(n) }", PROBE,
            "probe NAME(n: node) -> bool { return \"role:slave\" in ask(n) }"),
        new Shape("leader-not-last", PROBE.replace("NAME", "is_boss")
            + "\n## @leader-last is_boss\naction turn(n: node) { cycle(n) }\nforeach n in db order by NAME(n) { turn(n) }",
            PROBE, LEADS),
        new Shape("batch-too-large", "foreach n in db batch 100% spread by NAME(n) { cycle(n) }", TEXT,
            "fun NAME(n: node { shard: string }) -> string { return n.shard }"),
        new Shape("late-backup", "require NAME(db[0]); cycle(db[0]); remote db[0] \"pg_dumpall -f all.sql\"", PROBE,
            "## @step backup\n" + PROBE),
        new Shape("destroys-data", "confirm \"${NAME(db[0])}?\"; foreach n in db { remote n \"redis-cli flushall\" }",
            TEXT, "fun NAME(n: node) -> string { return \"Delete all keys\" }"),
        new Shape("weak-gate", restart.formatted("db[0]"), PROBE, "## @gate\n" + PROBE),
        new Shape("no-gate", restart.formatted("db[0]"), ready, "## @gate\n" + ready),
        new Shape("no-gate", restart.formatted("n"),
            "probe NAME(n: node) -> bool { return (probe n accept [0, 1] \"pgrep dbd\").code == 1 }", PROBE),
        new Shape("step-out-of-order", TEXT.replace("NAME", "version_on")
            + "\nlet target = \"2\"\nforeach n in db where version_on(n) == target { NAME(n) }", install,
            install.replace("postgresql=2", "./previous/postgresql.deb")),
        new Shape("no-precondition", "require NAME(db[0]); foreach n in db { cycle(n) }", disk, "## @gate\n" + disk));
  }

  @ParameterizedTest
  @MethodSource("shapes")
  void noNameRemovesAFinding(Shape shape) {
    var expected = findings(shape, shape.opaque(), MEANINGLESS);
    assertTrue(expected.contains(shape.rule()), expected::toString);
    assertEquals(List.of(),
        NAMES.stream().filter(name -> !findings(shape, shape.opaque(), name).containsAll(expected)).toList());
  }

  @ParameterizedTest
  @MethodSource("shapes")
  void aMarkOrTheBodyDoes(Shape shape) {
    var found = findings(shape, shape.known(), MEANINGLESS);
    assertFalse(found.contains(shape.rule()) || found.contains("bad-mark"), found::toString);
  }

  private static List<String> findings(Shape shape, String function, String name) {
    var playbook = Programs.compile((HEAD + function + "\n" + shape.statements() + "\n").replace("NAME", name),
        Programs.RESOURCES.resolve("lint/renamed.upg"));
    assertTrue(playbook.program().isPresent(), () -> Programs.rendered(playbook.diagnostics()));
    return Linted.all(playbook, Profile.STANDARD).stream().map(finding -> finding.code().word()).toList();
  }
}
