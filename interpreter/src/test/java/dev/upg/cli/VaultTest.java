package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.cli.terminal.Exit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files were encrypted by ansible-core 2.20.3. */
class VaultTest {
  private static final Path SAMPLES = Path.of("src/test/resources/cli/vault");
  private static final Path PASSWORD = Path.of("src/test/resources/vault/password").toAbsolutePath();

  @TempDir
  private Path folder;

  @BeforeEach
  void files() throws IOException {
    try (var files = Files.walk(SAMPLES)) {
      for (var file : files.filter(file -> !file.equals(SAMPLES)).toList()) {
        Files.copy(file, folder.resolve(SAMPLES.relativize(file)));
      }
    }
  }

  @Test
  void secretsReachTheNodeAndNothingElse() throws IOException {
    var run = run("run", "secrets.upg", "-i", "hosts.yml", "-vv", "--vault-password-file", PASSWORD.toString());
    assertEquals(Exit.FINE, run.code(), run.seen());
    assertTrue(run.out().contains("<hidden>, <hidden>") && run.out().contains(" 11"), run.out());
    var all = new StringBuilder(run.seen());
    try (var files = Files.walk(folder.resolve(".upg"))) {
      for (var file : files.filter(Files::isRegularFile).toList()) {
        all.append(Files.readString(file));
      }
    }
    for (var secret : List.of("open sesame", "second token", "rhubarb", "sesame street")) {
      assertFalse(all.toString().contains(secret), secret);
    }
  }

  @Test
  void whoeverNeedsNoSecretNeedsNoPassword() {
    assertTrue(run("run", "plain.upg", "-i", "hosts.yml").out().contains("/srv"));
    var checked = run("inventory", "-i", "hosts.yml", "plain.upg").err();
    assertTrue(checked.startsWith("warning[UPG6005]: Can't decrypt")
        && checked.endsWith("The inventory meets the requirements of `plain.upg`.\n"), checked);
  }

  /** As Ansible recommends it: "Keep vaulted variables safely visible". */
  @Test
  void aVariableInClearMayNameTheSecret() throws IOException {
    Files.writeString(folder.resolve("group_vars/all/vars.yml"), "home: /srv\npassword: '{{ admin_password }}'\n");
    var playbook = folder.resolve("secrets.upg");
    Files.writeString(playbook, Files.readString(playbook).replace("admin_password", "password"));
    var run = run("run", "secrets.upg", "-i", "hosts.yml", "--vault-password-file", PASSWORD.toString());
    assertEquals(Exit.FINE, run.code(), run.seen());
    var refused = run("run", "secrets.upg", "-i", "hosts.yml");
    assertTrue(refused.err().contains("Can't decrypt the secret `password`") && refused.err().contains(
        "group_vars/all/vault.yml:1:1"), refused.err());
  }

  @Test
  void withoutThePasswordASecretIsRefusedWithTheReason() {
    var run = run("run", "secrets.upg", "-i", "hosts.yml");
    assertEquals(Exit.REFUSED, run.code());
    for (var told : List.of("Can't decrypt the secret `admin_password`", "group_vars/all/vault.yml:1:1",
        "Can't decrypt the secret `api_key`", "group_vars/kv.yml:2:1", "`--vault-password-file FILE`")) {
      assertTrue(run.err().contains(told), run.err());
    }
    assertEquals(Exit.FINE, run("lint", "-i", "hosts.yml", "secrets.upg").code(), "lint wants no secrets");
  }

  @Test
  void onlyASecretCanComeFromAVault() throws IOException {
    var playbook = folder.resolve("plain.upg");
    Files.writeString(playbook, Files.readString(playbook).replace("home: path", "home: path; admin_password: string"));
    var opened = run("run", "plain.upg", "-i", "hosts.yml", "--vault-id", "any@" + PASSWORD);
    assertEquals(Exit.REFUSED, opened.code());
    assertTrue(opened.err().contains("declare it as `secret`"), opened.err());
    var closed = run("run", "plain.upg", "-i", "hosts.yml");
    assertEquals(Exit.REFUSED, closed.code());
    assertTrue(closed.err().contains("UPG6004") && closed.err().contains("group_vars/all/vault.yml:1:1"), closed.err());
  }

  @Test
  void aResumedRunReadsThePasswordWhereTheRunDid() throws IOException {
    Files.writeString(folder.resolve("b.upg"),
        """
            playbook "B"
            inventory { group kv { nodes 1..; admin_password: secret } }
            foreach node in kv { remote node in "FOLDER" env { PASSWORD: node.admin_password } "test -e there && echo $PASSWORD" }
            """
            .replace("FOLDER", folder.toString()));
    assertEquals(Exit.STOPPED, run("run", "b.upg", "-i", "hosts.yml", "--vault-password-file", PASSWORD.toString())
        .code());
    Files.createFile(folder.resolve("there"));
    var resumed = run("resume");
    assertEquals(Exit.FINE, resumed.code(), resumed.seen());
  }

  @Test
  void parametersMayComeFromAnEncryptedFile() throws IOException {
    Files.writeString(folder.resolve("b.upg"), """
        playbook "B"
        param admin_password: secret
        param tokens: list<secret> = []
        param port: int = 1
        say "${tokens.size()} tokens"
        """);
    var file = folder.resolve("group_vars/all/vault.yml").toString();
    var refused = run("run", "b.upg", "--set-file", file);
    assertTrue(refused.err().contains("Can't read") && refused.err().contains("--vault-password-file"),
        refused.err());
    var opened = run("run", "b.upg", "--set-file", file, "--vault-password-file", PASSWORD.toString());
    assertTrue(opened.err().contains("` for the parameter `port`") && !opened.err().contains("7100"), opened
        .err());
    Files.writeString(folder.resolve("b.upg"), Files.readString(folder.resolve("b.upg")).replace("port: int = 1",
        "port: secret"));
    var run = run("run", "b.upg", "--set-file", file, "--vault-password-file", PASSWORD.toString());
    assertTrue(run.out().contains("2 tokens"), run.seen());
  }

  @Test
  void anInventoryIsShownWithoutSecrets() {
    var closed = run("inventory", "-i", "hosts.yml");
    assertEquals(Exit.FINE, closed.code(), closed.err());
    assertTrue(closed.err().contains("warning[UPG6005]") && !closed.out().contains("tokens"), closed.seen());
    var open = new Session(folder).with("ANSIBLE_VAULT_PASSWORD_FILE", PASSWORD.toString()).run("inventory", "-i",
        "hosts.yml", "--format", "json");
    assertEquals("", open.err());
    assertTrue(open.out().contains("\"port\":{\"value\":\"<hidden>\"") && !open.out().contains("7100"), open.out());
  }

  private Session.Result run(String... arguments) {
    return new Session(folder).run(arguments);
  }
}
