package dev.upg.language.parse;

import org.antlr.v4.runtime.CharStream;
import org.antlr.v4.runtime.misc.Interval;

/** A part of a text for the lexer. It yields code points, but its positions count UTF-16 units, as spans do and ANTLR's streams don't. */
final class Characters implements CharStream {
  private final String text;
  private final int end;
  private int at;

  Characters(String text, int start, int end) {
    this.text = text;
    this.at = start;
    this.end = end;
  }

  /** A lexer only asks for the next character. */
  @Override
  public int LA(int ahead) {
    if (ahead != 1) {
      throw new UnsupportedOperationException("lookahead " + ahead);
    }
    return at < end ? text.codePointAt(at) : EOF;
  }

  @Override
  public void consume() {
    at += Character.charCount(text.codePointAt(at));
  }

  @Override
  public int index() {
    return at;
  }

  @Override
  public void seek(int index) {
    at = index;
  }

  @Override
  public int size() {
    return end;
  }

  @Override
  public int mark() {
    return 0;
  }

  @Override
  public void release(int marker) {}

  @Override
  public String getText(Interval interval) {
    return text.substring(interval.a, Math.min(interval.b + 1, end));
  }

  @Override
  public String getSourceName() {
    return UNKNOWN_SOURCE_NAME;
  }
}
