package dev.upg.show.view;

import dev.upg.run.event.Cause;
import dev.upg.run.event.RunEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** Decides where the cause of a failure appears, so that a screen has it once. */
final class ShownCauses {
  /** @param row where it begins in the transcript */
  private record Prompted(Cause cause, int row, boolean isAnswered) {}

  /** The cause that the last prompt was about, until something other than its answer may have covered it. */
  private Optional<Prompted> prompted = Optional.empty();
  /** The failures for which something is being restored. A prompt or the summary shows them, unless the playbook handles them. */
  private final List<RunEvent.Restoring> heldBack = new ArrayList<>();

  void holdBack(RunEvent.Restoring failure) {
    heldBack.add(failure);
  }

  /** Returns the failures that must be shown now, because the run continues. Forgets those that the event shows whole. */
  List<RunEvent.Restoring> outlivedBy(RunEvent event) {
    switch (event) {
      case RunEvent.Asked e ->
        heldBack.removeIf(held -> held.node().isEmpty() || e.node().isEmpty() || held.node().equals(e.node()));
      case RunEvent.Failed e -> heldBack.removeIf(held -> e.node().isEmpty() || held.node().equals(e.node()));
      default -> {
      }
    }
    if (!endsWaiting(event)) {
      return List.of();
    }
    var due = List.copyOf(heldBack);
    heldBack.clear();
    return due;
  }

  private static boolean endsWaiting(RunEvent event) {
    return switch (event) {
      case RunEvent.NodeStarted _,RunEvent.RunEnded _,RunEvent.StopAsked _ -> true;
      case RunEvent.NodeEnded e -> e.succeeded() && !e.helper();
      default -> false;
    };
  }

  void prompted(RunEvent.Asked failure, int row) {
    prompted = Optional.of(new Prompted(Cause.of(failure.diagnostic()), row, false)).filter(_ -> failure.person());
  }

  /** A second question may follow a shell, whose rows aren't counted. */
  void questionAsked() {
    prompted = prompted.filter(last -> !last.isAnswered).map(last -> new Prompted(last.cause, last.row, true));
  }

  /** How far above {@code row} a prompt has shown this cause, if one has. */
  OptionalInt rowsSince(Cause cause, int row) {
    return prompted.filter(last -> last.cause.advice().toList().equals(cause.advice().toList()))
        .map(last -> OptionalInt.of(row - last.row)).orElse(OptionalInt.empty());
  }
}
