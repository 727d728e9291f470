package dev.upg.run.effect;

import dev.upg.run.event.RunEvent;
import dev.upg.run.journal.Entry;
import dev.upg.transport.host.Command;
import dev.upg.transport.host.CommandResult;
import dev.upg.transport.host.Host;
import dev.upg.transport.host.HostFailure;
import dev.upg.transport.host.JobAnswer;
import dev.upg.transport.host.OutputListener;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The way back to a node whose connection broke: a job there goes on by itself, and its end is waited for; a probe is asked again.
 *
 * @param sleep on the run's clock
 */
public record Reconnection(RunServices run, String node, Consumer<Duration> sleep) {
  private static final String KILLED = ", as at a shutdown, so it may have done some or all of its work.";
  /** A minute in all, within the command's own timeout: what a switch, or a firewall, needs to come back. */
  private static final List<Duration> PAUSES = Stream.of(0, 1, 3, 6, 10, 20, 20).map(Duration::ofSeconds).toList();
  /** How long a machine that has slept may need to get its network back. */
  private static final Duration WAKING = Duration.ofSeconds(30);

  private static final Duration OTHER_LOGIN_INTERVAL = Duration.ofSeconds(2);

  /**
   * Runs a command that has a job to its end, over as many connections as that takes. One that restores runs without a job if the disk is full.
   *
   * @param attempt of which the command has the job
   * @throws HostFailure as of {@link Host#execute}; the connection is lost when there is no way back
   */
  CommandResult execute(Host host, Command command, Attempt attempt, OutputListener listener)
      throws HostFailure, InterruptedException {
    attempt.requireNode();
    try {
      return asJob(host, command, attempt, listener);
    } catch (HostFailure.NoJobDirectory refused) {
      if (!command.restores()) {
        throw refused;
      }
      say("No space for a job directory; restoring without one, so the command won't survive a lost connection");
      attempt.withoutJob();
      return host.execute(command.withoutJob(), listener);
    }
  }

  private CommandResult asJob(Host host, Command command, Attempt attempt, OutputListener listener)
      throws HostFailure, InterruptedException {
    var unrepeated = new Unrepeated(listener);
    var start = run.clock().awake();
    try {
      return host.execute(command, unrepeated);
    } catch (HostFailure.ConnectionLost lost) {
      say("Connection lost; the command continues on the node. Waiting for its result");
      return overAnother(lost, start, command.timeout(), () -> recover(host, command, attempt, unrepeated));
    }
  }

  /** The result of a job whose connection broke. */
  private CommandResult recover(Host host, Command command, Attempt attempt, Unrepeated output)
      throws HostFailure, InterruptedException {
    var job = attempt.job().orElseThrow();
    output.beginsAnew();
    try {
      var result = switch (host.attach(job, command.timeout(), command.sudo(), output)) {
        case JobAnswer.Finished(var finished) -> finished;
        case JobAnswer.NeverStarted never when attempt.hasBegun() -> throw new HostFailure.EndUnknown(node, lost(job));
        case JobAnswer.NeverStarted never -> {
          output.forgetBoot();
          yield host.execute(command.asJob(attempt.again()), output);
        }
        case JobAnswer.Unknown(var known) -> throw new HostFailure.EndUnknown(node, known);
      };
      if (!mayBeShutdown(result) || !output.hasRebooted() || !attempt.isRepeatable()) {
        return result;
      }
    } catch (HostFailure failure) {
      boolean isCut = failure instanceof HostFailure.EndUnknown || mayBeShutdown(failure);
      if (!isCut || !output.hasRebooted() || !attempt.isRepeatable()) {
        throw failure;
      }
    }
    attempt.endedByReboot();
    throw new HostFailure.EndUnknown(node, "The machine has rebooted.");
  }

  /**
   * Runs a command that changes nothing: it may be run again where its connection broke, or a suspension may have broken it.
   *
   * @param restores whether restoring depends on it, which is worth another timeout of a silent host
   */
  CommandResult ask(Host host, Command command, boolean restores, OutputListener listener)
      throws HostFailure, InterruptedException {
    var start = run.clock().awake();
    var recently = run.clock().now().minus(WAKING);
    try {
      if (!restores) {
        host.failIfSilent();
      }
      return host.execute(command, listener);
    } catch (HostFailure.ConnectionLost lost) {
      say("Connection lost; retrying");
      return overAnother(lost, start, command.timeout(), () -> host.execute(command.withTimeout(
          Limits.within(command.timeout(), command.timeout().minus(Duration.between(start, run.clock().awake())))),
          listener));
    } catch (HostFailure.Unreachable | HostFailure.TimedOut silent) {
      if (!run.clock().wokeSince(recently)) {
        throw silent;
      }
      say("No response after upg was suspended; retrying");
      return overAnother(silent, run.clock().awake(), command.timeout(), () -> host.execute(command, listener));
    }
  }

  /** What is known of a job that started, and of which its node knows nothing. Older journals don't record the login. */
  public static String lost(String job) {
    return job.startsWith("/")
        ? "It started, but its job directory on the node is gone."
        : "It started, but this login has no job directory for it: that was removed, or another login started it.";
  }

  /** A shutdown sends HUP and TERM, which a shell reports as 128 + n, and then KILL. */
  static boolean mayBeShutdown(CommandResult result) {
    return result.code() == 128 + 1 || result.code() == 128 + 15;
  }

