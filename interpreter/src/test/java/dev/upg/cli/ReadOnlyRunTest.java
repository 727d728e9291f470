package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Gate;
import dev.upg.cli.terminal.Exit;
import dev.upg.run.journal.RunFolder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Gate
final class ReadOnlyRunTest extends ServersInFolders {
  private static final String[] CHECK = {"run", "check.upg", "-i", "hosts.ini"};
  private static final String UPGRADE = """
      foreach node in db {
        with drained(node) {
          INSTALL
          require has(node, "up") else "down"
        }
      }
      """;

  @BeforeEach
  void aCheck() throws IOException {
    write("check.upg", """
        playbook "Check"
        inventory { group db { nodes 1..; home: path } }
        foreach node in db {
          require (probe node in node.home accept [0, 1] "test -e up").code == 0 else "${node.name} is down"
        }
        """);
  }

  @Test
  void anUnfinishedRunNeitherBlocksItNorIsHidden() throws IOException {
    failing(UPGRADE);
    var upgrade = RunFolder.all(folder).getFirst().name();
    var unhealthy = expect(Exit.STOPPED, "a is down", CHECK);
    assertFalse(unhealthy.contains("upg resume"), unhealthy);
    write("a/up", "");
    expect(Exit.FINE, "Succeeded", "run", "check.upg", "-i", "hosts.ini", "--take-over", upgrade);

    expect(Exit.HELD, upgrade, "run", "a.upg", "-i", "hosts.ini");
    expect(Exit.FINE, "upg resume   after", "show");
    assertEquals(2, expect(Exit.FINE, upgrade, "runs").lines().count());
    expect(Exit.FINE, "Succeeded", "resume");
    assertEquals("2", read("b/version"));
  }

  @Test
  void aRunningOneBlocksNothingAndIsNotBlocked() throws Exception {
    var waiting = """
        playbook "Waiting"
        inventory { group db { nodes 1..; home: path } }
        say "begun"
        wait until (probe db[0] in db[0].home accept [0, 1] "test -e go").code == 0 every 100ms timeout 5m
        """;
    write("reads.upg", waiting);
    write("changes.upg", waiting + "remote db[0] timeout 5s \"true\"\n");
    try (var reading = Child.start(folder, "run", "reads.upg", "-i", "hosts.ini").readUntil("begun");
        var changing = Child.start(folder, "run", "changes.upg", "-i", "hosts.ini").readUntil("begun")) {
      expect(Exit.FINE, "Succeeded", CHECK);
      expect(Exit.HELD, "", "run", "changes.upg", "-i", "hosts.ini");
      write("a/go", "");
      assertEquals(Exit.FINE, reading.end());
      assertEquals(Exit.FINE, changing.end());
    }
  }

  @Test
  void aFailureCannotBeSkippedOrResumed() throws IOException {
    Files.delete(folder.resolve("b/up"));
    var asked = new Session(folder).answering("skip", "it's fine").run(CHECK);
    assertEquals(Exit.STOPPED, asked.code(), asked.seen());
    assertFalse(asked.seen().contains("skip"), asked.seen());
    expect(Exit.REFUSED, "its playbook is read-only", "resume");
    assertFalse(expect(Exit.FINE, "failed", "show").contains("upg resume"));
    assertFalse(expect(Exit.FINE, "failed", "show", "--format", "json").contains("upg resume"));
    expect(Exit.FINE, "deleted", "runs", "--prune", "0");
  }

  @Test
  void adviceToResumeIsCorrected() throws IOException {
    write("check.upg", read("check.upg").replace("is down", "is down: start it, then run `upg resume`"));
    Files.delete(folder.resolve("b/up"));
    var correction = "start it, then run the same command again";
    expect(Exit.STOPPED, correction, CHECK);
    expect(Exit.FINE, correction, "show");
  }

  @Test
  void aDetachedOneOffersNoResume() throws Exception {
    try (var parent = Child.start(folder, "run", "check.upg", "-i", "hosts.ini", "--detach")) {
      assertEquals(Exit.FINE, parent.end(), parent.seen());
      expect(Exit.FINE, "succeeded", "show", "--follow");
      assertFalse(parent.seen().contains("upg resume"), parent.seen());
    }
  }

  @Test
  void itDoesNotConnectToTheStore() throws IOException {
    try (var store = ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))) {
      store.configureBlocking(false);
      var url = "postgresql://upg@localhost:" + store.socket().getLocalPort() + "/upg";
      var result = new Session(folder).with("UPG_STORE", url).with("UPG_CLUSTER", "kv").run(CHECK);
      assertEquals(Exit.FINE, result.code(), result.seen());
      assertNull(store.accept());
    }
  }

  @Test
  void onlyTheOldestReadOnlyRunsAreDeleted() throws IOException {
    var upgrade = RunFolder.create(folder, Instant.EPOCH, ZoneId.systemDefault());
    for (int i = 0; i < 120; i++) {
      Files.createDirectory(upgrade.path().resolveSibling("20200101-000000-%04d-readonly".formatted(i)));
    }
    expect(Exit.FINE, "Succeeded", CHECK);
    var kept = RunFolder.all(folder);
    assertEquals(101, kept.size());
    assertEquals("20200101-000000-0021-readonly", kept.get(99).name());
    assertEquals(upgrade, kept.getLast());
  }

  @ParameterizedTest
  @ValueSource(strings = {"if false { remote db[0] \"true\" }", "let done = remote db[0] \"true\"", "own.touch(db[0])",
      "with own.quiet(db[0]) { say \"in\" }", "confirm \"Go?\"",
      "try { require has(db[0]) else \"down\" } rescue error { remote db[0] \"true\" }"})
  void whatMayChangeOrAskNeedsTheLock(String statement) throws IOException {
    failing(UPGRADE);
    write("own.upg", """
        module own
        action touch(node: node) { remote node "true" }
        scope quiet(node: node) {
          enter { remote node "true" }
          leave { remote node "true" }
        }
        """);
    write("check.upg", """
        playbook "Check"
        use "./own.upg" as own
        inventory { group db { nodes 1.. } }
        probe has(node: node) -> bool { return (probe node accept [0, 1] "true").code == 0 }
        """ + statement + "\n");
    expect(Exit.HELD, "", CHECK);
  }

  private String expect(int code, String text, String... arguments) {
    var result = run(arguments);
    assertEquals(code, result.code(), result.seen());
    assertTrue(result.seen().contains(text), result.seen());
    return result.seen();
  }
}
