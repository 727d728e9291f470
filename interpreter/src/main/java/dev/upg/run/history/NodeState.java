package dev.upg.run.history;

import dev.upg.run.event.ClusterStatus;
import dev.upg.run.event.ClusterStatus.State;
import dev.upg.run.journal.Entry;
import java.util.List;
import java.util.Optional;

/**
 * A node of a run at one moment. The summary, {@code upg show}, the reports and the lock all read this.
 *
 * @param isFinished whether no loop has work left for it, even if none has changed it
 * @param lastTurn how its last turn in a loop stands; empty before the first
 * @param isExcluded whether the {@code where} of its last loop has left it out
 * @param changes the last attempt of each change in its work, wherever that was made
 * @param isLeftDown whether it may be down, and lacks more than a check. A rollback may take only such a server down while another is
 * @param keepsServer whether it has changes, but only uploads, backups, drains and their like
 */
public record NodeState(ClusterStatus.Node status, boolean isFinished, Optional<Entry.Node.State> lastTurn,
    boolean isExcluded, List<Change> changes, boolean isLeftDown, boolean keepsServer) {
  public String name() {
    return status.name();
  }

  /** Whether the run has changed it, and has nothing left to do there. */
  public boolean isDone() {
    return (status.state() == State.DONE && !status.unchanged()) || (isFinished && status.state() == State.MAY_BE_DOWN);
  }

  /** Whether the run has changed it, and has more to do there. */
  public boolean isUnfinished() {
    return switch (status.state()) {
      case MAY_BE_DOWN -> !isFinished;
      case UNFINISHED, PENDING -> true;
      case IN_PROGRESS -> !changes.isEmpty();
      case DONE, CHANGED, NOT_TOUCHED, GIVEN_UP -> false;
    };
  }

  public boolean isGivenUp() {
    return status.state() == State.GIVEN_UP;
  }
}
