package dev.upg.show.view;

import dev.upg.language.diagnostic.Cells;
import dev.upg.run.clock.TimeText;
import dev.upg.run.event.RunEvent;
import dev.upg.show.view.Screen.Mark;
import java.time.Duration;
import java.time.Instant;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** What goes on somewhere right now: a wait, a command or a step. */
sealed interface Work {
  /** A mark of its kind, and as much of its text as then fits into {@code width} cells. */
  String text(Instant now, Screen screen, int width);

  /** @param first the values of the first poll; @param moved when they changed last */
  record Waiting(RunEvent.WaitStarted started, Optional<RunEvent.WaitPolled> last, Map<String, String> first,
      Instant moved) implements Work {
    Waiting polled(RunEvent.WaitPolled poll) {
      boolean isSame = last.map(before -> before.values().equals(poll.values())).orElse(false);
      return new Waiting(started, Optional.of(poll), last.isEmpty() ? new LinkedHashMap<>(poll.values()) : first,
          isSame ? moved : poll.at());
    }

    @Override
    public String text(Instant now, Screen screen, int width) {
      var elapsed = last.map(poll -> poll.elapsed().plus(Duration.between(poll.at(), now)))
          .orElseGet(() -> Duration.between(started.at(), now));

      var time = "  " + TimeText.whole(elapsed) + ", timeout " + TimeText.whole(started.timeout());
      var text = last.filter(poll -> !poll.text().isEmpty()).map(ShownValues::text)
          .orElse(Cells.oneLine(started.text()));
      return text.isEmpty()
          ? line(Mark.WAITS, Cells.oneLine(started.condition()),
              last.map(poll -> ": " + ShownValues.of(poll, first, moved, screen)).orElse("") + time, screen, width)
          : line(Mark.WAITS, text, time, screen, width);
    }
  }

  /**
   * @param upload the last report of an upload that is in progress
   * @param tail the last lines that it has printed
   */
  record Commanding(RunEvent.CommandStarted started, Optional<RunEvent.Uploaded> upload,
      Deque<RunEvent.CommandOutput> tail) implements Work {
    private static final int KEPT = 20;

    void printed(RunEvent.CommandOutput line) {
      if (tail.size() == KEPT) {
        tail.removeFirst();
      }
      tail.addLast(line);
    }

    @Override
    public String text(Instant now, Screen screen, int width) {
      // The rate counts the time since the last report, so that it falls while the upload is stalled.
      var amount = upload
          .map(last -> "  " + UploadLines.amount(last, last.elapsed().plus(Duration.between(last.at(), now))));
      return line(Mark.of(started), Words.command(started.text(), started.input(), screen),
          amount.orElse("") + since(started.at(), now), screen, width);
    }
  }

  record Stepping(RunEvent.StepStarted started) implements Work {
    @Override
    public String text(Instant now, Screen screen, int width) {
      return line(Mark.BEGINS, Cells.oneLine(started.title()), since(started.at(), now), screen, width);
    }
  }

  private static String line(Mark mark, String text, String end, Screen screen, int width) {
    return screen.mark(mark) + " " + screen.cutMiddle("", text, end, Math.max(0, width - 2));
  }

  private static String since(Instant start, Instant now) {
    return "  " + TimeText.whole(Duration.between(start, now));
  }
}
