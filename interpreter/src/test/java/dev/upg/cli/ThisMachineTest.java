package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import dev.upg.Thorough;
import dev.upg.run.history.NodeState;
import dev.upg.run.history.RunRecord;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.JournalFile;
import dev.upg.run.journal.Moment;
import dev.upg.run.journal.RunFolder;
import dev.upg.run.store.postgres.PostgresServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code this_machine()} runs commands like a node, and is no server. */
final class ThisMachineTest extends CommandsInFolder {
  /** The script {@code kv} is in the run's directory. It logs its arguments, unless a file of that name makes it fail. */
  private static final String DECLARATIONS = """
      playbook "Local"
      inventory { group kv { nodes 1.. } }
      scope drained(from: node, node: node) {
        enter { remote from "sh kv drain ${node.name}" }
        leave on failure skip { remote from "sh kv enable ${node.name}" }
      }
      scope stopped(node: node) {
        enter { remote this_machine() "PATH=/nonexistent; docker stop ${node.name} || true" }
        leave on failure skip { remote this_machine() "sh kv start ${node.name}" }
      }
      ## @disrupts
      ## @starts
      action restart(node: node) { remote this_machine() "sh kv restart ${node.name}" }
      probe healthy(node: node) -> bool { return (probe this_machine() accept [0, 1] "test -e kv -a ! -e restart-${node.name}").code == 0 }
      """;
  private static final String ROLL = """
      foreach node in kv {
        with drained(this_machine(), node) { restart(node); wait until healthy(node) timeout 1m }
      }
      """;

  @BeforeEach
  void writeFiles() throws IOException {
    write("hosts.ini",
        "[kv]\na\nb\n[all:vars]\nansible_connection=local\nansible_become=true\nansible_become_user=no-such-user\n");
    write("kv", "test ! -e \"$1-$2\" && echo $1-$2 >> log\n");
    write("back.upg", DECLARATIONS + "foreach node in kv { restart(node); wait until healthy(node) timeout 1m }");
    playbook(ROLL);
  }

  private void playbook(String statements) throws IOException {
    write("p.upg", "## @rollback back.upg\n" + DECLARATIONS + statements);
  }

  private Session.Result upg(String line) {
    return run(line.split(" ", -1));
  }

  private void assertNoServer() throws IOException {
    var nodes = RunRecord.of(RunFolder.all(folder).getFirst()).allNodes();
    assertEquals(List.of("b"), nodes.stream().map(NodeState::name).toList());
  }

  @Test
  void itNeedsNoInventoryForCommandsRequestsAndUploads() throws IOException {
    var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 1);
    server.createContext("/", exchange -> {
      try (exchange) {
        exchange.sendResponseHeaders(200, -1);
      }
    });
    server.start();
    Files.createDirectory(folder.resolve("sub"));
    write("p.upg", """
        playbook "Alone"
        use http
        use package
        require http.Server(this_machine(), "127.0.0.1", %d).get("/") != none
        package.upload(this_machine(), "%s/kv", "sub/copy")
        remote this_machine() in "sub" "test -s copy && printenv PATH > ../log"
        """.formatted(server.getAddress().getPort(), folder));
    try {
      assertEnds(upg("run p.upg"), 0);
    } finally {
      server.stop(0);
    }
    assertEquals(System.getenv("PATH"), changes());
    assertFalse(Files.exists(folder.resolve("upg-lock")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"foreach node in kv { remote this_machine() \"sh kv restart ${node.name}\" }",
      "foreach node in kv { foreach via in [this_machine()] { remote via \"sh kv restart ${node.name}\" } }",
      "foreach pair in kv.map(node -> [this_machine(), node]) { remote pair[0] \"sh kv restart ${pair[1].name}\" }",
      "foreach node in [this_machine()] + kv { remote this_machine() \"sh kv restart ${node.name}\" }",
      "foreach node in kv { with drained(via, node) foreach via in [this_machine()] { restart(node) } }",
      "foreach node in kv { with stopped(node) { fail \"no\" } }", "restart(kv[1])"})
  void itsCommandsCountForTheServer(String statements) throws IOException {
    playbook(statements);
    write("restart-b", "");
    assertEnds(upg("run p.upg -i hosts.ini --limit b"), 3, "b: may be down");
    assertNoServer();
  }

  @Test
  void aLimitKeepsItAlsoInASavedPlan() throws IOException {
    playbook("foreach node in kv + [this_machine()] { remote this_machine() \"sh kv note ${node.host}\" }\n" + ROLL);
    assertEnds(upg("plan p.upg -i hosts.ini --limit b --out p.upgplan"), 0, "this machine  sh kv drain b");
    assertFalse(Files.exists(folder.resolve("log")));
    assertEnds(upg("run p.upgplan"), 0);
    assertEquals("note-localhost note-localhost drain-b restart-b enable-b", changes());
    assertNoServer();
  }

  @ParameterizedTest
  @ValueSource(strings = {"resume:restart-b enable-b", "abort:enable-b", "rollback --yes:restart-b restart-a enable-b"})
  void aFailedRunCanBeEnded(String commandAndChanges) throws IOException {
    var parts = commandAndChanges.split(":", 2);
    write("restart-b", "");
    assertEnds(upg("run p.upg -i hosts.ini"), 3, "returns b, a to");
    Files.delete(folder.resolve("restart-b"));
    assertEnds(upg(parts[0]), 0);
    assertEquals("drain-a restart-a enable-a drain-b " + parts[1], changes());
  }

