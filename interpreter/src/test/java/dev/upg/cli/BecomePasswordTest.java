package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.SudoServer;
import dev.upg.Thorough;
import dev.upg.cli.terminal.Exit;
import dev.upg.cli.terminal.PassphrasePrompt;
import dev.upg.transport.host.SudoPasswords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Thorough
final class BecomePasswordTest extends CommandsInFolder {
  private static final Path SAMPLES = Path.of("src/test/resources").toAbsolutePath();
  private static final String VAULT_KEY = SAMPLES.resolve("vault/password").toString();
  /** Also {@code admin_password} in the encrypted sample. */
  private static final String PASSWORD = "open sesame";

  private SudoServer server;

  @BeforeEach
  void start() throws Exception {
    server = new SudoServer(folder, PASSWORD, "dash");
    Files.writeString(server.home().resolve("notes"), "it is " + PASSWORD + "\n");
    write("a.upg", """
        playbook "Restart"
        inventory { group kv { nodes 1.. } }
        foreach node in kv {
          remote node timeout 1m "echo drained >>log"
          let notes = remote node as "root" timeout 1m "id -un >>log; cat notes"
          remote node timeout 1m on resume rerun "test ! -e broken"
          say notes.stdout.trim()
        }
        """);
  }

  @AfterEach
  void stop() {
    if (server != null) {
      server.close();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"ansible_become_password", "ansible_become_pass", "ansible_sudo_pass",
      "ansible_sudo_password"})
  void worksAndIsMasked(String name) throws IOException {
    write("hosts.ini", "[kv]\nn1 " + name + "='" + PASSWORD + "'\n");
    assertSucceeds(upg("run", "-vv"));
  }

  @Test
  void isDecryptedOnlyIfSudoAsks() throws IOException {
    write("hosts.ini", "[kv]\nn1 ansible_become_password='{{ admin_password }}'\n");
    Files.copy(SAMPLES.resolve("cli/vault/group_vars/all/vault.yml"),
        Files.createDirectory(folder.resolve("group_vars")).resolve("all.yml"));
    assertRefused(upg("run"), "--vault-password-file");
    assertSucceeds(upg("run", "--vault-password-file", VAULT_KEY));
    server.setRules("oper ALL=(ALL) NOPASSWD: ALL");
    assertEquals(Exit.FINE, upg("run").code());
  }

  @Test
  void aResumeGetsTheOutputThatHadThePassword() throws IOException {
    write("hosts.ini", "[kv]\nn1 ansible_become_password='" + PASSWORD + "'\n");
    var broken = Files.createFile(server.home().resolve("broken"));
    assertEquals(Exit.STOPPED, upg("run").code());
    Files.delete(broken);
    assertSucceeds(session().run("resume"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"run", "plan"})
  void aWrongOneOnTheLastNodeIsRefusedBeforeAnyChange(String command) throws IOException {
    write("hosts.ini", "[kv]\nn1\nn2 ansible_become_password=mistyped\nn3 ansible_become_password=mistyped\n"
        + "[kv:vars]\nansible_become_password=" + PASSWORD + "\n");
    var refused = upg(command);
    assertRefused(refused, "sudo rejected the password on `n2`");
    assertFalse(refused.seen().contains("mistyped"), refused.seen());
    assertEquals(1, server.attempts().stream().filter("mistyped"::equals).count());
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {"1.10 | needs quotes", "abc | at least 4 characters",
      "\"one line\\nanother\" | no line break", "\"{{ lookup('env', 'PW') }}\" | can't be used"})
  void oneThatCannotBeUsedIsNotSent(String value, String why) throws IOException {
    write("hosts.ini", "[kv]\nn1\n");
    Files.writeString(Files.createDirectory(folder.resolve("host_vars")).resolve("n1.yml"),
        "ansible_become_password: " + value + "\n");
    assertRefused(upg("run"), why);
    assertEquals(List.of(), server.attempts());
  }

  @Test
  void withoutOneTheErrorSaysWhatToSet() throws IOException {
    write("hosts.ini", "[kv]\nn1 ansible_become=true\n");
    var failed = upg("run");
    assertTrue(failed.seen().contains("Set `ansible_become_password`"), failed.seen());
    assertRefused(upg("run", "-K"), "`--ask-become-pass` needs a terminal");
  }

  @Test
  void theOptionAsksAtOnce() {
    var asked = new ArrayList<String>();
    var prompt = new PassphrasePrompt(Optional.of(PASSWORD::toCharArray), asked::add, () -> {});
    var passwords = new SudoPasswords(Map.of());
    assertTrue(prompt.offer(passwords, false));
    assertFalse(passwords.isSet("n1"));
    assertTrue(prompt.offer(passwords, true));
    assertEquals(List.of("sudo password: "), asked);
    assertTrue(passwords.isSet("n1"));
    assertEquals(Set.of(PASSWORD), passwords.known());
  }

  private Session.Result upg(String command, String... options) {
    return session()
        .run(
            Stream.concat(Stream.of(command, "a.upg", "-i", "hosts.ini", "--ssh-config", server.sshConfig().toString()),
                Stream.of(options)).toArray(String[]::new));
  }

  private Session session() {
    return new Session(folder).with("UPG_LOCK_DIR", server.home().toString());
  }

  private void assertSucceeds(Session.Result run) throws IOException {
    assertEquals(Exit.FINE, run.code(), run.seen());
    assertEquals("drained\nroot\n", Files.readString(server.home().resolve("log")));
    assertTrue(run.out().contains("it is <hidden>"), run.out());
    assertFalse(run.seen().contains(PASSWORD) || run.seen().contains("ignores"), run.seen());
    try (var files = Files.walk(folder.resolve(".upg"))) {
      for (var file : files.filter(Files::isRegularFile).toList()) {
        assertFalse(Files.readString(file).contains(PASSWORD), file.toString());
      }
    }
  }

  private void assertRefused(Session.Result run, String why) {
    assertEquals(Exit.REFUSED, run.code(), run.seen());
    assertTrue(run.err().contains(why), run.seen());
    assertFalse(Files.exists(server.home().resolve("log")));
  }
}
