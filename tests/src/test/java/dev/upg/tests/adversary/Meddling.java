package dev.upg.tests.adversary;

/** What the operator does to a member between two commands. */
enum Meddling {
  NOTHING,
  /** With the files that it has. */
  STARTS,
  /** It is down afterwards. */
  STOPS,
  /** Stops it, and restores the old version's files. */
  RESTORES_FILES,
  /** The same, and starts it. */
  DOWNGRADES;

  void applyTo(Member member) {
    if (this != NOTHING && this != STARTS) {
      member.state = Member.State.STOPPED;
    }
    if (this == RESTORES_FILES || this == DOWNGRADES) {
      member.installed = Cluster.OLD;
    }
    if ((this == STARTS || this == DOWNGRADES) && !member.hasProcess()) {
      member.start();
    }
  }
}
