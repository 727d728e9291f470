package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.cli.terminal.Exit;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.JournalFile;
import dev.upg.run.journal.RunFolder;
import dev.upg.run.journal.RunKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Who goes on with a run gives its secrets again, and may mistype them. */
final class ResumedSecretsTest extends CommandsInFolder {
  private static final Path EXPECTED = Path.of("src/test/resources/cli/resume-secrets.txt");
  private static final String TOKEN = "param token: secret";

  @Test
  void anotherOneIsRefusedBeforeAnythingIsDone() throws IOException {
    fail(TOKEN, "token: open-sesame\n");
    show("resume", "--set", "token=open-sesane");
    // The file that the run was begun with is read again: what it says now counts.
    write("secrets.yml", "token: rotated-since\n");
    show("abort");
    assertEquals("open-sesame\n", Files.readString(folder.resolve("log")));
    write("mended", "");
    var rotated = run("resume", "--accept-changes");
    assertEquals(Exit.FINE, rotated.code(), rotated.toString());
    assertEquals("open-sesame\nrotated-since\n", Files.readString(folder.resolve("log")));
    compare(EXPECTED);
  }

  @Test
  void anyOfSeveralIsNoticed() throws IOException {
    fail(TOKEN + "\nparam keys: list<secret> = []\nparam more: map<string, secret> = {}\nparam old: secret? = none",
        "token: open-sesame\nkeys: [key-1, key-2]\nmore: {a: key-4}\n");
    write("secrets.yml", "token: open-sesame\nkeys: [key-1, key-3]\nmore: {a: key-4}\n");
    var refused = run("resume");
    assertEquals(Exit.REFUSED, refused.code());
    assertTrue(refused.err().contains(
        "\n  one of the secret parameters keys, more, token has a different value (mistyped or rotated?)\n"),
        refused.err());
    write("secrets.yml", "token: open-sesame\nkeys: [key-1, key-2]\nmore: {a: key-4}\nold: before\n");
    assertEquals(Exit.REFUSED, run("resume").code());
    write("secrets.yml", "more: {a: key-4}\nkeys: [key-1, key-2]\ntoken: open-sesame\n");
    write("mended", "");
    assertEquals(Exit.FINE, run("resume").code());
  }

  /** What is new or gone is told as that. */
  @Test
  void aChangedPlaybookIsToldByItself() throws IOException {
    fail(TOKEN, "token: open-sesame\n");
    write("a.upg", playbook(TOKEN + "\nparam other: secret? = none"));
    write("secrets.yml", "token: open-sesame\nother: sesame\n");
    var refused = run("resume");
    assertTrue(refused.err().contains("parameter other is new"), refused.err());
    assertFalse(refused.err().contains("different value"), refused.err());
  }

  @Test
  void aJournalTellsNoSecretAndNoTwoRunsAlike() throws IOException {
    fail(TOKEN, "token: open-sesame\n");
    var first = opened().secrets();
    assertFalse(Files.readString(latest().journal()).contains("sesame"));
    assertEquals(Exit.FINE, run("abort").code());
    fail(TOKEN, "token: open-sesame\n");
    assertNotEquals(first, opened().secrets());
    assertEquals(Exit.FINE, run("abort").code());
    fail("param plain: string", "plain: open-sesame\n");
    assertEquals(Optional.empty(), opened().secrets());
  }

  @Test
  void theHashesOfARealRunAreSlow() throws IOException {
    write("hosts.ini", "[web]\nweb-1 ansible_connection=local\n");
    write("a.upg", playbook(TOKEN));
    write("secrets.yml", "token: open-sesame\n");
    var session = new Session(folder).withSlowHashes();
    assertEquals(Exit.STOPPED,
        session.run("run", "a.upg", "-i", "hosts.ini", "--set-file", "secrets.yml", "--set", "folder=" + folder)
            .code());
    assertTrue(opened().secrets().orElseThrow().startsWith("PBKDF2WithHmacSHA256 40000 "));
    assertFalse(opened().facts().containsKey(RunKey.ROUNDS));
    write("mended", "");
    assertEquals(Exit.FINE, session.run("resume").code());
  }

