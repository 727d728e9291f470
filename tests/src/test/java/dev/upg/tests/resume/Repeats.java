package dev.upg.tests.resume;

import dev.upg.tests.resume.Event.Request;
import java.util.List;
import java.util.stream.Stream;

/** Knows when upg may send a change again, or decide something again. */
record Repeats(List<Request> rollbacks, List<Event.Note> answers, Log log) {
  static Repeats of(Log log) {
    return new Repeats(log.requests().stream().filter(Request::isRollback).toList(),
        Stream
            .concat(log.notes(Event.Topic.YES).stream(),
                log.notes(Event.Topic.COMMAND).stream().filter(line -> line.text().contains("rerun")))
            .toList(),
        log);
  }

  /** How often the change ran at most without a rollback or a yes in between. */
  int unexcused(List<Request> applied) {
    int count = Math.min(1, applied.size());
    int most = count;
    for (int i = 1; i < applied.size(); i++) {
      var first = applied.get(i - 1);
      var again = applied.get(i);
      // A yes also repeats the later changes on that node, so it isn't matched with one command.
      boolean isExcused = startedOver(first, again) || wasAgreed(first, again) || wasBesideRollback(first, again);
      count = isExcused ? 1 : count + 1;
      most = Math.max(most, count);
    }
    return most;
  }

  /** Whether another item rolled the node back in the middle of this one's work there. The resume then repeats all of that work, in its order. */
  private boolean wasBesideRollback(Request first, Request again) {
    var commands = log.notes(Event.Topic.COMMAND);
    return commands.stream().anyMatch(command -> isBetween(command, first, again)) && rollbacks.stream()
        .filter(rollback -> rollback.node().equals(first.node()) && rollback.time() < first.time()
            && !rollback.items().equals(first.items()))
        .filter(rollback -> commands.stream().noneMatch(command -> isBetween(command, rollback, first)))
        .anyMatch(rollback -> log.requests().stream().anyMatch(earlier -> earlier.time() < rollback.time()
            && earlier.node().equals(first.node()) && !first.items().isEmpty()
            && earlier.items().contains(first.items().getFirst())));
  }

  boolean wasAgreed(Request one, Request other) {
    return answers.stream().anyMatch(yes -> isBetween(yes, one, other));
  }

  /** Whether a rollback or {@code --edited rerun} between the two may have made the work start over. One in another node's turn doesn't. */
  boolean startedOver(Request one, Request other) {
    return answers.stream().anyMatch(yes -> yes.topic() == Event.Topic.COMMAND && isBetween(yes, one, other))
        || rollbacks.stream().anyMatch(rollback -> (isBetween(rollback, one, other)
            || (one.verb().equals("insert") && failsBetween(rollback, one, other)))
            && (rollback.items().isEmpty() || one.items().isEmpty() || rollback.node().equals(one.node())
                || rollback.items().stream().anyMatch(one.items()::contains)));
  }

  /** A rollback ends with its {@code fail}. After a kill, the resume reaches that only after it has run the inserted commands. */
  private boolean failsBetween(Request rollback, Request one, Request other) {
    return log.notes(Event.Topic.EXIT).stream()
        .filter(exit -> exit.time() > rollback.time() && exit.text().contains("rolled back")).limit(1)
        .anyMatch(exit -> isBetween(exit, one, other));
  }

  private static boolean isBetween(Event event, Request one, Request other) {
    return event.time() > Math.min(one.time(), other.time()) && event.time() < Math.max(one.time(), other.time());
  }
}
