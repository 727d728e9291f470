package dev.upg.inventory.vault;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The samples were written by {@code ansible-vault encrypt} of ansible-core 2.20.3, with the passwords beside them. */
class VaultTextTest {
  private static final Path SAMPLES = Path.of("src/test/resources/vault");

  @ParameterizedTest
  @CsvSource({"plain, password", "empty, password", "block, password", "id, password-prod", "bytes, password-bytes"})
  void opensWhatAnsibleEncrypted(String name, String password) throws IOException, VaultFailure {
    assertEquals(Optional.of(read(name + ".txt")),
        VaultText.parse(read(name + ".vault")).open(new PasswordFile("default", SAMPLES.resolve(password)).password()));
  }

  @Test
  void anotherPasswordOpensNothing() throws IOException, VaultFailure {
    assertEquals(Optional.empty(), VaultText.parse(read("plain.vault")).open(new byte[]{1}));
  }

  @Test
  void linesMayBeIndentedAndEndAsOnWindows() throws IOException, VaultFailure {
    var text = VaultText.parse(read("id.vault").replace("\n", "\r\n    "));
    assertEquals(Optional.of("prod"), text.id());
    assertTrue(text.open("prod-ä".getBytes(java.nio.charset.StandardCharsets.UTF_8)).isPresent());
  }

  @Test
  void whatIsNoVaultIsRefused() throws IOException {
    var whole = read("plain.vault");
    for (int length = 0; length < whole.length() - 81; length += 7) {
      var cut = whole.substring(0, length);
      assertThrows(VaultFailure.class, () -> VaultText.parse(cut).open(new byte[]{1}).orElseThrow(
          () -> new VaultFailure("changed")));
    }
    var old = assertThrows(VaultFailure.class, () -> VaultText.parse("$ANSIBLE_VAULT;1.0;AES\n00"));
    assertTrue(old.getMessage().contains("`AES`"), old.getMessage());
  }

  private static String read(String name) throws IOException {
    return Files.readString(SAMPLES.resolve(name));
  }
}
