package dev.upg.cli.running;

import dev.upg.cli.options.RunOptions;
import dev.upg.run.clock.Clock;
import dev.upg.run.journal.Journal;
import java.util.Optional;

/** What a run needs beside the language. Tests override parts of it. */
public class Parts {
  /** The run's clock, which a practice cluster shares. */
  public Clock clock(Optional<RunOptions.Practice> practice) {
    return practice.filter(RunOptions.Practice::isSimulated)
        .map(its -> Clock.leaping(its.speed().orElse(Double.POSITIVE_INFINITY))).orElseGet(Clock::system);
  }

  /** What a run writes its entries to; they end up in the file. */
  protected Journal journal(Journal file) {
    return file;
  }

  /** Overrides the number of rounds of a new run's slow hashes. */
  protected Optional<Integer> hashRounds() {
    return Optional.empty();
  }
}
