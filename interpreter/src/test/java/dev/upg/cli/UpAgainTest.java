package dev.upg.cli;

import static dev.upg.cli.CommandsInFolder.assertEnds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.upg.Gate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A stopped server is up again only after a start and a check, and the summary says what is known of one that isn't. */
@Gate
final class UpAgainTest {
  private static final String HALT = "## @disrupts; action halt(n: Server) { <off> }; ";
  private static final String ROLLING = "foreach n in kv { <restart>; [fine(n)] }";
  private ToyStore store;

  @BeforeEach
  void start(@TempDir Path root) throws IOException {
    store = ToyStore.in(root);
  }

  @ParameterizedTest
  @ValueSource(strings = {"port_closed", "terminated", "ready_for_upgrade", "ok", "xyzzy"})
  void noNameMakesAWaitForAStopAHealthCheck(String name) throws IOException {
    var result = store.play(
        HALT + "probe NAME(n: Server) -> bool { return quiet(n) }; foreach n in kv { halt(n); [NAME(n)] }; fail \"x\""
            .replace("NAME", name));
    assertEquals(Set.of("a", "b"), ToyStore.reported(result), result.seen());
  }

  @ParameterizedTest
  @ValueSource(strings = {"foreach n in kv { <stop>; <unpack>; [quiet(n)]; require n != kv[0]; <start> }",
      "foreach n in kv { <stop>; remote n \"echo 2.0\"; [quiet(n)]; fail \"x\" }",
      "foreach n in kv { <stop>; <unpack>; require quiet(n); fail \"x\" }",
      "foreach n in kv { <stop>; <start>; if n != kv[0] { [fine(n)]; fail \"x\" } }",
      "foreach n in kv { <restart> }; require kv.count(n -> fine(n)) >= 1; require fine(kv[1]); fail \"x\"",
      "probe unit_exists(n: Server) -> bool { return fine(n) }; foreach n in kv { <off>; [not unit_exists(n)]; fail \"x\" }",
      "probe lagging(n: Server) -> bool { return fine(n) }; foreach n in kv { <restart>; require not lagging(n); fail \"x\" }",
      "## @gate; probe quorum() -> bool { return fine(kv[1]) }; foreach n in kv { <stop>; require quorum(); fail \"x\" }",
      "scope still(n: Server) { enter { <stop> }; leave { <start> } }; foreach n in kv { with still(n) { say \"in\" }; fail \"x\" }",
      "scope out(n: Server) { enter { <drop> }; leave { <add>; [quiet(n)] } }; foreach n in kv { with out(n) { <restart>; fail \"x\" } }",
      "## @disrupts; ## @starts; action all(n: Server) { <off>; [quiet(n)]; require n != kv[0]; <on> }; foreach n in kv { all(n) }",
      "## @disrupts; ## @starts; action all(n: Server) { step \"s\" { <off>; [quiet(n)]; require n != kv[0]; <on> } }; foreach n in kv { all(n) }",
      "action work(n: Server) { <stop>; [quiet(n)]; require n != kv[0]; <on> }; ## @starts; action all(n: Server) { work(n) }; foreach n in kv { all(n) }",
      "foreach n in [kv[0]] { <off>; [not healthy(n)] }; fail \"x\"",
      "probe quorum() -> bool { return kv.any(one -> healthy(one)) }; foreach n in kv { <restart>; require quorum(); fail \"x\" }",
      "foreach n in kv { <restart>; [quiet(n)]; require kv.count(one -> healthy(one)) == 2 }",
      HALT + "foreach n in kv { <cycle>; require n != kv[0]; halt(n) }"})
  void theServerThatIsDownIsReported(String playbook) throws IOException {
    store.breakStartOf("a");
    var result = store.play(playbook);
    assertEquals(Set.of("a"), store.down());
    assertEquals(Set.of("a"), ToyStore.reported(result), result.seen());
    assertEquals(Set.of("a"), ToyStore.reported(store.upg("show")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"foreach n in kv { <restart>; [fine(n)] }", "foreach n in kv { <stop>; <on>; [fine(n)] }",
      "foreach n in kv { <stop> }; foreach n in kv { <start> }; require kv.all(n -> fine(n))",
      "foreach n in kv { <restart>; if not fine(n) { fail \"down\" } }",
      "foreach n in kv { <restart>; probe n in n.home \"test -e up\" }",
      "foreach n in kv { require kv.all(other -> fine(other)); <restart> }; require fine(kv[1])",
      "action await(n: Server, holds: (Server) -> bool) { [holds(n)] }; foreach n in kv { <restart>; await(n, one -> fine(one)) }",
      "foreach n in kv { <restart>; require kv.count(one -> fine(one)) >= kv.size() }",
      "foreach n in kv { <restart>; require kv.any(via -> fine(via) and fine(n)) }",
      "foreach pair in [kv] { foreach n in pair { <restart> }; foreach n in pair { [fine(n)] } }",
      "record Job { on: Server }; foreach job in kv.map(one -> Job(one)) { let n = job.on; <restart>; [fine(n)] }",
      "scope still(n: Server) { enter { <stop> }; leave { <start> } }; foreach n in kv { with still(n) { <unpack> }; [fine(n)] }",
      "## @disrupts; ## @starts; action kick(n: Server) { remote n in n.home \"./kv stop && ./kv on\" }; foreach n in kv { kick(n); [fine(n)] }",
      HALT + "foreach n in kv { halt(n); [quiet(n)]; <start>; [not quiet(n)] }",
      "## @disrupts; action all(n: Server) { <off>; <start>; [fine(n)]; <tidy> }; foreach n in kv { all(n) }",
      "## @disrupts; ## @starts; action bounce(n: Server) { <cycle> }; foreach n in kv { bounce(n); require fine(n) }"})
  void aStartAndACheckEndTheOutage(String playbook) throws IOException {
    var result = store.play(playbook + "; fail \"the end\"");
    assertEnds(result, 3, "the end");
    assertEquals(Set.of(), ToyStore.reported(result), result.seen());
  }

  @Test
  void aResumeThatPassesTheWaitForTheStopAgainEndsNoOutage() throws IOException {
    store.breakStartOf("a");
    store.play("foreach n in kv { <stop>; [quiet(n)]; <start>; fail \"x\" }");
    assertEquals(Set.of("a"), ToyStore.reported(store.upg("resume")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"<restart>; [healthy(n)]", "<stop>; require n != kv[0]; <start>; [healthy(n)]",
      "<restart>; [quiet(n)]; [healthy(n)]"})
  void theHealthCheckFailsOnAServerThatIsDown(String turn) throws IOException {
    store.breakStartOf("a");
    assertEnds(store.play("foreach n in kv { require kv.all(other -> other == n or healthy(other)); " + turn + " }"), 3,
        "a: may be down", "health check FAILS: healthy(n) on a");
  }

  @Test
  void aWaitForAStopThatStillHoldsFailsTheHealthCheck() throws IOException {
    assertEnds(store.play(
        "probe running(n: Server) -> bool { return fine(n) }; foreach n in kv { <stop>; [not running(n)] }; fail \"x\""),
        3, "health check FAILS: a: `not running(n)` still holds; also b");
  }

  @Test
  void aStartThatIsNotRecognizedIsExplained() throws IOException {
    assertEnds(
        store.play(
            "## @disrupts; action bounce(n: Server) { <cycle> }; foreach n in kv { bounce(n); [fine(n)] }; fail \"x\""),
        3, "a, b passed a check without a start that upg knows", "`@starts`", "a, b: may be down");
  }

  @Test
  void aMarkedProbeKnowsThatAServerIsDown() throws IOException {
    assertEnds(
        store.play(HALT
            + "## @down; probe gone(n: Server) -> bool { return quiet(n) }; foreach n in kv { halt(n); fail \"x\" }"),
        3, "a: down", "health check FAILS: a: the server is not running");
    assertEnds(store.upg("show", "--format", "json"), 0, "\"may be down\"");
  }

  @Test
  void aNodeThatWasOnlyPreparedOrBackedUpNeedsNoRollback() throws IOException {
    var result = store.play("""
        ## @step backup
        action save(n: Server) { <dump> }
        ## @prepares
        action send(n: Server) { <unpack> }
        save(kv[1])
        foreach n in kv { report.version(n, from: version("1.0")); send(n); require fine(n); fail "x" }""");
    assertEnds(result, 3, "a: 1.0, not restarted", "b: not restarted");
    assertFalse(result.seen().contains("upg rollback"), result.seen());
  }

  @ParameterizedTest
  @ValueSource(strings = {"<stop>", "halt(n)", "if fine(n) { halt(n) }", "<stop>; <unpack>"})
  void aRollbackTakesNoWaitForAStopForARecovery(String stop) throws IOException {
    store.breakStartOf("b");
    store.play("foreach n in kv { <restart>; [fine(n)] }");
    store.write("back.upg",
        HALT + "foreach n in kv { " + stop + "; [quiet(n)] }; foreach n in kv { <start>; [fine(n)] }");
    assertEnds(store.upg("rollback", "--yes", "--format", "json"), 3, "UPG9023");
    assertEquals(Set.of("b"), store.down());
  }

  @ParameterizedTest
  @ValueSource(strings = {"foreach n in kv { <restart>; if n == kv[1] { [fine(n)] } }",
      "foreach n in kv { remote n in n.home \"./kv stop && ./kv on\"; [fine(n)] }",
      "## @disrupts; action bounce(n: Server) { <cycle> }; foreach n in kv { bounce(n); [fine(n)] }; foreach n in kv { <tidy> }"})
  void aServerThatMayServeIsNotStoppedBeforeOneThatIsDown(String upgrade) throws IOException {
    store.breakStartOf("b");
    store.play(upgrade);
    assertEquals(Set.of("b"), downAfterFailed(ROLLING));
  }

  @ParameterizedTest
  @ValueSource(strings = {"foreach n in kv { <restart>; [fine(n)] }",
      "action turn(n: Server, unused: int = 1) { <restart>; [fine(n)] }; foreach one in kv { turn(one) }"})
  void ofTwoNodesThatMayBeDownTheOneThatIsGoesFirst(String rollback) throws IOException {
    store.play("remote kv[1] in kv[1].home \"./kv stop\"; foreach n in kv { remote n \"false stop\" }");
    assertEquals(Set.of("a"), downAfterFailed(rollback));
  }

  @ParameterizedTest
  @ValueSource(strings = {"foreach n in [kv[1], kv[0]] { <unpack>; require n == kv[1]; <stop>; [quiet(n)] }",
      "foreach n in [kv[1]] { <stop>; [quiet(n)]; foreach other in [n, kv[0]] { <unpack>; require other == n } }"})
  void aStoppedServerGoesBeforeOneThatOnlyGotAnUnknownCommand(String upgrade) throws IOException {
    store.play(upgrade);
    assertEquals(Set.of("a"), downAfterFailed(ROLLING));
  }

  /** The servers that are down after a rollback in which {@code a} can't start. */
  private Set<String> downAfterFailed(String rollback) throws IOException {
    store.breakStartOf("a");
    store.write("back.upg", rollback);
    assertEnds(store.upg("rollback", "--yes"), 3);
    return store.down();
  }

  @ParameterizedTest
  @ValueSource(strings = {"xyzzy", "is_healthy", "ready", "serving"})
  void noNameLetsARollbackRelyOnARequire(String name) throws IOException {
    store.breakStartOf("b");
    store.play(ROLLING);
    store.write("back.upg",
        "probe NAME(n: Server) -> bool { return state(n) >= 0 }; foreach n in kv { <restart>; require NAME(n) }"
            .replace("NAME", name));
    assertEnds(store.upg("rollback", "--yes", "--format", "json"), 3, "UPG9023", "`@gate node`");
  }

  @ParameterizedTest
  @CsvSource({"<stop>, healthy", "<restart>, marked"})
  void aRollbackReliesOnARequireThatHasFailedOrIsAGate(String lastChange, String probe) throws IOException {
    store.play("foreach n in kv { <restart>; [fine(n)]; if n == kv[1] { " + lastChange + "; fail \"x\" } }");
    store.write("back.upg", "## @gate node; probe marked(n: Server) -> bool { return fine(n) }; "
        + "foreach n in kv { <restart>; require " + probe + "(n) }");
    assertEnds(store.upg("rollback", "--yes"), 0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"with still(kv[0]) { " + ROLLING + " }",
      "foreach n in kv { with still(kv[0]) { <restart>; [fine(n)] } }"})
  void aScopeThatSeemsToStopAServerIsRefusedWithItsCure(String body) throws IOException {
    store.play("foreach n in kv { <stop>; require n == kv[0]; <start>; [fine(n)] }");
    Files.createSymbolicLink(store.root().resolve("a/pause-balancer"), Path.of("kv"));
    var rollback = "scope still(n: Server) { enter { remote n in n.home \"./balancer stop\" }; leave { <add> } }; "
        + body;
    store.write("back.upg", rollback);
    assertEnds(store.upg("rollback", "--yes", "--format", "json"), 3, "UPG9023", "`./pause-balancer`");
    store.write("back.upg", rollback.replace("./balancer stop", "./pause-balancer"));
    assertEnds(store.upg("rollback", "--yes"), 0);
    assertEquals(Set.of(), store.down());
  }

  @Test
  void aRollbackContinuesAfterAFailureThatFollowedTheRecovery() throws IOException {
    store.play("foreach n in kv { <restart>; require n == kv[0]; [fine(n)] }");
    store.write("back.upg", """
        scope out(n: Server) { enter { <drop> }; leave { remote n in n.home "test -e ../b/broken" } }
        action turn(n: Server) { <restart>; [fine(n)] }
        foreach n in kv { with out(n) { turn(n) } }""");
    assertEnds(store.upg("rollback", "--yes"), 3);
    store.breakStartOf("b");
    assertEnds(store.upg("resume"), 0);
  }
}
