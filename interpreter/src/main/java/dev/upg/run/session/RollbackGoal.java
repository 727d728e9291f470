package dev.upg.run.session;

import dev.upg.run.history.RunRecord;
import dev.upg.run.history.WayBack;
import dev.upg.run.journal.Entry;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What {@code upg rollback --to} was asked for. Each of its rollbacks records it, so that a resume can take the rest of the way.
 *
 * @param limit as for {@code --limit}
 * @param settings as for {@code --set}; without secrets if they are to be recorded
 */
public record RollbackGoal(String version, List<String> limit, Map<String, String> settings) {
  private static final String LIMIT = "rolls-back-limit";
  private static final String SET = "rolls-back-set ";

  /** Empty without {@code --to}, and up to 0.4.0, which didn't record the limit. */
  public static Optional<RollbackGoal> of(RunRecord rollback) {
    var facts = rollback.opened().facts();
    return rollback.rollbackGoal()
        .flatMap(version -> Optional.ofNullable(facts.get(LIMIT)).map(limit -> new RollbackGoal(
            version, limit.isEmpty() ? List.of() : List.of(limit.split(",", -1)), Entry.Opened.under(SET, facts))));
  }

  Map<String, String> facts() {
    var facts = new LinkedHashMap<String, String>();
    facts.put(WayBack.GOAL, version);
    facts.put(LIMIT, String.join(",", limit));
    settings.forEach((name, text) -> facts.put(SET + name, text));
    return facts;
  }
}
