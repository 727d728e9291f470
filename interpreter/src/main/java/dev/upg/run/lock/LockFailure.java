package dev.upg.run.lock;

import dev.upg.transport.host.HostFailure;
import java.time.Duration;
import java.util.Map;

/** Why the cluster's lock can't be had. */
public sealed interface LockFailure {
  /**
   * Another run has it.
   *
   * @param node which node says so
   * @param idle how long ago the lease was renewed, by the node's clock
   */
  record Held(String node, Holder holder, Duration idle) implements LockFailure {
    /** True when the holder hasn't renewed its lease: its process is dead, or cut off. */
    public boolean isStale() {
      return idle.compareTo(ClusterLock.LEASE) > 0;
    }
  }

  /**
   * Its file on a node names nobody: a loss of power left it empty, say, or somebody wrote into it.
   *
   * @param line the first line of the file; may be empty
   */
  record Unreadable(String node, String line) implements LockFailure {}

  /**
   * Too few of the nodes that keep the lock can be asked: nobody knows whether another run has it.
   *
   * @param reasons by the node that can't be asked
   * @param unreached those of them that nothing can be run on, with the cause
   * @param nodes how many nodes are to keep the lock
   */
  record Unknown(Map<String, String> reasons, Map<String, HostFailure> unreached, int nodes) implements LockFailure {}

  /** The lock was not taken. */
  final class Denied extends Exception {
    private final transient LockFailure why;

    Denied(LockFailure why) {
      super(why.toString());
      this.why = why;
    }

    public LockFailure why() {
      return why;
    }
  }
}
