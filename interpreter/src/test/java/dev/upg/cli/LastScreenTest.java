package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Gate;
import dev.upg.cli.terminal.Exit;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a terminal of 80 by 24 shows when a run has failed, and what {@code upg show} and the report say afterwards. */
@Gate
class LastScreenTest extends CommandsInFolder {
  private static final int COLUMNS = 80;
  /** The shell's prompt takes the last one. */
  private static final int ROWS = 23;
  private static final String HEAD = """
      playbook "Upgrade"
      use service
      inventory { group kv { nodes 3.. } }
      action install(node: node) {
        remote node timeout 10s "test ${node.name} = kv-1 || { seq 200; seq -f 'warning %g' 200 >&2; echo ${node.name} has no space left' 'on device >&2; exit 7; }"
      }
      """;
  private static final String INSTALL = "foreach node in kv { step \"install\" { install(node) } }";

  @BeforeEach
  void threeNodes() throws IOException {
    nodes(3);
  }

  private void nodes(int count) throws IOException {
    write("hosts.ini", IntStream.rangeClosed(1, count).mapToObj(i -> "kv-" + i + "\n")
        .collect(Collectors.joining("", "[kv]\n", "[kv:vars]\nansible_connection=local\n")));
  }

  private String play(Session session, String playbook, String... options) throws IOException {
    write("a.upg", (HEAD + playbook).replace("DIR", folder.toString()));
    var arguments = new ArrayList<>(List.of("run", "a.upg", "-i", "hosts.ini"));
    arguments.addAll(List.of(options));
    var result = session.run(arguments.toArray(String[]::new));
    assertEquals(Exit.STOPPED, result.code(), result.toString());
    return result.out();
  }

  private Session terminal() {
    return new Session(folder).onTerminal();
  }

  /** The last rows, after the live lines were redrawn and long lines folded, as a terminal does it. */
  private static String screen(String out) {
    var lines = new ArrayList<String>();
    for (var piece : out.split("(?=\r)", -1)) {
      var up = Pattern.compile("^\r(?:\u001b\\[(\\d+)A)?").matcher(piece);
      if (up.find()) {
        lines.subList(lines.size() - 1 - (up.group(1) == null ? 0 : Integer.parseInt(up.group(1))), lines.size())
            .clear();
      }
      lines.addAll(List.of(piece.replaceAll("\r|\u001b\\[[0-9;]*[A-Za-z]", "").split("\n", -1)));
    }
    var rows = String.join("\n", lines).lines()
        .flatMap(line -> List.of(line.split("(?<=\\G.{" + COLUMNS + "})")).stream()).toList();
    return String.join("\n", rows.subList(Math.max(0, rows.size() - ROWS), rows.size()));
  }

  /** The text is on the screen, and none of its words is broken. */
  private static void assertShows(String out, String... texts) {
    var screen = screen(out);
    List.of(texts).forEach(text -> assertTrue(screen.replaceAll("\\s+", " ").contains(text), text + " in\n" + screen));
  }

  @Test
  void aCommandWithMuchOutput() throws IOException {
    var out = play(terminal(), INSTALL);
    var texts = List.of("failed[UPG9001]: A command failed on `kv-2`", "exit status 7",
        "kv-2 has no space left on device", "kv-2: may be down", "kv-3: not touched", "continue upg resume",
        "abandon upg abort", "see run.log for the rest of: stderr");
    for (var text : List.of(out, terminal().run("show").out())) {
      assertShows(text, texts.toArray(String[]::new));
    }
    assertTrue(run("show", "--log").out().contains("warning 190"));
    run("abort");
    for (var piped : List.of(play(new Session(folder), INSTALL), run("show").out())) {
      texts.forEach(text -> assertTrue(piped.replaceAll(" +", " ").contains(text), text + " in\n" + piped));
    }
  }

  @Test
  void theReportHasTheOutputAndTheUntouchedNodes() throws IOException {
    play(new Session(folder), INSTALL);
    var html = Files.readString(folder.resolve(run("report").out().strip())).replaceAll("<[^>]*>", " ")
        .replaceAll("\\s+", " ");
    var part = html.substring(html.indexOf("What failed"), html.indexOf("Next: run"));
    List.of("exit status 7", "kv-2 has no space left on device", "may be down kv-2", "not touched kv-3")
        .forEach(text -> assertTrue(part.contains(text), text + " in " + part));
    assertFalse(part.contains("in this call"), part);
  }

