package dev.upg.cli.terminal;

import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Stdout or stderr. A write to a full pipe can't be interrupted, so another thread makes it. The caller waits for it as usual until a stop
 * is requested; from then on, output that nobody reads doesn't delay the restoring of settings, or the exit.
 */
final class ProcessOutput extends PrintWriter {
  private static final Duration PATIENCE = Duration.ofSeconds(2);

  private final Handover handover;

  ProcessOutput(OutputStream target, Charset charset) {
    this(new Handover(target), charset);
  }

  private ProcessOutput(Handover handover, Charset charset) {
    super(new OutputStreamWriter(handover, charset));
    this.handover = handover;
  }

  /** From any thread; it never blocks. */
  void stopWaitingForReader() {
    handover.isStopping = true;
  }

  /** Writes in order. The lock of the {@code PrintWriter} guards {@code last}. */
  private static final class Handover extends OutputStream {
    private final OutputStream target;
    private final ExecutorService writer = Executors
        .newSingleThreadExecutor(Thread.ofPlatform().name("output").daemon().factory());
    private Future<?> last = CompletableFuture.completedFuture(true);
    private volatile boolean isStopping;

    Handover(OutputStream target) {
      this.target = target;
    }

    @Override
    public void write(int value) throws IOException {
      write(new byte[]{(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      var copy = Arrays.copyOfRange(bytes, offset, offset + length);
      boolean isBlocked = !last.isDone();
      last = writer.submit(() -> {
        target.write(copy);
        return true;
      });
      if (!isBlocked) {
        await();
      }
    }

    /** An interrupt is for the caller's own work, so it is passed on. */
    private void await() throws IOException {
      boolean isInterrupted = false;
      try {
        while (true) {
          boolean isLastTry = isStopping;
          try {
            last.get(PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
            return;
          } catch (InterruptedException e) {
            isInterrupted = true;
          } catch (TimeoutException e) {
            if (isLastTry) {
              return;
            }
          } catch (ExecutionException e) {
            throw new IOException(e);
          }
        }
      } finally {
        if (isInterrupted) {
          Thread.currentThread().interrupt();
        }
      }
    }
  }
}
