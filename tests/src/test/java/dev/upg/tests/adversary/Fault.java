package dev.upg.tests.adversary;

import java.util.List;

/** What can happen to a member. Unless it ends by itself, it lasts until the operator repairs the cluster. */
enum Fault {
  DIES,
  /** It keeps its process, and doesn't respond. */
  HANGS,
  /** It responds and votes, but its copy is stale. */
  FALLS_BEHIND,
  /** It keeps its process and responds, but is no longer part of the cluster. */
  LEAVES,
  /** The cluster has no leader for a few seconds, and then elects it. */
  WINS_ELECTION,
  /** It is the leader at once. */
  TAKES_OVER,
  /** It falls behind for a few seconds. */
  LAGS_BRIEFLY,
  /** It crashes, and is back at once as a new process. */
  RESTARTS,
  /** Its next start would discard its data. */
  GETS_UNSAFE_OPTION;

  static List<Fault> basic() {
    return List.of(DIES, HANGS, FALLS_BEHIND, LEAVES, WINS_ELECTION);
  }

  /** Whether it can alter the member's reply to this probe. */
  boolean showsIn(Verb probe) {
    return switch (this) {
      case DIES -> !List.of(Verb.NEXT_START, Verb.INSTALLED, Verb.PAST_VERSIONS, Verb.RECORD_VERSION).contains(probe);
      case RESTARTS -> probe == Verb.FIND_PROCESS || probe == Verb.IDENTIFY;
      case GETS_UNSAFE_OPTION -> probe == Verb.NEXT_START;
      default -> probe == Verb.STATUS;
    };
  }
}
