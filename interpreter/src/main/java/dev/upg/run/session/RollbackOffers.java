package dev.upg.run.session;

import dev.upg.run.history.NodeState;
import dev.upg.run.history.RunRecord;
import dev.upg.run.history.WayBack;
import dev.upg.run.lock.Holder;
import dev.upg.run.lock.RollbackOffer;
import dev.upg.transport.host.ShellQuote;
import java.nio.file.Files;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Writes a run's way back for its lock, and words it for the operator who finds that lock. */
final class RollbackOffers {
  /** The recorded parameters that say only what is installed. Others may be private. */
  private static final Set<String> PUBLIC = Set.of(WayBack.VERSION, "packages", "image", WayBack.UNDOES,
      WayBack.RESTORE_FILES);

  private RollbackOffers() {}

  static RollbackOffer of(RunRecord run) {
    return run.wayBack().filter(way -> way.obstacle().isEmpty())
        .map(way -> new RollbackOffer(way.text(), manual(run, way))).orElse(RollbackOffer.NONE);
  }

  /** A plain run doesn't know who is down, so those nodes go alone. */
  private static String manual(RunRecord run, WayBack way) {
    var down = run.allNodes().stream().filter(NodeState::isLeftDown).map(NodeState::name)
        .filter(way.nodes()::containsKey).toList();
    var batch = (down.isEmpty() ? way : way.only(down)).inOrder(down::contains).getFirst();
    var settings = new TreeMap<>(batch.getKey()).entrySet().stream()
        .filter(setting -> PUBLIC.contains(setting.getKey()) && !setting.getValue().isEmpty())
        .map(setting -> " --set " + setting.getKey() + "=" + ShellQuote.word(setting.getValue()));
    return ShellQuote.word(way.playbook()) + " -i INVENTORY --limit "
        + ShellQuote.word(String.join(",", batch.getValue()))
        + settings.collect(Collectors.joining());
  }

  /** Lines to append to the help of a held lock; empty if its run has no way back. */
  static String advice(Holder holder) {
    var offer = holder.rollback();
    if (offer.returns().isEmpty()) {
      return "";
    }
    var advice = "\nTo return " + offer.returns() + ", run `upg rollback " + LeftoverSettings.selector(holder)
        + "` there.";
    boolean isAtHand = holder.isInStore() || (holder.host().equals(ThisProcess.machine())
        && LockHolderState.folder(holder).filter(run -> Files.isWritable(run.path())).isPresent());
    if (isAtHand || offer.manual().isEmpty()) {
      return advice;
    }
    return advice + "\nWithout that directory, start with this, and add the run's login and way to install:\n`upg run "
        + offer.manual() + " --take-over " + holder.run() + "`";
  }
}