  @Test
  @Thorough
  void aStoredRunKeepsItsDirectoryWhileThatExists() throws IOException {
    var cluster = new StoredCluster(folder, PostgresServer.shared().newDatabase().url());
    var first = cluster.machine("first");
    var second = cluster.machine("second");
    write("first/kv", "echo first-$1 >> ../log");
    write("second/kv", "echo second-$1 >> ../log");
    var line = "run ../p.upg -i ../hosts.ini --limit a";
    playbook("foreach node in kv { with drained(this_machine(), node) { restart(node); fail \"no\" } }");

    var name = StoredCluster.runName(StoredCluster.upg(3, first, line));
    assertEnds(second.run("rollback", name, "--yes"), 0, "first`, where the run started");
    assertEquals("first-drain first-restart first-restart first-enable", changes());

    name = StoredCluster.runName(StoredCluster.upg(3, first, line));
    Files.move(folder.resolve("first"), folder.resolve("gone"));
    assertEnds(second.run("abort", name), 0, "second`. The run started in");
    assertTrue(changes().endsWith("first-restart second-enable"), changes());
  }

  @Test
  @Thorough
  void aCommandOutlivesUpg() throws Exception {
    playbook("""
        remote this_machine() "echo begun; while test -e kv -a ! -e go; do sleep 0.05; done; sh kv ran once"
        """);
    try (var child = Child.start(folder, "run", "p.upg", "-i", "hosts.ini", "-vv")) {
      child.readUntil("begun").signal("KILL").end();
    }
    write("go", "");
    assertEnds(upg("resume"), 0, "Checking this machine for the result");
    assertEquals("ran-once", changes());
  }

  /** Rewrites the journal as if another control machine had died right after its first intent. */
  private void dieElsewhere() throws IOException {
    var file = RunFolder.all(folder).getFirst().journal();
    var contents = JournalFile.read(file);
    Files.delete(file);
    try (var journal = JournalFile.create(file, contents.opened())) {
      for (var entry : contents.entries().subList(1, contents.entries().size())) {
        journal.keep(entry instanceof Moment.MachineSeen seen
            ? new Moment.MachineSeen(seen.at(), seen.node(), seen.address(), "", "another")
            : entry);
        if (entry instanceof Entry.Intent) {
          return;
        }
      }
    }
  }

  @Test
  void anotherControlMachineDoesNotGuessThatACommandNeverRan() throws IOException {
    playbook("remote this_machine() \"sh kv ran once\"\nremote this_machine() \"sh kv ran next\"");
    write("ran-next", "");
    assertEnds(upg("run p.upg -i hosts.ini"), 3);
    Files.delete(folder.resolve("ran-next"));
    dieElsewhere();
    assertEnds(upg("resume"), 3, "started on another control machine");
    assertEnds(new Session(folder).answering("n", "y").run("resume"), 0);
    assertEquals("ran-once ran-next", changes());
  }

  @Test
  void lintTreatsItLikeAnAdminHost() throws IOException {
    var text = """
        playbook "Linted"
        inventory { group kv { nodes 3.. } }
        probe healthy(node: node) -> bool { return (probe this_machine() accept [0, 1] timeout 10s "./healthy ${node.host}").code == 0 }
        foreach node in kv {
          require kv.all(one -> healthy(one)) else "a server is down"
          remote this_machine() timeout 2m "docker restart ${node.name}"
          WAIT
        }
        """;
    write("p.upg", text.replace("WAIT", "wait until healthy(node) 2 times every 5s timeout 5m"));
    assertFalse(upg("lint p.upg").seen().contains("UPG"));
    write("p.upg", text.replace("WAIT", ""));
    assertEnds(upg("lint p.upg"), 0, "UPG7109");
  }

  @Test
  void aRecordedTestScriptsIt() throws IOException {
    assertEnds(upg("run p.upg -i hosts.ini --limit a"), 0);
    Files.delete(folder.resolve("log"));
    assertEnds(upg("test --from-run " + RunFolder.all(folder).getFirst().name() + " p.case"), 0);
    assertTrue(Files.readString(folder.resolve("p.case")).contains("on this machine"));
    assertEnds(upg("test p.case"), 0);
    assertFalse(Files.exists(folder.resolve("log")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"fun this_machine() -> string { return \"own\" }\nsay this_machine()",
      "let this_machine = \"own\"\nsay this_machine"})
  void aPlaybookMayHaveTheName(String text) throws IOException {
    write("p.upg", "playbook \"Older\"\n" + text);
    assertEnds(upg("run p.upg"), 0, "own");
  }

  @Test
  void noInventoryHasItsName() throws IOException {
    write("hosts.json", "{\"kv\": {\"hosts\": [\"this machine\"]}, \"_meta\": {\"hostvars\": {}}}");
    assertEnds(upg("plan p.upg -i hosts.json"), 2, "A host can't be called `this machine`");
  }
}
