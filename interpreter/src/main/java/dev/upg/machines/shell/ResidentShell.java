package dev.upg.machines.shell;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One running {@code resident.sh}, which describes the protocol. To its caller, each request looks like a command on a channel of its own. Thread-safe. */
final class ResidentShell {
  private static final byte[] TICK = {'\n'};
  private static final byte[] END = {};
  private static final Pattern TRAILER = Pattern.compile("(\\d{1,3}) (fresh|stale)");
  /** The exit status of the resident shell itself must never be taken for a job's. */
  private static final Ending NO_RESULT = new Ending.Signalled("HUP");

  private enum State { IDLE, BUSY, RETIRED }

  private final StartedCommand channel;
  private final BooleanSupplier mayStay;
  private final BlockingQueue<byte[]> lines = new LinkedBlockingQueue<>();
  private State state = State.BUSY;

  /**
   * The new shell is reserved for the caller.
   *
   * @param mayStay whether it may take another request; once that is false it exits as soon as it is idle
   */
  ResidentShell(StartedCommand channel, byte[] firstInput, BooleanSupplier mayStay, Executor threads) {
    this.channel = channel;
    this.mayStay = mayStay;
    threads.execute(() -> send(firstInput));
  }

  /** @return whether the caller may, and must, make the next request */
  synchronized boolean reserve() {
    if (isRetired() || state == State.BUSY) {
      return false;
    }
    state = State.BUSY;
    return true;
  }

  synchronized boolean isRetired() {
    if (state == State.IDLE && (!mayStay.getAsBoolean() || channel.ending().isPresent() || channel.ended().isDone())) {
      retire();
    }
    return state == State.RETIRED;
  }

  /** @param words quoted for the shell */
  StartedCommand request(String words) {
    var token = UUID.randomUUID().toString();
    lines.add(Launch.line("upg-request " + token + " " + Launch.withoutNewlines(words)));
    return new Response("\u0001upg-end " + token);
  }

  private synchronized void release() {
    if (state == State.BUSY) {
      state = State.IDLE;
    }
  }

  private synchronized void retire() {
    state = State.RETIRED;
    lines.add(END);
  }

  private synchronized boolean needsTick() {
    return !isRetired() && state == State.BUSY;
  }

  private void send(byte[] firstInput) {
    try {
      channel.send(new Input(firstInput));
    } catch (IOException e) {
      // The channel is gone. A request in progress learns that from its streams.
      retire();
    }
  }

  /** The requests, and a tick for every second that one of them takes. */
  private final class Input extends InputStream {
    private ByteArrayInputStream current;

    Input(byte[] first) {
      current = new ByteArrayInputStream(first);
    }

    @Override
    public int read() throws IOException {
      return next().read();
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
      return next().read(buffer, offset, length);
    }

    private InputStream next() throws IOException {
      try {
        while (current.available() == 0) {
          var line = lines.poll(1, TimeUnit.SECONDS);
          if (line == END) {
            break;
          }
          if (line != null || needsTick()) {
            current = new ByteArrayInputStream(line == null ? TICK : line);
          }
        }
        return current;
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new InterruptedIOException();
      }
    }
  }

  private final class Response implements StartedCommand {
    private final ResponseStream stdout;
    private final ResponseStream stderr;
    /** Empty unless both streams are complete. */
    private final CompletableFuture<Optional<Matcher>> trailer;
    private final CompletableFuture<Ending> ended;

    Response(String marker) {
      stdout = new ResponseStream(channel.stdout(), marker);
      stderr = new ResponseStream(channel.stderr(), marker);
      trailer = stdout.trailer().thenCombine(stderr.trailer(),
          (out, err) -> out.filter(any -> out.equals(err)).map(TRAILER::matcher).filter(Matcher::matches));
      ended = trailer.thenCompose(found -> found.isPresent()
          ? CompletableFuture.completedFuture(new Ending.Exited(Integer.parseInt(found.get().group(1))))
          : channel.ended().thenApply(own -> NO_RESULT));
    }

    @Override
    public void send(InputStream input) throws IOException {
      if (input.read() >= 0) {
        throw new IllegalArgumentException("A request carries its own input");
      }
    }

    @Override
    public InputStream stdout() {
      return stdout;
    }

    @Override
    public InputStream stderr() {
      return stderr;
    }

    @Override
    public CompletableFuture<Ending> ended() {
      return ended;
    }

    @Override
    public Optional<Ending> ending() {
      return Optional.ofNullable(ended.exceptionally(lost -> null).getNow(null));
    }

    @Override
    public void close() {
      var found = trailer.getNow(Optional.empty());
      if (found.isEmpty()) {
        // The rest of this response must not become part of the next one.
        retire();
        channel.close();
      } else if (found.get().group(2).equals("stale")) {
        retire();
      } else {
        release();
      }
    }
  }
}
