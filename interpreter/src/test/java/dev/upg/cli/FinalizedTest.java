package dev.upg.cli;

import static dev.upg.cli.CommandsInFolder.assertEnds;
import static dev.upg.cli.StoredCluster.upg;
import static dev.upg.cli.StoredCluster.runName;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpServer;
import dev.upg.Gate;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No rollback passes the {@code finalize} of a module that implements {@code rolling}. */
@Gate
final class FinalizedTest {
  private static final String MODULE = """
      module kv
      use http
      use report
      use service
      implements rolling { finalize = commit }
      type Member = node { home: path }
      type Cluster = list<Member>
      fun members(cluster: Cluster) -> list<Member> { return cluster }
      fun server(node: Member) -> service.Service { return service.Service(node, "none", node.home, ["none"], start_command: "true") }
      probe running_version(node: Member) -> version? { return (probe node in node.home "cat ${node.name}.up").stdout.trim().version() }
      probe problems() -> list<string> { return [] }
      probe is_finalized(cluster: Cluster) -> bool { return (probe cluster[0] in cluster[0].home accept [0, 1] "test -e new").code == 0 }
      probe check_servers() -> list<report.Finding> { return [] }
      probe version_in(release: service.Release) -> version? { return release.version }
      ## @disrupts
      action bounce(node: Member) { remote node in node.home "touch new" }
      action commit(cluster: Cluster) { let node = cluster[0]; COMMIT }
      """;
  private static final String UPGRADE = "foreach node in db { TURN }\n";
  private static final String FINALIZE = "kv.finalize_upgrade(db, service.Rollout(service.Release(version)))";
  private static final String TOUCH = "remote node in node.home \"touch new\"";
  @TempDir
  Path root;
  private FileServers servers;
  private Session session;

  @BeforeEach
  void start() throws IOException {
    servers = new FileServers(root);
    session = servers.start();
  }

  private void playbook(String name, String commit, String statements) throws IOException {
    servers.write("kv.upg", MODULE.replace("COMMIT", commit));
    servers.playbook(name, "use \"./kv.upg\" as kv\n", statements);
    servers.playbook("rollback", UPGRADE);
  }

  @ParameterizedTest
  @ValueSource(strings = {TOUCH, "remote node in node.home \"touch new; false\"",
      "remote node in node.home timeout 200ms \"touch new; sleep 60\"", "bounce(node)"})
  void whateverItRunsCounts(String commit) throws IOException {
    playbook("upgrade", commit, UPGRADE + FINALIZE);
    session.run("run", "upgrade.upg", "-i", "hosts.ini", "--approve", "finalize", "--on-failure", "rollback");
    assertEnds(session.run("rollback", "--yes"), 2, "can't be rolled back", "finalized the upgrade");
    assertEquals("d1=2.0", servers.changes());
  }

  @Test
  void soDoesARequestThatTheServerAnswersWithAnError() throws IOException {
    var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", request -> {
      request.sendResponseHeaders(500, -1);
      request.close();
    });
    server.start();
    try {
      playbook("upgrade", "let _answer = http.send(http.Server(node, \"127.0.0.1\", " + server.getAddress().getPort()
          + "), \"POST\", \"/commit\")", UPGRADE + FINALIZE);
      upg(3, session, "run upgrade.upg -i hosts.ini --approve finalize");
      assertEnds(session.run("rollback", "--yes"), 2, "the run may have finalized the upgrade");
    } finally {
      server.stop(0);
    }
  }

  @Test
  void soDoesAFunctionOfAnotherModule() throws IOException {
    playbook("upgrade", TOUCH, UPGRADE + FINALIZE);
    servers.write("ops.upg",
        "module ops\naction raise(cluster: list<node { home: path }>) { remote cluster[0] in cluster[0].home \"touch new\" }\n");
    servers.write("kv.upg", MODULE.replace("use http", "use \"./ops.upg\" as ops").replaceFirst("action commit.*",
        "action commit = ops.raise"));
    upg(0, session, "run upgrade.upg -i hosts.ini --approve finalize");
    assertEnds(session.run("rollback", "--yes"), 2, "finalized the upgrade");
  }

  @Test
  void oneThatHasSentNothingLeavesTheWayBack() throws IOException {
    playbook("upgrade", "require false else \"not yet\"; " + TOUCH, UPGRADE + FINALIZE);
    upg(3, session, "run upgrade.upg -i hosts.ini --approve finalize");
    upg(0, session, "rollback --yes");
    assertEquals("d1=2.0 d1=1.0", servers.changes());
  }

  @Test
  void aRunWithoutAWayBackIsNotToldToRollBackByHand() throws IOException {
    playbook("later", TOUCH, "kv.commit(db)");
    servers.write("later.upg", Files.readString(root.resolve("later.upg")).replace("@rollback", ""));
    upg(0, session, "run later.upg -i hosts.ini");
    assertEnds(session.run("rollback"), 2, "can't be rolled back: the run has finalized the upgrade");
  }

  @Test
  void aNamesakeIsNotAFinalize() throws IOException {
    playbook("upgrade", TOUCH, "action finalize() { log(db[0], \"report\") }\n" + UPGRADE + "finalize()");
    upg(0, session, "run upgrade.upg -i hosts.ini");
    upg(0, session, "rollback --yes");
    assertEquals("d1=2.0 d1:report d1=1.0", servers.changes());
  }

  @Test
  void aLaterRunThatFinalizesClosesTheWayBackOfAnEarlierOne() throws IOException {
    playbook("upgrade", TOUCH, UPGRADE);
    playbook("later", TOUCH, "kv.commit(db)");
    var upgrade = runName(upg(0, session, "run upgrade.upg -i hosts.ini"));
    var later = runName(upg(0, session, "run later.upg -i hosts.ini"));
    assertEnds(session.run("rollback", upgrade, "--yes", "--accept-changes"), 2,
        "the later run " + later + " has finalized the upgrade");
    assertEquals("d1=2.0", servers.changes());
  }

  @Test
  void aRollbackThatIsRunByHandIsRefusedOnceTheModuleSeesTheNewFormat() throws IOException {
    playbook("back", TOUCH, """
        kv.preflight(db, service.Rollout(service.Release(version("1.0"), kind: "rollback", command: "true")))
        """);
    servers.write("d1.up", "2.0\n");
    upg(0, session, "run back.upg -i hosts.ini");
    servers.write("new", "");
    assertEnds(session.run("run", "back.upg", "-i", "hosts.ini"), 3, "the upgrade to 2.0 is finalized");
  }
}
