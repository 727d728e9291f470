package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.upg.cli.terminal.Exit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A run that does without web-2 from the start. Nothing listens on its port, and it shares a shard with web-3. */
final class DeadNodeTest extends CommandsInFolder {
  @BeforeEach
  void writeThePlaybook() throws IOException {
    write("hosts.ini", """
        [web]
        web-1 shard=a ansible_connection=local
        web-2 shard=b ansible_host=127.0.0.1 ansible_port=1
        web-3 shard=b ansible_connection=local
        web-4 shard=a ansible_connection=local
        """);
    write("a.upg", """
        playbook "Restart"

        param folder: path

        inventory { group web { nodes 1..; shard: string } }

        foreach node in web apart by [node.shard] { remote node in folder "echo ${node.name} >> restarted" }
        """);
  }

  @Test
  void whatSharesAShardIsHeldBackUntilTheNodeIsRemoved() throws IOException {
    show(without("web-2", "plan"));
    assertFalse(Files.exists(folder.resolve("restarted")));
    show(without("web-2", "run"));
    assertEquals(Exit.STOPPED, run("resume").code());
    assertEquals(List.of("web-1", "web-4"), Files.readAllLines(folder.resolve("restarted")));
    write("hosts.ini", Files.readString(folder.resolve("hosts.ini")).replaceFirst("web-2 .*\n", ""));
    assertEquals(Exit.FINE, run("resume", "--accept-changes").code());
    assertEquals(List.of("web-1", "web-4", "web-3"), Files.readAllLines(folder.resolve("restarted")));
    compare(Path.of("src/test/resources/cli/dead-node.txt"));
  }

  @Test
  void aSavedPlanKeepsTheNode() throws IOException {
    write("hosts.ini", Files.readString(folder.resolve("hosts.ini")).replace("web-3 shard=b", "web-3 shard=c"));
    assertEquals(Exit.FINE, run(without("web-2", "plan", "--out", "a.upgplan")).code());
    assertEquals(Exit.FINE, run("run", "a.upgplan").code());
    assertEquals(List.of("web-1", "web-3", "web-4"), Files.readAllLines(folder.resolve("restarted")));
  }

  @Test
  void anUnknownNodeIsRefused() {
    var refused = run(without("web-9", "run"));
    assertEquals(Exit.REFUSED, refused.code());
    assertEquals("upg: Can't give up `web-9`: the nodes of this playbook are web-1, web-2, web-3, web-4\n",
        refused.err());
  }

  private String[] without(String node, String... command) {
    return Stream.concat(Stream.of(command), Stream.of("a.upg", "-i", "hosts.ini", "--set", "folder=" + folder,
        "--give-up", node, "--reason", "the disk is gone")).toArray(String[]::new);
  }
}
