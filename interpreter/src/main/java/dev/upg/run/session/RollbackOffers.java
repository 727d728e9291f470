package dev.upg.run.session;

import dev.upg.run.history.NodeState;
import dev.upg.run.history.RunInputs;
import dev.upg.run.history.RunRecord;
import dev.upg.run.history.WayBack;
import dev.upg.run.journal.Entry;
import dev.upg.run.lock.RollbackOffer;
import dev.upg.transport.host.ShellQuote;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Writes a run's way back for its lock. */
final class RollbackOffers {
  /** The recorded parameters that say only what is installed. Others may be private. */
  private static final Set<String> PUBLIC = Set.of(WayBack.VERSION, "packages", "image", WayBack.UNDOES,
      WayBack.RESTORE_FILES);

  /** Stands for the options with which the reader reaches the nodes. */
  static final String INVENTORY = " -i INVENTORY";

  private RollbackOffers() {}

  /** For a process that begins with these facts. */
  static RollbackOffer atStart(Map<String, String> facts, boolean isRollback) {
    if (isRollback) {
      // The same playbook finishes what a rollback has begun.
      return new RollbackOffer("", arguments(facts.getOrDefault("playbook", ""), facts.getOrDefault("limit", ""),
          Entry.Opened.under(RunInputs.SET, facts)));
    }
    return facts.containsKey(WayBack.PLAYBOOK) ? RollbackOffer.UNKNOWN : RollbackOffer.NONE;
  }

  static RollbackOffer of(RunRecord run) {
    if (run.rollsBack().isPresent()) {
      return atStart(run.inputs().getLast().facts(), true);
    }
    return run.wayBack().filter(way -> way.obstacle().isEmpty())
        .map(way -> new RollbackOffer(way.text(), manual(run, way))).orElse(RollbackOffer.NONE);
  }

  /** A plain run doesn't know who is down, so those nodes go alone. */
  private static String manual(RunRecord run, WayBack way) {
    var down = run.allNodes().stream().filter(NodeState::isLeftDown).map(NodeState::name)
        .filter(way.nodes()::containsKey).toList();
    var batch = (down.isEmpty() ? way : way.only(down)).inOrder(down::contains).getFirst();
    return arguments(way.playbook(), String.join(",", batch.getValue()), batch.getKey());
  }

  private static String arguments(String playbook, String limit, Map<String, String> parameters) {
    var settings = new TreeMap<>(parameters).entrySet().stream()
        .filter(setting -> PUBLIC.contains(setting.getKey()) && !setting.getValue().isEmpty())
        .map(setting -> " --set " + setting.getKey() + "=" + ShellQuote.word(setting.getValue()));
    return ShellQuote.word(playbook) + INVENTORY + " --limit " + ShellQuote.word(limit)
        + settings.collect(Collectors.joining());
  }
}
