package dev.upg.language.value;

import java.util.AbstractList;
import java.util.RandomAccess;
import java.util.stream.IntStream;

/** The lines of a text, in four bytes each: a line becomes a value only while it is used. */
final class TextLines extends AbstractList<Value> implements RandomAccess {
  private final String text;
  /** The index after each line's terminator. */
  private final int[] ends;

  TextLines(String text) {
    this.text = text;
    this.ends = IntStream.rangeClosed(1, text.length()).filter(end -> end == text.length()
        || text.charAt(end - 1) == '\n' || (text.charAt(end - 1) == '\r' && text.charAt(end) != '\n')).toArray();
  }

  @Override
  public Value get(int index) {
    return new Value.Str(
        text.substring(index == 0 ? 0 : ends[index - 1], ends[index]).lines().findFirst().orElseThrow());
  }

  @Override
  public int size() {
    return ends.length;
  }
}
