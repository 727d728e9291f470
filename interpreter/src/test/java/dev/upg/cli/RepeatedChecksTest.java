package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.cli.terminal.Exit;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A resume doesn't repeat a check or a command for the wrong reason. */
final class RepeatedChecksTest extends ServersInFolders {
  @ParameterizedTest
  @ValueSource(strings = {"foreach attempt in [1, 2] { CHECK\n return }", "foreach other in db { CHECK\n return }",
      "foreach attempt in [1, 2] { foreach other in db { CHECK\n return } }"})
  void aCheckInALoopThatReturnedIsNotRepeatedAfterALaterStop(String loop) throws IOException {
    failing("""
        action prepare(node: node { home: path }) { %s }
        prepare(db[0])
        remote db[0] in db[0].home "./db stop"
        remote db[0] in db[0].home "test ! -e broken-2 && ./db start"
        """.formatted(loop.replace("CHECK", "remote node in node.home \"./db prepare\"\n require has(node, \"up\")")));
    Files.delete(folder.resolve("a/broken-2"));
    var resumed = run("resume");
    assertEquals(Exit.FINE, resumed.code(), resumed.toString());
    assertEquals("prepare stop start", log("a"));
  }

  /** It is the fourth of its group, so it doesn't keep the lock. */
  @Test
  void noRepeatIsDecidedWhileItsNodeIsUnreachable() throws IOException {
    var others = read("hosts.ini") + "\nc ansible_connection=local home=/\nd home="
        + Files.createDirectory(folder.resolve("d"));
    write("hosts.ini", others + " ansible_connection=local\n");
    failing("""
        remote db[3] in db[3].home on resume rerun "echo restart >> log"
        wait until has(db[3], "up") every 100ms timeout 300ms
        """);
    try (var closed = new Socket()) {
      closed.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      write("hosts.ini", others + " ansible_host=127.0.0.1 ansible_port=" + closed.getLocalPort() + "\n");
      write("ssh", "");
      var unreachable = run("resume", "--accept-changes", "--ssh-config", "ssh");
      assertTrue(unreachable.out().contains("can't be reached"), unreachable.toString());
      assertFalse(unreachable.out().contains("echo restart"), unreachable.toString());
    }
    write("hosts.ini", others + " ansible_connection=local\n");
    write("d/up", "");
    var resumed = run("resume", "--accept-changes");
    assertEquals(Exit.FINE, resumed.code(), resumed.toString());
    assertEquals("restart", log("d"));
  }
}