  static boolean mayBeShutdown(HostFailure failure) {
    return failure instanceof HostFailure.KilledBySignal killed && !(failure instanceof HostFailure.PrintedTooMuch)
        && Set.of("HUP", "TERM", "KILL").contains(killed.signal());
  }

  /** Waits for the end of a job of an earlier process, see {@link Host#attach}. That of one that was killed is unknown. */
  public JobAnswer attach(Entry.Intent intent, OutputListener listener) throws HostFailure, InterruptedException {
    try {
      var answer = outwait(intent.job().orElseThrow(), Duration.ofMillis(intent.timeoutMillis()), listener);
      return answer instanceof JobAnswer.Finished(var result) && mayBeShutdown(result)
          && !intent.accept().contains(Integer.toString(result.code()))
              ? new JobAnswer.Unknown("The command was killed (exit status " + result.code() + ")" + KILLED)
              : answer;
    } catch (HostFailure.KilledBySignal killed) {
      if (!mayBeShutdown(killed)) {
        throw killed;
      }
      return new JobAnswer.Unknown(killed.getMessage() + KILLED);
    }
  }

  /** Nothing says how old another login's job is, so it gets its whole timeout. */
  private JobAnswer outwait(String job, Duration timeout, OutputListener listener)
      throws HostFailure, InterruptedException {
    var end = run.clock().awake().plus(timeout);
    for (boolean isFirst = true;; isFirst = false) {
      try {
        return attach(job, timeout, listener);
      } catch (HostFailure.OtherLoginBusy busy) {
        if (!run.clock().awake().isBefore(end)) {
          throw busy;
        }
        if (isFirst) {
          say("The command is still running under another login; waiting for it");
        }
        sleep.accept(OTHER_LOGIN_INTERVAL);
      }
    }
  }

  private JobAnswer attach(String job, Duration timeout, OutputListener listener)
      throws HostFailure, InterruptedException {
    var host = run.hosts().connector().host(run.hosts().address(node));
    var unrepeated = new Unrepeated(listener);
    var start = run.clock().awake();
    try {
      return host.attach(job, timeout, run.hosts().sudo().of(node), unrepeated);
    } catch (HostFailure.ConnectionLost lost) {
      say("Connection lost; checking for the result again");
      return overAnother(lost, start, timeout, () -> {
        unrepeated.beginsAnew();
        return host.attach(job, timeout, run.hosts().sudo().of(node), unrepeated);
      });
    }
  }

  @FunctionalInterface
  private interface Way<T> { T end() throws HostFailure, InterruptedException; }

  private <T> T overAnother(HostFailure lost, Instant start, Duration timeout, Way<T> way)
      throws HostFailure, InterruptedException {
    for (var pause : run.hosts().waitsToReconnect() ? PAUSES : PAUSES.subList(0, 1)) {
      if (Duration.between(start, run.clock().awake()).plus(pause).compareTo(timeout) > 0) {
        break;
      }
      sleep.accept(pause);
      try {
        return way.end();
      } catch (HostFailure.ConnectionLost | HostFailure.Unreachable stillLost) {
        lost.addSuppressed(stillLost);
      } catch (HostFailure closed) {
        // What keeps it out now says nothing of what was sent before.
        throw closed.isBeforehand() && lost instanceof HostFailure.ConnectionLost cut ? cut.and(closed) : closed;
      }
    }
    throw lost;
  }

  private void say(String text) {
    run.reporter().report(now -> new RunEvent.Said(now, Optional.of(node), text));
  }

  /** Tells each line once, although each connection tells all of the job's output. Notices a reboot between them. */
  private static final class Unrepeated implements OutputListener {
    private final OutputListener listener;
    /** Lines of each stream. */
    private final long[] told = new long[OutputListener.Stream.values().length];
    private final long[] heard = new long[told.length];
    private String boot = "";
    /** That of the connection which sent the job; empty until that is lost. */
    private Optional<String> bootOfJob = Optional.empty();

    private Unrepeated(OutputListener listener) {
      this.listener = listener;
    }

    private synchronized void beginsAnew() {
      Arrays.fill(heard, 0);
      bootOfJob = Optional.of(bootOfJob.orElse(boot));
    }

    /** Another job is sent. */
    private synchronized void forgetBoot() {
      bootOfJob = Optional.empty();
    }

    private synchronized boolean hasRebooted() {
      return !boot.isEmpty() && bootOfJob.filter(first -> !first.isEmpty() && !first.equals(boot)).isPresent();
    }

    @Override
    public synchronized void connected(String bootId) {
      boot = bootId;
    }

    @Override
    public void begun() {
      listener.begun();
    }

    @Override
    public void uploaded(long bytes, long totalBytes, Duration elapsed, boolean complete) {
      listener.uploaded(bytes, totalBytes, elapsed, complete);
    }

    @Override
    public boolean hasEnough() {
      return listener.hasEnough();
    }

    @Override
    public void passedOver(OutputListener.Stream stream, long lines) {
      long news = hear(stream, lines);
      if (news > 0) {
        listener.passedOver(stream, news);
      }
    }

    @Override
    public void line(OutputListener.Stream stream, String line) {
      if (hear(stream, 1) > 0) {
        listener.line(stream, line);
      }
    }

    /** Counts lines, and returns how many of them are new. */
    private synchronized long hear(OutputListener.Stream stream, long lines) {
      int index = stream.ordinal();
      heard[index] += lines;
      long news = Math.max(0, heard[index] - told[index]);
      told[index] += news;
      return news;
    }
  }
}
