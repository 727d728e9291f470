package dev.upg.run.effect;

import dev.upg.run.event.Reporter;
import dev.upg.transport.host.OutputListener;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;

/** Moves the borders between the pieces of a long line, so that each secret is whole in one piece and can be masked. Thread-safe. */
public final class LongLines implements OutputListener, AutoCloseable {
  private final Reporter reporter;
  private final OutputListener listener;
  private final Map<Stream, String> held = new EnumMap<>(Stream.class);

  /** @param listener only its {@code line} is called */
  public LongLines(Reporter reporter, OutputListener listener) {
    this.reporter = reporter;
    this.listener = listener;
  }

  @Override
  public synchronized void line(Stream stream, String line) {
    var text = Objects.toString(held.remove(stream), "") + line;
    int cut = line.length() < LONGEST_PIECE ? text.length() : reporter.safeCut(text);
    if (cut < text.length()) {
      held.put(stream, text.substring(cut));
    }
    if (cut > 0 || text.isEmpty()) {
      listener.line(stream, text.substring(0, cut));
    }
  }

  @Override
  public synchronized void close() {
    held.forEach(listener::line);
    held.clear();
  }
}
