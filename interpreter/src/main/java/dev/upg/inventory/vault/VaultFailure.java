package dev.upg.inventory.vault;

/** Why something encrypted stays closed, as the end of a sentence: {@code no password for it is known}. */
public final class VaultFailure extends Exception {
  public VaultFailure(String message) {
    super(message);
  }
}
