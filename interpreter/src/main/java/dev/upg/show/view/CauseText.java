package dev.upg.show.view;

import dev.upg.language.diagnostic.Cells;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Names;
import dev.upg.language.diagnostic.Note;
import dev.upg.run.event.Cause;
import dev.upg.show.view.Screen.Style;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Prints a {@link Cause} within a number of rows, without the library's source. Only a terminal gets wrapped lines. */
public final class CauseText {
  /** A failure takes at most these rows, from its cause to the commands that continue. */
  private static final int FAILURE_ROWS = 24;
  /** A cause gets these rows even if what precedes it then scrolls off. */
  private static final int LEAST_ROWS = 10;
  /** The further lines of the title. */
  private static final String MORE = "more";
  /** What a command printed. The end of it matters most. */
  private static final Set<String> OUTPUT = Set.of("stderr", "stdout");
  /** The order in which facts get rows. Those that aren't listed follow. */
  private static final List<String> PRIORITY = List.of("", "help", "stderr", MORE, "why", Cause.WHERE, "result",
      "command", "stdout");
  /** These get a row in every other round. */
  private static final Set<String> SECONDARY = Set.of("command", "stdout");
  /** Left out when rows are scarce. */
  private static final Set<String> MINOR = Set.of("took", "looked", "stdin");
  /** These may say what to type. The title has no name. */
  private static final Set<String> ADVICE = Set.of("", "help", MORE);
  /** The rows that the title and the help each get before anything else. */
  private static final int FIRST_ROWS = 4;
  /** The rows that the rest of the message gets in each round: it has the reasons and their cures. */
  private static final int MESSAGE_ROWS = 6;
  private static final int TITLE_INDENT = 2;
  /** So many shortened facts are named. */
  private static final int NAMED = 4;

  private final Screen screen;
  private final int width;
  private final List<Part> parts = new ArrayList<>();

  private record Part(String name, String lead, List<String> lines, Wrap wrap) {
    String label() {
      return name.isEmpty() || name.equals(MORE) ? "the message" : Cells.visible(Note.label(name));
    }

    int priority() {
      return PRIORITY.contains(name) ? PRIORITY.indexOf(name) : PRIORITY.size();
    }
  }

  /** @param word what precedes the code, such as {@code failed} */
  CauseText(String word, Cause cause, Screen screen) {
    this.screen = screen;
    this.width = screen.lineWidth();
    parts.add(new Part("", "",
        List.of(word + "[" + cause.code() + "]: " + Cells.oneLine(cause.title())),
        new Wrap(TITLE_INDENT, width)));
    var facts = cause.visibleFacts();
    int column = facts.stream().mapToInt(fact -> Cells.width(label(fact))).max().orElse(0);
    for (var fact : facts) {
      int indent = fact.name().equals(MORE) ? TITLE_INDENT : column;
      var lines = fact.text().lines().filter(line -> !line.isBlank()).map(Cells::visible).toList();
      parts.add(new Part(fact.name(), Cells.pad(label(fact), indent), lines.isEmpty() ? List.of("") : lines,
          new Wrap(fact.name().equals(MORE) ? 2 * indent : indent, width)));
    }
  }

  /** An error that keeps a run from starting. It has no log, so a form that fits the screen only follows the whole one. */
  public static List<String> lines(Diagnostic diagnostic, Screen screen) {
    var text = new CauseText(diagnostic.severity().word(), Cause.of(diagnostic), screen);
    int rows = screen.height().getAsInt() - 2;
    return text.fits(rows)
        ? text.whole()
        : Stream.of(text.whole(), List.of(""), text.within(rows, "see above")).flatMap(List::stream).toList();
  }

  /** The failure of a plan, with room for the lines below it and the shell's prompt. */
  public static List<String> ofPlan(Diagnostic failure, List<String> below, Screen screen) {
    return new CauseText(failure.severity().word(), Cause.of(failure), screen)
        .within(FAILURE_ROWS - Wrap.height(below, screen.lineWidth()) - 1, "add -v");
  }

