package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.cli.terminal.Exit;
import dev.upg.run.clock.Clock;
import dev.upg.run.journal.RunFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.ObjectMapper;

/** What a plan expects from earlier runs. The clock skips pauses, which are long enough to hide what the commands take. */
final class EstimateTest extends CommandsInFolder {
  private static final String NONE = "estimate     none: no successful run of this playbook on these nodes in this directory";
  private static final String PLAYBOOK = """
      playbook "Restart"
      param folder: path
      param at_once: int = 1
      inventory { group web { nodes 1..; port: int = 80 } }
      action restart(node: node) {
        remote node in folder "test ! -e broken-${node.name}"
        pause 10h
      }
      scope quiet() {
        enter { remote web[0] "true" }
        leave { remote web[0] "true" }
      }
      pause 3h
      with quiet() {
        foreach node in web batch 100% { remote node "true stage" }
        foreach part in [web] {
          foreach node in part where (probe node in folder accept [0, 1] "test -e new").code == 1 batch at_once { restart(node) }
        }
      }
      """;

  private final Clock clock = Clock.leaping(Double.POSITIVE_INFINITY);

  @BeforeEach
  void files() throws IOException {
    write("a.upg", PLAYBOOK);
    write("hosts.ini", "[web]\nweb-[1:3] ansible_connection=local\n");
  }

  @Test
  void aLimitedRunIsScaled() throws IOException {
    assertEnds(upg("plan a.upg -i hosts.ini -v"), Exit.FINE, NONE);
    var run = succeed("--limit web-2");
    var plan = upg("plan a.upg -i hosts.ini");
    assertEnds(plan, Exit.FINE, "\n\nestimate     about 33h, without pauses and questions\n             from run " + run
        + ", scaled from 1 to 3 nodes\n");
    assertFalse(plan.out().contains("worst case"));
    assertEnds(upg("plan a.upg -i hosts.ini --set at_once=2 -v"), Exit.FINE, "about 23h",
        "changed since: parameter at_once", "worst case");
    var json = new ObjectMapper().readTree(upg("plan a.upg -i hosts.ini --format json").out());
    assertEquals(33, Duration.ofMillis(json.at("/estimate/durationMs").asLong()).plusMinutes(1).toHours());
    assertEquals(run, json.at("/estimate/runs/0/run").asString());
    assertTrue(json.has("atMost"));
  }

  @Test
  void aRunWithLessToDoSaysNothingAboutMore() throws IOException {
    write("new", "");
    var run = succeed("");
    assertEnds(upg("plan a.upg -i hosts.ini"), Exit.FINE, "about 3h");
    Files.delete(folder.resolve("new"));
    assertEnds(upg("plan a.upg -i hosts.ini -v"), Exit.FINE, "none: run " + run + " did other work");
  }

  @Test
  void aFailedRunCountsOnceItHasSucceededWithoutTheNightBetween() throws IOException, InterruptedException {
    write("broken-web-2", "");
    assertEnds(upg("run a.upg -i hosts.ini"), Exit.STOPPED);
    assertEnds(upg("plan a.upg -i hosts.ini -v"), Exit.FINE, NONE);
    clock.sleep(Duration.ofDays(2));
    Files.delete(folder.resolve("broken-web-2"));
    assertEnds(new Session(folder).on(clock).run("resume"), Exit.FINE);
    assertEnds(upg("plan a.upg -i hosts.ini"), Exit.FINE, "about 33h");
  }

  @Test
  void otherPlaybooksAndClustersDontCount() throws IOException {
    succeed("--limit web-1");
    write("other.ini", "[web]\nweb-[1:3] ansible_connection=local port=81\n");
    assertEnds(upg("plan a.upg -i other.ini -v"), Exit.FINE, NONE);
    write("b.upg", PLAYBOOK.replace("10h", "1h"));
    assertEnds(upg("plan b.upg -i hosts.ini -v"), Exit.FINE, NONE);
    write("b.upg", PLAYBOOK);
    assertEnds(upg("plan b.upg -i hosts.ini"), Exit.FINE, "about 33h");
    write("a.upg", PLAYBOOK.replace("10h", "1h"));
    assertEnds(upg("plan a.upg -i hosts.ini"), Exit.FINE, "changed since: file a.upg");
    succeed("--limit web-1");
    assertEnds(upg("plan a.upg -i hosts.ini"), Exit.FINE, "about 19h 30m, the median of 2 runs", " 6h from run",
        " 33h from run");
  }

  @Test
  void changesOutsideOfLoopsMustBeAlike() throws IOException {
    write("a.upg", """
        playbook "Migrate"
        param folder: path
        inventory { group web { nodes 1.. } }
        if (probe web[0] in folder accept [0, 1] "test -e new").code == 1 { remote web[0] "true migrate" }
        """);
    write("new", "");
    succeed("");
    Files.delete(folder.resolve("new"));
    assertEnds(upg("plan a.upg -i hosts.ini -v"), Exit.FINE, "did other work");
  }

  private String succeed(String options) throws IOException {
    assertEnds(upg("run a.upg -i hosts.ini " + options), Exit.FINE);
    return RunFolder.all(folder).getFirst().name();
  }

  private Session.Result upg(String line) {
    return new Session(folder).on(clock).run((line + " --set folder=" + folder).split(" +"));
  }
}
