package dev.upg.show.view;

import dev.upg.run.event.RunEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Decides what the default output omits of the library's work, so that each of its steps is one line. */
record Folding(boolean isLive) {
  private static final Duration LONG_PAUSE = Duration.ofSeconds(30);
  /** After this long without a line, a log shows the next change. */
  private static final Duration SILENCE = Duration.ofMinutes(1);

  /** Call it before {@code run} has the event. A failure is hidden only if it is handled, or the run reports it anyway. */
  boolean hides(RunEvent event, LiveRun run, Instant lastLine) {
    return switch (event) {
      // A log shows a step when it begins. On a terminal the live lines do that, so it is shown when it ends.
      case RunEvent.StepStarted e -> e.library() && isLive;
      case RunEvent.StepEnded e -> e.library() && !isLive && e.succeeded();
      // The work that it serves may yet fail.
      case RunEvent.NodeEnded e -> e.helper() && e.succeeded();
      case RunEvent.CommandEnded e -> run.startOf(e).filter(RunEvent.CommandStarted::detail).isPresent()
          && e.code().equals(Optional.of(0))
          && (isLive || Duration.between(lastLine, e.at()).compareTo(SILENCE) < 0);
      case RunEvent.WaitEnded e -> run.startOf(e).filter(RunEvent.WaitStarted::detail).isPresent();
      case RunEvent.Said e -> isLive && e.isInSummary();
      // A loop inside a node's turn that takes the same node.
      case RunEvent.NodeStarted e ->
        isLive && run.loop().filter(loop -> loop.has(e.node(), LiveLoop.State.AT_WORK)).isPresent();
      case RunEvent.GuardEntered e -> e.detail();
      case RunEvent.Sleeping e -> e.detail() && e.duration().compareTo(LONG_PAUSE) < 0;
      // The library's steps, such as hooks, have their own lines.
      case RunEvent.ScopeEntered e -> e.detail() || (isLive && e.inSteps());
      case RunEvent.ScopeLeft e -> (e.detail() || (isLive && e.inSteps())) && e.succeeded();
      default -> false;
    };
  }
}
