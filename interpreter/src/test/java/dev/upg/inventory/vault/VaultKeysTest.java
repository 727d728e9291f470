package dev.upg.inventory.vault;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.upg.Executable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VaultKeysTest {
  private static final Path SAMPLES = Path.of("src/test/resources/vault").toAbsolutePath();

  @TempDir
  private Path folder;
  private final Map<String, String> variables = new HashMap<>();
  private final List<String> asked = new ArrayList<>();

  @BeforeEach
  void home() throws IOException {
    variables.put("HOME", Files.createDirectories(folder.resolve("home")).toString());
  }

  @Test
  void passwordsAreTriedInAnsiblesOrder() throws IOException, VaultFailure {
    Files.writeString(folder.resolve("home/.ansible.cfg"), """
        [defaults]
        vault_identity_list = a@one , two ; more
        VAULT_PASSWORD_FILE: ~/$NAME
        [other]
        vault_password_file = no
        """);
    variables.put("NAME", "three");
    assertEquals("one two given home/three", tried("b@given"));
    Files.writeString(folder.resolve("ansible.cfg"), "[defaults]\n#vault_identity_list=no\nvault_password_file=near\n");
    assertEquals("near", tried());
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxrwxrwx"));
    assertEquals("one two home/three", tried(), "of a folder where everybody may write nothing is taken");
    Files.createDirectories(folder.resolve("etc"));
    Files.writeString(folder.resolve("etc/ansible.cfg"), "[defaults]\nvault_password_file = beside\n");
    variables.put("ANSIBLE_CONFIG", "etc");
    assertEquals("etc/beside", tried());
    variables.put("ANSIBLE_VAULT_PASSWORD_FILE", "set");
    variables.put("ANSIBLE_VAULT_IDENTITY_LIST", "dev@prompt,ops@list");
    assertEquals("list set", tried());
  }

  @Test
  void thePasswordOfTheSameIdComesFirst() throws IOException {
    var keys = keys("default@other", "prod@fitting", "more");
    var failure = assertThrows(VaultFailure.class, () -> keys.openUnattended(sample("id")));
    assertEquals(List.of("fitting", "other", "more"), names(failure));
  }

  @Test
  void aProgramIsRun() throws IOException, VaultFailure {
    program("pass", "printf 'sesame street\\n'");
    assertEquals("0123456789abcdef", keys("pass").openUnattended(sample("block")));
    program("pass-client.sh", "[ \"$1 $2\" = '--vault-id prod' ] && cat " + SAMPLES + "/password-prod");
    assertEquals(Files.readString(SAMPLES.resolve("id.txt")), keys("prod@pass-client.sh").openUnattended(sample("id")));
    program("fails", "exit 3");
    assertEquals("the password script `" + folder + "/fails` exited with status 3",
        assertThrows(VaultFailure.class, () -> keys("fails").openUnattended(sample("id"))).getMessage());
  }

  @Test
  void aPersonIsAskedOnce() throws IOException, VaultFailure {
    var keys = answering("wrong", "sesame street");
    assertThrows(VaultFailure.class, () -> keys.openUnattended(sample("block")));
    assertEquals(List.of(), asked);
    assertEquals("0123456789abcdef", keys.open(sample("block")));
    assertEquals("", keys.open(sample("empty")));
    assertEquals(List.of("Vault password: ", "Wrong password. Vault password: "), asked);
  }

  @Test
  void whoDoesNotKnowThePasswordIsNotAskedAgain() throws IOException {
    var keys = answering();
    for (int i = 0; i < 2; i++) {
      assertThrows(VaultFailure.class, () -> keys.open(sample("id")));
    }
    assertEquals(List.of("Vault password (prod): "), asked);
  }

  /** The files that were looked for, none of which is there. */
  private String tried(String... given) {
    var failure = assertThrows(VaultFailure.class, () -> keys(given).openUnattended(sample("plain")));
    return String.join(" ", names(failure));
  }

  private List<String> names(VaultFailure failure) {
    return List.of(failure.getMessage().split("; ")).stream().map(text -> text.replace("the password file `" + folder
        + "/", "").replace("` doesn't exist", "")).toList();
  }

  private VaultKeys keys(String... given) {
    return new AnsibleSettings(name -> Optional.ofNullable(variables.get(name)), folder).keys(List.of(given), Optional
        .empty());
  }

  private VaultKeys answering(String... answers) {
    var left = List.of(answers).iterator();
    return new VaultKeys(List.of(), Optional.of(question -> {
      asked.add(question);
      return left.hasNext() ? Optional.of(left.next().toCharArray()) : Optional.empty();
    }));
  }

  private void program(String name, String line) throws IOException {
    var file = Files.writeString(folder.resolve(name), "#!/bin/sh\n" + line + "\n");
    Executable.make(file);
  }

  private static VaultText sample(String name) throws IOException, VaultFailure {
    return VaultText.parse(Files.readString(SAMPLES.resolve(name + ".vault")));
  }
}
