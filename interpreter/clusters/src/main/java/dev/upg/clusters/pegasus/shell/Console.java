package dev.upg.clusters.pegasus.shell;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Where a command of the shell writes to. */
final class Console {
  final StringBuilder out = new StringBuilder();
  final StringBuilder err = new StringBuilder();
  private final Path directory;
  /** What {@code use} names. */
  String table = "";

  Console(Path directory) {
    this.directory = directory;
  }

  void out(String text) {
    out.append(text);
  }

  void line(String text) {
    out.append(text).append('\n');
  }

  void error(String text) {
    err.append(text);
  }

  void errorLine(String text) {
    err.append(text).append('\n');
  }

  /** A file as the shell reads or writes it. */
  Path file(String name) {
    return directory.resolve(name);
  }

  /** Prints the report, or writes it to the file of {@code -o}. */
  void print(Report report, Options options) {
    var text = report.print(options);
    if (!options.has('o')) {
      out(text);
      return;
    }
    try {
      Files.writeString(file(options.value('o')), text);
    } catch (IOException e) {
      errorLine("open file " + options.value('o') + " failed");
    }
  }
}
