package dev.upg.cli.terminal;

import dev.upg.run.effect.Stoppable;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Turns Ctrl-C and its kin into an orderly end: the first asks the run to stop, the second to stop now. A shutdown hook
 * would hear only the first one, and the exit status would be the signal's.
 */
public final class StopSignals implements AutoCloseable {
  private static final Map<String, String> WORDS = Map.of("INT", "Ctrl-C", "TERM", "SIGTERM", "HUP",
      "the terminal was closed");
  /** GNU timeout sends each signal twice: to its child, then to the process group (coreutils 9.1, timeout.c). */
  public static final Duration DUPLICATE = Duration.ofMillis(100);

  private final Signals signals = new Signals();
  private final InstantSource clock;
  private final Runnable beforeStop;
  private final Map<String, Instant> firstReceived = new HashMap<>();
  private Optional<Stoppable> run = Optional.empty();
  private int received;

  /** @param beforeStop runs before the run is asked to stop, which prints */
  public StopSignals(InstantSource clock, Runnable beforeStop) {
    this.clock = clock;
    this.beforeStop = beforeStop;
  }

  public static StopSignals listen(Environment environment) {
    var signals = new StopSignals(InstantSource.system(), environment::stopWaitingForReaders);
    WORDS.keySet().forEach(name -> signals.signals.on(name, () -> signals.receive(name)));
    return signals;
  }

  /** From now on signals go to {@code run}. False when one came already: then the run isn't to begin. */
  public synchronized boolean attach(Stoppable run) {
    this.run = Optional.of(run);
    return received == 0;
  }

  public synchronized boolean isStopRequested() {
    return received > 0;
  }

  /** Ends the run like a first signal, for another reason. */
  public void stop(String why) {
    beforeStop.run();
    Optional<Stoppable> target;
    synchronized (this) {
      target = run;
      received++;
    }
    target.ifPresent(run -> run.stop(why));
  }

  @Override
  public void close() {
    signals.close();
  }

  public void receive(String name) {
    beforeStop.run();
    Optional<Stoppable> target;
    int count;
    synchronized (this) {
      if (name.equals("HUP") && received > 0) {
        // A terminal closes once, but the kernel, the shell and systemd each tell of it: it isn't a second wish.
        return;
      }
      var now = clock.instant();
      var first = firstReceived.putIfAbsent(name, now);
      if (first != null && Duration.between(first, now).abs().compareTo(DUPLICATE) < 0) {
        return;
      }
      target = run;
      count = ++received;
    }
    if (target.isEmpty() && count > 1) {
      System.exit(Exit.STOPPED);
    }
    target.ifPresent(run -> {
      if (count == 1) {
        run.stop(WORDS.get(name));
      } else {
        run.stopNow(WORDS.get(name));
      }
    });
  }
}
