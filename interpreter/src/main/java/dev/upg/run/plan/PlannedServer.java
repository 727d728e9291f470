package dev.upg.run.plan;

import java.util.Optional;

/**
 * A row of the table that a plan begins with. What isn't known is empty.
 *
 * @param turn from 1; servers that go side by side have the same
 * @param leftOut why the run doesn't take it
 */
public record PlannedServer(String node, String host, String role, Optional<Integer> turn, Optional<String> now,
    Optional<String> afterwards, boolean isDown, Optional<LeftOut> leftOut) {
  public enum LeftOut {
    GIVEN_UP, OUTSIDE_LIMIT, NOT_ROLLED_BACK, UP_TO_DATE,
    /** No loop takes it, for a reason that only the playbook knows. */
    SKIPPED
  }
}
