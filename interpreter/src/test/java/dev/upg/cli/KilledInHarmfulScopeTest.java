package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Gate;
import dev.upg.cli.terminal.Exit;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Journal;
import dev.upg.run.store.postgres.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** After a kill, each command names the harmful scopes first, and restores them before anything can refuse it. */
final class KilledInHarmfulScopeTest extends CommandsInFolder {
  private static final String RUN = "run a.upg -i hosts.ini --yes";
  private static final String HARM = "Harmful, and still set: writes refused (on kv-1)\n";
  private static final String HEAD = """
      playbook "Fence"
      use report
      param word: string = "moved"
      inventory { group kv { nodes 1.. } }
      action log(node: node, text: string) { remote node "test -e DIR/dead || echo ${text} >> DIR/log" }
      action die(node: node) { remote node "test -e DIR/alive" }
      ## @harmful
      scope fenced(node: node) {
        enter as "writes refused" { log(node, "fence") }
        leave { log(node, "open") }
      }
      scope quiet(node: node) {
        enter as "alerts off" { log(node, "quiet") }
        leave { log(node, "loud") }
      }
      """;
  private static final String TURNS = """
      foreach node in kv {
        report.version(node, from: "1.0".version())
        with quiet(node) {
          with fenced(node) { log(node, "move"); die(node); log(node, word) }
        }
      }
      """;

  private Session session;

  @BeforeEach
  void writeFiles() throws IOException {
    session = new Session(folder).withProgress();
    write("hosts.ini", "[kv]\nkv-1 ansible_connection=local\n");
    playbook(TURNS);
    rollback("foreach node in kv { log(node, \"back\") }\n");
  }

  private void playbook(String body) throws IOException {
    write("a.upg", ("## @rollback back.upg\n" + HEAD + body).replace("DIR", folder.toString()));
  }

  private void rollback(String body) throws IOException {
    write("back.upg", (HEAD + body).replace("DIR", folder.toString()));
  }

  private Session.Result upg(String line) {
    return session.run(line.split(" ", -1));
  }

  /** After so many failed commands, neither the journal nor the node gets any more. */
  private void kill(String line, int failures) throws IOException {
    Files.deleteIfExists(folder.resolve("alive"));
    session.auditing(file -> new Journal() {
      private int left = failures;

      @Override
      public void write(Entry entry) throws IOException {
        keep(entry);
      }

      @Override
      public synchronized void keep(Entry entry) throws IOException {
        boolean isFailure = entry instanceof Entry.Failed;
        if (left == failures || (left > 0 && isFailure)) {
          file.keep(entry);
        }
        if (isFailure) {
          left--;
          Files.writeString(folder.resolve("dead"), "");
        }
      }

      @Override
      public List<Entry> entries() throws IOException {
        return file.entries();
      }
    }, () -> {});
    assertEnds(upg(line), Exit.STOPPED, "UPG90");
    session.auditing(UnaryOperator.identity(), () -> {});
    Files.move(folder.resolve("dead"), folder.resolve("alive"));
  }

  private void assertLeadsWith(String first, String line, int status, String... parts) {
    var result = upg(line);
    assertEnds(result, status, parts);
    assertTrue(result.err().startsWith(first), result.seen());
  }

  @Test
  void aBrokenPlaybookDoesNotKeepItSet() throws IOException {
    kill(RUN, 1);
    assertTrue(upg("show").out().startsWith(HARM));
    playbook("with {");
    assertLeadsWith(HARM, "resume", Exit.REFUSED, "restored the state before `writes refused`");
    assertEquals("quiet fence move open", changes());
    assertTrue(upg("show").out().startsWith("Fence\n"));
    playbook(TURNS);
    assertEnds(upg("resume"), Exit.FINE);
    assertEquals("quiet fence move open fence moved open loud", changes());
    assertEnds(upg("report"), Exit.FINE);
  }

  @Test
  void restoringItAcceptsNoParameter() throws IOException {
    kill(RUN, 1);
    assertLeadsWith(HARM, "abort --set word=other", Exit.REFUSED, "--accept-changes");
    assertEquals("quiet fence move open", changes());
    assertEnds(upg("abort"), Exit.FINE);
    assertEquals("quiet fence move open loud", changes());
  }

  @Test
  void itIsNotRestoredOnOtherNodes() throws IOException {
    kill(RUN, 1);
    write("hosts.ini", "[kv]\nkv-9 ansible_connection=local\nkv-1 ansible_connection=local\n");
    assertLeadsWith(HARM, "resume", Exit.REFUSED, "kv-9 is new");
    assertEquals("quiet fence move", changes());
  }

