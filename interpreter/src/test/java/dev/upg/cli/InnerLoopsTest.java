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
import org.junit.jupiter.params.provider.ValueSource;

/** {@code --limit} doesn't cut a loop in a node's turn or in a scope. */
@Gate
final class InnerLoopsTest {
  private static final String RUN = "run upgrade.upg -i hosts.ini --limit ";
  private static final String DRAINED = """
      scope drained() {
        enter { foreach one in lb CLAUSE { log(one, "off") } }
        leave { foreach one in lb CLAUSE { log(one, "on") } }
      }
      foreach node in app { with drained() { TURN } }
      """;
  private static final String QUIET = "scope quiet() { enter { say \"off\" }; leave { say \"on\" } }\n";
  private static final String AROUND = """
      foreach one in lb { log(one, "off") }
      foreach node in app { TURN }
      foreach one in lb { log(one, "on") }
      """;
  @TempDir
  Path root;
  private FileServers servers;
  private Session session;

  @BeforeEach
  void start() throws IOException {
    servers = new FileServers(root);
    session = servers.start();
  }

  @ParameterizedTest
  @ValueSource(strings = {"foreach node in app { put(node); foreach one in lb { log(one, \"on\") } }",
      "action all(nodes: list<Server>) { foreach one in nodes { log(one, \"on\") } }\nforeach node in app { put(node); all(lb) }",
      "scope s() { enter { log(db[0], \"off\") }; leave { foreach one in lb { log(one, \"on\") } } }\nwith s() { put(app[0]) }",
      "foreach node in app { put(node); foreach one in lb.where(it -> running(it) == none) { require running(one) == none } }",
      "foreach node in app { try { put(node) } rescue _ { foreach one in lb { log(one, \"on\") } } }",
      "foreach node in app { put(node); foreach one in lb.flat_map(it -> [it]).distinct() { log(one, \"on\") } }",
      "foreach node in app { put(node); foreach one in [] + lb.where(it -> running(it) == none) { log(one, \"on\") } }",
      "record Job { on: Server }\nforeach job in app.map(it -> Job(it)) { put(job.on); foreach one in lb { log(one, \"on\") } }"})
  void runAndPlanRefuseBeforeAnyChange(String statements) throws IOException {
    servers.playbook("upgrade", statements);
    assertEnds(session.run((RUN + "a1").split(" ")), 2, "leaves l1, l2 out", "`unlimited`", "add the group `lb`");
    assertEnds(session.run("plan", "upgrade.upg", "-i", "hosts.ini", "--limit", "a1,l1"), 2, "leaves l2 out");
    assertEquals("", servers.changes());
    upg(0, session, RUN + "a1,lb");
  }

  @ParameterizedTest
  @ValueSource(strings = {QUIET + "with quiet() { " + AROUND + " }", "foreach _zone in [\"east\"] { " + AROUND + " }",
      QUIET
          + "action all() { foreach one in lb { log(one, \"on\") } }\nwith quiet() { foreach node in app { TURN }; all() }",
      QUIET + "with quiet() { foreach one in lb { log(one, \"off\"); require running(one) == none }\n"
          + "foreach node in app { put(node) }\nforeach one in lb { log(one, \"on\"); require running(one) == none } }"})
  void aLoopBesideTheServersLoopIsNotEmptied(String statements) throws IOException {
    servers.playbook("upgrade", statements);
    assertEnds(session.run((RUN + "a1").split(" ")), 2, "leaves l1, l2 out", "`unlimited`", "add the group `lb`");
    assertEquals("", servers.changes());
    upg(0, session, RUN + "a1,lb");
    assertTrue(servers.changes().endsWith("a1=2.0 l1:on l2:on"));
  }

  @ParameterizedTest
  @ValueSource(strings = {AROUND,
      QUIET
          + "with quiet() { foreach one in lb { put(one); wait until running(one) == version timeout 1s }\nforeach node in app { TURN } }",
      QUIET
          + "with quiet() { foreach one in (lb.group_by(it -> 1).values().first() ?? []) { log(one, \"off\") }\nforeach node in app { TURN } }"})
  void aLoopThatCannotBeRefusedIsNotEmptiedInSilence(String statements) throws IOException {
    servers.playbook("upgrade", statements);
    var warning = "warning: the limit leaves out l1, l2, so the loop at";
    assertTrue(upg(0, session, "plan upgrade.upg -i hosts.ini --limit a1").out().contains(warning));
    assertTrue(upg(0, session, RUN + "a1").out().contains(warning));
  }

  @ParameterizedTest
  @ValueSource(strings = {"foreach node in db { TURN }",
      "foreach node in db { remote node \"false && systemctl restart store\" }",
      "foreach node in db { swap(node) }", "foreach node in db { require running(node) != none }",
      "foreach one in lb where service.is_selected(one) { log(one, \"off\") }",
      "foreach node in app + db { remote node \"true\" }"})
  void aLimitMayNarrowALoopOverOtherServersInAScope(String loop) throws IOException {
    servers.playbook("upgrade", QUIET + "## @disrupts\naction swap(node: Server) { put(node) }\nwith quiet() { " + loop
        + "\nforeach node in app { TURN } }");
    assertFalse(upg(0, session, RUN + "a1").out().contains("the limit leaves out"));
    assertEquals("a1=2.0", servers.changes());
  }

  @Test
  void aScopeInWhichTheLimitLeavesNoServerIsNotRefused() throws IOException {
    servers.playbook("upgrade", QUIET + "with quiet() { " + AROUND + " }\nforeach node in db { TURN }");
    upg(0, session, RUN + "d1");
    assertEquals("d1=2.0", servers.changes());
  }

