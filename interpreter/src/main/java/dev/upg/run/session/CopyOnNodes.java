package dev.upg.run.session;

import dev.upg.run.history.WayBack;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Journal;
import dev.upg.run.journal.JournalFile;
import dev.upg.run.lock.Holder;
import dev.upg.run.lock.JournalCopy;
import dev.upg.run.lock.LockNode;
import dev.upg.run.state.Recording;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Keeps the {@link JournalCopy} of a run that has a way back and no store: up to date before each change, and for as long as the run has the lock.
 *
 * @param runs whose copies go with the lock: this one, the one that it rolls back, and their original
 */
record CopyOnNodes(Optional<JournalCopy> copy, List<LockNode> keepers, List<String> runs) {
  static CopyOnNodes of(RunRequest request, RunJournal journal, LockNodes nodes) {
    var keepers = nodes.ofCluster();
    if (!(journal.file() instanceof JournalFile file) || request.practice().isPresent() || request.isReadOnly()) {
      return new CopyOnNodes(Optional.empty(), keepers, List.of());
    }
    var copy = Optional.of(new JournalCopy(keepers, journal.folder().name(), file::bytesFrom))
        .filter(any -> request.facts().containsKey(WayBack.PLAYBOOK));
    var runs = List.of(copy.map(any -> journal.folder().name()), request.rollsBack().map(RolledBack::name),
        request.original());
    return new CopyOnNodes(copy, keepers, runs.stream().flatMap(Optional::stream).toList());
  }

  /** With the size of the copy. */
  Holder in(Holder lock) {
    return copy.map(kept -> lock.withCopy(kept.size())).orElse(lock);
  }

  Recording following(Recording recording) {
    var file = recording.journal();
    return copy.isEmpty() ? recording : recording.through(new Journal() {
      @Override
      public void write(Entry entry) throws IOException {
        file.write(entry);
      }

      @Override
      public void keep(Entry entry) throws IOException {
        file.keep(entry);
        if (entry.parts().stream().anyMatch(Entry.Intent.class::isInstance)) {
          update();
        }
      }

      @Override
      public List<Entry> entries() throws IOException {
        return file.entries();
      }
    });
  }

  void update() {
    try {
      if (copy.isPresent()) {
        copy.get().update();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** For a run that keeps the lock. */
  void complete() {
    // A run that was stopped may still be interrupted.
    boolean interrupted = Thread.interrupted();
    update();
    stop();
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  void stop() {
    copy.ifPresent(JournalCopy::stop);
  }

  /** @param hasEndedAll false if the run that this one rolls back, or is a copy of, may still need its own */
  void remove(boolean hasEndedAll) {
    stop();
    runs.stream().limit(hasEndedAll ? runs.size() : copy.stream().count())
        .forEach(run -> JournalCopy.remove(keepers, run));
  }
}
