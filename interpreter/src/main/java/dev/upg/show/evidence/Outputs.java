package dev.upg.show.evidence;

import dev.upg.run.event.RunEvent;
import dev.upg.show.view.RepeatedOutput;
import dev.upg.show.view.Words;
import dev.upg.transport.host.OutputListener.Stream;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * What commands print, bounded: of each its beginning, as it comes, and its last lines. What lies between is counted. Some lines are
 * written at once, after a moment at most: a process that dies takes no more than that along.
 */
final class Outputs {
  /** Of one command, in characters. */
  static final int BEGINNING = 32 * 1024;
  static final int LAST = 8 * 1024;
  static final int LINE = 4 * 1024;
  /** Of one process, in characters; behind it only what commands print last is kept. */
  static final long ALL = 64L * 1024 * 1024;

  private static final int CHUNK = 8 * 1024;
  private static final Duration MOMENT = Duration.ofSeconds(1);

  private final Consumer<EvidenceLine> lines;
  private final Map<Long, Output> open = new LinkedHashMap<>();
  private final RepeatedOutput unrepeated;
  private long left = ALL;

  Outputs(Consumer<EvidenceLine> lines) {
    this.lines = lines;
    this.unrepeated = new RepeatedOutput(this::add,
        (end, earlier) -> lines.accept(new EvidenceLine.OutputRepeated(end.at(), end.id(), earlier)));
  }

  private record Line(Stream stream, String text) {}

  /** Of one command that runs. */
  private final class Output {
    private final long id;
    private final List<String> chunk = new ArrayList<>();
    private Stream stream = Stream.STDOUT;
    private Instant since = Instant.MAX;
    private int chunkSize;
    private int room = BEGINNING;
    private final Deque<Line> last = new ArrayDeque<>();
    private int lastSize;
    private long leftOutLines;
    private long leftOutCharacters;

    private Output(long id) {
      this.id = id;
    }

    private void add(Stream from, String text, Instant at) {
      // A long line, such as a JSON document, stays whole if it fits: `upg test --from-run` needs it.
      var line = text.length() <= Math.min(room, left) ? text : Words.shortened(text, LINE);
      if (last.isEmpty() && line.length() <= Math.min(room, left)) {
        room -= line.length() + 1;
        left -= line.length() + 1;
        append(from, line, at);
        return;
      }
      // Not even one short line fits any more: what follows may only be among the last.
      room = 0;
      last.add(new Line(from, line));
      lastSize += line.length() + 1;
      while (lastSize > LAST && last.size() > 1) {
        var gone = last.remove();
        lastSize -= gone.text().length() + 1;
        leftOutLines++;
        leftOutCharacters += gone.text().length();
      }
    }

    private void append(Stream from, String line, Instant at) {
      if (from != stream) {
        flush(at);
        stream = from;
      }
      if (chunk.isEmpty()) {
        since = at;
      }
      chunk.add(line);
      chunkSize += line.length() + 1;
      if (chunkSize >= CHUNK) {
        flush(at);
      }
    }

    private void flush(Instant at) {
      if (!chunk.isEmpty()) {
        lines.accept(new EvidenceLine.CommandOutput(at, id, stream, chunk));
      }
      chunk.clear();
      chunkSize = 0;
      since = Instant.MAX;
    }

    private void end(Instant at) {
      flush(at);
      if (leftOutLines > 0) {
        lines.accept(new EvidenceLine.OutputLeftOut(at, id, leftOutLines, leftOutCharacters));
      }
      last.forEach(line -> append(line.stream(), line.text(), at));
      flush(at);
    }
  }

  private void add(RunEvent.CommandOutput printed) {
    open.computeIfAbsent(printed.id(), Output::new).add(printed.stream(), printed.line(), printed.at());
  }

  /** Call it before the event itself is written, so that a command's output precedes its end. */
  void on(RunEvent event) {
    var now = event.at();
    open.values().stream().filter(output -> output.since.isBefore(now.minus(MOMENT)))
        .forEach(output -> output.flush(now));
    unrepeated.on(event);
    if (event instanceof RunEvent.CommandEnded ended && open.containsKey(ended.id())) {
      open.remove(ended.id()).end(now);
    } else if (event instanceof RunEvent.RunEnded) {
      open.values().forEach(output -> output.end(now));
      open.clear();
    }
  }
}
