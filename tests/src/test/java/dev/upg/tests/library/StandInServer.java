package dev.upg.tests.library;

import dev.upg.clusters.script.ScriptFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A shell that looks like a Java server in the process table. It exits when its directory is removed. */
final class StandInServer {
  private StandInServer() {}

  /** {@code sh start} then starts the version in the file {@code installed}, with these shell words as arguments. */
  static void install(Path home, String version, String arguments) throws IOException {
    ScriptFiles.run("cp", "/bin/sh", home.resolve("java").toString());
    Files.writeString(home.resolve("installed"), version + "\n");
    Files.writeString(home.resolve("start"), """
        cat installed >> starts
        setsid ./java -c 'while [ -e start ]; do sleep 1; done' %s > /dev/null 2>&1 < /dev/null &
        until grep -qx java /proc/$!/comm; do sleep 0.1; done
        """.formatted(arguments));
  }

  /** The versions that were started, separated by spaces. */
  static String starts(Path home) throws IOException {
    return String.join(" ", Files.readAllLines(home.resolve("starts")));
  }
}
