package dev.upg.show.view;

import dev.upg.language.diagnostic.Cells;
import dev.upg.language.source.Lines;
import dev.upg.run.event.RunEvent;
import java.util.Optional;
import java.util.stream.Collectors;

/** A command in one line: the comment a script begins with, else where it begins to do something; and what is typed into it. */
final class CommandText {
  private static final int LONGEST = 120;

  private CommandText() {}

  /** What is typed comes first: an admin shell is called the same way each time. */
  static String of(RunEvent.CommandStarted command, Screen screen) {
    return of(command.text(), command.input(), screen);
  }

  static String of(String command, Optional<String> input, Screen screen) {
    var title = Lines.openingComment(command);
    if (title.isPresent()) {
      return screen.cut(Cells.oneLine(title.get()), LONGEST);
    }
    var lines = command.lines().map(String::strip)
        .filter(line -> !line.isEmpty() && !line.startsWith("#") && !line.matches("set -\\S+")).toList();
    var text = (lines.isEmpty() ? "" : Cells.oneLine(lines.getFirst()))
        + (lines.size() > 1 ? " " + screen.ellipsis() : "");
    var typed = input.orElse("").lines().filter(line -> !line.isBlank()).map(Cells::oneLine)
        .collect(Collectors.joining("; "));
    return screen.cut(typed.isEmpty() ? text : typed + " | " + text, LONGEST);
  }
}
