package dev.upg.show.view;

import dev.upg.language.diagnostic.Cells;
import dev.upg.language.source.Lines;
import dev.upg.run.clock.TimeText;
import dev.upg.run.event.RunEvent;
import java.time.Duration;
import java.time.format.DateTimeFormatter;
import java.util.Optional;

/** How waits, settings, commands and the duration of a run are worded. The terminal and the report both use it. */
public final class Words {
  /** In the description of a practice cluster that has its own clock. */
  public static final String SIMULATED = "; simulated; ";

  public static final DateTimeFormatter CLOCK = DateTimeFormatter.ofPattern("HH:mm:ss");
  private static final int LONGEST_COMMAND = 120;

  private Words() {}

  /** A wait or a setting: its {@code as} text, or else its source. */
  public static String textOr(String text, String source) {
    return Cells.oneLine(text.isEmpty() ? source : text);
  }

  /** A wait's text without its values. */
  public static String title(String text) {
    return text.split(": ", 2)[0];
  }

  /** What a check of a wait found: its text, or else the values of its condition. */
  public static String progress(RunEvent.WaitPolled poll) {
    return poll.text().isEmpty() ? ShownValues.of(poll) : ShownValues.text(poll);
  }

  /** The same for the last check. */
  public static String progress(RunEvent.WaitEnded end) {
    return textOr(end.text(), ShownValues.of(end.condition(), end.held(), end.values()));
  }

  /** How a wait has ended. */
  public static String outcome(RunEvent.WaitEnded end) {
    return end.endedBy().map(cause -> switch (cause) {
      case RETURN -> "ended by return";
      case FAILURE -> "ended by a failure";
      case INTERRUPTION -> "interrupted";
    }).orElse(end.held() ? "passed" : "timed out");
  }

  /** What precedes the text of a scope that was left. */
  public static String restored(RunEvent.ScopeLeft left) {
    if (left.succeeded()) {
      return "restored ";
    }
    return left.unsure() ? "may be set, and restoring failed: " : "NOT restored: ";
  }

  /** A command in one line. */
  public static String command(String command, Optional<String> input) {
    return command(command, input, Screen.plain(true));
  }

  /** The comment that a script begins with, else where it begins to do something and its input. */
  static String command(String command, Optional<String> input, Screen screen) {
    var title = Lines.openingComment(command);
    if (title.isPresent()) {
      return screen.cut(Cells.oneLine(title.get()), LONGEST_COMMAND);
    }
    var lines = command.lines().map(String::strip)
        .filter(line -> !line.isEmpty() && !line.startsWith("#") && !line.matches("set -\\S+")).toList();
    var text = (lines.isEmpty() ? "" : Cells.oneLine(lines.getFirst()))
        + (lines.size() > 1 ? " " + screen.ellipsis() : "");
    return screen.cut(Lines.withInput(text, Cells.oneLine(Lines.typed(input.orElse("")))), LONGEST_COMMAND);
  }

  /** The start of a line of output, and how much is missing. */
  public static String shortened(String line, int longest) {
    if (line.length() <= longest) {
      return line;
    }
    int end = Character.isHighSurrogate(line.charAt(longest - 1)) ? longest - 1 : longest;
    return line.substring(0, end) + "… (" + (line.length() - end) + " more characters)";
  }

  /** What follows the outcome of a process: {@code in 5m 30s}, or {@code after 12s}. */
  public static String took(RunEvent.RunEnded end, boolean isSimulated) {
    return (end.outcome() == RunEvent.Outcome.SUCCEEDED ? "in " : "after ") + duration(end.took(), isSimulated);
  }

  /** A duration by the run's clock. */
  public static String duration(Duration took, boolean isSimulated) {
    return TimeText.of(took) + (isSimulated ? " of simulated time" : "");
  }
}
