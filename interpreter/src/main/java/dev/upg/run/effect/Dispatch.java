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
  Duration limit(Duration timeout) {
    return site.limited(timeout, attempt.isPresent(), run.clock().awake());
  }

  void output(String node, OutputListener.Stream stream, String line) {
    run.reporter().report(now -> new RunEvent.CommandOutput(now, id, node, stream, line));
  }
}
