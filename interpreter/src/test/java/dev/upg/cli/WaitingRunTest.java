package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Gate;
import dev.upg.cli.terminal.Exit;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A run that stops at a {@code confirm} that nobody can answer is waiting for people, and failed for programs. */
@Gate
class WaitingRunTest extends CommandsInFolder {
  private static final String HEAD = """
      playbook "Upgrade"
      inventory { group kv { nodes 3.. } }
      action install(node: node) { remote node timeout 10s "touch DIR/${node.name}" }
      """;
  private static final String CANARY = """
      foreach node in kv {
        step "canary" { if node.name == "kv-2" { confirm canary: "Continue?" } }
        install(node)
      }
      confirm "No way back?"
      remote kv[0] timeout 10s "touch DIR/irreversible"
      """;

  @BeforeEach
  void threeNodes() throws IOException {
    write("hosts.ini", "[kv]\nkv-1\nkv-2\nkv-3\n[kv:vars]\nansible_connection=local\n");
  }

  private void playbook(String text) throws IOException {
    write("a.upg", (HEAD + text).replace("DIR", folder.toString()));
  }

  private String play(String text) throws IOException {
    playbook(text);
    var result = run("run", "a.upg", "-i", "hosts.ini");
    assertEquals(Exit.STOPPED, result.code(), result.toString());
    return result.out();
  }

  private static void assertHas(String text, String... parts) {
    List.of(parts).forEach(part -> assertTrue(text.contains(part), part + " in\n" + text));
  }

  private static void assertWaits(String text, String... parts) {
    assertHas(text, parts);
    assertHas(text, "waiting");
    assertFalse(text.toLowerCase(Locale.ROOT).contains("failed") || text.contains("✗") || text.contains("--yes"), text);
  }

  @Test
  void peopleReadWaiting() throws IOException {
    assertWaits(play(CANARY), "Waiting for an answer after", "waiting[UPG9021]: Confirmation required: Continue?",
        "continue     upg resume --approve canary   answers yes");
    assertWaits(run("show").out(), "state        waiting for an answer", " --approve canary   answers yes");
    assertWaits(run("runs").out());
    assertWaits(run("show", "--log").out(), "run finished: WAITING");
    var html = run("report", "--out", "-").out().replaceAll("(?s)<style.*?</style>|<p class=\"legend\">.*?</p>|<[^>]*>",
        " ");
    assertWaits(html, "Waiting for an answer", "canary (waiting)", "--approve canary");
  }

  @Test
  void programsReadFailedAndTheName() throws IOException {
    playbook(CANARY);
    assertHas(run("run", "a.upg", "-i", "hosts.ini", "--format", "json").out(), "\"outcome\":\"failed\"",
        "\"waitingFor\":\"canary\"");
    assertHas(run("show", "--format", "json").out(), "\"state\":\"failed\"", "\"waitingFor\":\"canary\"");
    assertHas(run("report", "--format", "json", "--out", "-").out().replace(" ", ""), "\"state\":\"failed\"",
        "\"waitingFor\":\"canary\"");
  }

  @Test
  void theOfferedCommandAnswersOneQuestion() throws IOException {
    play(CANARY);
    assertWaits(run("resume", "--approve", "canary").out(), "upg resume --approve a.upg:8 ");
    assertFalse(Files.exists(folder.resolve("irreversible")));
    assertEquals(Exit.FINE, run("resume", "--approve", "a.upg:8").code());
    assertHas(run("runs").out(), "succeeded");
  }

  @Test
  void aBatchWaitsOnce() throws IOException {
    assertWaits(play("foreach node in kv batch 3 {\nconfirm go: \"Install?\"\ninstall(node)\n}"),
        "upg resume --approve go ");
  }

  @Test
  void aNodeThatIsStoppedBeforeTheQuestionWaitsToo() throws IOException {
    var out = play("""
        foreach node in kv batch 2 {
          let test = if node.name == "kv-1" then "test -e DIR/begun" else "touch DIR/begun; false"
          wait until (probe node accept [0, 1] timeout 1m "sh -c ${test}").code == 0 every 100ms timeout 5m
          confirm go: "Install?"
          install(node)
        }""");
    assertHas(out, "! kv-1  waiting", "! kv-2  waiting", "upg resume --approve go ");
  }

  @Test
  void aLoopThatToleratesFailuresDoesNotPassTheQuestion() throws IOException {
    assertWaits(play(CANARY.replace("in kv {", "in kv stop after 2 failures {")), "upg resume --approve canary ");
    assertFalse(Files.exists(folder.resolve("kv-3")));
  }

  @Test
  void aFailedNodeOutweighsTheQuestion() throws IOException {
    assertHas(play(
        "foreach node in kv stop after 2 failures { remote node timeout 10s \"test ${node.name} != kv-1\" }\nconfirm go: \"Go?\""),
        "Failed after", "A command failed on `kv-1`", "--approve go");
    assertHas(run("runs").out(), "failed");
  }

  @Test
  void aDeclinedQuestionIsNotWaiting() throws IOException {
    playbook(CANARY);
    assertHas(new Session(folder).answering("no").run("run", "a.upg", "-i", "hosts.ini").out(), "Failed after",
        "Confirmation declined");
    assertFalse(run("runs").out().contains("waiting"));
  }
}
