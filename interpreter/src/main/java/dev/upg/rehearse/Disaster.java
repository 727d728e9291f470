package dev.upg.rehearse;

import dev.upg.language.source.Span;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * One thing that goes wrong in one run.
 *
 * @param id stays the same as long as the playbook does, and needs no quotes in a shell
 * @param description such as {@code upg is killed after `./kv restart` finishes on kv-2, then resumed}
 * @param path the statement of the playbook, then those of the user's functions that it calls; empty if the disaster isn't tied to one
 */
public record Disaster(String id, Kind kind, String description, List<Span> path) {
  /** The innermost of those statements. */
  public Optional<Span> at() {
    return path.stream().reduce((outer, inner) -> inner);
  }

  /** In the order in which they are first tried. */
  public enum Kind {
    /** upg is killed, then the run is aborted. */
    ABORT("killed and aborted"),
    /** A server takes long to become healthy. */
    SLOW("server is slow"),
    /** upg is killed, then the run is resumed. */
    KILL("killed and resumed"),
    /** A command fails without any effect. */
    FAIL("command fails"),
    /** A server exits right after it starts. */
    NEVER_STARTS("server doesn't start"),
    /** A server doesn't start, or upg is killed. Then the run is rolled back, if upg offers that. */
    ROLLBACK("rolled back"),
    /** A server crashes while the playbook has another one down. */
    CRASH("second server crashes"),
    /** A connection is lost before, during or after a command. */
    DROP("connection drops"),
    /** A command times out without any effect. */
    HANG("command hangs"),
    /** A node reboots during a command. */
    REBOOT("node reboots"),
    /** The cluster changes between a kill and the resume. */
    DRIFT("cluster changes before resume"),
    /** Leadership moves between a kill or a failure and the resume. */
    LEADER("leader moves before resume"),
    /** A host never responds again, and the operator gives up its nodes. */
    DEAD("node is dead for good"),
    /** The server whose turn it is becomes the leader before its stop. */
    ELECTION("next server wins an election"),
    /** Before a stop, another server stops responding, but keeps its process. */
    FREEZE("another server hangs"),
    /** Any other script in a practice directory's {@code faults}. */
    FAULT("custom fault"),
    /** Many kills in one run. */
    KILLS("killed repeatedly"),
    /** Many lost connections in one run. */
    DROPS("connections drop repeatedly");

    private final String title;

    Kind(String title) {
      this.title = title;
    }

    public String id() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Such a run costs several others. */
    public boolean isRepeated() {
      return this == KILLS || this == DROPS;
    }

    public String title() {
      return title;
    }
  }
}