  @ParameterizedTest
  @ValueSource(strings = {QUIET + "with quiet() { " + AROUND + " }", "foreach _zone in [\"east\"] { " + AROUND + " }",
      QUIET + "with quiet() { step \"off\" { foreach one in lb { log(one, \"off\") } }\n"
          + "try { foreach node in app { TURN } } always { foreach one in lb { log(one, \"on\") } } }"})
  void aRollbackRunsTheLoopsAroundItsServersWhole(String rollback) throws IOException {
    failAtSecond(rollback);
    upg(0, session, "rollback --yes");
    assertEquals("l1:off l2:off a2=1.0 a1=1.0 l1:on l2:on", servers.changes());
  }

  @Test
  void aRollbackDoesNotGuessAboutASingleLoopOverNodesOutsideIt() throws IOException {
    var rollback = QUIET
        + "with quiet() { foreach one in lb CLAUSE { log(one, \"off\") }\nforeach node in app { TURN } }";
    failAtSecond(rollback.replace("CLAUSE", ""));
    assertEnds(session.run("rollback", "--yes"), 2, "This rollback's limit leaves l1, l2 out", "`unlimited`");
    servers.playbook("rollback", rollback.replace("CLAUSE", "unlimited"));
    upg(0, session, "rollback --yes");
    assertEquals("l1:off l2:off a2=1.0 a1=1.0", servers.changes());
  }

  private void failAtSecond(String rollback) throws IOException {
    servers.playbook("upgrade", AROUND);
    servers.playbook("rollback", rollback);
    servers.write("a2.bad-2.0", "");
    upg(3, session, "run upgrade.upg -i hosts.ini");
    servers.changes();
  }

  @Test
  void anUnlimitedLoopReachesAllItsNodes() throws IOException {
    servers.playbook("upgrade", DRAINED.replace("CLAUSE", "unlimited"));
    upg(0, session, RUN + "a1");
    assertEquals("l1:off l2:off a1=2.0 l1:on l2:on", servers.changes());
  }

  @ParameterizedTest
  @ValueSource(strings = {"foreach node in app { foreach one in lb where one.zone == node.zone { log(one, \"x\") } }",
      "foreach node in app { foreach one in lb.where(it -> it.zone == node.zone) { log(one, \"x\") } }",
      "foreach node in app { foreach one in lb where service.is_selected(one) { log(one, \"x\") } }",
      "foreach zone in lb.group_by(it -> 1).values() { foreach one in zone { log(one, \"x\") } }",
      "foreach node in db { foreach one in lb { log(one, \"y\") } }\nforeach one in lb { log(one, \"x\") }"})
  void aLimitThatTakesNothingFromSuchALoopIsFine(String statements) throws IOException {
    servers.playbook("upgrade", statements);
    upg(0, session, RUN + "a1,l1");
    assertEquals("l1:x", servers.changes());
  }

  @Test
  void aListThatOnlyTheRunKnowsIsRefusedAtItsLoop() throws IOException {
    var playbook = "foreach node in app { foreach one in (lb.group_by(it -> 1).values().first() ?? []) CLAUSE { log(one, \"off\") }; put(node) }";
    servers.playbook("upgrade", playbook.replace("CLAUSE", ""));
    assertEnds(session.run("plan", "upgrade.upg", "-i", "hosts.ini", "--limit", "a1"), 1, "leaves l1, l2 out");
    assertEnds(session.run((RUN + "a1").split(" ")), 3, "leaves l1, l2 out");
    assertEquals("", servers.changes());
    servers.playbook("upgrade", playbook.replace("CLAUSE", "unlimited"));
    upg(0, session, "resume --accept-changes");
    assertEquals("l1:off l2:off a1=2.0", servers.changes());
  }

  @Test
  void aLoopInAModuleIsRefusedToo() throws IOException {
    servers.write("pool.upg",
        "module pool\naction enable(all: list<node>) { foreach one in all { remote one \"true\" } }\n");
    servers.playbook("upgrade", "use \"./pool.upg\" as pool\n", "foreach node in app { put(node); pool.enable(lb) }");
    assertEnds(session.run((RUN + "a1").split(" ")), 2, "leaves l1, l2 out", "pool.upg:2");
    assertEquals("", servers.changes());
  }

  @Test
  void aNodeThatIsGivenUpIsNotMissed() throws IOException {
    servers.playbook("upgrade", DRAINED.replace("CLAUSE", ""));
    upg(0, session, RUN + "a1,l1 --give-up l2 --reason dead");
    assertEquals("l1:off a1=2.0 l1:on", servers.changes());
  }

  @Test
  void theLimitOfARollbackLeavesTheLoadBalancersIn() throws IOException {
    servers.playbook("upgrade", DRAINED.replace("CLAUSE", ""));
    servers.playbook("rollback", DRAINED.replace("CLAUSE", ""));
    servers.write("a2.bad-2.0", "");
    upg(3, session, "run upgrade.upg -i hosts.ini");
    servers.changes();
    upg(0, session, "rollback --yes");
    assertEquals("l1:off l2:off a2=1.0 l1:on l2:on l1:off l2:off a1=1.0 l1:on l2:on", servers.changes());
  }

  @Test
  void anInnerLoopOfARollbackDoesNotReachANodeThatReturnsLater() throws IOException {
    servers.playbook("upgrade", "foreach node in app { TURN }");
    servers.playbook("rollback", "foreach first in [app[0]] { foreach node in app { TURN } }");
    upg(0, session, RUN.replace(" --limit ", ""));
    servers.changes();
    assertEnds(session.run("rollback", "--yes", "--limit", "a1"), 2, "This rollback's limit leaves a2, a3, a4 out");
    assertEquals("", servers.changes());
  }
}
