package dev.upg.run.effect;

import dev.upg.language.source.Span;
import dev.upg.run.event.RunEvent;
import dev.upg.transport.host.OutputListener;
import java.time.Duration;
import java.util.Optional;
import java.util.function.IntConsumer;

/**
 * One sending of an effect.
 *
 * @param id joins its events
 * @param attempt empty for a probe
 * @param exited is told the exit code, if there is one
 */
record Dispatch(RunServices run, long id, Site site, Span at, Optional<Attempt> attempt, IntConsumer exited) {
  /** A probe doesn't outlive the wait that it is sent for; a change is never cut short for that. */
  Duration limit(Duration timeout) {
    var wanted = Limits.atMostForEver(timeout);
    return attempt.isPresent() || site.deadline().isEmpty()
        ? wanted
        : Limits.within(wanted, Duration.between(run.clock().awake(), site.deadline().get()));
  }

  void output(String node, OutputListener.Stream stream, String line) {
    run.reporter().report(now -> new RunEvent.CommandOutput(now, id, node, stream, line));
  }
}
