package dev.upg.clusters.host;

import dev.upg.practice.CommandWatcher;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.util.List;

/** One SSH host as a process of its own, for the launcher's warm-up run. */
public final class SingleHost {
  private SingleHost() {}

  /** Prints a scratch folder, its OpenSSH configuration and its port, a line each, and serves until stdin ends. */
  public static void main(String[] arguments) throws IOException {
    try (var work = new WorkFolder(); var hosts = new SshHosts(work.path(), List.of("node"), CommandWatcher.NONE)) {
      System.out.println(Files.createDirectory(work.path().resolve("scratch")));
      System.out.println(hosts.config());
      System.out.println(hosts.host("node").port());
      System.out.flush();
      System.in.transferTo(OutputStream.nullOutputStream());
    }
  }
}
