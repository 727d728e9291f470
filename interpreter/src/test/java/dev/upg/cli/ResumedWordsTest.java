package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.cli.terminal.Exit;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a resumed run says about the work of the process before it, and about nodes that need nothing. */
final class ResumedWordsTest extends CommandsInFolder {
  private Session.Result start(String body) throws IOException {
    write("hosts.ini", "[kv]\nkv-1\nkv-2\nkv-3\nkv-4\n[kv:vars]\nansible_connection=local\n");
    write("a.upg",
        ("playbook \"Upgrade\"\ninventory { group kv { nodes 1.. } }\n" + body).replace("DIR", folder.toString()));
    return run("run", "a.upg", "-i", "hosts.ini");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "batch 1", "parallel 1"})
  void theCountContinues(String clause) throws IOException {
    assertEnds(start("foreach node in kv " + clause + " { remote node \"test ${node.name} != kv-2 -o -e DIR/log\" }\n"),
        Exit.STOPPED, "kv-2  2 of 4");
    write("log", "");
    assertEnds(run("resume"), Exit.FINE, "kv-2  2 of 4", "kv-4  4 of 4");
  }

  @Test
  void aStepThatIsOnlyReplayedIsNotListed() throws IOException {
    start("""
        action prepare(node: node) -> int { step "prepare" { remote node "echo ${node.name} >> DIR/log"; return 1 } }
        foreach node in kv {
          let prepared = prepare(node)
          step "restart" { remote node "test ${prepared} -a -e DIR/repaired" }
        }
        """);
    write("repaired", "");
    var out = run("resume").out();
    assertTrue(out.matches("(?s).*\nkv-1 +done +\\S+ +restart\nkv-2 +done +\\S+ +prepare, restart\n.*"), out);
    assertEquals("kv-1 kv-2 kv-3 kv-4", changes());
  }

  @Test
  void aServerThatEnsureHasStartedIsNotAwaitedAsStoppedAgain() throws IOException {
    assertEnds(start("""
        probe running() -> bool { return (probe kv[0] accept [0, 1] "test ! -e DIR/down").code == 0 }
        scope quiet() { enter { remote kv[0] "true" }; leave { remote kv[0] "true" } }
        with quiet() {
          remote kv[0] "echo stop >> DIR/log; touch DIR/down"
          wait until not running() every 100ms timeout 1s
          ensure running() { remote kv[0] "echo start >> DIR/log; rm DIR/down" }
          remote kv[0] "test -e DIR/repaired"
        }
        """), Exit.STOPPED, "UPG9001");
    write("repaired", "");
    assertEnds(run("resume"), Exit.FINE);
    assertEquals("stop start", changes());
  }

  @Test
  void onlyANodeThatNeedsNothingIsUpToDate() throws IOException {
    var result = start(
        """
            ## @due
            probe due(node: node, down: list<node>) -> bool { return (probe node "echo ${node.name}").stdout.trim() != "kv-2" }
            foreach node in kv where node.name != "kv-4" and due(node, [kv[1]]) and node.name != "kv-3" { remote node "true" }
            """);
    assertEnds(result, Exit.FINE, "up to date: kv-2; skipped: kv-3, kv-4");
    assertTrue(result.out().matches("(?s).*\nkv-2 +up to date\nkv-3 +skipped +excluded by `where`\nkv-4 +skipped.*"),
        result.out());
  }
}
