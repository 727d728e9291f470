package dev.upg.tests.adversary;

import dev.upg.tests.resume.LockScript;
import dev.upg.tests.resume.ShellWords;
import dev.upg.transport.host.Command;
import dev.upg.transport.host.CommandResult;
import dev.upg.transport.host.Host;
import dev.upg.transport.host.HostFailure;
import dev.upg.transport.host.JobAnswer;
import dev.upg.transport.host.OutputListener;
import dev.upg.transport.host.SudoLogin;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;

/** The connection of one process to a member's node. Only a flush, and a probe of a server that hangs, take time. */
record MemberHost(Adversary adversary, Member member, BooleanSupplier isAlive) implements Host {
  private static final Duration CLIENT_TIMEOUT = Duration.ofSeconds(2);
  private static final Duration FLUSH = Duration.ofMinutes(1);

  @Override
  public CommandResult execute(Command command, OutputListener output) throws HostFailure, InterruptedException {
    CommandResult result;
    Duration length;
    synchronized (adversary) {
      requireAlive();
      if (command.text().startsWith("set -- ")) {
        return lock(ShellWords.of(command.text()));
      }
      var earlier = command.job().map(member.jobs::get);
      if (earlier.isPresent()) {
        return earlier.get();
      }
      var verb = Verb.of(command.text()).orElseThrow(() -> unknown(command));
      length = length(verb);
      result = adversary.serve(member, verb, command);
      command.job().ifPresent(job -> member.jobs.put(job, result));
    }
    output.begun();
    adversary.clock.sleepAtWork(length);
    return result;
  }

  private Duration length(Verb verb) {
    if (verb == Verb.STATUS && member.state == Member.State.HUNG) {
      return CLIENT_TIMEOUT;
    }
    return verb == Verb.FLUSH ? FLUSH : Duration.ZERO;
  }

  private CommandResult lock(List<String> words) {
    var output = LockScript.run(words.subList(2, words.size()), member.locks, adversary.clock.now());
    return new CommandResult(0, output, "", false, Duration.ZERO);
  }

  private HostFailure unknown(Command command) {
    adversary.transcript.violation(Rule.BUG, "add this request to `Verb`: " + command.text());
    return new HostFailure.CannotRun(member.name, "Unknown request", "");
  }

  private void requireAlive() throws HostFailure {
    if (!isAlive.getAsBoolean()) {
      throw new HostFailure.CannotRun(member.name, "upg was killed", "");
    }
  }

  @Override
  public JobAnswer attach(String job, Duration timeout, SudoLogin sudo, OutputListener output) throws HostFailure {
    synchronized (adversary) {
      requireAlive();
      return member.jobs.containsKey(job) ? new JobAnswer.Finished(member.jobs.get(job)) : new JobAnswer.NeverStarted();
    }
  }

  @Override
  public boolean forget(List<String> jobs) {
    return isAlive.getAsBoolean();
  }

  @Override
  public void close() {}
}
