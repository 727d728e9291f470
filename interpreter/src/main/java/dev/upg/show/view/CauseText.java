package dev.upg.show.view;

import dev.upg.language.diagnostic.Cells;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Note;
import dev.upg.run.event.Cause;
import dev.upg.show.view.Screen.Style;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Prints a {@link Cause}, whole or within a number of rows. Rows are counted at the screen's width, but only a terminal gets wrapped lines. */
public final class CauseText {
  /** What a command or a server said. The end of it matters most. */
  private static final Set<String> OUTPUT = Set.of("stderr", "stdout", "more");
  /** The order in which facts get rows. Those that aren't listed follow. */
  private static final List<String> PRIORITY = List.of("", "help", "stderr", "more", "why", "node", "result", "at",
      "command", "stdout");
  /** Left out when rows are scarce. */
  private static final Set<String> MINOR = Set.of("took", "looked", "stdin");
  /** These may say what to type. The title has no name. */
  private static final Set<String> ADVICE = Set.of("", "help", "more");
  /** The rows that the title and the help each get before anything else. */
  private static final int FIRST_ROWS = 4;
  private static final int TITLE_INDENT = 2;

  private final Screen screen;
  private final int width;
  private final List<Part> parts = new ArrayList<>();

  private record Part(String name, String lead, List<String> lines, Wrap wrap) {
    int priority() {
      return PRIORITY.contains(name) ? PRIORITY.indexOf(name) : PRIORITY.size();
    }
  }

  /** @param word what precedes the code, such as {@code failed} */
  CauseText(String word, Cause cause, Screen screen) {
    this.screen = screen;
    this.width = screen.width().getAsInt();
    parts.add(new Part("", "",
        List.of(word + "[" + cause.code() + "]: " + Cells.oneLine(cause.title())),
        new Wrap(TITLE_INDENT, width)));
    int column = cause.facts().stream().mapToInt(fact -> Cells.width(label(fact))).max().orElse(0);
    cause.facts().forEach(fact -> parts.add(new Part(fact.name(), Cells.pad(label(fact), column),
        fact.text().isBlank() ? List.of("") : fact.text().stripTrailing().lines().map(Cells::visible).toList(),
        new Wrap(column, width))));
  }

  /** An error that keeps a run from starting, fitted to the screen above the shell's prompt. */
  public static List<String> lines(Diagnostic diagnostic, Screen screen) {
    return new CauseText(diagnostic.severity().word(), Cause.of(diagnostic), screen)
        .endingWithin(screen.height().getAsInt() - 2);
  }

  private static String label(Note fact) {
    return "  = " + Cells.visible(fact.label()) + ": ";
  }

  List<String> whole() {
    return parts.stream().flatMap(part -> print(part, part.lines).stream()).toList();
  }

  boolean fits(int rows) {
    return parts.stream().mapToInt(part -> height(part, part.lines)).sum() <= rows;
  }

  /** Whole, and then shortened if that is more than these rows. */
  List<String> endingWithin(int rows) {
    return fits(rows) ? whole() : Stream.of(whole(), List.of(""), within(rows)).flatMap(List::stream).toList();
  }

  /** The facts share the rows, and output gets twice as many as the others. */
  List<String> within(int rows) {
    if (fits(rows)) {
      return whole();
    }
    var order = IntStream.range(0, parts.size()).filter(i -> !MINOR.contains(parts.get(i).name)).boxed()
        .sorted(Comparator.comparingInt(i -> parts.get(i).priority())).toList();
    var needed = parts.stream().mapToInt(part -> height(part, part.lines)).toArray();
    var given = new int[parts.size()];
    int left = rows;
    for (int round = 0; round < rows; round++) {
      for (int i : order) {
        int more = Math.min(Math.min(left, needed[i] - given[i]), share(parts.get(i), round));
        given[i] += more;
        left -= more;
      }
    }
    var lines = new ArrayList<String>();
    for (int i = 0; i < parts.size(); i++) {
      if (given[i] > 0) {
        lines.addAll(print(parts.get(i), shortened(parts.get(i), given[i])));
      }
    }
    return lines;
  }

  private static int share(Part part, int round) {
    if (OUTPUT.contains(part.name)) {
      return part.name.equals("stdout") ? 1 : 2;
    }
    return ADVICE.contains(part.name) && round == 0 ? FIRST_ROWS : 1;
  }

  /** The last lines of output, and the first of anything else. An ellipsis stands for the rest. */
  private List<String> shortened(Part part, int rows) {
    if (height(part, part.lines) <= rows) {
      return part.lines;
    }
    if (part.name.equals("command") && part.lines.getFirst().startsWith("#")) {
      // A script's opening comment is its title.
      return List.of(cut(part, part.lines.getFirst() + " " + screen.ellipsis(), rows));
    }
    if (!OUTPUT.contains(part.name)) {
      return List.of(cut(part, Cells.oneLine(String.join(" ", part.lines)), rows));
    }
    var last = part.lines.size() == 1 ? part.lines.getLast() : screen.ellipsis() + " " + part.lines.getLast();
    List<String> best = List.of(cut(part, last, rows));
    for (int from = part.lines.size() - 2; from > 0; from--) {
      var kept = new ArrayList<>(part.lines.subList(from, part.lines.size()));
      kept.set(0, screen.ellipsis() + " " + kept.getFirst());
      if (height(part, kept) > rows) {
        break;
      }
      best = kept;
    }
    return best;
  }

  /** Ends after a word, unless the first one is too long already. */
  private String cut(Part part, String line, int rows) {
    if (height(part, List.of(line)) <= rows) {
      return line;
    }
    var words = Wrap.words(line, ADVICE.contains(part.name));
    var kept = new StringBuilder();
    for (var word : words) {
      if (height(part, List.of(kept + word + " " + screen.ellipsis())) > rows) {
        break;
      }
      kept.append(word);
    }
    return kept.toString().replace(screen.ellipsis(), "").isBlank()
        ? screen.cut(line, width - part.wrap.indent())
        : kept + " " + screen.ellipsis();
  }

  private int height(Part part, List<String> lines) {
    return Wrap.height(laidOut(part, lines, part.wrap), width);
  }

  private List<String> print(Part part, List<String> lines) {
    var rows = laidOut(part, lines, screen.live() ? part.wrap : new Wrap(part.wrap.indent(), Integer.MAX_VALUE));
    return part.name.isEmpty() ? rows.stream().map(row -> screen.paint(Style.BOLD, row)).toList() : rows;
  }

  private static List<String> laidOut(Part part, List<String> lines, Wrap wrap) {
    var rows = new ArrayList<String>();
    for (var line : lines) {
      for (var row : wrap.rows(line, ADVICE.contains(part.name))) {
        if (rows.isEmpty() || !row.isEmpty()) {
          rows.add(((rows.isEmpty() ? part.lead : wrap.lead(row)) + row).stripTrailing());
        }
      }
    }
    return rows;
  }
}
