package dev.upg.run.worstcase;

import dev.upg.language.source.Lines;
import dev.upg.language.source.Span;

/** Names what only the run can compute, by its source text. */
final class Texts {
  private static final int LONGEST = 60;

  private Texts() {}

  static String oneLine(Span span) {
    var line = Lines.oneLine(span.text());
    return line.length() > LONGEST ? line.substring(0, LONGEST - 1) + "…" : line;
  }

  /** What the program says there, and where. */
  static String told(Span span) {
    return "`" + oneLine(span) + "` at " + span.file().name() + ":" + span.line();
  }

  static AbstractValue unknown(Span span) {
    return new AbstractValue.Unknown(told(span));
  }
}
