package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Thorough;
import dev.upg.cli.terminal.Exit;
import java.io.IOException;
import java.nio.file.Files;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** What the operator is asked and shown around a retry or a resume. */
final class SecondAttemptTest extends CommandsInFolder {
  private static final String SEND = """
      foreach node in kv {
        package.send(node, "DIR/new.conf", to: "DIR/OLD-a-${node.name}")
        package.send(node, "DIR/new.conf", to: "DIR/OLD-b-${node.name}")
        require node.name == "kv-1" or (probe node accept [0, 1] "test -e DIR/fixed").code == 0 else "broken"
      }
      """;

  @Test
  void oneAnswerRepeatsAllEditedCommandsOfTheLibrary() throws IOException {
    failAndEdit();
    var resumed = new Session(folder).answering("y", "y").run("resume");
    assertEnds(resumed, Exit.FINE, "completed on kv-1, kv-2 have changed:\n  send new.conf\nRun the new commands");
    assertEquals(1, count(resumed.seen(), "Run the new command"));
    assertEquals("typo", Files.readString(folder.resolve("NEW-b-kv-1")));
  }

  @Test
  void onlyJsonQuotesTheEditedScripts() throws IOException {
    failAndEdit();
    var refused = run("resume", "--accept-changes");
    assertEnds(refused, Exit.STOPPED, "UPG9022", "send new.conf");
    assertFalse(refused.seen().contains("cat >"), refused.seen());
    write("NEW-a-kv-2", "typo");
    write("NEW-b-kv-2", "typo");
    var screens = run("resume", "--edited", "skip").seen() + run("show").seen();
    assertEquals(2, count(screens, "what completed on kv-1, kv-2 before"), screens);
    assertFalse(screens.contains("cat >"), screens);
    assertEnds(run("show", "--format", "json"), Exit.FINE, "cat >");
  }

  @Test
  void aRetryWarnsOnceAboutACorrectedFile() throws IOException {
    var result = play("""
        package.send(kv[0], "DIR/new.conf", to: "DIR/sent")
        remote kv[0] in "DIR" "echo try >> log; echo corrected > new.conf; false"
        """, "retry", "retry", "stop");
    assertEnds(result, Exit.STOPPED, "new.conf` changed after the run used it", "type stop, then run `upg resume`");
    assertEquals("try try", changes());
  }

  @Test
  void aLostCommandGetsOneHelpLineAndThePromptNamesItsNode() throws IOException {
    // A job's keeper leads its process group.
    write("lose-job", """
        keeper=$(cut -d ' ' -f 5 /proc/$$/stat)
        grep -qsx "$keeper" "$HOME"/.upg/jobs/*/pid && kill -KILL "$keeper"
        """);
    var result = play("""
        foreach node in kv {
          remote node on resume rerun "sh DIR/lose-job"
        }
        """, "stop");
    assertEnds(result, Exit.STOPPED, "a retry or `upg resume` runs it again", "kv-1: may be down\n\nfailed[");
    assertFalse(result.seen().contains("Check what"), result.seen());
  }

  @Test
  void aReplayedVersionIsNotCurrent() throws IOException {
    play("""
        foreach node in kv {
          report.version(node, from: "1.0".version())
          remote node "true"
          require (probe node accept [0, 1] "test -e DIR/fixed").code == 0 else "broken"
        }
        """);
    write("fixed", "");
    assertEnds(run("resume"), Exit.FINE, "kv-1  done    was 1.0", "kv-2  done    was 1.0");
  }

  @Test
  void theTableHasTheVersionsObservedAtTheEnd() throws IOException {
    write("kv-1", "1.0");
    write("kv-2", "1.0");
    playbook(
        """
            param version: version
            probe running(node: node) -> version { return (probe node "cat DIR/${node.name}").stdout.trim().version() }
            ## @status
            probe status() -> report.Status { return report.Status(kv.map(node -> report.Running(node.name, running(node))), []) }
            foreach node in kv {
              report.version(node, from: running(node))
              remote node "echo ${version} > DIR/${node.name}"
            }
            """);
    write("a.upg", "## @rollback a.upg\n" + Files.readString(folder.resolve("a.upg")));
    assertEnds(run("run", "a.upg", "-i", "hosts.ini", "--set", "version=2.0"), Exit.FINE);
    assertEnds(run("rollback", "--yes"), Exit.FINE, "kv-1  done    2.0 → 1.0");
  }

  @Test
  void theStatusGetsTheCompleteCluster() throws IOException {
    write("hosts.ini", "[kv]\nkv-1 ansible_connection=local\n");
    write("db.upg", """
        module db
        use report
        record Cluster { name: string }
        probe open() -> Cluster { return Cluster(_name(Cluster(""))) }
        probe _name(cluster: Cluster) -> string { return cluster.name + "orders" }
        action restart(cluster: Cluster, node: node) { remote node "test ${cluster.name} = other" }
        ## @status
        probe status(cluster: Cluster) -> report.Status { return report.Status([], ["no quorum in ${cluster.name}"]) }
        """);
    write("a.upg", """
        playbook "A"
        use "./db.upg" as db
        inventory { group kv { nodes 1.. } }
        let cluster = db.open()
        foreach node in kv { db.restart(cluster, node) }
        """);
    assertEnds(run("run", "a.upg", "-i", "hosts.ini"), Exit.STOPPED);
    var seen = run("abort").seen();
    assertTrue(seen.contains("no quorum in orders"), seen);
  }

  @Test
  void aSavedPlanNamesAChangedScriptByItsTitle() throws IOException {
    write("target", "a");
    playbook("""
        let name = (probe kv[0] "cat DIR/target").stdout
        package.send(kv[0], "DIR/new.conf", to: "DIR/${name}")
        """);
    assertEnds(run("plan", "a.upg", "-i", "hosts.ini", "--out", "a.upgplan"), Exit.FINE);
    write("target", "b");
    var refusal = run("run", "a.upgplan").seen();
    assertTrue(refusal.contains("now:     kv-1: send new.conf (with other details)"), refusal);
  }

  @Test
  @Thorough
  void aServerThatWasSeenToExitIsStartedWithoutWaiting() throws IOException {
    write("kv.log", "");
    play(
        """
            foreach node in kv {
              let server = service.Service(node, "kv", "DIR", ["no-such-server"], log: "DIR/kv.log", start_command: "echo start >> log")
              server.start()
              wait until server.alive() timeout 1m
            }
            """);
    var events = run("resume", "--format", "json").out();
    assertEquals("start start", changes());
    assertTrue(events.contains("Repeating: start"), events);
    assertTrue(events.indexOf("for the process to appear") > events.indexOf("Repeating: start"), events);
  }

  private void failAndEdit() throws IOException {
    assertEnds(play(SEND), Exit.STOPPED, "broken");
    playbook(SEND.replace("OLD", "NEW"));
    write("fixed", "");
  }

  private void playbook(String body) throws IOException {
    write("hosts.ini", "[kv]\nkv-[1:2] ansible_connection=local\n");
    write("new.conf", "typo");
    write("a.upg", "playbook \"Test\"\nuse package\nuse report\nuse service\ninventory { group kv { nodes 1.. } }\n"
        + body.replace("DIR", folder.toString()));
  }

  private Session.Result play(String body, String... answers) throws IOException {
    playbook(body);
    return new Session(folder).answering(answers).run("run", "a.upg", "-i", "hosts.ini");
  }

  private static long count(String text, String part) {
    return Pattern.compile(part, Pattern.LITERAL).matcher(text).results().count();
  }
}
