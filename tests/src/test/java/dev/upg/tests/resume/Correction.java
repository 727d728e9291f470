package dev.upg.tests.resume;

import dev.upg.tests.resume.Exit.Status;

/** Follows the operator's correction of a parameter, and checks that it stays once upg has taken it. */
final class Correction {
  private enum State { NONE, PENDING, TAKEN }

  private State state = State.NONE;

  void make() {
    state = State.PENDING;
  }

  /** Whether the operator still passes it. */
  boolean isPending() {
    return state == State.PENDING;
  }

  /** The operator stops passing it, without knowing whether upg has taken it. */
  void abandon() {
    if (isPending()) {
      state = State.NONE;
    }
  }

  /** Call it after each command. */
  void check(Exit exit, Cluster cluster) {
    if (!isPending() && exit.errors().contains("parameter flag")) {
      throw new Violation("accepted: upg asks about a parameter that nobody has passed", exit.errors());
    }
    if (state != State.NONE && !cluster.sentWithOldFlag.isEmpty()) {
      throw new Violation("accepted: a corrected value came back", cluster.sentWithOldFlag.toString());
    }
    int began = cluster.log.notes(Event.Topic.COMMAND).getLast().time();
    boolean hasWorked = exit.endsRun() || exit.status() == Status.FAILED
        || cluster.log.requests().stream().anyMatch(request -> request.time() > began);
    if (isPending() && hasWorked) {
      state = State.TAKEN;
    }
  }
}
