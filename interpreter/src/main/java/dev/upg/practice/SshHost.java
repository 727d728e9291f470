package dev.upg.practice;

import java.nio.file.Path;
import java.util.Map;

/**
 * One host.
 *
 * @param folder home and working directory of its commands
 * @param port of its SSH server
 */
public record SshHost(String name, Path folder, String address, int port) {
  /** All hosts are this machine, so each keeps its temporary files and its lock in its own directory. */
  public Map<String, String> environment() {
    return Map.of("HOME", folder.toString(), "TMPDIR", folder.toString(), "UPG_LOCK_DIR", folder.toString());
  }
}