  @Test
  void itIsNotRestoredWhileAnotherRunHasTheLock() throws IOException {
    kill(RUN, 1);
    var first = StoredCluster.runName(upg("show"));
    kill(RUN + " --take-over " + first, 1);
    assertLeadsWith(HARM, "abort " + first, Exit.HELD);
    assertEquals("quiet fence move quiet fence move", changes());
  }

  @Test
  void aRollbackStillRestoresTheOtherScopesFirst() throws IOException {
    kill(RUN, 1);
    assertLeadsWith(HARM, "rollback --yes", Exit.FINE);
    assertEquals("quiet fence move open loud back", changes());
  }

  @Test
  void aKilledRollbackHasItsOwnRestored() throws IOException {
    write("alive", "");
    assertEnds(upg(RUN), Exit.FINE);
    write("log", "");
    rollback(TURNS);
    kill("rollback --yes", 1);
    rollback("with {");
    assertLeadsWith(HARM, "rollback --yes", Exit.REFUSED);
    assertEquals("quiet fence move open", changes());
    rollback(TURNS);
    assertEnds(upg("resume"), Exit.FINE);
    assertEquals("quiet fence move open fence moved open loud", changes());
  }

  @Test
  void eachTurnOfABatchHasItsOwnRestored() throws IOException {
    write("hosts.ini", "[kv]\nkv-1 ansible_connection=local\nkv-2 ansible_connection=local\n");
    playbook("""
        foreach node in kv batch 2 {
          with fenced(node) {
            remote node "touch DIR/${node.name}; until test -e DIR/kv-1 -a -e DIR/kv-2; do sleep 0.01; done; false"
          }
        }
        """);
    kill(RUN, 2);
    Files.delete(folder.resolve("a.upg"));
    assertLeadsWith("Harmful, and still set: writes refused (on kv-2), writes refused (on kv-1)\n", "abort",
        Exit.REFUSED);
    assertEquals("fence fence open open", changes());
  }

  @Test
  void aCheckThatReliedOnItIsRepeated() throws IOException {
    playbook("""
        foreach node in kv {
          let file = "DIR/log"
          log(node, "begin")
          with fenced(node) {
            ensure (probe node "grep -E 'fence|drain|open' ${file} | tail -1").lines == ["drain"] {
              log(node, "drain")
            }
            log(node, "move")
            die(node)
          }
        }
        """);
    kill(RUN, 1);
    assertEnds(upg("resume"), Exit.FINE);
    assertEquals("begin fence drain move open fence drain open", changes());
  }

  @Test
  void aProgramReadsOneRunWithAHintBeforeIt() throws IOException {
    kill(RUN, 1);
    var result = upg("resume --format json");
    assertEquals("", result.err());
    var events = result.out().lines().toList();
    assertTrue(
        events.get(0).contains("\"hint\"")
            && events.get(0).contains("Restored the state before `writes refused` on kv-1"),
        result.out());
    assertTrue(events.get(1).contains("\"run-started\""), result.out());
    assertTrue(events.stream().takeWhile(event -> !event.contains("\"run-resumed\""))
        .anyMatch(event -> event.contains("\"scope-left\"")), result.out());
    assertEquals(1, events.stream().filter(event -> event.contains("\"run-ended\"")).count());
  }

  @Test
  void parametersFromAPipeAreReadOnce() throws Exception {
    write("set.yml", "word: piped\n");
    kill(RUN + " --set-file set.yml", 1);
    assertEquals(0, new ProcessBuilder("mkfifo", "pipe").directory(folder.toFile()).start().waitFor());
    var writer = new ProcessBuilder("cp", "set.yml", "pipe").directory(folder.toFile()).start();
    try {
      assertEnds(upg("resume --set-file pipe"), Exit.FINE);
    } finally {
      writer.destroy();
    }
    assertEquals("quiet fence move open fence piped open loud", changes());
  }

  @Gate
  @Test
  void aRunInAStoreIsRestoredAndResumedInOneCommand() throws IOException {
    session.with("UPG_STORE", PostgresServer.shared().newDatabase().url()).with("UPG_CLUSTER", "kv");
    kill(RUN, 1);
    assertLeadsWith("Harmful, and may still be set: writes refused (on kv-1)\n", "resume", Exit.FINE);
    assertEquals("quiet fence move open fence moved open loud", changes());
    var page = upg("show -v");
    assertEnds(page, Exit.FINE, "restore by");
    assertFalse(page.out().contains("Harmful"), page.out());
  }
}
