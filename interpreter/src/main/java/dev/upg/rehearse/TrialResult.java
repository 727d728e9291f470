package dev.upg.rehearse;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The result of one run, with all its resumes.
 *
 * @param disaster empty for the undisturbed run
 * @param strikes how often the disaster struck
 * @param interventions how often the operator had to answer an unplanned question, or to resume after a failure with no new strike
 * @param story what happened, one step per line
 * @param run the kept run directory, if there is a violation
 */
public record TrialResult(Optional<Disaster> disaster, int strikes, int interventions, List<String> story,
    List<Violation> violations, Optional<Path> run, Duration took) {
  public enum Verdict { PASSED, VIOLATED, NOT_TRIGGERED }

  public Verdict verdict() {
    if (!violations.isEmpty()) {
      return Verdict.VIOLATED;
    }
    return disaster.isPresent() && strikes == 0 ? Verdict.NOT_TRIGGERED : Verdict.PASSED;
  }
}
