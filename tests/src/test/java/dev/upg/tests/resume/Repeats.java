package dev.upg.tests.resume;

import dev.upg.tests.resume.Event.Request;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Knows when upg may send a change again, or decide something again. */
record Repeats(List<Request> rollbacks, List<Event.Note> reruns, Log log) {
  static Repeats of(Log log) {
    return new Repeats(log.requests().stream().filter(Request::isRollback).toList(),
        log.notes(Event.Topic.COMMAND).stream().filter(line -> line.text().contains("rerun")).toList(), log);
  }

  /** How often the change ran at most without a rollback or a yes in between. */
  int unexcused(List<Request> applied) {
    int count = Math.min(1, applied.size());
    int most = count;
    for (int i = 1; i < applied.size(); i++) {
      var first = applied.get(i - 1);
      var again = applied.get(i);
      boolean isExcused = startedOver(first, again) || wasAgreed(first, first, again)
          || wasBesideRollback(first, again);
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
        .anyMatch(rollback -> !first.items().isEmpty() && hadBegun(first.items().getFirst(), rollback));
  }

  /**
   * Whether the item had begun to change the node when the rollback ended. Its next request may already have been on its way, and then upg can't know
   * the order. That matters in a turn of that node.
   */
  private boolean hadBegun(String item, Request rollback) {
    var node = rollback.node();
    var own = log.requests().stream().filter(request -> request.items().contains(item)).toList();
    return own.stream().anyMatch(earlier -> earlier.time() < rollback.time() && earlier.node().equals(node))
        || (!rollback.items().contains(item) && own.stream().filter(later -> later.time() > rollback.time()).limit(1)
            .anyMatch(next -> next.node().equals(node) && next.items().contains(node)));
  }

  /** Whether the operator agreed, between the two, to repeat this change. */
  boolean wasAgreed(Request change, Request one, Request other) {
    return log.notes(Event.Topic.YES).stream()
        .anyMatch(yes -> isBetween(yes, one, other) && isAbout(yes.text(), change, change.verb()));
  }

  /** Whether the value of this {@code write} may have been read a second time. In an action, a repeat of the {@code clear} probes again. */
  boolean mayHaveReadAgain(Request write, boolean isInAction) {
    return !reruns.isEmpty() || !rollbacks.isEmpty() || log.notes(Event.Topic.YES).stream()
        .anyMatch(yes -> isAbout(yes.text(), write, "take") || (isInAction && isAbout(yes.text(), write, "clear")));
  }

  /** A question names one command on its node, or a replaced machine, whose work starts over. */
  private static boolean isAbout(String question, Request change, String verb) {
    if (question.endsWith("Start its work over?")) {
      return Stream.concat(Stream.of(change.node()), change.items().stream())
          .anyMatch(node -> question.startsWith("`" + node + "`"));
    }
    // An upload is shown without its destination, and a command after its input.
    var title = verb.equals("upload")
        ? "send archive"
        : "(\\S+ \\| )?(nice )?kv " + verb + " " + change.key();
    return Pattern.compile("^(Can't tell whether this ran on )?" + change.node() + ": " + title + " ")
        .matcher(question).find();
  }

  /** Whether a rollback or {@code --edited rerun} between the two may have made the work start over. One in another node's turn doesn't. */
  boolean startedOver(Request one, Request other) {
    return reruns.stream().anyMatch(rerun -> isBetween(rerun, one, other))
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
