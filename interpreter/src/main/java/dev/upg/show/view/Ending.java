package dev.upg.show.view;

import dev.upg.language.diagnostic.Note;
import dev.upg.run.event.Cause;
import dev.upg.run.event.ClusterStatus.Command;
import dev.upg.show.view.Screen.Style;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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
   */
  List<String> lines(List<String> state, List<String> more, int reserved) {
    var below = Stream.of(correction(), StatusBlock.commands(commands, screen), more).flatMap(List::stream).toList();
    var lines = new ArrayList<>(state);
    cause.map(known -> new CauseText(isWaiting ? "waiting" : "failed", known, screen)).ifPresent(text -> {
      int width = screen.lineWidth();
      lines.add("");
      // A blank line on either side, and the shell's prompt.
      lines.addAll(text.between(Wrap.height(state, width) + 1, Wrap.height(below, width) + reserved + 2));
      lines.add("");
    });
    lines.addAll(below);
    return lines;
  }

  /** Playbooks, the library and the engine word their advice for a run that can be continued. */
  private List<String> correction() {
    boolean startsOver = commands.stream().anyMatch(command -> command.text().startsWith(Command.AGAIN.text()));
    var texts = cause.stream()
        .flatMap(known -> Stream.concat(Stream.of(known.title()), known.facts().stream().map(Note::text)));
    return startsOver && texts.anyMatch(text -> text.contains("upg resume") || text.contains("upg abort"))
        ? StatusBlock.row("note", "`upg resume` and `upg abort` don't apply to a practice run or a read-only one",
            Style.YELLOW, screen)
        : List.of();
  }
}
