package dev.upg.run.session;

import dev.upg.language.source.Resources;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Which upg this is, and where it runs: as journals, locks and plans record it. */
public final class ThisProcess {
  private ThisProcess() {}

  public static String upg() {
    return "upg " + version();
  }

  public static String version() {
    return Resources.text("/upg.properties").strip().substring("version=".length());
  }

  public static String machine() {
    try {
      // This needs no DNS, which often doesn't know a container's name.
      return String.join("", Files.readAllLines(Path.of("/proc/sys/kernel/hostname")));
    } catch (IOException notLinux) {
      return resolvedName();
    }
  }

  private static String resolvedName() {
    try {
      return InetAddress.getLocalHost().getHostName();
    } catch (UnknownHostException e) {
      // A machine that can't look up its own name still has what is set for its shells.
      return System.getenv().getOrDefault("HOSTNAME", "this machine");
    }
  }
}
