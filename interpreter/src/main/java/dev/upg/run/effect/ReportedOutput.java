package dev.upg.run.effect;

import dev.upg.transport.host.OutputListener.Stream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.BiConsumer;

/**
 * What a run tells of a command's output: all of it, unless it is very much. Then its beginning, and the last lines of each further
 * piece, so that nobody waits for a log that nobody reads. Thread-safe.
 */
final class ReportedOutput {
  private static final int BEGINNING = 4 * 1024 * 1024;
  /** What a line costs beside its text: in the log it has a time and a node. */
  private static final int LINE = 40;
  private static final int PIECE = 1024 * 1024;
  private static final int LAST_LINES = 12;

  private record Line(Stream stream, String text) {}

  private final BiConsumer<Stream, String> tell;
  private final Deque<Line> last = new ArrayDeque<>();
  private int room = BEGINNING;
  private long piece;
  private long leftOut;

  ReportedOutput(BiConsumer<Stream, String> tell) {
    this.tell = tell;
  }

  synchronized void add(Stream stream, String line) {
    if (room > 0) {
      room -= line.length() + LINE;
      tell.accept(stream, line);
      return;
    }
    last.add(new Line(stream, line));
    if (last.size() > LAST_LINES) {
      last.remove();
      leftOut++;
    }
    pass(line.length() + LINE);
  }

  private void pass(long characters) {
    piece += characters;
    if (piece >= PIECE) {
      end();
    }
  }

  synchronized boolean hasEnough() {
    return room <= 0;
  }

  synchronized void passedOver(long lines) {
    leftOut += lines;
    pass(lines * LINE);
  }

  /** Nothing more comes, or not at once. */
  synchronized void end() {
    if (leftOut > 0 && !last.isEmpty()) {
      tell.accept(last.getFirst().stream(), "… " + leftOut + (leftOut == 1 ? " line" : " lines") + " omitted");
    }
    last.forEach(line -> tell.accept(line.stream(), line.text()));
    last.clear();
    piece = 0;
    leftOut = 0;
  }
}
