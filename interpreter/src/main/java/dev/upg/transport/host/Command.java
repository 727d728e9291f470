package dev.upg.transport.host;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A shell command and all that goes with it.
 *
 * @param text for a POSIX shell; a pipeline fails when any part of it fails
 * @param user run as this user by {@code sudo}; empty: the user of the connection
 * @param directory where it runs; a directory that doesn't exist is a failing command with a clear text
 * @param environment values may be secrets: they never appear on a command line on either side
 * @param stdin what it reads, UTF-8; empty: nothing (end of file at once). May be a secret
 * @param upload is sent first, as the same user and within the same timeout
 * @param timeout its process group is ended after this time of the machine's clock
 * @param job makes it a job of this id (letters, digits, {@code -}) or {@linkplain Host#job name}: it outlives its connection and is never run twice
 * @param repl lets its process stay open for the next command that differs only in {@code stdin}; never for a job
 * @param restores for a job: it is refused unless its output has ample space, since it had better run without a job than fail on a full disk
 * @param sudo has the password for becoming {@code user}
 */
public record Command(String text, Optional<String> user, Optional<String> directory, Map<String, String> environment,
    Optional<String> stdin, Optional<Upload> upload, Duration timeout, Optional<String> job, Optional<Repl> repl,
    boolean restores, SudoLogin sudo) {
  private static final Pattern JOB = Pattern.compile("(/.*\\.upg/jobs/)?[A-Za-z0-9][A-Za-z0-9-]{0,99}");

  public Command {
    environment = Map.copyOf(environment);
    if (job.isPresent() && !JOB.matcher(job.get()).matches()) {
      throw new IllegalArgumentException("`" + job.get() + "` can't be the id of a job");
    }
  }

  public Command(String text, Optional<String> user, Optional<String> directory, Map<String, String> environment,
      Optional<String> stdin, Optional<Upload> upload, Duration timeout, Optional<String> job) {
    this(text, user, directory, environment, stdin, upload, timeout, job, Optional.empty(), false);
  }

  public Command(String text, Optional<String> user, Optional<String> directory, Map<String, String> environment,
      Optional<String> stdin, Optional<Upload> upload, Duration timeout, Optional<String> job, Optional<Repl> repl,
      boolean restores) {
    this(text, user, directory, environment, stdin, upload, timeout, job, repl, restores, SudoLogin.NONE);
  }

  public static Command of(String text, Duration timeout) {
    return new Command(text, Optional.empty(), Optional.empty(), Map.of(), Optional.empty(), Optional.empty(), timeout,
        Optional.empty());
  }

  public Command asJob(String id) {
    return new Command(text, user, directory, environment, stdin, upload, timeout, Optional.of(id), Optional.empty(),
        restores, sudo);
  }

  public Command withoutJob() {
    return new Command(text, user, directory, environment, stdin, upload, timeout, Optional.empty(), Optional.empty(),
        false, sudo);
  }

  public Command with(SudoLogin other) {
    return new Command(text, user, directory, environment, stdin, upload, timeout, job, repl, restores, other);
  }

  public Command withText(String other) {
    return new Command(other, user, directory, environment, stdin, upload, timeout, job, repl, restores, sudo);
  }

  public Command withDirectory(String other) {
    return new Command(text, user, Optional.of(other), environment, stdin, upload, timeout, job, repl, restores, sudo);
  }

  public Command withTimeout(Duration other) {
    return new Command(text, user, directory, environment, stdin, upload, other, job, repl, restores, sudo);
  }
}
