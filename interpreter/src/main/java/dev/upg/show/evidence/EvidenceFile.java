package dev.upg.show.evidence;

import dev.upg.run.event.EventListener;
import dev.upg.run.event.JsonEvents;
import dev.upg.run.event.RunEvent;
import dev.upg.run.journal.RunFiles;
import dev.upg.run.json.JsonOutput;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.time.Instant;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** Adds to a run's evidence what happens in this process. A failure to do so is kept, and ends nothing. */
public final class EvidenceFile implements EventListener, AutoCloseable {
  public static final int FORMAT = 1;

  private final OutputStream file;
  private final StringWriter text = new StringWriter();
  private final PrintWriter printer = new PrintWriter(text);
  private final JsonEvents events = new JsonEvents(printer);
  private final Outputs outputs = new Outputs(line -> JsonOutput.println(json(line), printer));
  private Optional<IOException> failure = Optional.empty();
  /** Whether the last line may be half written. */
  private boolean torn;
  private long lost;

  private EvidenceFile(OutputStream file, boolean torn) {
    this.file = file;
    this.torn = torn;
  }

  /** Goes on with a file, or begins one. Where it can't be opened, nothing is kept, and {@link #failure} says why. */
  public static EvidenceFile open(RunFiles run) {
    try {
      // A process that died may have left half a line.
      boolean torn = endsInsideLine(run);
      return new EvidenceFile(run.append(RunFiles.EVIDENCE), torn);
    } catch (IOException e) {
      var none = new EvidenceFile(OutputStream.nullOutputStream(), false);
      none.failure = Optional.of(e);
      return none;
    }
  }

  private static boolean endsInsideLine(RunFiles run) throws IOException {
    try (var in = run.open(RunFiles.EVIDENCE)) {
      var buffer = new byte[64 * 1024];
      byte last = '\n';
      // No event has a zero byte. A device may have no end of them.
      for (int length; last != 0 && (length = in.read(buffer)) > 0;) {
        last = buffer[length - 1];
      }
      return last != '\n';
    } catch (NoSuchFileException e) {
      return false;
    }
  }

  /** Why it isn't complete; empty when it is. */
  public synchronized Optional<IOException> failure() {
    return failure;
  }

  /** Before the first event. */
  public synchronized void began(Instant at, ProcessFacts facts) {
    JsonOutput.println(JsonEvents.CODEC.addFields(json(new EvidenceLine.ProcessBegan(FORMAT, at)), facts), printer);
    write();
  }

  @Override
  public synchronized void on(RunEvent event) {
    outputs.on(event);
    if (!(event instanceof RunEvent.CommandOutput)) {
      events.on(event);
    }
    write();
  }

  private static ObjectNode json(EvidenceLine line) {
    return JsonEvents.CODEC.write(JsonEvents.EVENT, line);
  }

  /** One write for all that an event gives. */
  private void write() {
    if (text.getBuffer().isEmpty()) {
      return;
    }
    if (lost > 0) {
      JsonOutput.println(json(new EvidenceLine.EventsLost(lost)), printer);
    }
    var bytes = ((torn ? "\n" : "") + text).getBytes(StandardCharsets.US_ASCII);
    text.getBuffer().setLength(0);
    try {
      torn = true;
      file.write(bytes);
      torn = false;
      lost = 0;
    } catch (IOException e) {
      failure = failure.or(() -> Optional.of(e));
      lost++;
    }
  }

  @Override
  public synchronized void close() {
    try {
      file.close();
    } catch (IOException e) {
      failure = failure.or(() -> Optional.of(e));
    }
  }
}
