package dev.upg.run.event;

import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Note;
import dev.upg.language.library.LibrarySource;
import dev.upg.run.json.JsonField;
import dev.upg.run.json.JsonField.Written;
import dev.upg.transport.host.OutputListener.Stream;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Something that happened in a run. {@code at} is the run's clock, which a practice cluster may speed up.
 *
 * <p>The names of these records and their components are their names in JSON, which other programs and stored runs rely on.
 *
 * <p>{@code detail} marks what happens inside the library, and is shown only on request. The {@code text} of a wait or a scope is what its
 * {@code as} clause says; empty without one.
 */
public sealed interface RunEvent {
  Instant at();

  /** @param practice the practice cluster's description; empty for a real cluster */
  record RunStarted(Instant at, String title, String file, Optional<String> practice) implements RunEvent {}

  /**
   * A run goes on that an earlier process began.
   *
   * @param aborting true: only to put settings back
   * @param done nodes that were done before
   * @param begun nodes that were begun
   */
  record RunResumed(Instant at, boolean aborting, List<String> done, List<String> begun) implements RunEvent {}

  /** The cluster or its inventory isn't as the earlier process left it. */
  record Drifted(Instant at, String text) implements RunEvent {}

  /**
   * The operator has declared a node dead for good, now or in an earlier process. Reported before the run's end.
   *
   * @param by as {@code user@host}
   * @param notRestored the scopes that couldn't be left without it
   */
  record GivenUp(Instant at, String node, String by, String reason, List<String> notRestored) implements RunEvent {
    public String text() {
      return node + " was given up by " + by + ": " + reason
          + (notRestored.isEmpty() ? "" : "; not restored: " + String.join(", ", notRestored));
    }
  }

  /** The operator has accepted a finding, now or in an earlier process. Its texts are one line each, with secrets masked. */
  record Accepted(Instant at, String code, Optional<String> node, String text, String reason) implements RunEvent {
    public String line() {
      return node.map(name -> name + ": ").orElse("") + text + " [" + code + "]. Reason: " + reason;
    }
  }

  /** A {@code report.remark} of this or an earlier process. Reported before the run's end. */
  record Remarked(Instant at, String title, String text) implements RunEvent {}

  /** These nodes ran a command before it changed, and not again. Reported before the run's end. */
  record Edited(Instant at, List<String> nodes, String where, String was, String now) implements RunEvent {
    public String text() {
      return "Not repeated: " + line();
    }

    public String line() {
      return String.join(", ", nodes) + " ran the old command "
          + (LibrarySource.contains(where) ? "of the library" : "at " + where) + ": " + was
          + (was.equals(now) ? " (with other input or environment)" : "; it is now: " + now);
    }
  }

  /**
   * A {@code foreach} over nodes begins; {@code nodes} are those that {@code where} left, in order.
   *
   * @param auxiliary whether it can only check, or is a helper loop
   * @param waves with {@code parallel}, the nodes that would run together if all took the same time
   * @param upToDate those of {@code skipped} that need nothing, according to a {@code @due} probe
   * @param finished how many it has finished before a resume or a retry
   * @param role the loop's group, if one of its nodes has another server in another group
   */
  record LoopStarted(Instant at, String loop, List<String> nodes, List<String> skipped,
      @JsonField(written = Written.IF_SET) boolean auxiliary,
      @JsonField(written = Written.IF_SET) List<List<String>> waves,
      @JsonField(written = Written.IF_SET) List<String> upToDate,
      @JsonField(written = Written.IF_SET) int finished,
      @JsonField(written = Written.IF_SET) String role) implements RunEvent {}

  /** @param index from 1 */
  record NodeStarted(Instant at, String node, int index, int total) implements RunEvent {}

  /**
   * @param stopped whether it is unfinished since the run, or its batch, was stopped: then it didn't fail itself
   * @param unchanged whether this loop has sent no change for it
   * @param helper whether the loop only serves other work: it is in the work on another node, or in the library
   * @param waiting whether it ended at a {@code confirm} that nobody could answer
   */
  record NodeEnded(Instant at, String node, boolean succeeded, @JsonField(written = Written.IF_SET) boolean stopped,
      Duration took, @JsonField(written = Written.IF_SET) boolean unchanged,
      @JsonField(written = Written.IF_SET) boolean helper,
      @JsonField(written = Written.IF_SET) boolean waiting) implements RunEvent {
    /** Whether this loop has done the node's own work. */
    public boolean isDone() {
      return succeeded && !unchanged && !helper;
    }

    public String word() {
      if (!succeeded) {
        return waiting ? "waiting" : stopped ? "unfinished" : "failed";
      }
      return unchanged ? "checked only" : helper ? "changed" : "done";
    }
  }

  /** @param node empty outside a loop over nodes */
  record StepStarted(Instant at, Optional<String> node, String title,
      @JsonField(written = Written.IF_SET) boolean library) implements RunEvent {}

