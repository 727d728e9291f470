package dev.upg.transport.shell;

import dev.upg.transport.host.Awake;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One running {@code resident.sh}, which describes the protocol. To its caller, each request looks like a command on a channel of its own. Thread-safe. */
final class ResidentShell {
  /** After this long, the login environment may be outdated, and a silent connection may have died unnoticed. */
  static final Duration MAX_AGE = Duration.ofSeconds(15);
  private static final byte[] TICK = {'\n'};
  private static final byte[] OLD = Launch.line("old");
  private static final Pattern TRAILER = Pattern.compile("(\\d{1,3}) (fresh|stale)");
  /** The exit status of the resident shell itself must never be taken for a job's. */
  private static final Ending NO_RESULT = new Ending.Signalled("HUP");
  private static final long DETECTION_SECONDS = 5;

  private enum State { IDLE, BUSY, RETIRED }

  private final StartedCommand channel;
  private final LongSupplier nanos;
  private final long startedAt;
  private final Predicate<ResidentShell> mayStay;
  private final BlockingQueue<byte[]> lines = new LinkedBlockingQueue<>();
  private State state = State.BUSY;
  private volatile boolean isExpired;
  private volatile long checkedAt;
  private volatile long respondedAt;

  /**
   * The new shell is reserved for the caller.
   *
   * @param mayStay whether it may take another request; once that is false it exits as soon as it is idle
   */
  ResidentShell(StartedCommand channel, byte[] firstInput, LongSupplier nanos, Predicate<ResidentShell> mayStay,
      Executor threads) {
    this.channel = channel;
    this.nanos = nanos;
    this.startedAt = nanos.getAsLong();
    this.checkedAt = startedAt;
    this.mayStay = mayStay;
    // An empty piece would end the input.
    if (firstInput.length > 0) {
      lines.add(firstInput);
    }
    threads.execute(this::send);
  }

  /** Reads what {@code connect.sh} prints, after anything from the login shell, and ends the caller's reservation. */
  String awaitDetection(Executor threads) throws IOException, InterruptedException {
    var answer = new FutureTask<>(this::readDetection);
    threads.execute(answer);
    try {
      try {
        return Awake.get(answer, DETECTION_SECONDS, TimeUnit.SECONDS);
      } catch (TimeoutException e) {
        // A forced command or a wrapper may not respond before the end of its input.
        retire();
        return Awake.get(answer, CommandEnding.ANSWER_SECONDS, TimeUnit.SECONDS);
      }
    } catch (ExecutionException | TimeoutException e) {
      throw new IOException("No response from the shell", e);
    } finally {
      release();
    }
  }

  private String readDetection() throws IOException {
    var answer = new ByteArrayOutputStream();
    var piece = new byte[8 * 1024];
    for (int length; (length = channel.stdout().read(piece)) >= 0;) {
      answer.write(piece, 0, length);
      if (ShellProfile.of(answer.toString(StandardCharsets.UTF_8)).isPresent()) {
        break;
      }
    }
    return answer.toString(StandardCharsets.UTF_8);
  }

  /** Whether its environment was that of a new login shell a short time ago. A job needs that. */
  boolean isCurrent() {
    return isRecent(checkedAt);
  }

  /** Whether its connection worked a short time ago. That is enough for any other request. */
  boolean isResponsive() {
    return isRecent(respondedAt);
  }

  private boolean isRecent(long time) {
    return nanos.getAsLong() - time < MAX_AGE.toNanos();
  }

  /**
   * Ends the caller's reservation. The shell exits unless it has this environment.
   *
   * @param seenAt when a new login shell had it
   */
  void check(LoginEnvironment current, long seenAt, Executor threads) throws InterruptedException {
    try (var response = request("environment", this::expire)) {
      var answer = new FutureTask<>(() -> {
        var text = new String(response.stdout().readAllBytes(), StandardCharsets.UTF_8);
        response.stderr().readAllBytes();
        return LoginEnvironment.of(text);
      });
      threads.execute(answer);
      if (Awake.get(answer, CommandEnding.ANSWER_SECONDS, TimeUnit.SECONDS).equals(Optional.of(current))) {
        checkedAt = seenAt;
      } else {
        expire();
      }
    } catch (ExecutionException | TimeoutException e) {
      // Starting its replacement reports what is wrong with the connection.
      retire();
    }
  }

  /** It takes no further request, and exits as soon as it is idle. */
  void expire() {
    isExpired = true;
  }

  void abandon() {
    retire();
    channel.close();
  }

  /** @return whether the caller may, and must, make the next request */
  synchronized boolean reserve() {
    if (!isIdle()) {
      return false;
    }
    state = State.BUSY;
    return true;
  }

  synchronized boolean isIdle() {
    return !isRetired() && state == State.IDLE;
  }

  synchronized boolean isRetired() {
    retireIfDue();
    return state == State.RETIRED;
  }

  private void retireIfDue() {
    if (state == State.IDLE
        && (isExpired || !mayStay.test(this) || channel.ending().isPresent() || channel.ended().isDone())) {
      retire();
    }
  }

  /**
   * @param words quoted for the shell
   * @param loginChanged is called if the request may have changed the login environment
   */
  StartedCommand request(String words, Runnable loginChanged) {
    if (!isRecent(startedAt)) {
      lines.add(OLD);
    }
    // A shell reads a request one byte at a time, so the token is short.
    var token = Long.toUnsignedString(UUID.randomUUID().getLeastSignificantBits(), Character.MAX_RADIX);
    lines.add(Launch.line("upg-request " + token + " " + Launch.withoutNewlines(words)));
    return new Response(token, loginChanged);
  }

  private synchronized void release() {
    if (state == State.BUSY) {
      state = State.IDLE;
      respondedAt = nanos.getAsLong();
      // A command may be waiting for this session.
      retireIfDue();
    }
  }

  synchronized void retire() {
    state = State.RETIRED;
    lines.add(PieceStream.END);
  }

  private synchronized boolean needsTick() {
    return !isRetired() && state == State.BUSY;
  }

  private void send() {
    try {
      channel.send(new Input());
    } catch (IOException e) {
      // The channel is gone. A request in progress learns that from its streams.
      retire();
    }
  }

  /** The requests, and a tick for every second that one of them takes. */
  private final class Input extends PieceStream {
    @Override
    protected byte[] next() throws InterruptedException {
      while (true) {
        var line = lines.poll(1, TimeUnit.SECONDS);
        if (line != null || needsTick()) {
          return line == null ? TICK : line;
        }
      }
    }
  }

  private final class Response implements StartedCommand {
    private final ResponseStream stdout;
    private final InputStream stderr;
    /** Empty unless both streams are complete. */
    private final CompletableFuture<Optional<Matcher>> trailer;
    private final CompletableFuture<Ending> ended;
    private final Runnable loginChanged;

    Response(String token, Runnable loginChanged) {
      this.loginChanged = loginChanged;
      var first = new ResponseStream(channel.stdout(), "\u0001upg-end " + token);
      var second = new ResponseStream(channel.stderr(), "\u0001upg-end " + token);
      stdout = new ResponseStream(first, "\u0001upg-err " + token);
      stderr = new SequenceInputStream(second, stdout.rest());
      trailer = first.trailer().thenCombine(second.trailer(),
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
        loginChanged.run();
        // The rest of this response must not become part of the next one.
        abandon();
      } else if (found.get().group(2).equals("stale")) {
        loginChanged.run();
        retire();
      } else {
        release();
      }
    }
  }
}
