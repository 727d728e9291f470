package dev.upg.run.history;

import dev.upg.language.value.Value;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Place;
import dev.upg.run.journal.ServerId;
import dev.upg.run.journal.Step;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One intent in the journal, as later entries have left it. */
final class ChangeAttempt {
  final Entry.Intent intent;
  final int index;
  final Place key;
  final Place branch;
  /** The node whose work it belongs to; may be empty. */
  final String node;

  Change.Outcome outcome = Change.Outcome.UNKNOWN;
  int endIndex = PlaceState.NEVER;
  /** Its place now has a probe, or the change has moved. */
  boolean isSuperseded;
  /** It was dropped or skipped, or has been sent again. */
  boolean isVoid;
  int droppedAt = PlaceState.NEVER;
  /** It belongs to a scope that has been restored. */
  boolean isRestored;
  /** The same before the scope's block had completed, so it runs again. */
  boolean isWithdrawn;

  /** The check that has held since its result. */
  @Nullable
  Place confirmedBy;
  /** A check failed while it was unconfirmed. The checks of a scope's own setting then don't confirm it. */
  boolean isDoubted;
  /** No check has held since it began, whatever its result. */
  boolean isUnchecked = true;
  /** The playbook has continued as if its server were up again, although upg has no proof of that. */
  boolean isPresumedOver;

  Change change;

  ChangeAttempt(Entry.Intent intent, int index, String node) {
    this.intent = intent;
    this.index = index;
    this.key = intent.key();
    this.branch = key.branch();
    this.node = node;
    this.change = new Change(intent, outcome, intent.at(), "", Optional.empty(), key);
  }

  void end(Change result, int at) {
    change = result;
    outcome = result.outcome();
    endIndex = at;
  }

  void end(Change.Outcome result, Instant time, String why, int at) {
    end(new Change(intent, result, time, why, Optional.empty(), key), at);
  }

  /** The node that it acts on directly. From this machine, that is the one that a mark names, or else the one whose turn it is. */
  Optional<String> actsOn() {
    if (!intent.node().equals(Optional.of(Value.NodeRef.THIS_MACHINE))) {
      return intent.node();
    }
    return intent.target().or(() -> node.isEmpty() ? Optional.empty() : Optional.of(node));
  }

  /** The node whose server it would take down. */
  String server() {
    return intent.target().or(() -> node.isEmpty() ? actsOn() : Optional.of(node)).orElse("");
  }

  /** Which of that node's servers it is for. */
  ServerId serverId() {
    return intent.server().orElse(ServerId.ANY);
  }

  /** The one definition of "may have reached its node". */
  boolean wasSent() {
    return outcome != Change.Outcome.NEVER_RAN;
  }

  /** Whether it may still have an effect. */
  boolean mayHaveChanged() {
    return wasSent() && !isRestored;
  }

  /** Whether the values from before it are in use. */
  boolean hasBegun() {
    return wasSent() && !isWithdrawn && !key.isIn(Step.Part.LEAVE);
  }

  /** Whether it has completed, and still counts. */
  boolean isCompleted() {
    return outcome == Change.Outcome.COMPLETED && !isVoid && !isWithdrawn;
  }
}