  /** @param replayed whether an earlier process had done all of it */
  record StepEnded(Instant at, Optional<String> node, String title, boolean succeeded, Duration took,
      @JsonField(written = Written.IF_SET) boolean library,
      @JsonField(written = Written.IF_SET) boolean waiting,
      @JsonField(written = Written.IF_SET) boolean replayed) implements RunEvent {}

  /**
   * @param id joins the command's events
   * @param node where it runs
   * @param changes false for a probe
   * @param text as sent, secrets hidden
   * @param input what it reads, secrets hidden; empty: nothing, or a file
   */
  record CommandStarted(Instant at, long id, String node, boolean changes, @JsonField(name = "command") String text,
      Optional<String> input, @JsonField(written = Written.IF_SET) boolean detail) implements RunEvent {}

  record CommandOutput(Instant at, long id, String node, Stream stream, String line) implements RunEvent {}

  /**
   * How far a command's upload is: about once a second, and when it is complete. After a lost connection it starts again.
   *
   * @param file the local file's name
   */
  record Uploaded(Instant at, long id, String node, String file, long bytes, long totalBytes, Duration elapsed,
      boolean complete) implements RunEvent {}

  /** @param code empty when there was none: a lost connection, a timeout */
  record CommandEnded(Instant at, long id, String node, @JsonField(name = "exitCode") Optional<Integer> code,
      Duration took) implements RunEvent {}

  /**
   * @param id joins the wait's events
   * @param condition as written in the playbook
   */
  record WaitStarted(Instant at, long id, Optional<String> node, String condition, Duration timeout,
      @JsonField(written = Written.IF_SET) String text,
      @JsonField(written = Written.IF_SET) boolean detail) implements RunEvent {}

  /** @param values the parts of the condition that change, as {@code cluster.primaries(node)} to {@code 3} */
  record WaitPolled(Instant at, long id, Optional<String> node, String condition, Map<String, String> values,
      Duration elapsed, Duration left, @JsonField(written = Written.IF_SET) String text) implements RunEvent {
    /** Keys of {@code values} that aren't parts of the condition: why it couldn't be checked, and how often it has held. */
    public static final String NOT_KNOWN = "not known";
    public static final String IN_A_ROW = "in a row";
  }

  /**
   * @param values what was seen last, as in {@link WaitPolled}; when it held that isn't polled once more
   * @param endedBy empty if it held or timed out
   */
  record WaitEnded(Instant at, long id, Optional<String> node, String condition, boolean held,
      Map<String, String> values, int polls, Duration took, @JsonField(written = Written.IF_SET) String text,
      Optional<EndedBy> endedBy) implements RunEvent {
    public enum EndedBy { RETURN, FAILURE, INTERRUPTION }
  }

  /**
   * @param scope the call as written: {@code cluster.meta_level("steady")}
   * @param inSteps whether it is the library's, and steps show its work
   */
  record ScopeEntered(Instant at, Optional<String> node, String scope, @JsonField(written = Written.IF_SET) String text,
      @JsonField(written = Written.IF_SET) boolean detail,
      @JsonField(written = Written.NEVER) boolean inSteps) implements RunEvent {}

  /** @param unsure whether it failed, and it is unknown if entering had set anything */
  record ScopeLeft(Instant at, Optional<String> node, String scope, boolean succeeded,
      @JsonField(written = Written.IF_SET) String text, @JsonField(written = Written.IF_SET) boolean detail,
      @JsonField(written = Written.IF_SET) boolean unsure,
      @JsonField(written = Written.NEVER) boolean inSteps) implements RunEvent {
    /** Whether it is the library's, and had nothing to restore. */
    public boolean isSilent() {
      return succeeded && detail && text.isEmpty();
    }
  }

  /**
   * @param id joins the guard's events
   * @param condition as written in the playbook
   * @param every how often it is looked at in the background
   */
  record GuardEntered(Instant at, long id, Optional<String> node, String condition, Duration every,
      @JsonField(written = Written.IF_SET) boolean detail) implements RunEvent {}

  /**
   * What is being done is finished, nothing more begins.
   *
   * @param why what the playbook says to it, or why it couldn't be asked
   * @param values the parts of the condition that change, as in {@link WaitPolled}
   */
  record GuardBroken(Instant at, long id, Optional<String> node, String condition, String why,
      Map<String, String> values, @JsonField(written = Written.IF_SET) boolean detail) implements RunEvent {}

  /** It held to the end of its block. */
  record GuardLeft(Instant at, long id, Optional<String> node, String condition) implements RunEvent {}

  /** A {@code pause} statement begins. */
  record Sleeping(Instant at, Optional<String> node, Duration duration,
      @JsonField(written = Written.IF_SET) boolean detail) implements RunEvent {}

  /** @param isInSummary whether the summary says the same */
  record Said(Instant at, Optional<String> node, String text,
      @JsonField(written = Written.NEVER) boolean isInSummary) implements RunEvent {
    public Said(Instant at, Optional<String> node, String text) {
      this(at, node, text, false);
    }
  }

  /** What the hosts carry, and what they need. */
  record Hosts(Instant at, List<HostState> hosts) implements RunEvent {}

