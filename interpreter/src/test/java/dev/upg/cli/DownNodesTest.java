package dev.upg.cli;

import static dev.upg.cli.CommandsInFolder.assertEnds;
import static dev.upg.cli.StoredCluster.upg;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Gate;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A hand-written rollback takes no second server down. */
@Gate
final class DownNodesTest {
  private static final String INSTALLED = """
      probe installed(node: Server) -> bool { return (probe node in node.home "ls put").lines == ["put"] }
      """;
  private static final String SPARE = "## @interlock\naction spare(node: Server) { say node.name }\n";
  @TempDir
  Path root;
  private FileServers servers;
  private Session session;

  @BeforeEach
  void start() throws IOException {
    servers = new FileServers(root);
    session = servers.start();
  }

  /** Upgrades the nodes in the inventory's order until this one stays down. */
  private void failAt(String node, String rollback) throws IOException {
    servers.write(node + ".bad-2.0", "");
    servers.playbook("upgrade", "foreach node in app + db { TURN }");
    servers.playbook("rollback", rollback);
    upg(3, session, "run upgrade.upg -i hosts.ini");
    servers.changes();
  }

  @ParameterizedTest
  @ValueSource(strings = {"foreach node in app { TURN }", "foreach node in app order by node.name == \"a2\" { TURN }",
      "foreach node in app batch 100% { TURN }", "foreach node in app parallel 3 group by node.zone { TURN }",
      "foreach zone in app.group_by(one -> one.zone).values() { foreach node in zone { TURN } }",
      "record Job { on: Server }\nforeach job in app.map(one -> Job(one)) { let node = job.on; TURN }",
      """
          ## @disrupts
          action swap(node: Server) { put(node) }
          ## @prepares
          action send(node: Server) { remote node "true" }
          foreach node in app { send(node) }
          foreach node in app { swap(node); wait until running(node) == version timeout 1s }""",
      "foreach node in app { put(node); require running(node) == version }",
      "put(app[1]); wait until running(app[1]) == version timeout 1s; put(app[0])"})
  void theNodeThatIsDownGoesFirstAndAlone(String rollback) throws IOException {
    failAt("a2", rollback);
    var back = upg(0, session, "rollback --yes -v");
    assertEquals("a2=1.0 a1=1.0", servers.changes());
    assertTrue(back.out().indexOf("a2") < back.out().indexOf("a1"), "the plan has that order too: " + back.out());
  }

  @ParameterizedTest
  @ValueSource(strings = {"batch 100%", "parallel 3"})
  void noHealthyNodeJoinsTheSecondNodeThatIsDown(String clause) throws IOException {
    servers.write("a2.bad-2.0", "");
    servers.write("a3.bad-2.0", "");
    servers.playbook("upgrade", "foreach node in app stop after 2 failures { TURN }");
    servers.playbook("rollback", "foreach node in app " + clause + " { TURN }");
    upg(3, session, "run upgrade.upg -i hosts.ini");
    servers.changes();
    upg(0, session, "rollback --yes");
    var changes = servers.changes();
    assertTrue(changes.matches("a[23]=1.0 a[23]=1.0 a1=1.0"), changes);
  }

  @ParameterizedTest
  @ValueSource(strings = {"foreach node in app { TURN }", "foreach node in app where running(node) != version { TURN }",
      "foreach node in app parallel 2 apart by [1] { TURN }",
      """
          probe healthy(node: Server) -> bool { return running(node) != none }
          foreach node in app batch [2, 1] { put(node); wait until healthy(node) and running(node) == version timeout 1s }"""})
  void aServerThatHasDiedSinceTheUpgradeGoesFirstToo(String rollback) throws IOException {
    servers.playbook("upgrade", "foreach node in app { TURN }");
    servers.playbook("rollback", rollback);
    upg(0, session, "run upgrade.upg -i hosts.ini");
    servers.changes();
    servers.remove("a3.up");
    upg(0, session, "rollback --yes");
    assertEquals("a3=1.0 a1=1.0 a2=1.0 a4=1.0", servers.changes());
  }

