package dev.upg.cli.terminal;

import dev.upg.run.clock.Clock;
import dev.upg.run.execute.Run;
import dev.upg.show.view.TextView;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** What the keys of a running upgrade do: pause before the next node, details, stop. */
public final class RunKeys {
  /** A second key has so long to say that the first one was meant. */
  private static final Duration MEANT = Duration.ofSeconds(5);

  private final TextView view;
  private final Run run;
  private final StopSignals signals;
  /** The run's; a practice cluster's may be faster. */
  private final Clock clock;
  private final Clock wall = Clock.system();
  private boolean pausing;
  private boolean details;
  private boolean stopped;
  private Optional<Instant> stopping = Optional.empty();

  public RunKeys(TextView view, boolean details, Run run, StopSignals signals, Clock clock) {
    this.view = view;
    this.details = details;
    this.run = run;
    this.signals = signals;
    this.clock = clock;
    show();
  }

  /** From one thread. */
  public void pressed(int key) {
    if (key == 'p') {
      pausing = !pausing;
      run.pause(pausing);
    } else if (key == 'd') {
      details = !details;
    }
    if (key == 's') {
      stop();
    } else {
      stopping = stopping.filter(since -> key == Keyboard.NONE && wall.since(since).compareTo(MEANT) <= 0);
      show();
    }
  }

  /** Further ones do nothing: Ctrl-C is there for who can't wait for what runs. */
  private void stop() {
    if (stopped) {
      return;
    }
    stopped = stopping.isPresent();
    stopping = stopped ? Optional.empty() : Optional.of(wall.now());
    show();
    if (stopped) {
      signals.stop("by key");
    }
  }

  private void show() {
    view.keys(new TextView.Keys(true, details, pausing, stopping.isPresent()), clock.now());
  }
}
