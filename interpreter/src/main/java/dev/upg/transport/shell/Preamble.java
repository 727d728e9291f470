package dev.upg.transport.shell;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * What a stream carries before the command begins: text of the login shell or of sudo, and our marks. Thread-safe to
 * look at; fed by one thread.
 */
final class Preamble {
  private static final int LONGEST = 16 * 1024;

  /**
   * What sudo says when it doesn't run a command ({@code log_denial} in plugins/sudoers/logging.c of sudo 1.9), and what a shell
   * says that doesn't find it.
   */
  private static final Pattern REFUSAL = Pattern
      .compile("\\bsudo(-rs)?: |\\bsudoers\\b|\\brun sudo on\\b|not allowed to execute");

  private final int expectedMarks;
  private final ByteArrayOutputStream line = new ByteArrayOutputStream();
  private final List<Long> processes = new ArrayList<>();
  private final StringBuilder text = new StringBuilder();
  private final CountDownLatch missingMarks;
  private boolean isCut;

  Preamble(int expectedMarks) {
    this.expectedMarks = expectedMarks;
    this.missingMarks = new CountDownLatch(expectedMarks);
  }

  /** @return how many of these bytes belong to the preamble; the others are the command's */
  synchronized int take(byte[] bytes, int length) {
    int i = 0;
    while (i < length && !isOver()) {
      byte b = bytes[i++];
      if (b == '\n') {
        endLine();
      } else if (line.size() < LONGEST) {
        line.write(b);
      } else {
        isCut = true;
      }
    }
    return i;
  }

  /** Waits until it is over, for at most so long: a shell whose process id isn't known can't be ended. */
  void awaitEnd(Duration longest) throws InterruptedException {
    missingMarks.await(longest.toNanos(), TimeUnit.NANOSECONDS);
  }

  synchronized boolean isOver() {
    return missingMarks.getCount() == 0;
  }

  /** Of each shell that has begun, the outer one first. */
  synchronized List<Long> processes() {
    return List.copyOf(processes);
  }

  /** What was printed since the last mark. */
  synchronized String text() {
    return (text + line.toString(StandardCharsets.UTF_8)).strip();
  }

  /**
   * Of a job's stderr that is read to its end without the mark of a shell under sudo: {@code echo >/dev/stderr} has emptied the
   * file, and the mark with it.
   *
   * @return what came since the last mark, which is the command's then; empty when sudo has refused
   */
  synchronized Optional<byte[]> endWithoutMark() {
    if (isOver() || missingMarks.getCount() == expectedMarks || REFUSAL.matcher(text()).find()) {
      return Optional.empty();
    }
    missingMarks.countDown();
    return Optional.of((text + line.toString(StandardCharsets.UTF_8)).getBytes(StandardCharsets.UTF_8));
  }

  /** Whether more has come since the last mark than is kept. */
  synchronized boolean isCut() {
    return isCut;
  }

  private void endLine() {
    var words = line.toString(StandardCharsets.UTF_8);
    line.reset();
    int mark = words.lastIndexOf(Launch.MARK);
    if (mark < 0) {
      if (text.length() < LONGEST) {
        text.append(words).append('\n');
      } else {
        isCut = true;
      }
      return;
    }
    missingMarks.countDown();
    isCut = false;
    text.setLength(0);
    var number = words.substring(mark + Launch.MARK.length()).strip();
    if (!number.isEmpty() && number.chars().allMatch(c -> c >= '0' && c <= '9') && number.length() < 18) {
      processes.add(Long.parseLong(number));
    }
  }
}
