package dev.upg.run.execute;

import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.value.Value;
import dev.upg.run.event.ClusterStatus;
import dev.upg.run.event.DownNow;
import dev.upg.run.history.WayBack;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Says what becomes of a statement that failed: the person at the terminal, or what that one said before. */
@FunctionalInterface
public interface FailurePolicy {
  enum Choice { RETRY, SKIP, STOP, GIVE_UP, ACCEPT }

  /** @param reason why it is skipped, given up, accepted, or tried again without a person; empty otherwise */
  record Decision(Choice choice, String reason) {
    public static final Decision RETRY = new Decision(Choice.RETRY, "");
    public static final Decision STOP = new Decision(Choice.STOP, "");
  }

  /**
   * What is asked.
   *
   * @param node where it failed, as far as that is known
   * @param canSkip false where a later statement, or the cluster's safety, depends on this one
   * @param canGiveUp whether the node is unreachable
   * @param acceptable the codes of the findings that are all that stands in the way
   * @param resumeOptions what follows {@code upg resume}, with a leading space; may be empty
   * @param options of a resume, which lead past the failure
   * @param status how the cluster is now
   * @param staysDown see {@link DownNow}
   * @param files the SHA-256 of each local file as the run has read it
   */
  record Matter(Diagnostic failure, Optional<Value.NodeRef> node, boolean canSkip, boolean canGiveUp,
      List<String> acceptable,
      String resumeOptions, List<ClusterStatus.Option> options, Optional<WayBack> wayBack, ClusterStatus status,
      boolean staysDown,
      Map<String, String> files,
      List<StoppedServer> stopped) {}

  /** What was decided before anything failed; empty: somebody is asked. */
  default Optional<Decision> beforehand(Matter matter) {
    return Optional.empty();
  }

  /** Whether it retries without asking. */
  default boolean retries() {
    return false;
  }

  /** Waits for the answer, for as long as it takes; somebody who wants the run to stop interrupts it. */
  Decision decide(Matter matter) throws InterruptedException;
}
