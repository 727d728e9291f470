package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.cli.terminal.Exit;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Several checkouts on one machine have inventories of local nodes. The run of the first is unfinished. */
final class LocalLocksTest extends CommandsInFolder {
  private Session.Result start(String checkout, String file, String inventory) throws IOException {
    var directory = Files.createDirectories(folder.resolve(checkout));
    Files.writeString(directory.resolve(file), inventory);
    Files.writeString(directory.resolve("a.upg"), """
        playbook "Restart"
        inventory { group kv { nodes 1..; port: int = 1 } }
        foreach node in kv { remote node "echo ${node.name}:${node.port} >> DIR/log; test -e DIR/repaired" }
        """.replace("DIR", folder.toString()));
    return new Session(directory).with("UPG_LOCK_DIR", folder.toString()).run("run", "a.upg", "-i", file);
  }

  private static String ini(String nodes) {
    return "[kv]\n" + nodes + "\n[kv:vars]\nansible_connection=local\n";
  }

  @BeforeEach
  void failFirst() throws IOException {
    assertEnds(start("first", "hosts.ini", ini("n1 port=1\nn2 port=2")), Exit.STOPPED);
    write("repaired", "");
  }

  @Test
  void theSameNodesAreLockedInAnySpelling() throws IOException {
    assertEnds(start("copy", "hosts.ini", ini("n1 port=1\nn2 port=2")), Exit.HELD, "unfinished: n1");
    assertEnds(start("yaml", "all.yml", "kv:\n  hosts:\n    n1: {port: 1, ansible_connection: local}\n"), Exit.HELD);
    assertEquals("n1:1", changes());
  }

  @Test
  void aSharedNodeIsLockedBeforeItsFirstChange() throws IOException {
    assertEnds(start("overlap", "hosts.ini", ini("n0 port=9\nn1 port=1")), Exit.STOPPED, "holds the lock on `n1`");
    assertEquals("n1:1 n0:9", changes());
  }

  @Test
  void otherServersOnTheMachineAreNot() throws IOException {
    assertEnds(start("other", "hosts.ini", ini("n1 port=11\nn2 port=12")), Exit.FINE);
  }

  @Test
  void theLockOfADeletedCheckoutIsReplaced() throws IOException {
    Files.move(folder.resolve("first"), folder.resolve("trash"));
    assertEnds(start("copy", "hosts.ini", ini("n1 port=1\nn2 port=2")), Exit.FINE, "unfinished: n1");
  }
}
