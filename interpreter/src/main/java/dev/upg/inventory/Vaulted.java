package dev.upg.inventory;

import dev.upg.inventory.vault.Once;
import dev.upg.inventory.vault.VaultFailure;
import dev.upg.inventory.vault.VaultKeys;
import dev.upg.inventory.vault.VaultText;
import java.util.Set;

/** A value that Ansible Vault has encrypted. It is opened when somebody wants it, and never shown. */
public final class Vaulted {
  /** Of YAML. */
  public static final Set<String> TAGS = Set.of("!vault", "!vault-encrypted");

  private final Once<Object> value;

  public Vaulted(String text, VaultKeys keys) {
    this(() -> keys.open(VaultText.parse(text)));
  }

  Vaulted(Once.Source<Object> source) {
    this.value = new Once<>(source);
  }

  /** What an encrypted file says: its texts, numbers and truths, wherever they are in it. */
  public static Object all(Object opened) {
    return Values.mapLeaves(opened, leaf -> switch (leaf) {
      case Vaulted closed -> closed;
      case Template template -> new Template(template.text(), true);
      default -> new Vaulted(() -> leaf);
    });
  }

  /** A text, or, from an encrypted file, a number or truth. It asks for the password if need be. */
  public Object open() throws VaultFailure {
    return value.get();
  }

  @Override
  public String toString() {
    return "<hidden>";
  }
}