  @Test
  void aLongMessageIsWrappedAroundItsCommand() throws IOException {
    var command = "`cd /opt/kv/current && bin/start.sh --config conf/server.conf --wait start`";
    var message = "the server stopped unexpectedly while it was compacting its write-ahead log: run " + command
        + " on its host";
    var out = play(terminal(), "foreach node in kv { require node.name != \"kv-2\" else \"" + message + "\" }");
    assertShows(out, message, "where: kv-2");
    assertTrue(screen(out).contains(command), out);
  }

  @Test
  void aRequirementWithoutAMessageShowsItsCondition() throws IOException {
    assertShows(play(terminal(), "require kv[0].name == \"db-1\""), "A requirement is not met",
        "kv[0].name == \"db-1\"");
  }

  @Test
  void eachNodeOfABatchHasItsOwnError() throws IOException {
    assertShows(play(terminal(), "foreach node in kv batch 3 stop after 2 failures { install(node) }"),
        "2 nodes failed", "kv-2 has no space left on device", "kv-3 has no space left on device", "upg resume");
  }

  @Test
  void manyFailuresDoNotPushTheCauseOut() throws IOException {
    nodes(30);
    assertShows(play(terminal(), "foreach node in kv batch 30 stop after 29 failures { install(node) }"),
        "29 nodes failed",
        "has no space left on device", "upg resume");
  }

  @Test
  void stillSetHasNoLongValues() throws IOException {
    var out = play(terminal(),
        """
            scope drained(node: node) {
              let weight = 100
              let partitions = (probe node timeout 10s "seq -f partition-%g 300").lines
              enter { remote node timeout 10s "true" }
              leave { remote node timeout 10s "echo ${weight} ${partitions.join(",")} > /dev/null; echo the balancer refused >&2; false" }
            }
            foreach node in kv { with drained(node) { remote node timeout 10s "true" } }
            """);
    for (var text : List.of(out, terminal().run("show").out())) {
      assertShows(text, "still set kv-1: drained(node); weight was 100; old values in the report",
          "the balancer refused", "upg abort");
    }
    assertTrue(run("show", "--format", "json").out().contains("partition-299, partition-300"));
    assertTrue(Files.readString(folder.resolve(run("report").out().strip())).contains("partition-299, partition-300"));
  }

  @Test
  void stillSetHasTheTextsOfTheScope() throws IOException {
    var out = play(terminal(), """
        scope drained(node: node) {
          let before = 100
          enter as "weight 0" { remote node timeout 10s "true" }
          leave as "the weight to ${before}" { remote node timeout 10s "test -e DIR/fixed" }
        }
        foreach node in kv { with drained(node) { remote node timeout 10s "true" } }
        """);
    for (var text : List.of(out, terminal().run("show").out(), terminal().run("abort").out())) {
      assertShows(text, "still set kv-1: weight 0; restore the weight to 100");
    }
    write("fixed", "");
    assertShows(terminal().run("abort").out(), "settings restored the weight to 100");
  }

  @Test
  void aRefusalIsWrappedToo() throws IOException {
    play(terminal(), INSTALL);
    var refusal = terminal().run("run", "a.upg", "-i", "hosts.ini").err();
    assertShows(refusal, "error[UPG6012]", "To continue it: upg resume ");
    assertTrue(refusal.lines().allMatch(line -> line.length() <= COLUMNS), refusal);
  }

  @Test
  void theFailurePromptFollowsTheCause() throws IOException {
    var out = play(terminal().answering("stop"), INSTALL);
    var question = "retry, skip, shell or stop? ";
    assertShows(out.substring(0, out.indexOf(question) + question.length()), "A command failed on `kv-2`",
        "kv-2 has no space left on device");
  }

  @Test
  void libraryFramesAreHiddenUnlessVerbose() throws IOException {
    var playbook = """
        foreach node in kv { service.start(service.Service(node, "kv", "DIR", ["kv"], start_command: "echo bad config >&2; exit 9")) }
        """;
    var out = play(terminal(), playbook);
    assertFalse(out.contains("stdlib/"), out);
    assertShows(out, ", a.upg:7:", "stderr: bad config");
    assertFalse(out.contains("in this call"), out);
    assertTrue(run("show", "--log").out().contains("in this call"));
    run("abort");
    assertTrue(play(terminal(), playbook, "-v").contains("in this call"));
  }
}
