package dev.upg.show.view;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The lines of a log that can be any number: what commands print, what waits look at. All are written until there are very many. From then on a piece
 * of them keeps its first and its last lines, and says between them how many are missing. A piece ends when something else happens, and after a
 * minute: so much is lost at most when the process dies. Not thread-safe.
 */
final class LogDetails {
  /** In characters. */
  record Limits(long all, int first, int last) {
    /** A week of polling every ten seconds fits, nearly; a minute takes 16 kB at most from then on, a day 23 MB. */
    static final Limits USUAL = new Limits(64L * 1024 * 1024, 8 * 1024, 8 * 1024);
  }

  private static final Duration LONGEST_PIECE = Duration.ofMinutes(1);

  private final Limits limits;
  private final Consumer<String> write;
  private final Deque<String> last = new ArrayDeque<>();
  private long room;
  private int lastSize;
  private long leftOut;
  private boolean sparing;
  private Optional<Instant> began = Optional.empty();

  /** @param write takes a line */
  LogDetails(Limits limits, Consumer<String> write) {
    this.limits = limits;
    this.write = write;
    this.room = limits.all();
  }

  void add(Instant at, String text) {
    if (sparing && began.filter(since -> !at.isBefore(since.plus(LONGEST_PIECE))).isPresent()) {
      end();
    }
    if (began.isEmpty()) {
      began = Optional.of(at);
    }
    if (last.isEmpty() && text.length() < room) {
      room -= text.length() + 1;
      write.accept(text);
    } else {
      sparing = true;
      keep(Words.shortened(text, limits.last()));
    }
  }

  /** Whether lines may be left out by now. */
  boolean isSparing() {
    return sparing;
  }

  private void keep(String line) {
    last.add(line);
    lastSize += line.length();
    while (lastSize > limits.last() && last.size() > 1) {
      lastSize -= last.remove().length();
      leftOut++;
    }
  }

  /** Something else is about to be written. */
  void end() {
    if (leftOut > 0) {
      write.accept(String.format(Locale.ROOT, "… %,d %s omitted: log size limit reached", leftOut,
          leftOut == 1 ? "line" : "lines"));
    }
    last.forEach(write);
    last.clear();
    lastSize = 0;
    leftOut = 0;
    began = Optional.empty();
    if (sparing) {
      room = limits.first();
    }
  }
}
