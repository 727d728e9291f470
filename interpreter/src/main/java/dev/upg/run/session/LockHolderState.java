package dev.upg.run.session;

import dev.upg.run.history.RunRecord;
import dev.upg.run.journal.RunFiles;
import dev.upg.run.journal.RunFolder;
import dev.upg.run.journal.RunStore;
import dev.upg.run.lock.Holder;
import dev.upg.run.lock.LockFailure;
import dev.upg.run.store.PostgresStore;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** What is known of the run that has the cluster's lock. */
enum LockHolderState {
  WORKING, STOPPED, DIED, SILENT;

  /** A run of this machine is looked at itself: its journal is locked by its process as long as that lives. */
  static LockHolderState of(LockFailure.Held held, RunStore store) {
    if (held.holder().stopped()) {
      return STOPPED;
    }
    try {
      var run = here(held.holder(), store);
      if (run.isPresent()) {
        return run.get().isHeld() ? WORKING : DIED;
      }
    } catch (IOException e) {
      // Another user's run, or one that is gone: the lease tells.
    }
    return held.isStale() ? SILENT : WORKING;
  }

  /**
   * Whether anybody may have the lock. A process that died between its lock and its first entry has done nothing; one that died between its last entry and its lock has
   * done all, and so has one whose node was down when it gave its lock back. Nobody can go on with such a run, or has to.
   * A run that a person took the cluster from only has nodes left that the other run didn't change.
   */
  static boolean isOver(Holder holder, RunStore store) {
    var folder = here(holder, store);
    try {
      if (folder.isEmpty() || (!holder.stopped() && folder.get().isHeld())) {
        return false;
      }
      if (TakenOver.isSaid(folder.get())) {
        return true;
      }
      var record = RunRecord.of(folder.get());
      return record.processes().isEmpty() || !record.state().canGoOn() && record.state() != RunRecord.State.RUNNING;
    } catch (IOException e) {
      // Not to be read: then a person says.
      return false;
    }
  }

  /** The facts of the holder's run; empty if its journal isn't at hand. */
  static Map<String, String> facts(Holder holder, RunStore store) {
    var run = here(holder, store);
    try {
      return run.isEmpty() ? Map.of() : run.get().contents().opened().facts();
    } catch (IOException unreadable) {
      return Map.of();
    }
  }

  /** The holder's run, if it may be on this machine or in this store. */
  static Optional<RunFiles> here(Holder holder, RunStore store) {
    if (holder.isInStore()) {
      return store instanceof PostgresStore shared ? Optional.of(shared.run(holder.run())) : Optional.empty();
    }
    return folder(holder).filter(folder -> holder.host().equals(ThisProcess.machine())).map(RunFiles.class::cast);
  }

  /** Empty for a file in which somebody wrote what can't be a path. */
  static Optional<RunFolder> folder(Holder holder) {
    try {
      return Optional.of(new RunFolder(Path.of(holder.folder())));
    } catch (InvalidPathException e) {
      return Optional.empty();
    }
  }
}
