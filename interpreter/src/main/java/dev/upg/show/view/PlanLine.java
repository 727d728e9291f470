package dev.upg.show.view;

import dev.upg.show.view.Screen.Mark;
import dev.upg.show.view.Screen.Style;
import java.util.List;
import java.util.Optional;

/**
 * A line of a plan's steps, before it is laid out.
 *
 * @param parts what a step of the library does, which follows its title
 * @param since the change after which it is certain
 */
record PlanLine(Form form, Mark mark, Style style, String text, List<String> parts, Optional<String> since,
    List<PlanLine> inside) {
  enum Form {
    /** Wrapped between words. */
    PROSE,
    /** Left in one piece, so that it can be copied. */
    COMMAND,
    /** A line of a script or a diff: in one piece, in its style, without a mark. */
    QUOTED
  }

  static PlanLine of(Mark mark, Style style, String text, Optional<String> since) {
    return new PlanLine(Form.PROSE, mark, style, text, List.of(), since, List.of());
  }

  static PlanLine command(String text, Optional<String> since) {
    return new PlanLine(Form.COMMAND, Mark.CHANGES, Style.PLAIN, text, List.of(), since, List.of());
  }

  static PlanLine quoted(Style style, String text) {
    return new PlanLine(Form.QUOTED, Mark.NONE, style, text, List.of(), Optional.empty(), List.of());
  }

  PlanLine around(List<PlanLine> lines) {
    return new PlanLine(form, mark, style, text, parts, since, lines);
  }

  PlanLine saying(String title, List<String> details) {
    return new PlanLine(form, mark, style, title, details, since, inside);
  }
}
