package dev.upg.transport.host;

/**
 * What tells one machine from another at the same address. A part is empty if it isn't known.
 *
 * @param hostKey the fingerprint of the key that its SSH server presented
 * @param machineId the content of {@code /etc/machine-id}
 */
public record MachineIdentity(String hostKey, String machineId) {
  public static final MachineIdentity UNKNOWN = new MachineIdentity("", "");
}
