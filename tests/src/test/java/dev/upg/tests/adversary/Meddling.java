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
  DOWNGRADES,
  /** Restarts it with a version that is newer than the run's. */
  UPGRADES,
  /** The same, and stops it. */
  UPGRADES_AND_STOPS;

  void applyTo(Member member) {
    switch (this) {
      case NOTHING -> {
      }
      case STARTS -> start(member, member.installed);
      case STOPS -> member.state = Member.State.STOPPED;
      case RESTORES_FILES -> {
        STOPS.applyTo(member);
        member.installed = Cluster.OLD;
      }
      case DOWNGRADES -> start(member, Cluster.OLD);
      case UPGRADES -> start(member, Cluster.NEWER);
      case UPGRADES_AND_STOPS -> {
        UPGRADES.applyTo(member);
        STOPS.applyTo(member);
      }
    }
  }

  private static void start(Member member, String version) {
    member.installed = version;
    member.start();
  }
}
