package dev.upg.run.session;

import dev.upg.run.journal.RunFolder;
import dev.upg.run.journal.RunRecord;
import dev.upg.run.lock.Holder;
import dev.upg.run.lock.LockFailure;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** What stays of a run as it has left it, and who can put that back. */
final class LeftoverSettings {
  private LeftoverSettings() {}

  /** What is told to whoever takes the cluster from a run; empty: nothing stays. */
  static Optional<String> told(LockFailure.Held held) {
    return told(held.holder(), LockHolderState.of(held) == LockHolderState.WORKING ? "is currently at" : "left behind",
        of(held));
  }

  /** The same with a run of this folder, whose lock may be gone. */
  static Optional<String> told(RunRecord record) {
    var holder = holder(record);
    return told(holder, "left behind", holder.now());
  }

  private static Optional<String> told(Holder holder, String verb, String what) {
    return Optional.of("Taking over from run " + holder.run() + ", which " + verb + ": " + what
        + "\nIts temporary settings will not be restored automatically. Restore them manually, or run `upg abort "
        + holder.run() + "`\nin " + place(holder) + " after this run finishes.").filter(text -> !what.isEmpty());
  }

  /** What the lock says is up to one renewal old; the journal, where it is at hand, says it as it is. */
  static String of(LockFailure.Held held) {
    var folder = LockHolderState.here(held.holder()).filter(run -> LockHolderState.of(held) != LockHolderState.WORKING);
    try {
      return folder.isPresent() ? RunStatus.leftBehind(RunRecord.of(folder.get())) : held.holder().now();
    } catch (IOException e) {
      return held.holder().now();
    }
  }

  /** A run of this folder as its lock on a node would tell it. */
  static Holder holder(RunRecord record) {
    var process = record.processes().getLast();
    var folder = record.folder().path().toAbsolutePath().normalize().toString();
    return new Holder(record.folder().name(), process.user(), process.host(), process.pid(), process.at().toString(),
        record.opened().facts().getOrDefault("title", "?"), folder, true, RunStatus.leftBehind(record));
  }

  /** Where its operator is to type. */
  static String place(Holder holder) {
    var folder = LockHolderState.folder(holder).map(RunFolder::path).map(Path::getParent).map(Path::getParent).map(
        Path::getParent);
    return folder.map(Path::toString).orElse(holder.folder()) + " on " + holder.host();
  }
}
