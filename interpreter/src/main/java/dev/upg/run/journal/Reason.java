package dev.upg.run.journal;

import java.util.Optional;
import java.util.stream.Stream;

/** Why upg has dropped or skipped a place. Journals and JSON have its {@link #word}, which never changes. */
public enum Reason {
  /** The node never received the change. */
  NOT_SENT("its node couldn't be told of it"),
  /** The node has confirmed that the change's job never started. */
  NOT_STARTED("never started"),
  /** A rollback may have undone it. */
  UNDONE("what came after it has changed something", "possibly undone by a `rescue` or `always` block"),
  /** The work on a node starts over. The values from before its first change are kept. */
  ROLLED_BACK("rolled back"),
  /** The run's last check is repeated, because nothing after it would notice a change of the cluster. */
  LAST_CHECK("asked again on resume"),
  /** That check failed, but its scopes had been left. */
  SCOPES_FIRST("its scopes are entered again first"),
  /** A wait or pause of a node that now goes last. */
  OTHERS_FIRST("other nodes come first"),
  /** The edited playbook has the command at another place. */
  MOVED("moved"),
  /** The operator wants the edited command to run. */
  EDITED("edited"),
  /** A `rescue` or a finished `with` has new statements. */
  SOURCES_CHANGED("the sources changed"),
  /** The node is another machine now. */
  MACHINE_REPLACED("its machine was replaced"),
  /** The check after it still fails. */
  IN_DOUBT("in doubt"),
  /** The handlers run again with their `try`. */
  TRY_FAILED("the `try` failed"),
  /** The same for a `rescue` that never ran. */
  TRY_REPEATED("the `try` starts again"),
  /** A `leave` block runs again with its scope. */
  SCOPE_REENTERED("its scope is entered again"),
  /** Only 0.1.0 wrote it. */
  RESCUE_FAILED("the rescue failed"),
  /** This and the following decide about a change with an unknown result. */
  CONDITION_DECIDES("cut; its wait or ensure decides", "interrupted; repeated if its condition is still false"),
  /** The playbook allows the repeat. */
  PLAYBOOK_RERUNS("cut; on resume rerun", "interrupted; marked `on resume rerun`"),
  /** The playbook forbids it. */
  PLAYBOOK_SKIPS("cut; on resume skip", "interrupted; marked `on resume skip`"),
  /** The operator allows it. */
  OPERATOR_RERUNS("cut; a person says: again", "interrupted; the operator chose to run it again"),
  /** The operator has seen its effect. */
  OPERATOR_CONFIRMS("cut; a person says: carried out", "interrupted; the operator confirmed that it completed");

  private final String word;
  private final String description;

  Reason(String word) {
    this(word, word);
  }

  Reason(String word, String description) {
    this.word = word;
    this.description = description;
  }

  public String word() {
    return word;
  }

  /** Whether the change can't have had any effect. */
  public boolean isNeverRun() {
    return this == NOT_SENT || this == NOT_STARTED;
  }

  static Optional<Reason> of(String word) {
    return Stream.of(values()).filter(reason -> reason.word.equals(word)).findFirst();
  }

  /** For people. Any other text, such as an error or what the operator typed, is returned unchanged. */
  public static String describe(String text) {
    return of(text).map(reason -> reason.description).orElse(text);
  }
}
