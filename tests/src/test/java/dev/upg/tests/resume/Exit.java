package dev.upg.tests.resume;

import java.util.List;
import java.util.stream.Collectors;

/**
 * How a process ended.
 *
 * @param killed also true if the kill came after the end of the run
 * @param errors what it printed about its failure
 * @param commands the {@code continue}, {@code or} and {@code restore} lines of its summary, or after a kill of {@code upg show}
 */
record Exit(Status status, boolean killed, String errors, List<Line> commands) {
  record Line(String title, String command) {}

  enum Status { SUCCEEDED, ABORTED, FAILED, STOPPED, REFUSED, HELD, KILLED, CRASHED }

  boolean endsRun() {
    return status == Status.SUCCEEDED || status == Status.ABORTED;
  }

  @Override
  public String toString() {
    return status + (errors.isEmpty() ? "" : ": " + errors)
        + commands.stream().filter(line -> line.command().contains("--"))
            .map(line -> " | " + line.title() + " " + line.command()).collect(Collectors.joining());
  }
}