  @Test
  void aResumeSaysWhatItPrepares() throws IOException {
    fail(TOKEN, "token: open-sesame\n");
    assertEquals("Connecting to the nodes…\n",
        new Session(folder).withProgress().run("resume").err());
    assertEquals("", new Session(folder).withProgress().run("resume", "--format", "json").err());
  }

  @Test
  void aReadOnlyRunNeedsNoKey() throws IOException {
    write("hosts.ini", "[web]\nweb-1 ansible_connection=local\n");
    write("a.upg", """
        playbook "Status"
        param token: secret
        inventory { group web { nodes 1.. } }
        say (probe web[0] stdin token "cat").stdout
        """);
    assertEnds(new Session(folder).withoutKey().run("run", "a.upg", "-i", "hosts.ini", "--set", "token=open-sesame"),
        Exit.FINE, "<hidden>");
  }

  @Test
  void onlyAChangeOrAnAnswerThatHoldsASecretUsesTheKey() throws IOException {
    write("hosts.ini", "[web]\nweb-1 ansible_connection=local\n");
    write("a.upg", """
        playbook "Log in"
        param token: secret
        inventory { group web { nodes 1.. } }
        say (probe web[0] stdin token "wc -c").stdout
        remote web[0] "true"
        say (probe web[0] stdin token "cat").stdout
        remote web[0] stdin token "wc -c"
        """);
    assertEnds(run("run", "a.upg", "-i", "hosts.ini", "--set", "token=open-sesame"), Exit.FINE);
    var effects = latest().contents().entries().stream()
        .filter(entry -> entry instanceof Entry.Look || entry instanceof Entry.Intent).toList();
    assertEquals(List.of(false, false, true, true), effects.stream().map(RunKey::isUsedBy).toList());
    assertFalse(((Entry.Look) effects.getFirst()).request().orElseThrow().contains("."));
  }

  /** As upg wrote them before it looked at secrets. */
  @Test
  void aJournalThatKeptNothingOfThemTakesAny() throws IOException {
    fail(TOKEN, "token: open-sesame\n");
    var entries = JournalFile.read(latest().journal()).entries();
    Files.write(latest().journal(), new byte[0]);
    var opened = opened(entries);
    try (var journal = JournalFile.create(latest().journal(), new Entry.Opened(opened.at(), opened.format(), opened
        .upg(), opened.identity(), opened.facts(), Optional.empty()))) {
      for (var entry : entries.subList(1, entries.size())) {
        journal.write(entry);
      }
    }
    assertFalse(Files.readString(latest().journal()).contains("\"secrets\":"));
    write("mended", "");
    var resumed = run("resume", "--set", "token=another");
    assertEquals(Exit.FINE, resumed.code(), resumed.toString());
  }

  private void fail(String parameters, String secrets) throws IOException {
    write("hosts.ini", "[web]\nweb-1 ansible_connection=local\n");
    Files.deleteIfExists(folder.resolve("mended"));
    write("a.upg", playbook(parameters));
    write("secrets.yml", secrets);
    var run = run("run", "a.upg", "-i", "hosts.ini", "--set-file", "secrets.yml", "--set", "folder=" + folder);
    assertEquals(Exit.STOPPED, run.code(), run.toString());
  }

  private static String playbook(String parameters) {
    var name = parameters.replaceFirst("param (\\w+).*(?s:.*)", "$1");
    return """
        playbook "Log in"

        param folder: path
        %s

        inventory { group web { nodes 1.. } }

        foreach node in web {
          remote node in folder stdin %s "cat >> log; echo >> log; test -e mended"
        }
        """.formatted(parameters, name);
  }

  private Entry.Opened opened() throws IOException {
    return opened(JournalFile.read(latest().journal()).entries());
  }

  private static Entry.Opened opened(List<Entry> entries) {
    return (Entry.Opened) entries.getFirst();
  }

  private RunFolder latest() throws IOException {
    return RunFolder.all(folder).getFirst();
  }
}
