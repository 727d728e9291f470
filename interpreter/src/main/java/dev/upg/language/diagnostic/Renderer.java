package dev.upg.language.diagnostic;

import dev.upg.language.source.SourceFile;
import dev.upg.language.source.Span;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Diagnostics as text. Colour only adds; without it the same text is stable and can be compared. Control characters of
 * the source and of messages never reach the terminal.
 */
public record Renderer(boolean colour) {
  private static final String BOLD = "\u001B[1m";
  private static final String RED = "\u001B[1;31m";
  private static final String YELLOW = "\u001B[1;33m";
  private static final String BLUE = "\u001B[1;34m";
  private static final String RESET = "\u001B[0m";

  /** One line: {@code file:line:col: error[UPG1001]: title}, without a line end. */
  public String concise(Diagnostic diagnostic) {
    var at = diagnostic.at().map(label -> Cells.clean(label.span().toString()) + ": ").orElse("");
    return at + head(diagnostic, diagnostic.severity().word());
  }

  /** The whole message, each line with its end. */
  public String render(Diagnostic diagnostic) {
    return render(diagnostic, diagnostic.severity().word());
  }

  /** @param word stands for the severity */
  public String render(Diagnostic diagnostic, String word) {
    var labels = new ArrayList<Mark>();
    diagnostic.at().ifPresent(label -> labels.add(new Mark(label, true)));
    diagnostic.related().forEach(label -> labels.add(new Mark(label, false)));
    int gutter = labels.stream().mapToInt(mark -> String.valueOf(mark.line()).length()).max().orElse(1);
    var text = new StringBuilder(head(diagnostic, word)).append('\n');
    var files = labels.stream().collect(Collectors.groupingBy(Mark::file, LinkedHashMap::new, Collectors.toList()));
    boolean first = true;
    for (var marks : files.values()) {
      if (!first) {
        empty(text, gutter);
      }
      text.append(" ".repeat(gutter)).append(paint(BLUE, first ? "-->" : ":::")).append(' ')
          .append(Cells.clean(marks.getFirst().label.span().toString())).append('\n');
      lines(text, marks, gutter, diagnostic.severity());
      first = false;
    }
    if (!diagnostic.notes().isEmpty() && !files.isEmpty()) {
      empty(text, gutter);
    }
    notes(text, diagnostic.notes(), gutter);
    return text.toString();
  }

  private record Mark(Label label, boolean isPrimary) {
    SourceFile file() {
      return label.span().file();
    }

    int line() {
      return label.span().line();
    }
  }

  private String head(Diagnostic diagnostic, String severity) {
    var word = severity + "[" + diagnostic.code().id() + "]";
    return paint(colourOf(diagnostic.severity()), word) + paint(BOLD, ": " + Cells.clean(diagnostic.title()));
  }

  private void lines(StringBuilder text, List<Mark> marks, int gutter, Severity severity) {
    empty(text, gutter);
    var byLine = marks.stream().collect(Collectors.groupingBy(Mark::line, TreeMap::new, Collectors.toList()));
    byLine.forEach((number, ofLine) -> {
      if (number > byLine.firstKey() && !byLine.containsKey(number - 1)) {
        text.append(paint(BLUE, "...")).append('\n');
      }
      line(text, number, ofLine, gutter, severity);
    });
  }

  private void line(StringBuilder text, int number, List<Mark> marks, int gutter, Severity severity) {
    var file = marks.getFirst().file();
    int start = file.lineStart(number);
    var source = file.lineText(number);
    var hidden = file.holdsSecrets() ? HiddenValues.of(source) : new BitSet();
    marks.forEach(mark -> hidden.clear(Math.max(0, mark.label.span().start() - start),
        Math.max(0, mark.label.span().end() - start)));
    var shown = ShownLine.of(source, marks.getFirst().label.span().start() - start, hidden);
    text.append(paint(BLUE, ("%" + gutter + "d |").formatted(number)));
    text.append(shown.text().isBlank() ? "" : " " + shown.text().stripTrailing()).append('\n');
    marks.stream().sorted(Comparator.comparing(mark -> !mark.isPrimary)).forEach(mark -> {
      Span span = mark.label.span();
      int from = shown.column(span.start() - start);
      int to = shown.column(Math.min(span.end() - start, source.length()));
      var line = (mark.isPrimary ? "^" : "-").repeat(Math.max(1, to - from));
      var words = mark.label.text().isEmpty() ? "" : " " + Cells.clean(mark.label.text());
      text.append(paint(BLUE, " ".repeat(gutter) + " |")).append(' ').append(" ".repeat(from))
          .append(paint(mark.isPrimary ? colourOf(severity) : BLUE, line + words)).append('\n');
    });
  }

  private void notes(StringBuilder text, List<Note> notes, int gutter) {
    int width = notes.stream().mapToInt(note -> Cells.width(Cells.clean(note.label()))).max().orElse(0);
    for (var note : notes) {
      var name = Cells.clean(note.label()) + ":";
      var indent = " ".repeat(gutter + 1);
      var lines = note.text().split("\n", -1);
      text.append(indent).append(paint(BLUE, "=")).append(' ').append(paint(BOLD, name))
          .append(" ".repeat(width + 2 - Cells.width(name))).append(Cells.clean(lines[0])).append('\n');
      for (int i = 1; i < lines.length; i++) {
        var rest = indent + " ".repeat(width + 4) + Cells.clean(lines[i]);
        text.append(rest.stripTrailing()).append('\n');
      }
    }
  }

  private void empty(StringBuilder text, int gutter) {
    text.append(paint(BLUE, " ".repeat(gutter) + " |")).append('\n');
  }

  private static String colourOf(Severity severity) {
    return switch (severity) {
      case ERROR, FAILED -> RED;
      case WARNING -> YELLOW;
      case NOTE -> BLUE;
    };
  }

  private String paint(String code, String text) {
    return colour ? code + text + RESET : text;
  }
}
