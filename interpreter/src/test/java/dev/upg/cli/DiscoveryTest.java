package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.cli.terminal.Exit;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A node's variables are the lines of the file with its name. */
class DiscoveryTest extends CommandsInFolder {
  private static final String PLAYBOOK = """
      playbook "Discovery"
      type Server = node { home: path; port: int; unit: string? }
      inventory { group kv: Server { nodes 2; port: int = 7000; discover node -> inspect(node) } }
      probe inspect(node: node) -> map<string, string?> {
        let text = (probe node accept [0, 1] "cat DIR/${node.name}").stdout
        return { home: text.find("home=(.*)"), port: text.find("port=(.*)"), unit: text.find("unit=(.*)"), other: "x" }
      }
      require (probe kv[0] accept [0, 1] "test -e DIR/not-ready").code == 1
      foreach node in kv {
        remote node "rm DIR/${node.name}"
        remote node "test ! -e DIR/broken"
        say "${node.name} has ${node.home}, ${node.port}, ${node.unit ?? "no unit"}"
      }
      """;

  @BeforeEach
  void twoNodes() throws IOException {
    write("a.upg", PLAYBOOK.replace("DIR", folder.toString()));
    write("hosts.ini", "[kv]\nkv-1\nkv-2 port=7002\n[kv:vars]\nansible_connection=local\n");
    write("kv-1", "home=/opt/k v\nunit=kv\n");
    write("kv-2", "home=/opt/k v\nport=1\n");
  }

  @Test
  void theInventoryComesFirstAndTheDefaultLast() {
    assertSays(run("run", "a.upg", "-i", "hosts.ini").out(), "kv-1 has /opt/k v, 7000, kv",
        "kv-2 has /opt/k v, 7002, no unit");
  }

  @Test
  void thePlanShowsWhatWasFoundAndUsed() {
    var plan = run("plan", "a.upg", "-i", "hosts.ini").out();
    assertSays(plan, "found on kv-1, kv-2: home=/opt/k v\n", "found on kv-1: unit=kv\n");
    assertFalse(plan.contains("port="), plan);
  }

  @Test
  void aResumeKeepsWhatTheStoppedServerNoLongerShows() throws IOException {
    write("broken", "");
    assertEquals(Exit.STOPPED, run("run", "a.upg", "-i", "hosts.ini").code());
    Files.delete(folder.resolve("broken"));
    assertSays(run("resume").out(), "kv-1 has /opt/k v, 7000, kv", "Succeeded");
  }

  @Test
  void aRunThatHasChangedNothingDiscoversAgain() throws IOException {
    write("not-ready", "");
    assertEquals(Exit.STOPPED, run("run", "a.upg", "-i", "hosts.ini").code());
    Files.delete(folder.resolve("not-ready"));
    write("kv-1", "home=/srv/kv\n");
    assertSays(run("resume").out(), "kv-1 has /srv/kv, 7000, no unit");
  }

  @Test
  void aRequiredVariableThatIsNotFoundStopsTheRunButNotItsAbort() throws IOException {
    write("kv-2", "");
    assertSays(run("run", "a.upg", "-i", "hosts.ini").out(), "`kv-2` has no variable `home`", "Nothing was changed.");
    assertTrue(Files.exists(folder.resolve("kv-1")));
    assertSays(run("abort").out(), "Aborted");
  }

  @Test
  void aValueOfAnotherTypeIsRefused() throws IOException {
    write("kv-1", "home=/opt\nport=http\n");
    assertSays(run("run", "a.upg", "-i", "hosts.ini").out(),
        "The `port` that was found on `kv-1` is not a valid `int`");
  }

  @Test
  void commandsRunAsTheUserThatWasFoundAlsoInAResume() throws IOException {
    write("a.upg",
        PLAYBOOK.replace("DIR", folder.toString()).replace("other: \"x\"", "become: text.find(\"become=(.*)\")"));
    write("kv-2", "home=/opt\nbecome=no-such-user\n");
    assertSays(run("plan", "a.upg", "-i", "hosts.ini").out(), "become=no-such-user");
    assertEquals(Exit.STOPPED, run("run", "a.upg", "-i", "hosts.ini").code());
    write("kv-2", "home=/opt\n");
    assertSays(run("resume").out(), "no-such-user");
    assertTrue(Files.exists(folder.resolve("kv-2")));
  }

  @Test
  void aVariableCalledBecomeIsOnlyAVariable() throws IOException {
    write("a.upg", PLAYBOOK.replace("unit", "become").replace("DIR", folder.toString()));
    write("kv-1", "home=/opt\nbecome=no-such-user\n");
    assertSays(run("run", "a.upg", "-i", "hosts.ini").out(), "kv-1 has /opt, 7000, no-such-user", "Succeeded");
  }

  private static void assertSays(String text, String... parts) {
    for (var part : parts) {
      assertTrue(text.contains(part), part + " in\n" + text);
    }
  }
}
