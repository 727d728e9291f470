package dev.upg.inventory;

import dev.upg.inventory.vault.VaultFailure;
import dev.upg.inventory.vault.VaultKeys;
import dev.upg.inventory.vault.VaultText;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A value that Ansible Vault has encrypted. It is opened when somebody wants it, and never shown. */
public final class Vaulted {
  /** Of YAML. */
  public static final Set<String> TAGS = Set.of("!vault", "!vault-encrypted");

  @FunctionalInterface
  interface Source { Object open() throws VaultFailure; }

  private final Source source;
  private Optional<Object> value = Optional.empty();
  private Optional<VaultFailure> failure = Optional.empty();

  public Vaulted(String text, VaultKeys keys) {
    this(() -> keys.open(VaultText.parse(text)));
  }

  Vaulted(Source source) {
    this.source = source;
  }

  /** What an encrypted file says: its texts, numbers and truths, wherever they are in it. */
  public static Object all(Object opened) {
    return Values.mapLeaves(opened, leaf -> switch (leaf) {
      case Vaulted closed -> closed;
      case Template template -> new Template(template.text(), true);
      default -> new Vaulted(() -> leaf);
    });
  }

  static boolean isIn(Object value) {
    return value instanceof Vaulted || value instanceof Collection<?> items && items.stream().anyMatch(Vaulted::isIn)
        || value instanceof Map<?, ?> map && isIn(map.values());
  }

  /** A text, or, from an encrypted file, a number or truth. It asks for the password if need be. */
  public synchronized Object open() throws VaultFailure {
    if (failure.isPresent()) {
      throw failure.get();
    }
    if (value.isEmpty()) {
      try {
        value = Optional.of(source.open());
      } catch (VaultFailure e) {
        failure = Optional.of(e);
        throw e;
      }
    }
    return value.get();
  }

  @Override
  public String toString() {
    return "<hidden>";
  }
}
