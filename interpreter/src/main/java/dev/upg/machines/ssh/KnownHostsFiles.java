package dev.upg.machines.ssh;

import dev.upg.machines.host.HostFailure;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The known_hosts files of all connections. Thread-safe. */
final class KnownHostsFiles {
  private static final UnchangedFiles<KnownHostsEntry> FILES = new UnchangedFiles<>(KnownHosts::entries);

  private KnownHostsFiles() {}

  /** Files that don't exist are empty. */
  static KnownHosts read(String host, List<Path> wanted) throws HostFailure.CannotConnect {
    var entries = new ArrayList<List<KnownHostsEntry>>();
    for (var file : wanted) {
      try {
        entries.add(FILES.read(file));
      } catch (NoSuchFileException missing) {
        continue;
      } catch (IOException e) {
        throw new HostFailure.CannotConnect(host, "Can't read a known_hosts file: " + e.getMessage(),
            "Make the file readable by your user.");
      }
    }
    return new KnownHosts(entries);
  }
}
