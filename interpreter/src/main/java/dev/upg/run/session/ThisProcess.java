package dev.upg.run.session;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;

/** Which upg this is, and where it runs: as journals, locks and plans record it. */
public final class ThisProcess {
  private ThisProcess() {}

  public static String upg() {
    return "upg " + version();
  }

  public static String version() {
    var properties = new Properties();
    try (var file = ThisProcess.class.getResourceAsStream("/upg.properties")) {
      properties.load(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return properties.getProperty("version");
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
      return Map.copyOf(System.getenv()).getOrDefault("HOSTNAME", "this machine");
    }
  }
}
