package dev.upg.rehearse;

import dev.upg.language.source.Span;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The result of one run, with all its resumes.
 *
 * @param disaster empty for the undisturbed run
 * @param strikes how often the disaster struck
 * @param interventions how often the operator had to answer an unplanned question, or to resume after a failure with no new strike
 * @param story what happened, one step per line
 * @param hit the statements of the playbook where the disaster struck
 * @param run the kept run directory, if there is a violation
 */
public record TrialResult(Optional<Disaster> disaster, int strikes, int interventions, List<String> story,
    Set<Span> hit, Outage outage, List<Violation> violations, Optional<Path> run, Duration took) {
  public enum Verdict { PASSED, VIOLATED, NOT_TRIGGERED }

  public Verdict verdict() {
    if (!violations.isEmpty()) {
      return Verdict.VIOLATED;
    }
    return disaster.isPresent() && strikes == 0 ? Verdict.NOT_TRIGGERED : Verdict.PASSED;
  }
}
