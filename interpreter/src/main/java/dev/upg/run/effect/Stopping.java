package dev.upg.run.effect;

import dev.upg.run.clock.Clock;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/** Brings the threads of a run to a stop: after Ctrl-C, or a failure in their batch. Thread-safe. */
public final class Stopping {
  /** How long a stop may go unnoticed while nothing runs. */
  private static final Duration SLICE = Duration.ofSeconds(1);

  private final Clock clock;
  private final boolean isAhead;
  /** Those that a stop interrupts; its own lock, so that none is interrupted that has just left. */
  private final Set<Thread> threads = Collections.synchronizedSet(new HashSet<>());
  /** Those of them that wait for a person's answer: the first request to stop is one. */
  private final Set<Thread> asking = new HashSet<>();
  private final AtomicBoolean interrupted = new AtomicBoolean();
  private volatile boolean stopAsked;

  /** @param isAhead for a thread that probes ahead, which is stopped by the thread that uses its answers */
  Stopping(Clock clock, boolean isAhead) {
    this.clock = clock;
    this.isAhead = isAhead;
  }

  public boolean isAhead() {
    return isAhead;
  }

  /** Something that takes until a person answers. */
  public interface Waiting<T, X extends Exception> {
    T answer() throws X, InterruptedException;
  }

  /** Running statements are finished; open questions end at once. */
  public void askToStop() {
    synchronized (threads) {
      stopAsked = true;
      asking.forEach(Thread::interrupt);
    }
  }

  /**
   * Waits for a person as long as nobody asks to stop. What puts things back waits for its answer.
   *
   * @throws InterruptedException when the run is to stop
   */
  public <T, X extends Exception> T unlessStopped(Waiting<T, X> person) throws X, InterruptedException {
    var thread = Thread.currentThread();
    synchronized (threads) {
      if (threads.contains(thread)) {
        if (stopAsked) {
          throw new InterruptedException("stopped before the question");
        }
        asking.add(thread);
      }
    }
    try {
      return person.answer();
    } finally {
      synchronized (threads) {
        if (asking.remove(thread) && stopAsked) {
          // It came together with the answer: the next checkpoint ends the run.
          Thread.interrupted();
        }
      }
    }
  }

  public boolean isStopAsked() {
    return stopAsked;
  }

  /** Interrupts what runs, once; what puts things back isn't interrupted. */
  public void interrupt() {
    stopAsked = true;
    if (!interrupted.getAndSet(true)) {
      synchronized (threads) {
        threads.forEach(Thread::interrupt);
      }
    }
  }

  /** Runs what puts things back: nobody's second Ctrl-C is to cut that short. */
  public <T> T undisturbed(Supplier<T> work) {
    var thread = Thread.currentThread();
    boolean known = threads.remove(thread);
    // An interrupt that was meant for what came before is spent.
    Thread.interrupted();
    try {
      return work.get();
    } finally {
      if (known) {
        threads.add(thread);
      }
    }
  }

  /** Whether this thread puts things back. */
  public boolean isUndisturbed() {
    // For a thread that probes ahead, it was known before: see AskedAhead.
    return !isAhead && !threads.contains(Thread.currentThread());
  }

  /** @param shielded whether the thread puts things back from its start: then nothing interrupts it */
  public void entered(Thread thread, boolean shielded) {
    clock.atWork(1);
    if (!shielded) {
      threads.add(thread);
    }
  }

  public void left(Thread thread) {
    clock.atWork(-1);
    threads.remove(thread);
  }

  /** For a thread that is at work already: a stop interrupts this work, unless it puts things back. */
  public void interruptibly(Site site, Runnable work) {
    var thread = Thread.currentThread();
    if (!site.shielded()) {
      threads.add(thread);
    }
    try {
      work.run();
    } finally {
      threads.remove(thread);
    }
  }

  /**
   * @throws Stopped when the run, or this node's batch, is to end before its next statement
   * @throws Failure when a guard around this was broken
   */
  public void checkpoint(Site site) {
    if (!site.shielded() && (stopAsked || site.cancelled().getAsBoolean())) {
      throw new Stopped();
    }
    site.guards().forEach(Site.Guard::checkpoint);
  }

  /** Sleeps on the run's clock; a request to stop ends it. */
  public void sleep(Duration duration, Site site) {
    sleep(duration, () -> checkpoint(site));
    site.discardAnswers();
  }

  /** The same where no statement runs. */
  public void sleep(Duration duration) {
    sleep(duration, () -> {
      if (stopAsked) {
        throw new Stopped();
      }
    });
  }

  private void sleep(Duration duration, Runnable checkpoint) {
    var start = clock.now();
    try {
      for (var left = duration; left.isPositive(); left = duration.minus(clock.since(start))) {
        checkpoint.run();
        clock.sleepAtWork(left.compareTo(SLICE) > 0 ? SLICE : left);
      }
    } catch (InterruptedException interrupted) {
      throw new Stopped();
    }
    checkpoint.run();
  }
}
