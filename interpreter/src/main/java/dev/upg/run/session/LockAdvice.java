package dev.upg.run.session;

import dev.upg.run.clock.TimeText;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.RunFiles;
import dev.upg.run.journal.RunStore;
import dev.upg.run.lock.ClusterLock;
import dev.upg.run.lock.Holder;
import dev.upg.run.lock.RollbackOffer;
import dev.upg.transport.host.ShellQuote;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * What an operator can type about another run's lock. Each command has a line of its own.
 *
 * @param access the operator's own options that lead to the nodes, with a leading space
 * @param takesLock whether the command that has met the lock would take it with {@code --take-over}
 */
public record LockAdvice(RunStore store, String access, boolean takesLock) {
  private static final String INDENT = "  ";

  /** The options among a process's facts that lead to the nodes. */
  public static String access(Map<String, String> facts) {
    var options = new StringBuilder();
    for (var option : List.of(Map.entry("inventory ", "-i"), Map.entry("ssh-config", "--ssh-config"),
        Map.entry("transport", "--transport"), Map.entry("vault-id ", "--vault-id"))) {
      Entry.Opened.under(option.getKey(), facts).values()
          .forEach(value -> options.append(' ').append(option.getValue()).append(' ').append(ShellQuote.word(value)));
    }
    return options.toString();
  }

  /** The command that rolls back a run from the journal on its nodes. */
  public static String takeOver(String run, String access) {
    return "upg rollback" + access + " --take-over " + ShellQuote.word(run);
  }

  static Duration untilDead(Duration idle) {
    return ClusterLock.LEASE.minus(idle).plusSeconds(1);
  }

  /** @param isOwn whether the run is one of this directory */
  String text(Holder holder, LockHolderState state, Duration idle, boolean isOwn) {
    var lines = new ArrayList<String>();
    if (state == LockHolderState.WORKING) {
      addWaiting(holder, idle, lines);
      return String.join("\n", lines);
    }
    if (state == LockHolderState.SILENT) {
      lines.add("It counts as dead. If you can, ask " + holder.user() + " whether it is still running.");
    }
    if (holder.isInStore()) {
      addCommands(holder, "", LeftoverSettings.selector(holder) + access, true, lines);
    } else if (isOwn) {
      addCommands(holder, "", holder.run(), true, lines);
    } else {
      addForeign(holder, lines);
    }
    lines.add("To start over without restoring anything, add `--take-over " + holder.run() + "`"
        + (takesLock ? "." : "\nto `upg run`."));
    return String.join("\n", lines);
  }

  private void addWaiting(Holder holder, Duration idle, List<String> lines) {
    lines.add("Wait for it to finish, or contact " + holder.user() + ".");
    // Of a run on this machine or in this store, upg knows that it is alive.
    if (LockHolderState.here(holder, store).isEmpty()) {
      lines.add("Without another update, it counts as dead in "
          + TimeText.whole(untilDead(idle)) + ".");
      if (holder.hasCopy()) {
        lines.add("To wait for that, and then roll it back:");
        lines.add(INDENT + takeOver(holder.run(), access));
      }
    }
    if (takesLock) {
      lines.add("To force it to stop before its next change, add `--take-over " + holder.run() + "`.");
    }
  }

  private void addForeign(Holder holder, List<String> lines) {
    var offer = holder.rollback();
    boolean worksHere = holder.hasCopy() && !offer.returns().isEmpty();
    if (worksHere) {
      lines.add("To return " + offer.returns() + ", and restore its settings:");
      lines.add(INDENT + takeOver(holder.run(), access));
    }
    addCommands(holder, " in " + LeftoverSettings.place(holder), holder.run(), !worksHere, lines);
    if (worksHere || offer.equals(RollbackOffer.NONE)) {
      return;
    }
    lines.add("Without that directory, upg has no record of the run's parameters, hooks and settings.");
    lines.add(offer.manual().isEmpty()
        ? "Run its rollback playbook yourself, with the run's login and way to install:"
        : "This returns only the nodes in its `--limit`; add the run's login and way to install:");
    lines.add(INDENT + "upg run " + (offer.manual().isEmpty()
        ? "PLAYBOOK" + access + " --set version=OLD"
        : offer.manual().replace(RollbackOffers.INVENTORY, access)) + " --take-over " + holder.run());
  }

  private static void addCommands(Holder holder, String where, String selector, boolean withRollback,
      List<String> lines) {
    lines.add("To continue it" + where + ":");
    lines.add(INDENT + "upg resume " + selector);
    var there = where.isEmpty() ? ":" : ", there:";
    if (withRollback && !holder.rollback().returns().isEmpty()) {
      lines.add("To return " + holder.rollback().returns() + there);
      lines.add(INDENT + "upg rollback " + selector);
    }
    lines.add("To end it, and only restore its settings" + there);
    lines.add(INDENT + "upg abort " + selector);
  }

  boolean isOwn(Holder holder) {
    try {
      return holder.host().equals(ThisProcess.machine())
          && store.list(holder.run()).stream().map(RunFiles::location).anyMatch(holder.folder()::equals);
    } catch (IOException e) {
      return false;
    }
  }
}
