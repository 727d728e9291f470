package dev.upg.show.findings;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.Optional;

/** A way to write a report down. */
public interface Format {
  void write(Report report, PrintWriter out) throws IOException;

  /** What a person should know of the findings that this way leaves out; empty when all are written. */
  default Optional<String> cut(Report report) {
    return Optional.empty();
  }
}
