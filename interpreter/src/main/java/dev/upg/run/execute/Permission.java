package dev.upg.run.execute;

import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.value.Value;

import java.util.Optional;

/** Says before each change whether it may be made: the cluster may belong to somebody else by now. */
@FunctionalInterface
public interface Permission {
  /** @return why not; empty: it may */
  Optional<String> refusal() throws InterruptedException;

  /**
   * The same of a change on one node, which may belong to another cluster, too.
   *
   * @return what a person is told who wants to change it
   */
  default Optional<Diagnostic> refusal(Value.NodeRef node) throws InterruptedException {
    return Optional.empty();
  }

  /** Whether an earlier process of the run may only be paused, and may still send the command that it was about to. */
  default boolean predecessorMayBeAlive() {
    return false;
  }
}
