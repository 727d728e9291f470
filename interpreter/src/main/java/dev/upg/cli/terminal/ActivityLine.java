package dev.upg.cli.terminal;

import dev.upg.language.diagnostic.Cells;
import dev.upg.run.clock.TimeText;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;

/**
 * Says what upg is doing once a terminal has been silent for a second. Any other output erases it first. It is drawn only on an empty line, so
 * it stays away from prompts and live panels, which leave the cursor behind their text. Thread-safe.
 */
public final class ActivityLine {
  private static final Duration SILENCE = Duration.ofSeconds(1);
  private static final Duration PERIOD = Duration.ofMillis(250);
  private static final String ERASE = "\r\u001b[K";

  private final OutputStream terminal;
  private final InstantSource clock;
  private final IntSupplier width;
  private final BooleanSupplier isOwn;
  private final ReentrantLock lock = new ReentrantLock();
  private volatile String text = "";
  private volatile boolean isOn;
  private volatile boolean awaitsInput;
  private volatile boolean isAtLineStart = true;
  private volatile Instant lastOutput;
  private String drawn = "";

  /** {@code isOwn} is false while another program may use the terminal. */
  public ActivityLine(OutputStream terminal, InstantSource clock, IntSupplier width, BooleanSupplier isOwn) {
    this.terminal = terminal;
    this.clock = clock;
    this.width = width;
    this.isOwn = isOwn;
    this.lastOutput = clock.instant();
  }

  /** One that is never drawn. */
  public static ActivityLine none() {
    return new ActivityLine(OutputStream.nullOutputStream(), InstantSource.system(), () -> 0, () -> false);
  }

  /** One that ticks until the process exits. */
  static ActivityLine ofProcess(OutputStream terminal, TerminalSize size) {
    var line = new ActivityLine(terminal, InstantSource.system(), () -> size.get().width(),
        () -> Terminal.isForeground() && !Terminal.isUsedByChild());
    Ticker.repeat("activity line", PERIOD, line::tick);
    return line;
  }

  public void start() {
    isOn = true;
  }

  public void stop() {
    isOn = false;
    erase();
  }

  /** Sets what upg does from now on, such as "Reading the inventory". It never blocks. */
  public void show(String activity) {
    text = activity;
  }

  /** The operator has the terminal until {@link #inputEnded}. */
  public void awaitInput() {
    awaitsInput = true;
    erase();
  }

  /** The terminal has echoed the end of the operator's line. */
  public void inputEnded() {
    lastOutput = clock.instant();
    isAtLineStart = true;
    awaitsInput = false;
  }

  /** Wraps a stream that leads to the same terminal. */
  public OutputStream watching(OutputStream stream) {
    return new OutputStream() {
      @Override
      public void write(int value) throws IOException {
        write(new byte[]{(byte) value}, 0, 1);
      }

      @Override
      public void write(byte[] bytes, int offset, int length) throws IOException {
        if (length == 0) {
          return;
        }
        lock.lock();
        try {
          draw("");
          stream.write(bytes, offset, length);
          isAtLineStart = bytes[offset + length - 1] == '\n';
          lastOutput = clock.instant();
        } finally {
          lock.unlock();
        }
      }
    };
  }

  /** Draws or updates the line if that is due. */
  public void tick() {
    lock.lock();
    try {
      var silence = Duration.between(lastOutput, clock.instant());
      if (!isOn || awaitsInput || !isAtLineStart || silence.compareTo(SILENCE) < 0) {
        return;
      }
      var time = "  " + TimeText.whole(silence) + " ";
      // A full last column makes some terminals wrap.
      var line = Cells.cut(Cells.oneLine(text), Math.max(0, width.getAsInt() - 1 - time.length()), "") + time;
      if (!line.equals(drawn) && isOwn.getAsBoolean()) {
        draw(line);
      }
    } finally {
      lock.unlock();
    }
  }

  /** A terminal that accepts no output must not keep upg from exiting. */
  private void erase() {
    try {
      if (lock.tryLock() || lock.tryLock(SILENCE.toMillis(), TimeUnit.MILLISECONDS)) {
        try {
          draw("");
        } finally {
          lock.unlock();
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void draw(String line) {
    if (line.equals(drawn)) {
      return;
    }
    drawn = line;
    try {
      terminal.write((ERASE + line).getBytes(StandardCharsets.UTF_8));
    } catch (IOException closed) {
      isOn = false;
    }
  }
}
