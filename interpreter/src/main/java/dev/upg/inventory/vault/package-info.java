/**
 * Texts that Ansible Vault has encrypted, and the passwords that Ansible would open them with. Entries:
 * {@link dev.upg.inventory.vault.VaultText} and {@link dev.upg.inventory.vault.VaultKeys}.
 */
package dev.upg.inventory.vault;
