package dev.upg.run.state;

import dev.upg.run.journal.Entry;
import java.util.Map;

/**
 * How the operator wants a run continued.
 *
 * @param aborting only to restore settings
 * @param rerun where a check still fails, repeat all that was done on its node, without asking
 * @param edited what becomes of completed commands that are different now
  * @param asksAboutEdits whether an operator at a terminal is asked, unless {@code edited} says it
 * @param givenUp the reason for each node that is dead for good
 * @param extent with {@code aborting}: what is restored
 */
public record Instructions(boolean aborting, boolean rerun, Entry.Edited.Choice edited, boolean asksAboutEdits,
    Map<String, String> givenUp, Extent extent) {
  public enum Extent {
    ALL,
    /** What a failure would have restored. */
    AS_AFTER_FAILURE,
    /** The harmful scopes, with those inside them. */
    HARMFUL
  }

  public static Instructions of(boolean aborting, boolean rerun) {
    return new Instructions(aborting, rerun, Entry.Edited.Choice.DEFAULT, false, Map.of(), Extent.ALL);
  }

  /** Whether the run stays resumable after its settings are restored. */
  public boolean keepsOpen() {
    return extent != Extent.ALL;
  }

  public boolean isOnlyHarmful() {
    return extent == Extent.HARMFUL;
  }
}
