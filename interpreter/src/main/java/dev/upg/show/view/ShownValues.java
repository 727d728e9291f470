package dev.upg.show.view;

import dev.upg.language.diagnostic.Cells;
import dev.upg.run.clock.TimeText;
import dev.upg.run.event.RunEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Map;
import java.util.Optional;

/** The values of a condition, as a line shows them. */
final class ShownValues {
  /** What doesn't move for so long is said to stand still. */
  private static final Duration STILL = Duration.ofSeconds(30);

  private ShownValues() {}

  /** The truth of a condition, then the values of its parts: {@code false (3)} or {@code false (up(a) = true, lag(a) = 4)}. */
  static String of(String condition, boolean holds, Map<String, String> values) {
    return of(condition, holds, values, values, "");
  }

  /** The same for a wait that continues. */
  static String of(RunEvent.WaitPolled poll) {
    return of(poll.condition(), poll.values().containsKey(RunEvent.WaitPolled.IN_A_ROW), poll.values());
  }

  /**
   * How they moved, too: {@code false (58 → 3)}.
   *
   * @param first as they were at the first poll
   */
  static String of(RunEvent.WaitPolled poll, Map<String, String> first, Instant moved, Screen screen) {
    var still = Duration.between(moved, poll.at());
    return of(poll.condition(), poll.values().containsKey(RunEvent.WaitPolled.IN_A_ROW), first, poll.values(),
        screen.arrow())
        + (still.compareTo(STILL) < 0 || poll.values().isEmpty() ? "" : ", unchanged for " + TimeText.whole(still));
  }

  /** A wait's own text, and why it continues if that isn't a false condition. */
  static String text(RunEvent.WaitPolled poll) {
    return Cells.oneLine(poll.text()
        + Optional.ofNullable(poll.values().get(RunEvent.WaitPolled.NOT_KNOWN)).map(why -> ": " + why).orElse("")
        + Optional.ofNullable(poll.values().get(RunEvent.WaitPolled.IN_A_ROW))
            .map(count -> " (passed " + count + " checks)").orElse(""));
  }

  private static String of(String condition, boolean holds, Map<String, String> first, Map<String, String> values,
      String arrow) {
    if (values.containsKey(RunEvent.WaitPolled.NOT_KNOWN)) {
      return "unknown (" + Cells.oneLine(values.get(RunEvent.WaitPolled.NOT_KNOWN)) + ")";
    }
    boolean isOne = values.keySet().stream().filter(condition::contains).count() == 1;
    var truth = new StringBuilder(String.valueOf(holds));
    var parts = new ArrayList<String>();
    values.forEach((name, value) -> {
      var before = first.getOrDefault(name, value);
      var shown = (before.equals(value) ? "" : Cells.oneLine(before) + " " + arrow + " ") + Cells.oneLine(value);
      var elements = Optional.of(value).filter(text -> text.matches("(?s)(true|false)( .*)?"))
          .map(text -> text.replaceFirst("\\w+", ""));
      if (name.equals(RunEvent.WaitPolled.IN_A_ROW)) {
        parts.add(Cells.oneLine(value) + " in a row");
      } else if (elements.isPresent() && (condition.equals(name) || condition.equals("not " + name))) {
        truth.append(elements.get().isEmpty() ? "" : " " + Cells.oneLine(elements.get().strip()));
      } else {
        parts
            .add(isOne && elements.isEmpty() && condition.contains(name) ? shown : Cells.oneLine(name) + " = " + shown);
      }
    });
    return truth + (parts.isEmpty() ? "" : " (" + String.join(", ", parts) + ")");
  }
}
