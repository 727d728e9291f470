package dev.upg.show.view;

import dev.upg.run.event.Cause;
import dev.upg.run.event.ClusterStatus.Command;
import dev.upg.show.view.Screen.Style;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * The last screen of a run that didn't succeed: the state of the cluster, the cause, and what to type.
 *
 * @param isWaiting whether the run stopped at a question
 */
record Ending(Optional<Cause> cause, boolean isWaiting, List<Command> commands, Screen screen) {
  /**
   * Only the cause is ever shortened.
   *
   * @param more what follows the commands
   * @param reserved the rows that the caller prints afterwards
   * @param rowsSinceCause how far up the screen has the cause already, if it has. It isn't repeated while it is visible
   */
  List<String> lines(List<String> state, List<String> more, int reserved, OptionalInt rowsSinceCause) {
    var told = cause.map(known -> startsOver() ? known.startingOver() : known);
    var below = Stream.of(correction(told), StatusBlock.commands(commands, screen), more).flatMap(List::stream)
        .toList();
    int width = screen.lineWidth();
    // A blank line on either side, and the shell's prompt.
    int rowsAbove = Wrap.height(state, width) + 1;
    int rowsBelow = Wrap.height(below, width) + reserved + 2;
    var lines = new ArrayList<>(state);
    if (told.isPresent()) {
      lines.add("");
      if (rowsSinceCause.stream().noneMatch(rows -> rows + rowsAbove + rowsBelow - 1 <= screen.height().getAsInt())) {
        lines.addAll(new CauseText(isWaiting ? "waiting" : "failed", told.get(), screen).between(rowsAbove, rowsBelow));
        lines.add("");
      }
    }
    lines.addAll(below);
    return lines;
  }

  private boolean startsOver() {
    return commands.stream().anyMatch(command -> command.text().startsWith(Command.AGAIN.text()));
  }

  /** For advice that has no counterpart in a run that starts over. */
  private List<String> correction(Optional<Cause> told) {
    return startsOver() && told.stream().flatMap(Cause::advice).anyMatch(text -> text.contains("upg abort"))
        ? StatusBlock.row("note", "a practice run or a read-only one needs no `upg abort`",
            Style.YELLOW, screen)
        : List.of();
  }
}
