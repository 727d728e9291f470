package dev.upg.clusters.pegasus.shell;

/** Where a command of the shell writes to. */
final class Console {
  final StringBuilder out = new StringBuilder();
  final StringBuilder err = new StringBuilder();
  /** What {@code use} names. */
  String table = "";

  void out(String text) {
    out.append(text);
  }

  void line(String text) {
    out.append(text).append('\n');
  }

  void errorLine(String text) {
    err.append(text).append('\n');
  }
}
