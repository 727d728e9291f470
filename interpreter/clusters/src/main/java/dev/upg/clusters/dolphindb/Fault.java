package dev.upg.clusters.dolphindb;

import dev.upg.clusters.hosted.FaultArgument;
import dev.upg.clusters.hosted.FaultKind;
import dev.upg.practice.PracticeFault;
import java.util.stream.Stream;

/** What can be made to go wrong. Where a fault takes a node, it's the first one that it can take when none is named. */
enum Fault implements FaultKind {
  NEVER_STARTS("never-starts", Takes.NODE, "on the new version, this node exits at startup"), STAYS_OUT(
      "stays-out", Takes.CONTROLLER,
      "on the new version, this controller never becomes ready"), SLOW_DATA_NODE("slow-data-node", Takes.STORE,
          "after a restart, this node replays its redo log for 5 minutes"), STUCK_CHUNK("stuck-chunk", Takes.NOTHING,
              "a chunk is stuck in RECOVERING after the first data node restarts"), RECOVERY_FAILS("recovery-fails",
                  Takes.NOTHING,
                  "after the first data node restarts, a chunk's recovery fails five times and is aborted"), CORRUPT_PACKAGE(
                      "corrupt-package", Takes.NOTHING, "the package is truncated"), OLD_PLUGINS("old-plugins",
                          Takes.NOTHING,
                          "the plugin archive contains the old version's plugins"), OLD_LICENSE("old-license",
                              Takes.NOTHING, "the license only covers versions up to 2.00.7"), RESTARTS_DATA_NODES(
                                  "restarts-data-nodes", Takes.NOTHING,
                                  "the leader restarts any data node that is down for 2 s, even one stopped on purpose"), ELECTION(
                                      "election",
                                      Takes.NOTHING,
                                      "the leader steps down while the first data node is stopped"), CONTROLLER_BEHIND(
                                          "controller-behind", Takes.NOTHING,
                                          "after the first data node restarts, all replicas of a chunk are ahead of the controller");

  private enum Takes {
    NOTHING, NODE, CONTROLLER, STORE
  }

  private final String word;
  private final Takes takes;
  private final String description;

  Fault(String word, Takes takes, String description) {
    this.word = word;
    this.takes = takes;
    this.description = description;
  }

  @Override
  public PracticeFault told() {
    var usual = switch (takes) {
      case NOTHING -> "";
      case NODE, STORE -> "NODE (the first data node)";
      case CONTROLLER -> "NODE (the first controller)";
    };
    return new PracticeFault(word, usual, description);
  }

  @Override
  public String occasion() {
    return switch (this) {
      case NEVER_STARTS, STAYS_OUT -> "its node was never started with the new version";
      case SLOW_DATA_NODE -> "its node was never restarted";
      case STUCK_CHUNK, RECOVERY_FAILS, CONTROLLER_BEHIND -> "no data node was restarted";
      case ELECTION -> "no data node was stopped while there was a leader";
      case OLD_LICENSE -> "the license was never checked";
      case CORRUPT_PACKAGE, OLD_PLUGINS, RESTARTS_DATA_NODES -> "";
    };
  }

  /** @throws IllegalArgumentException when the fault has no meaning for such a cluster; the message is for the user */
  FaultArgument argument(DolphindbLayout layout) {
    if (!suits(layout.form())) {
      throw new IllegalArgumentException(
          "The fault `" + word + "` doesn't apply to the " + layout.description());
    }
    var stores = layout.stores();
    return switch (takes) {
      case NOTHING -> FaultArgument.NOTHING;
      case CONTROLLER -> FaultArgument.of("one of ", layout.controllers().getFirst(), layout.controllers());
      case STORE -> FaultArgument.of("one of ", stores.getFirst(), stores);
      case NODE -> FaultArgument.of("one of ", stores.getFirst(),
          Stream.concat(layout.controllers().stream(), stores.stream()).toList());
    };
  }

  private boolean suits(Form form) {
    return switch (this) {
      case ELECTION -> form == Form.HIGH_AVAILABILITY;
      case STAYS_OUT, STUCK_CHUNK, RECOVERY_FAILS, CONTROLLER_BEHIND, RESTARTS_DATA_NODES -> form.isCluster();
      default -> true;
    };
  }
}
