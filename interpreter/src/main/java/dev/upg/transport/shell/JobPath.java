package dev.upg.transport.shell;

import dev.upg.transport.host.ShellQuote;
import java.util.List;

/**
 * Where a job is, as seen from one login.
 *
 * @param otherHome the home directory of the login that started it; empty for this login
 */
record JobPath(String id, String otherHome) {
  private static final String JOBS = "/.upg/jobs/";

  /** Without an absolute home directory, only the id is known. */
  static String name(String id, ShellProfile profile) {
    return profile.home().matches("/[^\\p{Cntrl}\\uFFFD]*") ? profile.home() + JOBS + id : id;
  }

  /** @param job a {@link #name}, or only an id, as in the journals of earlier releases */
  static JobPath of(String job, ShellProfile profile) {
    int jobs = job.lastIndexOf(JOBS);
    var home = jobs < 0 ? "" : job.substring(0, jobs);
    return new JobPath(job.substring(job.lastIndexOf('/') + 1), home.equals(profile.home()) ? "" : home);
  }

  /** For {@code status.sh} and {@code follow.sh}. */
  String arguments() {
    return ShellQuote.words(List.of(id, otherHome));
  }

  /** For {@code remove.sh}. */
  String directory() {
    return ShellQuote.word(otherHome.isEmpty() ? id : otherHome + JOBS + id);
  }
}
