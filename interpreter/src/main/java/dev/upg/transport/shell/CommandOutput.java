package dev.upg.transport.shell;

import dev.upg.transport.host.CommandResult;
import dev.upg.transport.host.OutputListener;
import dev.upg.transport.host.OutputListener.Stream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/** Both streams of one command, read side by side. */
final class CommandOutput {
  private static final int BUFFER = 32 * 1024;

  private final OutputListener listener;
  private final boolean isFile;
  private final Object oneAtATime = new Object();
  private final AtomicLong bytes = new AtomicLong();
  private volatile boolean isCut;
  private final AtomicReference<Throwable> listenerFailure = new AtomicReference<>();
  private final Preamble stdoutPreamble = new Preamble(1);
  private final Preamble stderrPreamble;
  private final StreamText stdout = new StreamText(CommandResult.KEPT_CHARACTERS, Stream.STDOUT, new Guarded());
  private final StreamText stderr = new StreamText(CommandResult.KEPT_CHARACTERS, Stream.STDERR, new Guarded());

  /** @param isFile whether the streams are files of a job, which its command can empty */
  CommandOutput(OutputListener listener, int marks, boolean isFile) {
    this.listener = listener;
    this.isFile = isFile;
    this.stderrPreamble = new Preamble(marks);
  }

  /** Reads a stream to its end, whatever the listener does. */
  void readStdout(InputStream stream) throws IOException {
    read(stream, stdoutPreamble, stdout, () -> {});
  }

  void readStderr(InputStream stream) throws IOException {
    read(stream, stderrPreamble, stderr, () -> tell(listener::begun));
  }

  /** The shells' process ids and what came before the command; can be asked at any time. */
  Preamble preamble() {
    return stderrPreamble;
  }

  /** What comes from now on is read, but neither told nor kept. */
  void stop() {
    stdout.end();
    stderr.end();
  }

  /** The same for a command that is over. @param isCut whether some of it is known to be missing */
  void cut(boolean isCut) {
    this.isCut = isCut;
    stop();
  }

  /** How much of both streams was read so far. */
  long bytes() {
    return bytes.get();
  }

  /** To be asked after both streams were read, or stopped. */
  CommandResult result(int code, Duration took) {
    return new CommandResult(code, stdout.kept(), stderr.kept(), isCut || stdout.isTruncated() || stderr.isTruncated(),
        took);
  }

  /** Throws what the listener threw first. */
  void throwListenerFailure() {
    var failure = listenerFailure.get();
    if (failure instanceof Error error) {
      throw error;
    }
    if (failure instanceof RuntimeException exception) {
      throw exception;
    }
  }

  private void read(InputStream stream, Preamble preamble, StreamText text, Runnable begun) throws IOException {
    var buffer = new byte[BUFFER];
    try {
      for (int length; (length = stream.read(buffer)) >= 0;) {
        int start = 0;
        bytes.addAndGet(length);
        if (!preamble.isOver()) {
          start = preamble.take(buffer, length);
          if (preamble.isOver()) {
            begun.run();
          }
        }
        text.add(buffer, start, length - start);
      }
      if (isFile) {
        preamble.endWithoutMark().ifPresent(output -> {
          begun.run();
          text.add(output, 0, output.length);
          isCut = preamble.isCut();
        });
      }
    } finally {
      text.end();
    }
  }

  private final class Guarded implements OutputListener {
    @Override
    public void line(Stream stream, String line) {
      tell(() -> listener.line(stream, line));
    }

    @Override
    public boolean hasEnough() {
      return listener.hasEnough();
    }

    @Override
    public void passedOver(Stream stream, long count) {
      tell(() -> listener.passedOver(stream, count));
    }
  }

  /** A listener that failed isn't called again; the stream is read to its end all the same, so that the command can end. */
  private void tell(Runnable what) {
    synchronized (oneAtATime) {
      if (listenerFailure.get() == null) {
        try {
          what.run();
        } catch (RuntimeException | Error e) {
          listenerFailure.set(e);
        }
      }
    }
  }
}
