package dev.upg.run.execute;

import dev.upg.run.clock.Clock;
import dev.upg.run.effect.RunServices;
import dev.upg.run.effect.Stopping;
import dev.upg.run.eval.Frame;
import dev.upg.run.event.Reporter;
import dev.upg.run.event.RunEvent;
import dev.upg.run.journal.Entry;
import dev.upg.run.state.Ledger;
import java.time.Duration;

/** A person's wish that no node is begun for a while. Thread-safe. */
final class Pause {
  /** How long a key that ends it may go unnoticed: somebody waits for that. */
  private static final Duration SLICE = Duration.ofMillis(100);

  private final Clock clock;
  private final Reporter reporter;
  private final Ledger ledger;
  private final Stopping stopping;
  private final HarmfulScopes harmful;
  private volatile boolean isWanted;

  Pause(RunServices run, HarmfulScopes harmful) {
    this.harmful = harmful;
    this.clock = run.clock();
    this.reporter = run.reporter();
    this.ledger = run.ledger();
    this.stopping = run.stopping();
  }

  void want(boolean wanted) {
    isWanted = wanted;
  }

  /**
   * Before a node of a loop: returns when the person has nothing against it.
   *
   * @throws Stopped when the run is to end meanwhile
   */
  void await(String node, Frame frame) {
    if (!isWanted || frame.shielded() || (harmful.isHeld() && frame.isInLibrary())) {
      return;
    }
    harmful.leaveFor(false, () -> await(node, frame.unguarded()));
    var start = clock.now();
    reporter.report(now -> new RunEvent.Paused(now, node));
    while (isWanted) {
      stopping.sleep(SLICE, frame);
    }
    ledger.write(now -> new Entry.Moment(now, Entry.Moment.Kind.WENT_ON, node));
    reporter.report(now -> new RunEvent.WentOn(now, node, Duration.between(start, now)));
  }
}
