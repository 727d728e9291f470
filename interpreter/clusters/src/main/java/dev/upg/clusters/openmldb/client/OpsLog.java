package dev.upg.clusters.openmldb.client;

import java.io.IOException;

/** The two streams of {@code openmldb_ops.py}: its log goes to stderr, by python's rules. */
public interface OpsLog {
  /** Takes lines, each with a letter before it: {@code o} of stdout, {@code e} of stderr, {@code x} the exit status. */
  void line(String line) throws IOException;

  default void info(String text) throws IOException {
    log("INFO: " + text);
  }

  default void warning(String text) throws IOException {
    log("WARNING: " + text);
  }

  default void error(String text) throws IOException {
    log("ERROR: " + text);
  }

  default void log(String text) throws IOException {
    for (var line : text.split("\n", -1)) {
      line("e" + line);
    }
  }

  default void print(String text) throws IOException {
    for (var line : text.lines().toList()) {
      line("o" + line);
    }
  }

  default void exit(int code) throws IOException {
    line("x" + code);
  }
}
