package dev.upg.show.view;

import dev.upg.run.event.RunEvent;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides which polls get a line in a log. Without a text: the first, those with new values, and one in half a minute. With a text: the first,
 * then at growing intervals. A detail is shown only once it takes long.
 */
final class WaitLines {
  private static final Duration SHORTEST = Duration.ofSeconds(30);
  private static final Duration LONGEST = Duration.ofMinutes(5);

  private final Map<Long, Shown> shown = new HashMap<>();

  /** @param values empty before the first poll */
  private record Shown(boolean isDetail, Optional<Map<String, String>> values, Instant at, Duration interval) {}

  void started(RunEvent.WaitStarted wait, boolean isDetail) {
    shown.put(wait.id(), new Shown(isDetail, Optional.empty(), wait.at(), SHORTEST));
  }

  /** @param isBrief whether changing values alone are worth no line */
  boolean isWorthALine(RunEvent.WaitPolled poll, boolean isBrief) {
    var last = shown.getOrDefault(poll.id(), new Shown(false, Optional.empty(), poll.at(), SHORTEST));
    boolean isDue = Duration.between(last.at, poll.at()).compareTo(last.interval) >= 0;
    boolean isNew = !last.isDetail && last.values.map(values -> !isBrief && !values.equals(poll.values())).orElse(true);
    if (isDue || isNew) {
      var interval = isDue && (isBrief || last.isDetail) ? last.interval.multipliedBy(2) : last.interval;
      shown.put(poll.id(),
          new Shown(last.isDetail, Optional.of(poll.values()), poll.at(), Collections.min(List.of(interval, LONGEST))));
    }
    return isDue || isNew;
  }

  void ended(long id) {
    shown.remove(id);
  }
}
