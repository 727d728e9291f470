package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.cli.terminal.Exit;
import dev.upg.run.history.RunRecord;
import dev.upg.run.journal.RunFolder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A node is dead for good. */
final class GivenUpTest extends ServersInFolders {
  private static final String LOOP = "foreach node in db %s { with drained(node) { INSTALL\n require has(node, \"up\") } }";

  @Test
  void aResumeContinuesWithoutItAndNamesWhatIsStillSet() throws IOException {
    failing(LOOP.formatted(""));
    var resumed = run("resume", "--give-up", "a", "--reason", "disk failed");
    assertEquals(Exit.FINE, resumed.code(), resumed.toString());
    assertEquals("install 2 start, 0, 2", log("a") + ", " + read("a/weight") + ", " + read("b/version"));
    assertTrue(resumed.out().contains("disk failed") && resumed.out().contains("weight was 100"), resumed.out());
  }

  @Test
  void itUsesUpASlotOfTheBatchAndStaysGivenUp() throws IOException {
    failing(LOOP.formatted("batch 1"));
    assertTrue(
        run("resume", "--give-up", "a", "--reason", "disk failed").out().contains("a given-up node counts as down"));
    assertEquals(Exit.STOPPED, run("abort").code());
    assertEquals("0 1", read("a/weight") + " " + read("b/version"));
  }

  @Test
  void restoringContinuesOnTheOtherNodes() throws IOException {
    failing("""
        scope both() {
          enter { remote db[1] in db[1].home "./db off" }
          leave on failure skip { remote db[0] in db[0].home "./db on"; remote db[1] in db[1].home "./db on" }
        }
        with both() { remote db[0] "false" }
        """);
    var aborted = run("abort", "--give-up", "a", "--reason", "disk failed");
    assertEquals(Exit.STOPPED, aborted.code(), aborted.toString());
    assertEquals("off on", log("b"));
    assertFalse(Files.exists(folder.resolve("a/log")));
  }

  @Test
  void aSettingThatNeedsTwoOfThemIsListedOnce() throws IOException {
    failing("""
        scope both() {
          enter as "both off" { remote db[1] in db[1].home "./db off" }
          leave on failure skip { remote db[0] in db[0].home "./db on"; remote db[1] in db[1].home "./db on" }
        }
        with both() { remote db[0] "false" }
        """);
    var aborted = run("abort", "--give-up", "a", "--give-up", "b", "--reason", "the rack burned");
    var stillSet = RunRecord.of(RunFolder.all(folder).getFirst()).openScopes();
    assertEquals(List.of("both off"), stillSet);
    assertTrue(aborted.out().contains("not restored both off\n\n"), aborted.out());
  }

  @Test
  void itNeedsAReasonAndANodeOfTheRun() throws IOException {
    failing(LOOP.formatted(""));
    assertTrue(run("resume", "--give-up", "a").err().contains("must be used together"));
    assertTrue(run("abort", "--give-up", "c", "--reason", "why").err().contains("are a, b"));
  }

  /** It is the fourth of its group, so it doesn't keep the lock. */
  @Test
  void thePromptOffersItForAnUnreachableNode() throws IOException {
    try (var closed = new Socket()) {
      closed.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      write("ssh", "");
      write("hosts.ini", read("hosts.ini") + "\nc ansible_connection=local home=" + folder
          + "\nd ansible_host=127.0.0.1 home=/ ansible_port=" + closed.getLocalPort() + "\n");
      write("a.upg",
          HEAD + "foreach node in db order by node.name != \"d\" { remote node in node.home \"touch changed\" }");
      var ran = new Session(folder).answering("give-up", "it burned").run("run", "a.upg", "-i", "hosts.ini",
          "--ssh-config", "ssh");
      assertEquals(Exit.FINE, ran.code(), ran.toString());
      assertTrue(Files.exists(folder.resolve("b/changed")));
      assertEquals("it burned", RunRecord.of(RunFolder.all(folder).getFirst()).givenUp().getFirst().reason());
    }
  }
}
