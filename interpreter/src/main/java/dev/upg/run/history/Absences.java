package dev.upg.run.history;

import dev.upg.language.meaning.ChangeMeaning;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Moment;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Collects each {@link Absence} of a run. They are only reported: decisions use {@link Outages}. */
final class Absences {
  private static final class Period {
    /** The drains and stops in it. */
    final List<ChangeAttempt> changes = new ArrayList<>();
    Optional<Instant> end = Optional.empty();
  }

  private final List<Period> periods = new ArrayList<>();
  private final Map<String, Period> latest = new HashMap<>();
  private final Outages outages;

  Absences(Outages outages) {
    this.outages = outages;
  }

  void began(ChangeAttempt change) {
    var meaning = change.intent.meaning();
    if (change.server().isEmpty()
        || !(meaning.kind() == ChangeMeaning.Kind.DRAINS || meaning.transition().beginsOutage())) {
      return;
    }
    var period = latest.get(change.server());
    // A check between a drain and its stop may have found the server up.
    if (period == null || (period.end.isPresent() && !isSameTurn(period.changes.getLast(), change))) {
      period = new Period();
      periods.add(period);
      latest.put(change.server(), period);
    }
    period.changes.add(change);
    period.end = Optional.empty();
  }

  private static boolean isSameTurn(ChangeAttempt earlier, ChangeAttempt change) {
    return earlier.key.items().stream()
        .anyMatch(item -> item.itemName().equals(Optional.of(earlier.node)) && change.key.isUnder(item));
  }

  void apply(Entry entry) {
    switch (entry) {
      case Moment.Up up when outages.on(up.node()).noneMatch(left -> left.server().isNamed()) ->
        latestOf(up.node()).ifPresent(period -> endIfOpen(period, up.at()));
      case Moment.AllUp all -> latest.values().forEach(period -> endIfOpen(period, all.at()));
      case Moment.Recovered recovered ->
        latestOf(recovered.node()).ifPresent(period -> period.end = Optional.of(recovered.at()));
      default -> {
      }
    }
  }

  private Optional<Period> latestOf(String node) {
    return Optional.ofNullable(latest.get(node));
  }

  private static void endIfOpen(Period period, Instant at) {
    if (period.end.isEmpty()) {
      period.end = Optional.of(at);
    }
  }

  List<Absence> all() {
    return periods.stream().flatMap(period -> period.changes.stream().filter(ChangeAttempt::wasSent).limit(1)
        .map(first -> new Absence(first.server(), first.intent.at(), period.end))).toList();
  }
}
