package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.cli.terminal.Exit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Without a terminal, one question is answered and the next one still stops the run. */
class ApprovalsTest {
  @TempDir
  private Path folder;

  @BeforeEach
  void files() throws IOException {
    Files.writeString(folder.resolve("hosts.ini"),
        "[kv]\nkv-1\nkv-2\n[kv:vars]\nansible_connection=local\nhome=" + folder + "\n");
    Files.writeString(folder.resolve("a.upg"), """
        playbook "Canary"
        inventory { group kv { nodes 2; home: path } }
        foreach node in kv {
          if node.name == "kv-2" { confirm "The canary is done. Continue?" }
          remote node in node.home timeout 1m "touch ${node.name}"
        }
        confirm finalize: "A downgrade is no longer possible. Finalize?"
        remote kv[0] in kv[0].home timeout 1m "touch finalized"
        """);
  }

  @Test
  void theHintAnswersOnlyTheQuestionThatStoppedTheRun() {
    var canary = upg(Exit.STOPPED, "run a.upg -i hosts.ini");
    assertEquals("a.upg:4", offered(canary));
    var last = upg(Exit.STOPPED, "resume --approve a.upg:4");
    assertEquals("finalize", offered(last));
    assertTrue(Files.exists(folder.resolve("kv-2")));
    assertFalse(Files.exists(folder.resolve("finalized")));
    upg(Exit.FINE, "resume --approve finalize");
    assertTrue(Files.exists(folder.resolve("finalized")));
  }

  @Test
  void approvedQuestionsAreNotAnnouncedAsOpen() {
    assertFalse(upg(Exit.FINE, "run a.upg -i hosts.ini --approve finalize,a.upg:4").contains("no terminal"));
  }

  @Test
  void anUnknownNameIsRefusedBeforeAnyChange() {
    assertTrue(upg(Exit.REFUSED, "run a.upg -i hosts.ini --approve finalise").contains("one of: a.upg:4, finalize."));
    assertFalse(Files.exists(folder.resolve("kv-1")));
  }

  private static String offered(String output) {
    return Pattern.compile("--approve\\s+([\\w.:]+)").matcher(output).results().map(found -> found.group(1))
        .filter(name -> !name.equals("NAME")).findFirst().orElseThrow(() -> new AssertionError(output));
  }

  private String upg(int status, String arguments) {
    var result = new Session(folder).run(arguments.split(" "));
    assertEquals(status, result.code(), result::seen);
    return result.seen();
  }
}