  /** A {@code report.Finding} that the playbook shows. */
  record Finding(Instant at, String code, Optional<String> node, String text, String advice) implements RunEvent {}

  /** A node's version before or after; either may be told alone, the later one wins. */
  record VersionSeen(Instant at, String node, Optional<String> before, Optional<String> after) implements RunEvent {}

  /**
   * @param node one that failed while the loop goes on; empty for what ends the run
   * @param facts those of its notes that say how far the run has come, as {@link RunEnded} does
   * @param waiting whether the run only waits for an answer
   */
  record Failed(Instant at, Optional<String> node, Diagnostic diagnostic,
      @JsonField(written = Written.NEVER) List<Note> facts,
      @JsonField(written = Written.IF_SET) boolean waiting) implements RunEvent {
    public Failed(Instant at, Optional<String> node, Diagnostic diagnostic) {
      this(at, node, diagnostic, List.of(), false);
    }

    public String word() {
      return waiting ? "waiting" : "failed";
    }

    /** What went wrong, without the facts. */
    public Diagnostic cause() {
      return new Diagnostic(diagnostic.severity(), diagnostic.code(), diagnostic.title(), diagnostic.at(), diagnostic
          .related(), diagnostic.notes().stream().filter(note -> !facts.contains(note)).toList());
    }
  }

  /**
   * Something has failed, and a {@code leave} or an {@code always} comes before any other event could say why. A {@code rescue} or a retry may still
   * handle the failure.
   *
   * @param reason may have several lines
   */
  record Restoring(Instant at, Optional<String> node, String reason) implements RunEvent {}

  /**
   * A statement failed, and it is open what becomes of it.
   *
   * @param person whether somebody at the terminal is asked; else it was decided before
   * @param status how the cluster is while the person is asked
   */
  record Asked(Instant at, Optional<String> node, Diagnostic diagnostic, boolean person,
      @JsonField(written = Written.NEVER) Optional<ClusterStatus> status) implements RunEvent {}

  /**
   * A person has said what becomes of a statement that failed, now or in an earlier process.
   *
   * @param statement as written in the playbook
   * @param reason why it is skipped, or tried again without a person; empty otherwise
   */
  record Decided(Instant at, Optional<String> node, String statement, Decision decision,
      @JsonField(written = Written.IF_SET) String reason)
      implements
        RunEvent {}

  enum Decision { RETRY, SKIP, STOP }

  /**
   * A question of the playbook was answered.
   *
   * @param by who did, as {@code user@host}
   * @param beforehand whether {@code --yes} answered it, and nobody was asked
   */
  record Answered(Instant at, Optional<String> node, String question, boolean yes, String by, boolean beforehand)
      implements
        RunEvent {}

  /** A person wanted the run to wait before the next node, and here it waits. */
  record Paused(Instant at, String node) implements RunEvent {}

  /** @param waited how long it was paused */
  record WentOn(Instant at, String node, Duration waited) implements RunEvent {}

  /**
   * After a run that succeeded: a node that it changed was well, and isn't any more.
   *
   * @param text the condition that held there, and what it came to
   */
  record CheckFailing(Instant at, String node, String text) implements RunEvent {}

  /**
   * How an abort or a rollback found the cluster at its end.
   *
   * @param versions by server; empty for one that doesn't respond
   */
  record Observed(Instant at, Map<String, String> versions, ClusterStatus.Health health) implements RunEvent {}

  /** A person or a signal asked to stop; the current statement is finished first. */
  record StopAsked(Instant at, String by) implements RunEvent {
    /** How {@code by} starts when another process has taken over the run. This one then restores nothing. */
    public static final String LEASE_LOST = "lease lost: ";
  }

  /**
   * A {@code report.longest}, or how long something was the case in a practice cluster. Reported before the run's end.
   *
   * @param name one word; {@code title} the same for people
   * @param total the sum of {@code parts}: where two parts were so at the same time, both count
   */
  record Measured(Instant at, String name, String title, Duration total,
      @JsonField(name = "partsMs") Map<String, Duration> parts)
      implements
        RunEvent {}

  /**
   * @param status how the cluster is left; empty after success
   * @param nodes their states, also after success
   * @param unchanged whether no process of the run has sent a change
   * @param waitingFor the name of the {@code confirm} that nobody could answer, if nothing else went wrong; the outcome is still {@code FAILED}
   */
  record RunEnded(Instant at, Outcome outcome, Duration took, Optional<ClusterStatus> status,
      @JsonField(written = Written.NEVER) List<ClusterStatus.Node> nodes,
      @JsonField(written = Written.IF_SET) boolean unchanged, Optional<String> waitingFor) implements RunEvent {
    /** The outcome, for people. */
    public String word() {
      return waitingFor.isPresent() ? "waiting" : outcome.name().toLowerCase(Locale.ROOT);
    }
  }

  enum Outcome {
    SUCCEEDED, FAILED, STOPPED,
    /** An earlier run was only to be put back, and was. */
    ABORTED
  }
}
