package dev.upg.run.execute;

import dev.upg.run.effect.RunServices;
import dev.upg.run.eval.Frame;
import dev.upg.run.event.RunEvent;
import dev.upg.run.journal.Moment;
import java.time.Duration;

/** A person's wish that no node is begun for a while. Thread-safe. */
final class Pause {
  /** How long a key that ends it may go unnoticed: somebody waits for that. */
  private static final Duration SLICE = Duration.ofMillis(100);

  private final RunServices run;
  private final HarmfulScopes harmful;
  private volatile boolean isWanted;

  Pause(RunServices run, HarmfulScopes harmful) {
    this.run = run;
    this.harmful = harmful;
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
    var start = run.clock().now();
    run.reporter().report(now -> new RunEvent.Paused(now, node));
    while (isWanted) {
      run.stopping().sleep(SLICE, frame);
    }
    run.ledger().write(now -> new Moment.PauseEnded(now, node));
    run.reporter().report(now -> new RunEvent.WentOn(now, node, Duration.between(start, now)));
  }
}
