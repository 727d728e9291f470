package dev.upg.tests.adversary;

import java.util.EnumSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** The requests that a member understands, and the two other moments at which something can happen. */
enum Verb {
  STATUS, NEXT_START, IS_FINALIZED, FIND_PROCESS, FIND_ELSEWHERE, FIND_DATABASES, LOGIN_USER, IDENTIFY, CHECK_SCRIPT, INSTALLED, PAST_VERSIONS,
  /** It changes nothing about the server, so it counts as a probe. */
  RECORD_VERSION, START_OPTIONS, HOOK, HAND_OVER, BEGIN_HAND_OVER, DRAIN, UNDRAIN, FLUSH, STOP, INSTALL, START, RESTART, FINALIZE,
  /** A process of upg begins. */
  LAUNCH,
  /** The operator is asked a question. */
  PROMPT;

  private static final Set<Verb> PROBES = EnumSet.range(STATUS, START_OPTIONS);
  private static final Pattern OWN = Pattern.compile("\\bkvctl ([a-z_]+)");

  boolean isProbe() {
    return PROBES.contains(this);
  }

  /** Recognizes {@code kvctl VERB}, and the scripts with which the library inspects a process. */
  static Optional<Verb> of(String command) {
    if (command.startsWith("# find the server's process")) {
      return Optional.of(FIND_PROCESS);
    }
    if (command.startsWith("# inspect the running server")) {
      return Optional.of(FIND_ELSEWHERE);
    }
    if (command.startsWith("# read what the process was started with")) {
      return Optional.of(START_OPTIONS);
    }
    if (command.startsWith("cat /proc/sys/kernel/random/boot_id")) {
      return Optional.of(IDENTIFY);
    }
    if (command.startsWith("# find the servers of known databases")) {
      return Optional.of(FIND_DATABASES);
    }
    if (command.startsWith("# read which versions the server has run")) {
      return Optional.of(PAST_VERSIONS);
    }
    if (command.startsWith("# record the server's version")) {
      return Optional.of(RECORD_VERSION);
    }
    if (command.startsWith("# check the operator's script")) {
      return Optional.of(CHECK_SCRIPT);
    }
    if (command.equals("id -un")) {
      return Optional.of(LOGIN_USER);
    }
    return OWN.matcher(command).results().findFirst().map(found -> valueOf(found.group(1).toUpperCase(Locale.ROOT)));
  }
}
