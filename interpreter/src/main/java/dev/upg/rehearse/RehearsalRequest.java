package dev.upg.rehearse;

import dev.upg.language.check.CheckedProgram;
import dev.upg.practice.PracticeDatabase;
import dev.upg.practice.PracticeShape;
import dev.upg.run.journal.RunStore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * What to rehearse, and where.
 *
 * @param setup playbooks that run undisturbed on each new cluster first, such as the upgrade before a rollback
 * @param faults as for {@code --fault}; they apply to every run, including the undisturbed one
 * @param jobs how many clusters run at the same time
 * @param keepIn the directory under whose {@code .upg/runs} the runs with a violation are kept
 * @param store holds each run while its trial lasts; empty for a temporary directory
 * @param local where {@code this_machine()} runs commands; empty if it must not be used
 */
public record RehearsalRequest(Playbook playbook, List<Playbook> setup, PracticeDatabase database, PracticeShape shape,
    List<String> faults, Selection selection, int jobs, Path keepIn, Optional<RunStore> store,
    Optional<Path> local) {
  /**
   * @param settings override the cluster's parameters
   * @param rollback the playbook that its {@code @rollback} names
   */
  public record Playbook(CheckedProgram program, Path file, Map<String, Object> settings, List<String> limit,
      Map<String, List<String>> groups, Optional<Playbook> rollback) {}

  /**
   * Which disasters to try.
   *
   * @param seed determines their order. An ID means the same disaster with any seed
   * @param skip how many disasters move from the start of that order to its end
   * @param only IDs of disasters, or their beginnings up to a colon, such as {@code kill} or {@code kill:12} for line 12; empty for all
   * @param points the maximum number
   * @param time no disaster starts later than this after the undisturbed run
   */
  public record Selection(long seed, long skip, List<String> only, OptionalInt points, Optional<Duration> time) {
    /** The options that repeat this order. */
    public String order() {
      return "--seed " + seed + (skip == 0 ? "" : " --skip " + skip);
    }
  }
}
