package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.cli.terminal.Exit;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Who answers a playbook's questions, and where that is kept. */
final class AnswersTest extends CommandsInFolder {
  private static final Path EXPECTED = Path.of("src/test/resources/cli/answers.txt");

  private void playbook() throws IOException {
    write("hosts.ini", "[web]\nweb-1 ansible_connection=local\n");
    write("a.upg", """
        playbook "Ask first"

        inventory { group web { nodes 1.. } }

        action ask(server: node) { confirm "Is ${server.name} drained?" }

        if web.size() > 1 { confirm "Never asked?" }
        confirm "Is everybody told?"
        foreach node in web { ask(node) }
        """);
  }

  /** Without a terminal the questions are told before anything is done, and `--yes` answers them. */
  @Test
  void nobodyIsThere() throws IOException {
    playbook();
    show("run", "a.upg", "-i", "hosts.ini");
    show("resume", "--yes");
    show("show");
    show("show", "--format", "json");
    compare(EXPECTED);
    var report = run("report", "--format", "json", "--out", "-").out();
    assertTrue(report.contains("\"question\":\"Is everybody told?\",\"yes\":true,"), report);
    assertTrue(run("report", "--format", "junit", "--out", "-").out().contains("value=\"Is everybody told? yes, "));
    assertTrue(run("report", "--out", "-").out().contains("Is everybody told? yes, "));
  }

  /** What was answered isn't asked again, so it isn't told again. */
  @Test
  void onlyOpenQuestionsAreTold() throws IOException {
    playbook();
    assertEquals(Exit.STOPPED,
        new Session(folder).answering("yes", "no").run("run", "a.upg", "-i", "hosts.ini").code());
    var resumed = run("resume").err();
    assertTrue(resumed.contains("Is <server> drained?"), resumed);
    assertFalse(resumed.contains("Is everybody told?"), resumed);
    var shown = run("show").out();
    assertTrue(shown.contains("Is everybody told? yes, ") && shown.contains("Is web-1 drained? no, "), shown);
  }
}
