package dev.upg.lsp;

import dev.upg.language.source.SourceFile;
import dev.upg.language.source.Span;
import dev.upg.lint.Edit;

import org.eclipse.lsp4j.Position;
import org.eclipse.lsp4j.Range;
import org.eclipse.lsp4j.TextEdit;

import java.util.List;

/** Converts between offsets and protocol positions. Both count UTF-16 units. */
final class Positions {
  private Positions() {}

  /** A position past the end of its line or of the file means that end. */
  static int offset(SourceFile file, Position position) {
    if (position.getLine() >= file.lineCount()) {
      return file.text().length();
    }
    int line = Math.max(0, position.getLine()) + 1;
    return file.lineStart(line) + Math.clamp(position.getCharacter(), 0, file.lineText(line).length());
  }

  static Position position(SourceFile file, int offset) {
    return new Position(file.line(offset) - 1, file.column(offset) - 1);
  }

  static Range range(Span span) {
    return new Range(position(span.file(), span.start()), position(span.file(), span.end()));
  }

  static Span span(SourceFile file, Range range) {
    int start = offset(file, range.getStart());
    int end = offset(file, range.getEnd());
    return new Span(file, Math.min(start, end), Math.max(start, end));
  }

  static boolean touches(Span span, int offset) {
    return span.start() <= offset && offset <= span.end();
  }

  static List<TextEdit> edits(List<Edit> edits) {
    return edits.stream().map(edit -> new TextEdit(range(edit.span()), edit.text())).toList();
  }
}
