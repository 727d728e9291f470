package dev.upg.cli;

import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What {@code discover} returns is in the file {@code found}. */
final class GuessesTest extends CommandsInFolder {
  private static final String PLAYBOOK = """
      playbook "Guesses"
      use service
      use table
      inventory { group kv { nodes 1; home: path; config: path?; discover node -> inspect(node) } }
      probe inspect(node: node) -> map<string, string> { return table.pairs((probe node "cat DIR/found").stdout) }
      remote kv[0] "true"
      remote kv[0] "test ! -e DIR/broken"
      say "guessed: [${["home", "config"].where(name -> service.is_guessed(kv[0], name)).join(" ")}]"
      """;

  @BeforeEach
  void aGuessedFile() throws IOException {
    write("a.upg", PLAYBOOK.replace("DIR", folder.toString()));
    write("hosts.ini", "[kv]\nkv-1 ansible_connection=local\n");
    write("found", "home:/opt\nconfig:a.conf\nuser:kv\nguessed:config\n");
  }

  private Session.Result upg(String command) {
    return run(command, "a.upg", "-i", "hosts.ini");
  }

  @Test
  void thePlanShowsAGuessUnlessTheInventoryHasTheValue() throws IOException {
    assertEnds(upg("plan"), 0, "found on kv-1: config=a.conf (a guess)", "guessed: [config]");
    write("hosts.ini", "[kv]\nkv-1 ansible_connection=local config=a.conf\n");
    assertEnds(upg("plan"), 0, "guessed: []");
  }

  @Test
  void aGuessStaysOneUntilSomethingKnowsBetter() throws IOException {
    write("broken", "");
    assertEnds(upg("run"), 3, "config=a.conf (a guess)");
    Files.delete(folder.resolve("broken"));
    write("found", "");
    assertEnds(run("resume"), 0, "guessed: [config]");
    assertEnds(upg("plan"), 0, "config=a.conf (a guess, from run ", "guessed: [config]");
    write("found", "home:/srv\nconfig:b.conf\nsource:its unit\n");
    assertEnds(upg("plan"), 0, "home=/opt user=kv (from run ", "config=b.conf (from its unit)", "guessed: []");
  }
}