  private static String label(Note fact) {
    return fact.name().equals(MORE) ? "" : "  = " + Cells.visible(fact.label()) + ": ";
  }

  private List<String> whole() {
    return parts.stream().flatMap(part -> print(part, part.lines).stream()).toList();
  }

  private boolean fits(int rows) {
    return parts.stream().mapToInt(part -> height(part, part.lines)).sum() <= rows;
  }

  /**
   * The failure of a run, whose log has all of it.
   *
   * @param above the rows before it that should stay on a terminal's screen
   * @param below the rows that follow it
   */
  List<String> between(int above, int below) {
    int rows = FAILURE_ROWS - below;
    if (screen.live()) {
      int free = screen.height().getAsInt() - below;
      rows = Math.min(rows, Math.max(free - above, Math.min(free, LEAST_ROWS)));
    }
    return within(rows, "see run.log");
  }

  /** The facts share the rows. The last row names those that were shortened, and how to get the rest. */
  private List<String> within(int rows, String advice) {
    if (fits(rows)) {
      return whole();
    }
    var order = IntStream.range(0, parts.size()).filter(i -> !MINOR.contains(parts.get(i).name)).boxed()
        .sorted(Comparator.comparingInt(i -> parts.get(i).priority())).toList();
    var needed = parts.stream().mapToInt(part -> height(part, part.lines)).toArray();
    var given = new int[parts.size()];
    int left = Math.max(1, rows - 1);
    for (int round = 0; round < 2 * rows; round++) {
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
    var cut = IntStream.range(0, parts.size()).filter(i -> given[i] < needed[i]).mapToObj(parts::get)
        .sorted(Comparator.comparingInt(Part::priority)).map(Part::label).distinct().toList();
    lines.add(screen.cut("  " + screen.ellipsis() + " " + advice + " for the rest of: " + Names.of(cut, NAMED), width));
    return lines;
  }

  private static int share(Part part, int round) {
    if (part.name.equals(MORE)) {
      return MESSAGE_ROWS;
    }
    if (SECONDARY.contains(part.name)) {
      return round % 2 == 0 ? 1 : 0;
    }
    if (OUTPUT.contains(part.name)) {
      return 2;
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
    if (part.name.equals(MORE)) {
      return firstAndLast(part, rows);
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

  /** A message starts with its first reason, and may end with advice for all of them. */
  private List<String> firstAndLast(Part part, int rows) {
    for (int count = Math.min(rows, part.lines.size() - 2); count > 0; count--) {
      var kept = new ArrayList<>(part.lines.subList(0, count));
      int omitted = part.lines.size() - count - 1;
      kept.add(screen.ellipsis() + " " + omitted + (omitted == 1 ? " more line" : " more lines"));
      kept.add(part.lines.getLast());
      if (height(part, kept) <= rows) {
        return List.copyOf(kept);
      }
    }
    return List.of(cut(part, String.join(" ", part.lines), rows));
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
    var rows = laidOut(part, lines, part.wrap);
    return part.name.isEmpty() ? rows.stream().map(row -> screen.paint(Style.BOLD, row)).toList() : rows;
  }

  private static List<String> laidOut(Part part, List<String> lines, Wrap wrap) {
    var rows = new ArrayList<String>();
    for (var line : lines) {
      boolean continues = false;
      for (var row : wrap.rows(line, ADVICE.contains(part.name))) {
        if (rows.isEmpty() || !row.isEmpty()) {
          // Each line of a message is another finding, so its further rows are indented more.
          var lead = rows.isEmpty() || (part.name.equals(MORE) && !continues) ? part.lead : wrap.lead(row);
          rows.add((lead + row).stripTrailing());
        }
        continues = true;
      }
    }
    return rows;
  }
}
