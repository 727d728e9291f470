package dev.upg.show.view;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The last screen of a run that didn't succeed: the state of the cluster, the cause, and what to type. */
final class Ending {
  /** The cause gets these rows even if the state then scrolls off. */
  private static final int LEAST_ROWS = 10;

  private Ending() {}

  /**
   * A cause that has to be shortened also comes whole, before the state.
   *
   * @param commands all that follows the cause
   * @param reserved the rows that the caller prints afterwards
   */
  static List<String> lines(List<String> state, Optional<CauseText> cause, List<String> commands, int reserved,
      Screen screen) {
    var lines = new ArrayList<>(state);
    cause.ifPresent(text -> {
      int width = screen.width().getAsInt();
      // Two blank lines, and the shell's prompt.
      int free = screen.height().getAsInt() - Wrap.height(commands, width) - reserved - 3;
      int rows = Math.max(1, Math.max(free - Wrap.height(state, width), Math.min(free, LEAST_ROWS)));
      if (!text.fits(rows)) {
        lines.addFirst("");
        lines.addAll(0, text.whole());
      }
      lines.add("");
      lines.addAll(text.within(rows));
      lines.add("");
    });
    lines.addAll(commands);
    return lines;
  }
}
