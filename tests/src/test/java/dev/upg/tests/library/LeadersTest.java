package dev.upg.tests.library;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Gate;
import dev.upg.cli.Session;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Who leads at the end of a run, and what the summary says about it. */
@Gate
class LeadersTest extends ToyServers {
  private static final String TURN = "hand-over ( stop-a start-a )";
  private static final String PREFERRED = """
      fun preferred_leaders(cluster: Cluster) -> list<Member> { return [cluster[0]] }
      """;
  private static final String TAKE_OVER = PREFERRED + """
      action take_over(node: Member) {
        remote node in node.home on resume rerun timeout 1m "echo a > ../leader; echo take-over >> ../events"
      }
      """;

  @BeforeEach
  void handOverToB() throws IOException {
    editModule("rm -f ../leader", "echo b > ../leader");
    declare("fun leader_title() -> string { return \"primary\" }\n");
  }

  @Test
  void aPreferredLeaderTakesOverAgain() throws IOException {
    declare(TAKE_OVER);
    var result = upgrade(INSTALL, "--limit", "a");
    assertPrimary("a", result);
    assertFalse(result.seen().contains("not leading"), result.seen());
    assertEquals(TURN + " take-over", events());
  }

  @Test
  void theSummarySaysWhyItMustNot() throws IOException {
    declare(TAKE_OVER + "fun take_over_problems() -> list<string> { return [\"b is older\"] }");
    var result = upgrade(INSTALL, "--limit", "a");
    assertPrimary("b", result);
    assertEnds(result, 0, "a hasn't taken over again: b is older");
    assertEquals(TURN, events());
  }

  @Test
  void anElectionThatNeverComesIsReported() throws IOException {
    declare(PREFERRED);
    var result = upgrade(INSTALL, "--limit", "a");
    assertPrimary("b", result);
    assertEnds(result, 0, "a hasn't taken over again");
  }

  @Test
  void nobodyTakesOverInAClusterThatIsNotHealthy() throws IOException {
    declare(TAKE_OVER + """
        action after_recovery(node: Member) { remote node in node.home timeout 1m ": > ../c/running" }
        """);
    assertEnds(upgrade(INSTALL, "--limit", "a"), FAILED, "c is silent");
    assertEquals(TURN, events());
    Files.writeString(folder.resolve("c/running"), "1.0");
    assertPrimary("a", session.run("resume"));
  }

  private void declare(String members) throws IOException {
    Files.writeString(folder.resolve("toy.upg"), members, StandardOpenOption.APPEND);
  }

  private static void assertPrimary(String node, Session.Result result) {
    assertEnds(result, 0);
    assertTrue(result.seen().lines().anyMatch(line -> line.matches(" *primary:? +" + node)), result.seen());
  }
}
