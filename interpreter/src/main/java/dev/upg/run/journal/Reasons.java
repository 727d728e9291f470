package dev.upg.run.journal;

/** Why a change was dropped or skipped. Journals and JSON keep fixed strings; people are shown a description. */
public final class Reasons {
  public static final String CONDITION_DECIDES = "cut; its wait or ensure decides";
  public static final String PLAYBOOK_RERUNS = "cut; on resume rerun";
  public static final String PLAYBOOK_SKIPS = "cut; on resume skip";
  public static final String OPERATOR_RERUNS = "cut; a person says: again";
  public static final String OPERATOR_CONFIRMS = "cut; a person says: carried out";

  private Reasons() {}

  /** Any other reason, such as an error message or what the operator typed, is returned unchanged. */
  public static String describe(String reason) {
    return switch (reason) {
      case CONDITION_DECIDES -> "interrupted; repeated if its condition is still false";
      case PLAYBOOK_RERUNS -> "interrupted; marked `on resume rerun`";
      case PLAYBOOK_SKIPS -> "interrupted; marked `on resume skip`";
      case OPERATOR_RERUNS -> "interrupted; the operator chose to run it again";
      case OPERATOR_CONFIRMS -> "interrupted; the operator confirmed that it completed";
      case Entry.Dropped.UNDONE -> "possibly undone by a `rescue` or `always` block";
      default -> reason;
    };
  }
}
