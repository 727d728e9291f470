package dev.upg.run.session;

import dev.upg.run.history.RunRecord;
import dev.upg.run.journal.RunFolder;
import dev.upg.run.journal.RunStore;
import dev.upg.run.lock.Holder;
import dev.upg.run.lock.LockFailure;
import dev.upg.transport.host.ShellQuote;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** What stays of a run as it has left it, and who can put that back. */
final class LeftoverSettings {
  private LeftoverSettings() {}

  /** What is told to whoever takes the cluster from a run; empty: nothing stays. */
  static Optional<String> told(LockFailure.Held held, RunStore store) {
    return told(held.holder(),
        LockHolderState.of(held, store) == LockHolderState.WORKING ? "is currently at" : "left behind",
        current(held, store).now());
  }

  /** The same with a run of this folder, whose lock may be gone. */
  static Optional<String> told(RunRecord record) {
    var holder = holder(record);
    return told(holder, "left behind", holder.now());
  }

  private static Optional<String> told(Holder holder, String verb, String what) {
    return Optional.of("Taking over from run " + holder.run() + ", which " + verb + ": " + what
        + "\nIts temporary settings will not be restored automatically.").filter(text -> !what.isEmpty());
  }

  /** For the end of a run that has taken the cluster from this one, and not rolled it back. */
  static Optional<String> reminder(Holder holder) {
    var changed = holder.rollback().returns().isEmpty()
        ? ""
        : "\nIts own rollback would return " + holder.rollback().returns() + ". Check those that this run left out.";
    return Optional.of("warning: run " + holder.run() + " is still unfinished. It had left: " + holder.now() + changed
        + "\nThis run has not restored its settings. Do that manually, or in " + place(holder) + ":\n  upg abort "
        + selector(holder)).filter(text -> !holder.now().isEmpty());
  }

  /** What the lock says is up to one renewal old; the journal, where it is at hand, says it as it is. */
  static Holder current(LockFailure.Held held, RunStore store) {
    var folder = LockHolderState.here(held.holder(), store)
        .filter(run -> LockHolderState.of(held, store) != LockHolderState.WORKING);
    try {
      if (folder.isEmpty()) {
        return held.holder();
      }
      var record = RunRecord.of(folder.get());
      return held.holder().at(RunStatus.leftBehind(record)).with(RollbackOffers.of(record));
    } catch (IOException e) {
      return held.holder();
    }
  }

  /** A run of this folder as its lock on a node would tell it. */
  static Holder holder(RunRecord record) {
    var process = record.processes().getLast();
    var folder = record.folder().location();
    return new Holder(record.folder().name(), process.user(), process.host(), process.pid(), process.at().toString(),
        record.opened().facts().getOrDefault("title", "?"), folder, true, RunStatus.leftBehind(record))
        .fenced(record.folder().storeOption().isEmpty() ? 0 : record.processes().size(), 0)
        .with(RollbackOffers.of(record));
  }

  /** Where its operator is to type. */
  static String place(Holder holder) {
    if (holder.isInStore()) {
      return "a directory with its inventory";
    }
    var folder = LockHolderState.folder(holder).map(RunFolder::path).map(Path::getParent).map(Path::getParent).map(
        Path::getParent);
    return folder.map(Path::toString).orElse(holder.folder()) + " on " + holder.host();
  }

  /** What follows {@code upg resume} to name the run. */
  static String selector(Holder holder) {
    return holder.run() + (holder.isInStore() ? " --store " + ShellQuote.word(holder.folder().replace("\0", "")) : "");
  }
}