  @Test
  void oneThatTheUpgradeNeverChangedMustBeStartedBeforeAHealthyOneStops() throws IOException {
    failAt("a2", "foreach node in app { TURN }");
    servers.remove("a4.up");
    assertEnds(session.run("rollback", "--yes"), 3, "`a1` was not changed: a4 may still be down");
    servers.write("a4.up", "1.0\n");
    upg(0, session, "resume");
    assertEquals("a2=1.0 a1=1.0", servers.changes());
  }

  @Test
  void aServerOnTheNewVersionIsNotTakenForDown() throws IOException {
    failAt("a2", """
        probe returned(node: Server) -> bool { return running(node) == version }
        foreach node in app { put(node); wait until returned(node) timeout 1s }""");
    assertFalse(upg(0, session, "rollback --yes").out().contains("fails a check"));
    assertEquals("a2=1.0 a1=1.0", servers.changes());
  }

  @ParameterizedTest
  @ValueSource(strings = {"foreach node in app { put(node) }",
      "foreach node in app { put(node) }\nforeach node in app { wait until running(node) == version timeout 1s }",
      INSTALLED + "foreach node in app { put(node); require installed(node) }",
      INSTALLED + "## @starts\naction start(node: Server) { put(node) }\n"
          + "foreach node in app { remote node \"true\"; wait until installed(node) timeout 1s; start(node) }"})
  void noServerFollowsANodeThatNoCheckHasFoundUp(String rollback) throws IOException {
    failAt("a2", rollback);
    assertEnds(session.run("rollback", "--yes", "-v"), 2, "`a1` was not changed: a2 may still be down", "`wait until`",
        "`upg rollback --limit a2`", "`@interlock`");
    assertEquals("", servers.changes());
    servers.write("a2.bad-1.0", "");
    assertEnds(session.run("rollback", "--yes", "--format", "json"), 3, "UPG9023");
    assertEquals("a2=1.0", servers.changes());
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      SWAP                                        | 0.9 | 0 | a2=1.0 a1=1.0
      try { SWAP } rescue problem { say problem } | 1.0 | 3 | a2=1.0
      put(node)                                   | 1.0 | 3 | a2=1.0
      """)
  void withoutAWaitOnlyTheCommandThatHasFailedClearsANode(String body, String bad, int status, String changes)
      throws IOException {
    var swap = "remote node in node.home \"sh put ${node.name} ${version} && test -e ${node.name}.up\"";
    servers.write("a2.bad-2.0", "");
    servers.write("a2.bad-" + bad, "");
    servers.playbook("upgrade", "foreach node in app { report.version(node, from: running(node)); " + swap + " }");
    servers.playbook("rollback", "foreach node in app { " + body.replace("SWAP", swap) + " }");
    upg(3, session, "run upgrade.upg -i hosts.ini");
    servers.changes();
    upg(status, session, "rollback --yes");
    assertEquals(changes, servers.changes());
  }

  @Test
  void aWaitInALaterLoopCountsInARollbackOfTheNodeAlone() throws IOException {
    failAt("a2",
        "foreach node in app { put(node) }\nforeach node in app { wait until running(node) == version timeout 1s }");
    upg(0, session, "rollback --yes --limit a2");
    upg(0, session, "rollback --yes");
    assertEquals("a2=1.0 a1=1.0", servers.changes());
  }

  @Test
  void aRefusalAfterAChangeAdvisesAnAbortFirst() throws IOException {
    failAt("a2",
        "foreach node in app { put(node) }\nforeach node in app { wait until running(node) == version timeout 1s }");
    assertEnds(session.run("rollback", "--yes", "-v"), 2, "run `upg rollback --limit a2` first");
    assertEnds(session.run("rollback", "--yes"), 3, "run `upg abort` and `upg rollback --limit a2` first");
    upg(0, session, "abort");
    upg(0, session, "rollback --yes --limit a2");
    upg(0, session, "rollback --yes");
    assertEquals("a2=1.0 a2=1.0 a1=1.0", servers.changes());
  }

  @Test
  void aNodeThatWasReturnedWithoutACheckHoldsUpTheNextRollback() throws IOException {
    failAt("a2", "foreach node in app { put(node) }");
    upg(0, session, "rollback --yes --limit a2");
    assertEnds(session.run("rollback", "--yes"), 2, "`a1` was not changed: a2 may still be down");
    servers.playbook("rollback", "foreach node in app { TURN }");
    upg(0, session, "rollback --yes");
    assertEquals("a2=1.0 a1=1.0", servers.changes());
  }

  @Test
  void nodesWithOtherVersionsAreUpBeforeAHealthyOneReturns() throws IOException {
    servers.write("a3.up", "1.1\n");
    servers.write("a2.bad-2.0", "");
    servers.write("a3.bad-2.0", "");
    servers.playbook("upgrade", "foreach node in app stop after 2 failures { TURN }");
    servers.playbook("rollback", "foreach node in app { TURN }");
    upg(3, session, "run upgrade.upg -i hosts.ini");
    servers.changes();
    upg(0, session, "rollback --yes");
    assertEquals("a2=1.0 a3=1.1 a1=1.0", servers.changes());
  }

  @ParameterizedTest
  @ValueSource(strings = {"foreach node in app where running(node) == version(\"2.0\") { TURN }",
      "foreach node in app { if running(node) != none { TURN } }", "put(app[0]); put(app[1])"})
  void aPlaybookThatPassesItOverIsRefusedUntilTheOperatorVouchesForIt(String rollback) throws IOException {
    failAt("a2", rollback);
    assertEnds(session.run("rollback", "--yes"), 2, "`a1` was not changed: a2 may still be down",
        "--accept 'may-be-down=");
    assertEnds(session.run("rollback", "--yes", "--format", "json"), 3, "UPG9023");
    assertEquals("", servers.changes());
    servers.write("a2.up", "1.0\n");
    upg(0, session, "rollback --yes --accept may-be-down=started");
    assertTrue(servers.changes().contains("a1=1.0"));
  }

  @Test
  void aLimitToTheNodeDoesNotCountItAsReturned() throws IOException {
    failAt("a2", "foreach node in app where running(node) == version(\"2.0\") { TURN }");
    assertEnds(session.run("rollback", "--yes", "--limit", "a2"), 2,
        "The rollback is not complete: a2 may still be down");
    upg(0, session, "rollback --yes --give-up a2 --reason gone");
    assertEquals("a1=1.0!", servers.changes());
  }

  @ParameterizedTest
  @ValueSource(strings = {"TURN", "turn(node)"})
  void aNodeThatWasRepairedByHandPassesTheLoopsOwnCheck(String body) throws IOException {
    failAt("a2",
        "action turn(node: Server) { TURN }\nforeach node in app where running(node) != version { " + body + " }");
    servers.write("a2.up", "1.0\n");
    upg(0, session, "rollback --yes");
    assertEquals("a1=1.0", servers.changes());
  }

  @Test
  void aNodeOfALaterLoopReturnsInARollbackOfItsOwn() throws IOException {
    failAt("d1", "foreach node in app { TURN }\nforeach node in db { TURN }");
    assertEnds(session.run("rollback", "--yes"), 2, "run `upg rollback --limit d1` first");
    upg(0, session, "rollback --yes --limit d1");
    upg(0, session, "rollback --yes");
    assertEquals("d1=1.0 a1=1.0 a2=1.0 a3=1.0 a4=1.0", servers.changes());
  }

  @ParameterizedTest
  @ValueSource(strings = {"foreach node in app stop after 3 failures { TURN }",
      "foreach node in app { try { TURN } rescue problem { say problem } }"})
  void nothingFollowsANodeWhoseRollbackFailsUntilAResumeHasBroughtItBack(String rollback) throws IOException {
    failAt("a2", rollback);
    servers.write("a2.bad-1.0", "");
    upg(3, session, "rollback --yes");
    upg(3, session, "resume");
    var changes = servers.changes();
    assertTrue(changes.matches("(a2=1.0 ?)+"), changes);
    servers.write("a2.up", "1.0\n");
    servers.remove("a2.bad-1.0");
    upg(0, session, "resume");
    assertTrue(servers.changes().endsWith("a1=1.0"));
  }

  @Test
  void aNodeThatHasComeBackSinceTheRollbackBeganFollowsOneThatIsStillDown() throws IOException {
    servers.write("a2.bad-2.0", "");
    servers.write("a3.bad-2.0", "");
    servers.playbook("upgrade", "foreach node in app stop after 2 failures { TURN }");
    servers.playbook("rollback", """
        ## @prepares
        action send() { remote app[0] "true" }
        send()
        foreach node in app { require (probe node in node.home "cat ready").lines == ["yes"]; TURN }""");
    upg(3, session, "run upgrade.upg -i hosts.ini");
    servers.changes();
    servers.write("ready", "no\n");
    upg(3, session, "rollback --yes");
    servers.write("ready", "yes\n");
    servers.write("a2.up", "2.0\n");
    upg(0, session, "resume");
    assertEquals("a3=1.0 a2=1.0 a1=1.0", servers.changes());
  }

  @Test
  void aNodeThatAnAbortedRollbackLeftDownGoesFirstInTheNext() throws IOException {
    failAt("a3", "foreach node in app { TURN }");
    servers.write("a2.bad-1.0", "");
    upg(3, session, "rollback --yes");
    upg(0, session, "abort");
    servers.remove("a2.bad-1.0");
    upg(0, session, "rollback --yes");
    assertEquals("a3=1.0 a1=1.0 a2=1.0 a2=1.0 a1=1.0 a3=1.0", servers.changes());
  }

  @Test
  void aRunThatRollsItselfBackKeepsTheOrder() throws IOException {
    servers.write("a2.bad-2.0", "");
    servers.playbook("upgrade", "foreach node in app { TURN }");
    servers.playbook("rollback", "foreach node in app { TURN }");
    upg(3, session, "run upgrade.upg -i hosts.ini --on-failure rollback");
    assertEquals("a1=2.0 a2=2.0 a2=1.0 a1=1.0", servers.changes());
  }

  @Test
  void aPlaybookMayStopAllServersBeforeItStartsAny() throws IOException {
    failAt("a2", """
        ## @interlock
        action stop_all() { foreach node in app { remote node in node.home "rm -f ${node.name}.up" } }
        stop_all()
        foreach node in app { put(node) }
        """);
    upg(0, session, "rollback --yes");
    assertEquals("a1=1.0 a2=1.0", servers.changes());
  }

  @ParameterizedTest
  @ValueSource(strings = {"foreach node in db { spare(node) }\nforeach node in app { TURN }",
      "foreach node in app { put(node); spare(node) }",
      "foreach node in app { if node.zone == \"west\" { spare(node) }; TURN }"})
  void anInterlockThatHasNotRunForANodeDoesNotExemptIt(String rollback) throws IOException {
    failAt("a2", SPARE + rollback);
    assertEnds(session.run("rollback", "--yes"), 2, "`a1` was not changed: a2 may still be down");
    servers.playbook("rollback", SPARE + "foreach node in app { spare(node); TURN }");
    upg(0, session, "rollback --yes");
    assertEquals("a1=1.0! a2=1.0", servers.changes());
  }

  @Test
  void aPlaybookWithItsOwnInterlockKeepsItsOrder() throws IOException {
    failAt("a2", "## @interlock\naction offline() { foreach node in app { TURN } }\noffline()");
    upg(0, session, "rollback --yes");
    assertEquals("a1=1.0! a2=1.0", servers.changes());
  }
}
