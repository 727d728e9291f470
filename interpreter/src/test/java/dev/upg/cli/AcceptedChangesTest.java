package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.cli.terminal.Exit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A run fails, its playbook is mended, and it goes on with {@code --accept-changes}. */
final class AcceptedChangesTest extends CommandsInFolder {
  private static final String PLAYBOOK = """
      playbook "Greet"

      use "lib.upg" as lib

      param folder: path

      inventory { group web { nodes 1.. } }

      foreach node in web {
        lib.note(node, "one", folder)
        remote node "test -e ${folder}/mended"
      }
      """;

  private static final String MODULE = """
      module lib

      action note(server: node, what: string, folder: path) {
        remote server "echo ${server.name} ${what} >> ${folder}/log"
      }
      """;

  @BeforeEach
  void fail() throws IOException {
    write("hosts.ini", "[web]\nweb-1 ansible_connection=local\nweb-2 ansible_connection=local\n");
    write("a.upg", PLAYBOOK);
    write("lib.upg", MODULE);
    assertEquals(Exit.STOPPED, run("run", "a.upg", "-i", "hosts.ini", "--set", "folder=" + folder).code());
  }

  private String log() throws IOException {
    return String.join(", ", Files.readAllLines(folder.resolve("log")));
  }

  @Test
  void anInsertedCommandRunsAndNoneRunsTwice() throws IOException {
    write("mended", "");
    write("a.upg", PLAYBOOK.replace("{\n  lib", "{\n  lib.note(node, \"zero\", folder)\n  lib"));
    write("lib.upg", MODULE.replace("{\n  remote", "{\n  remote server \"test -d ${folder}\"\n  remote"));
    show("resume");
    show("resume", "--accept-changes");
    show("show");
    assertEquals("web-1 one, web-1 zero, web-2 zero, web-2 one", log());
    compare(Path.of("src/test/resources/cli/accepted-changes.txt"));
    assertEquals(Exit.FINE, run("report").code());
  }

  /** What was accepted once is what the run has from then on. */
  @Test
  void theNextProcessHasTheChangedPlaybook() throws IOException {
    write("a.upg", PLAYBOOK.replace("{\n  lib", "{\n  lib.note(node, \"zero\", folder)\n  lib"));
    assertEquals(Exit.STOPPED, run("resume", "--accept-changes").code());
    assertEquals(Exit.STOPPED, run("resume").code());
    write("mended", "");
    write("a.upg", PLAYBOOK.replace("{\n  lib",
        "{\n  lib.note(node, \"first\", folder)\n  lib.note(node, \"zero\", folder)\n  lib"));
    var refused = run("resume");
    assertTrue(
        refused.err().contains("line 10 was `lib.note(node, \"zero\", folder)`, is now `lib.note(node, \"first\""),
        refused.err());
    assertEquals(Exit.FINE, run("resume", "--accept-changes").code());
    assertEquals("web-1 one, web-1 zero, web-1 first, web-2 first, web-2 zero, web-2 one", log());
  }

  /** As of a run whose files were lost: a command counts where it stood, if it says the same. */
  @Test
  void withoutTheOldPlaybookOnlyTheSameCommandCounts() throws IOException {
    try (var runs = Files.list(folder.resolve(".upg/runs"))) {
      Files.delete(runs.findFirst().orElseThrow().resolve("sources.json"));
    }
    write("mended", "");
    write("a.upg", PLAYBOOK + "remote web[0] \"true\"\n");
    assertEquals(Exit.FINE, run("resume", "--accept-changes").code());
    assertEquals("web-1 one, web-2 one", log());
  }

  /** A setting that stays when its block fails: with its {@code with} gone, nothing restores it. */
  @Test
  void aSettingWhoseScopeWasRemovedIsToldFirst() throws IOException {
    assertEquals(Exit.FINE, run("abort").code());
    write("b.upg", """
        playbook "Drain"

        inventory { group web { nodes 1.. } }

        scope drained(server: node) {
          let weight = (probe server "echo 100").stdout.trim()
          enter { remote server "true" }
          leave on failure skip { remote server "echo ${weight}" }
        }

        foreach node in web {
          with drained(node) {
            remote node "true"
            remote node "test -e mended"
          }
        }
        """);
    assertEquals(Exit.STOPPED, run("run", "b.upg", "-i", "hosts.ini").code());
    var playbook = Files.readString(folder.resolve("b.upg"));
    write("b.upg", playbook.replace("with drained(node)", "step \"restart\""));
    var resumed = run("resume", "--accept-changes");
    assertEquals(Exit.STOPPED, resumed.code());
    assertTrue(
        resumed.out().contains("Still set, but removed from the playbook: web-1: drained(node); weight was 100\n"),
        resumed.out());
    write("b.upg", playbook);
    assertEquals(Exit.FINE, run("abort", "--accept-changes").code());
  }
}
