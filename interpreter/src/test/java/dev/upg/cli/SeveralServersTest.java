package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** One host, whose running servers are the lines of the file {@code ports}. */
final class SeveralServersTest extends CommandsInFolder {
  private static final String PLAYBOOK = """
      playbook "Several servers"
      inventory { group kv { nodes 2..3; home: path; port: int; discover node -> servers(node) } }
      probe servers(node: node { port: int? }) -> list<map<string, string?>> {
        let ports = (probe node "cat DIR/ports").lines.where(port -> node.port in [none, port.int()])
        return ports.map(port -> { port: port, home: "/srv/${port}" })
      }
      foreach node in kv {
        remote node "echo VERB:${node.name}:${node.home} >> DIR/log"
        remote node "test ! -e DIR/VERB-fails-${node.port}"
      }
      """;

  @BeforeEach
  void twoServers() throws IOException {
    var playbook = PLAYBOOK.replace("DIR", folder.toString());
    write("a.upg", "## @rollback back.upg\n" + playbook.replace("VERB", "up"));
    write("back.upg", playbook.replace("VERB", "back"));
    write("hosts.ini", "[kv]\nm1 ansible_connection=local\n");
    write("ports", "10\n9\n");
  }

  private Session.Result upg(String command) {
    return run((command + " a.upg -i hosts.ini").split(" ", -1));
  }

  @Test
  void aLimitSelectsServersOrTheirHost() throws IOException {
    assertEnds(upg("run --limit m1"), 0);
    assertEnds(upg("run --limit kv,!*-9"), 0);
    assertEquals("up:m1-9:/srv/9 up:m1-10:/srv/10 up:m1-10:/srv/10", changes());
    assertEnds(upg("run --limit m1-8"), 2, "Found on its hosts: m1-9, m1-10");
  }

  @Test
  void theGroupsSizeCountsServers() throws IOException {
    assertEnds(upg("inventory"), 0);
    write("ports", "1\n");
    assertEnds(upg("plan"), 2, "has 1 node");
    write("ports", "1\n2\n3\n4\n");
    assertEnds(upg("plan"), 2, "has 4 nodes");
  }

  @Test
  void aSavedPlanNeedsTheSameServers() throws IOException {
    assertEnds(upg("plan --out a.upgplan"), 0, "found on m1-9: home=/srv/9");
    write("ports", "9\n10\n11\n");
    assertEnds(run("run", "a.upgplan"), 2, "is now `m1-9 m1-10 m1-11`");
    write("ports", "9\n10\n");
    assertEnds(run("run", "a.upgplan"), 0);
  }

  @Test
  void aRunHoldsItsServersAndResumesWhileOneIsDown() throws IOException {
    write("up-fails-9", "");
    assertEnds(upg("run"), 3);
    assertEnds(upg("run --limit m1-10"), 4);
    write("ports", "10\n");
    Files.delete(folder.resolve("up-fails-9"));
    assertEnds(run("resume"), 0);
    assertEquals("up:m1-9:/srv/9 up:m1-10:/srv/10", changes());
  }

  @Test
  void aRollbackAndItsResumeReturnOnlyTheServerThatIsDown() throws IOException {
    write("up-fails-9", "");
    write("back-fails-9", "");
    assertEnds(upg("run"), 3);
    write("ports", "10\n");
    assertEnds(run("rollback", "--yes", "--limit", "m1"), 3);
    Files.delete(folder.resolve("back-fails-9"));
    assertEnds(run("resume"), 0);
    assertEquals("up:m1-9:/srv/9 back:m1-9:/srv/9", changes());
  }

  @Test
  void aHostThatListsNothingKeepsTheLastRunsServers() throws IOException {
    upg("run");
    write("ports", "");
    assertEnds(upg("plan"), 0, "the last run's servers for `m1`: m1-9, m1-10", "m1-10: home=/srv/10 (from run ");
    Files.delete(folder.resolve("ports"));
    assertEnds(upg("plan"), 1, "can't list the servers of `m1`");
  }

  @Test
  void noServerGetsTwoNodesAndNoNameTwoServers() throws IOException {
    write("hosts.ini", "[kv]\nm1\nsecond port=10\n[all:vars]\nansible_connection=local\n");
    assertEnds(upg("plan"), 1, "`m1` has 2 servers", "port 10; port 9");
    write("hosts.ini", "[kv]\nm1\n[other]\nm1-9\n[all:vars]\nansible_connection=local\n");
    assertEnds(upg("plan"), 2, "has the name of another node");
  }

  @Test
  void theGroupNeedsAPort() throws IOException {
    write("a.upg", "playbook \"P\"\ninventory { group kv { discover node -> [{ port: \"1\" }] } }\nsay \"x\"\n");
    assertEnds(upg("plan"), 2, "Add `port: int` to the group.");
  }
}
