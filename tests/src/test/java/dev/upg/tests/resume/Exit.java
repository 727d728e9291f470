package dev.upg.tests.resume;

/**
 * How a process ended.
 *
 * @param killed also true if the kill came after the end of the run
 * @param errors for people only
 */
record Exit(Status status, boolean killed, String errors) {
  enum Status { SUCCEEDED, ABORTED, FAILED, STOPPED, REFUSED, HELD, KILLED, CRASHED }

  boolean endsRun() {
    return status == Status.SUCCEEDED || status == Status.ABORTED;
  }

  @Override
  public String toString() {
    return status + (errors.isEmpty() ? "" : ": " + errors);
  }
}
