package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What a shortened failure keeps. {@link Session} asserts {@link ScreenRule} on each command. */
class ShortFailuresTest extends CommandsInFolder {
  private static final String SERVER = "service.Service(kv[0], \"kv\", \"DIR\", [\"no-such-server\"])";

  private void playbook(int nodes, String uses, String statements) throws IOException {
    write("hosts.ini", IntStream.rangeClosed(1, nodes).mapToObj(i -> "kv-" + i + " ansible_connection=local\n")
        .collect(Collectors.joining("", "[kv]\n", "")));
    write("a.upg", "playbook \"a\"\n" + uses + "\ninventory { group kv { nodes 1.. } }\n"
        + statements.replace("SERVER", SERVER).replace("DIR", folder.toString()) + "\n");
  }

  @Test
  void manyFindingsKeepTheFirstAndTheAdviceAndSayWhereTheRestIs() throws IOException {
    playbook(30, "", """
        let findings = kv.map(node -> "${node.name} is full").join("\\n")
        require findings == "" else "not ready\\n${findings}\\nFree some space"
        """);
    for (var session : List.of(new Session(folder), new Session(folder).onTerminal())) {
      assertEnds(session.run("plan", "a.upg", "-i", "hosts.ini"), 1, "not ready\n  kv-1 is full\n",
          "more lines\n  Free some space\n", "add -v for the rest of: the message");
      var result = session.run("run", "a.upg", "-i", "hosts.ini");
      assertEnds(result, 3, "kv-1 is full", "Free some space", "see run.log for the rest of: the message");
      assertFalse(result.out().contains("kv-30 is full"), result.out());
    }
    assertEnds(run("plan", "a.upg", "-i", "hosts.ini", "-v"), 1, "kv-30 is full");
    assertTrue(run("show", "--log").out().contains("kv-30 is full"));
  }

  @Test
  void aPromptFitsAndListsEverySetting() throws IOException {
    var scopes = IntStream.range(0, 20).mapToObj(i -> "quiet(" + i + ")").collect(Collectors.joining(", "));
    playbook(1, "", """
        scope quiet(n: int) {
          enter { remote kv[0] timeout 1m "true ${n}" }
          leave { remote kv[0] timeout 1m "true" }
        }
        with SCOPES { remote kv[0] timeout 1m "seq 99; seq 99 >&2; false" }
        """.replace("SCOPES", scopes));
    var out = new Session(folder).answering("stop").run("run", "a.upg", "-i", "hosts.ini").out();
    assertEquals(20, out.lines().filter(line -> line.matches("(still set)? +quiet\\(.*")).count(), out);
  }

  @Test
  void aGuardOfTheLibraryShowsItsConditionOnlyOnRequest() throws IOException {
    playbook(1, "use service", "service.soak_by(SERVER, 1s, one -> none)");
    var result = run("run", "a.upg", "-i", "hosts.ini");
    assertEnds(result, 3, "during the soak", "a.upg:4:1");
    for (var text : List.of(result.out(), run("show").out(), run("plan", "a.upg", "-i", "hosts.ini").out())) {
      assertTrue(text.contains("during the soak"), text);
      assertFalse(text.contains("_changed") || text.contains("condition is false"), text);
    }
    assertFalse(result.out().contains("not touched"), result.out());
    assertTrue(run("show", "--log").out().contains("_changed("));
    assertEnds(run("plan", "a.upg", "-i", "hosts.ini", "-v"), 1, "_changed(", "stdlib/");
    assertEnds(run("plan", "a.upg", "-i", "hosts.ini", "--format", "json"), 1, "_changed(", "stdlib/");
  }

  @Test
  void aRescuedFailureHasNoConditionOfTheLibrary() throws IOException {
    playbook(1, "use service", "try { service.soak_by(SERVER, 1s, one -> none) } rescue error { fail error }");
    assertEnds(run("run", "a.upg", "-i", "hosts.ini"), 3, "during the soak");
  }

  @Test
  void theRuleRejectsLengthAndSource() {
    var cause = "failed[UPG9004]: no\n";
    var commands = "\ncontinue     upg resume\nabandon      upg abort\n";
    ScreenRule.assertOn(List.of("run"), cause + "  line\n".repeat(20) + commands, folder);
    for (var output : List.of(cause + "  line\n".repeat(21) + commands, cause + "  ::: stdlib/core/report.upg:5:3",
        cause + "  = value: `_changed(servers)` is []", "This check still fails: process.alive()")) {
      assertThrows(AssertionError.class, () -> ScreenRule.assertOn(List.of("run"), output, folder), output);
    }
  }
}
