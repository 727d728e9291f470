package dev.upg.run.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A upg process that can hold leases.
 *
 * @param name {@code user@host}
 * @param system the same for two processes only if they can see each other's process IDs; empty if unknown
 */
public record Controller(String name, String system, long pid) {
  public static Controller current(String host) {
    var name = System.getProperty("user.name") + "@" + host;
    return new Controller(name, system(name), ProcessHandle.current().pid());
  }

  /** Containers may share a host name, and {@code hidepid} hides other users' processes. */
  private static String system(String name) {
    try {
      return name + " " + Files.readAllLines(Path.of("/proc/sys/kernel/random/boot_id")) + " "
          + Files.readSymbolicLink(Path.of("/proc/self/ns/pid"));
    } catch (IOException notLinux) {
      return "";
    }
  }

  /** If so, there is no need to wait for its lease to expire. */
  boolean knowsIsDead(Controller other) {
    return !system.isEmpty() && system.equals(other.system) && ProcessHandle.of(other.pid).isEmpty();
  }

  @Override
  public String toString() {
    return name + ", process " + pid;
  }
}
