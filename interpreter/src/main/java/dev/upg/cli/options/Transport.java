package dev.upg.cli.options;

/** What carries commands to hosts. */
public enum Transport {
  /** The built-in client, except for hosts with settings that only the system's {@code ssh} supports. */
  auto,
  /** upg's own SSH. */
  sshj,
  /** The system's {@code ssh}. */
  openssh
}
