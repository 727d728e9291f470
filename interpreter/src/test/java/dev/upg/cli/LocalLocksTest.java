package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.Thorough;
import dev.upg.cli.terminal.Exit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Several checkouts on one machine have inventories of local nodes. The run of the first is unfinished. */
final class LocalLocksTest extends CommandsInFolder {
  private Session.Result start(String checkout, String file, String inventory, String... options) throws IOException {
    var directory = Files.createDirectories(folder.resolve(checkout));
    Files.writeString(directory.resolve(file), inventory);
    Files.writeString(directory.resolve("a.upg"), """
        playbook "Restart"
        inventory { group kv { nodes 1..; port: int = 1 } }
        foreach node in kv { remote node "echo ${node.name}:${node.port} >> DIR/log; sh DIR/repaired" }
        """.replace("DIR", folder.toString()));
    return in(checkout)
        .run(Stream.concat(Stream.of("run", "a.upg", "-i", file), Stream.of(options)).toArray(String[]::new));
  }

  private Session in(String checkout) {
    return new Session(folder.resolve(checkout)).with("UPG_LOCK_DIR", folder.toString());
  }

  private List<Path> nodeLocks() throws IOException {
    try (var files = Files.list(folder.resolve("upg-lock"))) {
      return files.filter(file -> file.getFileName().toString().matches("local-\\w+")).toList();
    }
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
    assertEnds(start("copy", "hosts.ini", ini("n1 port=1\nn2 port=2")), Exit.HELD, "may be down: n1");
    assertEnds(start("yaml", "all.yml", "kv:\n  hosts:\n    n1: {port: 1, ansible_connection: local}\n"), Exit.HELD);
    assertEquals("n1:1", changes());
  }

  @Test
  void neitherOrderNorLimitEscapesTheLock() throws IOException {
    assertEnds(start("lines", "hosts.ini", ini("n2 port=2\nn1 port=1"), "--limit", "n2"), Exit.HELD);
    assertEnds(start("groups", "hosts.ini", ini("[kv:children]\nb\na\n[b]\nn2 port=2\n[a]\nn1 port=1")), Exit.HELD);
    assertEnds(start("yaml", "all.yml", "kv:\n  hosts:\n    n2: {port: 2, ansible_connection: local}\n"), Exit.HELD);
    assertEnds(start("overlap", "hosts.ini", ini("n0 port=9\nn1 port=1"), "--limit", "n0"), Exit.HELD);
    assertEquals("n1:1", changes());
  }

  @ParameterizedTest
  @ValueSource(strings = {"resume", "abort"})
  void aRunReleasesEveryLockAfterItsInventoryWasReordered(String command) throws IOException {
    assertEquals(2, nodeLocks().size());
    write("first/hosts.ini", ini("n2 port=2\nn1 port=1"));
    assertEnds(in("first").run(command, "--accept-changes"), Exit.FINE);
    assertEquals(List.of(), nodeLocks());
  }

  @Thorough
  @Test
  void limitedRunsOfALargeGroupMeetWithoutLockingAllOfIt() throws IOException {
    assertEnds(in("first").run("abort"), Exit.FINE);
    write("repaired", "false");
    var nodes = IntStream.range(100, 400).mapToObj(number -> "m" + number + " port=1").toList();
    assertEnds(start("up", "hosts.ini", ini(String.join("\n", nodes)), "--limit", "m200"), Exit.STOPPED);
    assertEquals(33, nodeLocks().size());
    assertEnds(start("down", "hosts.ini", ini(String.join("\n", nodes.reversed())), "--limit", "m300"), Exit.HELD);
  }

  @Test
  void aLockThatCouldNotBeReadAtTheStartIsFoundBeforeTheChange() throws IOException {
    var repair = new StringBuilder();
    for (var lock : nodeLocks()) {
      Files.move(lock, Path.of(lock + ".hidden"));
      Files.createDirectory(lock);
      repair.append("rmdir %1$s; mv %1$s.hidden %1$s\n".formatted(lock));
    }
    write("repaired", repair.toString());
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
    assertEnds(start("copy", "hosts.ini", ini("n1 port=1\nn2 port=2")), Exit.FINE, "may be down: n1");
  }
}
