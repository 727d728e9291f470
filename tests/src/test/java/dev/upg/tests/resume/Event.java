package dev.upg.tests.resume;

import java.util.List;
import java.util.Set;

/** A line in the log of a trial. */
sealed interface Event {
  /** Its position in the log. */
  int time();

  /**
   * A change that upg tried to send to a node.
   *
   * @param key the statement and the items of its loops, as in {@code s3/n1/flush}
   * @param value what it writes, restores or uploads
   * @param edited whether the operator has edited its text
   * @param inForce the settings and drains at that time, as {@code set KEY NODE} and {@code drain KEY NODE}
   * @param down the other nodes that upg had stopped, and that hadn't come up again
   */
  record Request(int time, String node, String verb, String key, String value, boolean edited, Outcome outcome,
      Set<String> inForce, Set<String> down) implements Event {
    int statement() {
      return statement(key);
    }

    static int statement(String key) {
      return Integer.parseInt(key.split("/", -1)[0].substring(1));
    }

    List<String> items() {
      var parts = List.of(key.split("/", -1));
      return parts.subList(1, parts.size());
    }

    boolean isApplied() {
      return outcome == Outcome.APPLIED;
    }

    boolean isRollback() {
      return verb.equals("undo") || verb.equals("rescue");
    }

    String text() {
      return node + ": " + verb + " " + key + (value.isEmpty() ? "" : " " + value) + (edited ? " (edited)" : "");
    }

    @Override
    public String toString() {
      return "  " + text() + (isApplied() ? "" : "  " + outcome);
    }
  }

  enum Outcome {
    APPLIED, FAILED, UNREACHABLE,
    /** It had no effect, but upg may be unable to find that out. */
    INTERRUPTED
  }

  /** Something that the operator did or saw, or a disaster. */
  record Note(int time, Topic topic, String text) implements Event {
    @Override
    public String toString() {
      return topic == Topic.COMMAND ? "$ " + text : "  # " + topic + " " + text;
    }
  }

  enum Topic { COMMAND, EXIT, YES, FIX, CHANGE, DISASTER, PROBE }
}
