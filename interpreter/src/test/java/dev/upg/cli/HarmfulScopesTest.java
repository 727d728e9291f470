package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.cli.terminal.Exit;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** No prompt waits inside a {@code @harmful} scope. The node logs each change, and the operator each prompt. */
final class HarmfulScopesTest extends CommandsInFolder {
  private static final String HEAD = """
      playbook "Fence"
      inventory { group kv { nodes 1.. } }
      action log(word: string) { remote kv[0] "echo ${word} >> DIR/log" }
      ## @harmful
      scope fenced() {
        enter as "writes refused" { log("fence") }
        leave { remote kv[0] "test ! -e DIR/stuck && echo open >> DIR/log" }
      }
      scope quiet() {
        enter as "alerts off" { log("quiet") }
        leave { log("loud") }
      }
      """;
  private static final String ASKING = """
      scope asking(word: string) {
        enter { confirm "Continue?"; log(word) }
        leave { log("unset") }
      }
      """;
  private static final String FAILING = """
      with quiet() {
        with fenced() {
          log("move")
          remote kv[0] "test -e DIR/repaired"
          log("moved")
        }
      }
      """;

  private void playbook(String body) throws IOException {
    write("hosts.ini", "[kv]\nkv-1 ansible_connection=local\n");
    write("a.upg", (HEAD + body).replace("DIR", folder.toString()));
  }

  /** The operator repairs the cause at the first prompt. */
  private Session operator(String... answers) {
    return new Session(folder).onTerminal().answering(Stream.of(answers).peek(answer -> {
      try {
        write("repaired", "");
        Files.writeString(folder.resolve("log"), "(" + answer + ")\n", StandardOpenOption.APPEND);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }).iterator());
  }

  @Test
  void aRetryEntersItAgain() throws IOException {
    playbook(FAILING);
    assertEnds(operator("retry").run("run", "a.upg", "-i", "hosts.ini"), Exit.FINE, "alerts off");
    assertEquals("quiet fence move open (retry) fence moved open loud", changes());
  }

  @Test
  void theFailedStatementCanStillBeSkipped() throws IOException {
    playbook(FAILING.replace("repaired", "never"));
    assertEnds(operator("skip", "done by hand").run("run", "a.upg", "-i", "hosts.ini"), Exit.FINE, "skipped manually");
    assertEquals("quiet fence move open (skip) (done by hand) fence moved open loud", changes());
  }

  @Test
  void aStopDoesNotEnterItAgain() throws IOException {
    playbook(FAILING);
    assertEnds(operator("stop").run("run", "a.upg", "-i", "hosts.ini"), Exit.STOPPED, "UPG9001",
        "still set    nothing");
    assertEquals("quiet fence move open (stop) loud", changes());
  }

  @Test
  void aConfirmationIsAskedOutsideAndOnce() throws IOException {
    playbook("""
        with quiet() {
          with fenced() {
            foreach node in kv { step "move" { log("move"); confirm "Continue?"; log("moved") } }
          }
        }
        """);
    var result = operator("y").run("run", "a.upg", "-i", "hosts.ini");
    assertFalse(result.out().contains("failed") || result.out().contains("✗"), result.out());
    assertEnds(result, Exit.FINE,
        "Still set while upg waits: alerts off");
    assertEquals("quiet fence move open (y) fence moved open loud", changes());
  }

  @Test
  void equalConfirmationsEachGetAnAnswer() throws IOException {
    playbook("with fenced() { foreach word in [\"a\", \"b\"] { confirm \"Continue?\"; log(word) } }\n");
    assertEnds(operator("y", "n").run("run", "a.upg", "-i", "hosts.ini"), Exit.STOPPED, "Confirmation declined");
    assertEquals("fence open (y) fence a open (n) fence open", changes());
  }

  @Test
  void aQuestionOnTheWayBackToAnotherKeepsItsAnswer() throws IOException {
    playbook(ASKING + "with fenced() { with asking(\"a\") { confirm \"Move?\"; log(\"moved\") } }\n");
    assertEnds(operator("y", "y").run("run", "a.upg", "-i", "hosts.ini"), Exit.FINE);
    assertEquals("(y) a (y) a moved open", changes().replaceAll("(fence|open|unset) ", ""));
  }

  @Test
  void equalQuestionsOnTheWayBackDoNotRestartItForEver() throws IOException {
    playbook(ASKING + "with fenced() { with asking(word) foreach word in [\"a\", \"b\"] { log(\"moved\") } }\n");
    assertEnds(operator("y", "y").run("run", "a.upg", "-i", "hosts.ini"), Exit.FINE);
    assertEquals("(y) a (y) a b moved open", changes().replaceAll("(fence|open|unset) ", ""));
  }

  @Test
  void withoutATerminalNothingIsLeftForAConfirmation() throws IOException {
    playbook("with fenced() { confirm \"Continue?\"; log(\"moved\") }\n");
    assertEnds(run("run", "a.upg", "-i", "hosts.ini", "--yes"), Exit.FINE);
    assertEquals("fence moved open", changes());
  }

  @Test
  void aResumeLeavesItBeforeItReplays() throws IOException {
    playbook("wait until (probe kv[0] \"true\").code == 0 timeout 1s\n" + FAILING);
    write("stuck", "");
    assertEnds(run("run", "a.upg", "-i", "hosts.ini"), Exit.STOPPED, "writes refused");
    Files.delete(folder.resolve("stuck"));
    write("repaired", "");
    assertEnds(run("resume"), Exit.FINE);
    assertEquals("quiet fence move loud open quiet fence moved open loud", changes());
  }

  @Test
  void aScopeThatAnEditMakesItEnterAgainIsLeftAgain() throws IOException {
    playbook("with fenced() { log(\"move\") }\n");
    write("stuck", "");
    assertEnds(run("run", "a.upg", "-i", "hosts.ini"), Exit.STOPPED, "writes refused");
    Files.delete(folder.resolve("stuck"));
    playbook("with fenced() { remote kv[0] \"echo new >> DIR/log\"; log(\"move\") }\n");
    assertEnds(run("resume", "--accept-changes"), Exit.FINE);
    assertEquals("fence move open fence new open", changes());
  }

  @Test
  void aScopeThatStaysCannotBeHarmful() throws IOException {
    playbook("## @harmful\nscope drained() {\n  enter { log(\"a\") }\n  leave on failure skip { log(\"b\") }\n}\n");
    var lint = run("lint", "a.upg");
    assertTrue(lint.seen().contains("needs a scope without `leave on failure skip`"), lint.seen());
  }
}
