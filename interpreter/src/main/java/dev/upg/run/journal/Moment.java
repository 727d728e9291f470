package dev.upg.run.journal;

import dev.upg.language.meaning.Availability;
import dev.upg.run.event.Serving;
import dev.upg.run.json.JsonField;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** An entry that belongs to no place of the program. Unlike other new entries, a new kind of moment leaves the journal readable for 0.3.0. */
public sealed interface Moment extends Entry.Unplaced {
  /** The run waits for the answer to a question. */
  record PromptOpened(Instant at, String question) implements Moment {}

  /** It no longer waits, whether or not anybody has answered. */
  record PromptClosed(Instant at, String question) implements Moment {}

  /**
   * An answer to a question of the playbook.
   *
   * @param by who gave it, as {@code user@host}
   * @param beforehand whether {@code --yes} or {@code --approve} gave it, and nobody was asked
   */
  record GivenAnswer(Instant at, boolean yes, String by, boolean beforehand, String question) implements Moment {
    /** As people read it. */
    public String text() {
      return question.strip().replaceAll("\\s+", " ") + " " + (yes ? "yes" : "no") + ", " + by
          + (beforehand ? " (in advance)" : "");
    }
  }

  /** The operator's pause before this node has ended. */
  record PauseEnded(Instant at, String node) implements Moment {}

  /** The run was asked to stop. */
  record Stopping(Instant at, String by) implements Moment {}

  /** A check has found a server up again. {@code items} and {@code server} say which of the node; without them, all are up. */
  record Up(Instant at, String node, Optional<List<String>> items, Optional<ServerId> server) implements Moment {
    public Up(Instant at, String node, Optional<List<String>> items) {
      this(at, node, items, Optional.empty());
    }
  }

  /** In a node's turn, the cluster's health check has passed. An earlier check had found only the server itself up again. */
  record Recovered(Instant at, String node) implements Moment {}

  /** The playbook has waited for this node to fail a health check, so its last unknown command was a stop. */
  record WentDown(Instant at, String node) implements Moment {}

  /** At the end, a node failed its own check. That is certain to mean down only if its server has no process. */
  record FoundDown(Instant at, String node, boolean isCertain, Optional<ServerId> server) implements Moment {}

  /** At the end, a node's started servers, or only this one, reported their version. That doesn't show them to be healthy. */
  record FoundResponding(Instant at, String node, Optional<ServerId> server) implements Moment {}

  /** At the end, the cluster was healthy and every server responded. No probe has asked those in {@code except}. */
  record AllUp(Instant at, @JsonField(written = JsonField.Written.IF_SET) List<Unasked> except) implements Moment {
    public record Unasked(String node, ServerId server) {}

    public AllUp(Instant at) {
      this(at, List.of());
    }
  }

  /** After a failure: which servers responded. */
  record FoundServing(Instant at, Serving serving) implements Moment {}

  /** The check of an interlock has just passed for these nodes. */
  record LastCheck(Instant at, List<String> nodes) implements Moment {}

  /** A {@code where} has left out these nodes. */
  record Excluded(Instant at, List<String> nodes) implements Moment {}

  /** The result of the final health check. */
  record Health(Instant at, Kind kind, String text) implements Moment {
    public enum Kind { HEALTHY, UNHEALTHY, HEALTH_UNKNOWN }

    /** Empty if that is unknown. */
    public Optional<Boolean> passes() {
      return kind == Kind.HEALTH_UNKNOWN ? Optional.empty() : Optional.of(kind == Kind.HEALTHY);
    }
  }

  /** The machine that gets a node's changes. A part is empty if it isn't known. */
  record MachineSeen(Instant at, String node, String address, String hostKey, String machineId) implements Moment {}

  /** A rollback has closed the run that it undoes. */
  record Closed(Instant at) implements Moment {}

  /** A value that outlasts a resume. A later one with the same key replaces it. */
  record Noted(Instant at, String key, String value) implements Moment {}

  /**
   * How far a rollback has brought a node that may be down. A later one for the node replaces it.
   *
   * @param hasFailed whether its turn has failed since
   * @param server empty while the server is as the undone run has left it
   */
  record Recovery(Instant at, String node, Progress progress, boolean hasFailed,
      Optional<Availability> server) implements Moment {
    public enum Progress { UNTOUCHED, CHANGED, UP }
  }

  /** The argument of {@code --window}, as typed. */
  record Window(Instant at, String hours) implements Moment {}

  /** The argument of {@code --node-time}. */
  record NodeTime(Instant at, Duration time) implements Moment {}

  /** How long an item of a loop took. {@code list} is the source text of the loop's list. */
  record Took(Instant at, String list, Duration time) implements Moment {}

  /** Of the moments of one kind with an equal subject, a run records only the first. */
  sealed interface Once extends Moment {
    List<Object> subject();
  }

  /** The names of a node's servers, if it has several. The run needn't work on all of them. */
  record Hosts(Instant at, String node, List<String> servers) implements Once {
    @Override
    public List<Object> subject() {
      return List.of(node, servers);
    }
  }

  /** A parameter that returns a node to its former state. */
  record RollbackParameter(Instant at, String node, String name, String value) implements Once {
    @Override
    public List<Object> subject() {
      return List.of(node, name);
    }
  }

  /** In a rollback, a node has failed a closing check that others pass. The loop begins at this offset of the file. */
  record FailedCheck(Instant at, String node, String file, int offset) implements Once {
    @Override
    public List<Object> subject() {
      return List.of(node, file, offset);
    }
  }

  /** In a rollback, an {@code @interlock} function has decided about a node. */
  record Interlocked(Instant at, String node) implements Once {
    @Override
    public List<Object> subject() {
      return List.of(node);
    }
  }

  /** A node can't return to its former state. */
  record NoRollback(Instant at, String node, String reason) implements Once {
    @Override
    public List<Object> subject() {
      return List.of(node);
    }
  }

  /** A node's files are about to be replaced: by the archive with this SHA-256, or by a command that a rollback can't reuse. */
  record Installing(Instant at, String node, Optional<String> archive) implements Once {
    @Override
    public List<Object> subject() {
      return List.of(node, archive);
    }
  }

  /** The installation of this version has completed on a node. */
  record Installed(Instant at, String node, String version) implements Once {
    @Override
    public List<Object> subject() {
      return List.of(node, version);
    }
  }

  /** Finalizing begins with a change that means something else, such as a restart. */
  record Finalizing(Instant at) implements Once {
    @Override
    public List<Object> subject() {
      return List.of();
    }
  }

  /** A finding that {@code --accept} has covered. */
  record Accepted(Instant at, String code, Optional<String> node, String text, String reason) implements Once {
    @Override
    public List<Object> subject() {
      return List.of(code, node, text);
    }
  }

  /** A row of the summary, from {@code report.remark}. */
  record Remark(Instant at, String title, String text) implements Once {
    @Override
    public List<Object> subject() {
      return List.of(title, text);
    }
  }

  /** A time from {@code report.longest}. The summary shows the longest for each title. */
  record Measured(Instant at, String title, String where, Duration took, Optional<String> detail) implements Once {
    public Measured(Instant at, String title, String where, Duration took) {
      this(at, title, where, took, Optional.empty());
    }

    @Override
    public List<Object> subject() {
      return List.of(title, where, took);
    }
  }
}
