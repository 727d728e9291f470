package dev.upg.rehearse.inject;

import dev.upg.language.value.Value;
import dev.upg.rehearse.plan.Point;
import dev.upg.transport.host.Command;
import dev.upg.transport.host.CommandResult;
import dev.upg.transport.host.Host;
import dev.upg.transport.host.HostFailure;
import dev.upg.transport.host.JobAnswer;
import dev.upg.transport.host.OutputListener;
import dev.upg.transport.host.SudoLogin;
import dev.upg.transport.host.Way;
import java.time.Duration;
import java.util.List;

/** {@code this_machine()} as one process of a trial sees it. Its requests can fail, but it has no connection to lose, and is never rebooted. */
public record FaultyThisMachine(Host machine, Injector injector, KillSwitch process) implements Host {
  private static final String NAME = Value.NodeRef.THIS_MACHINE;

  @Override
  public CommandResult execute(Command command, OutputListener output) throws HostFailure, InterruptedException {
    requireAlive();
    var point = command.job().isPresent()
        ? injector.trace().change(Point.Type.CALL, NAME, command)
        : injector.trace().request(Point.Type.CALL, NAME);
    var result = machine.execute(injector.fails(point) ? command.withText(FaultyHost.FAILURE) : command, output);
    command.job().ifPresent(job -> injector.trace().finished(job, result));
    return result;
  }

  @Override
  public JobAnswer attach(String job, Duration timeout, SudoLogin sudo, OutputListener output)
      throws HostFailure, InterruptedException {
    requireAlive();
    var answer = machine.attach(job, timeout, sudo, output);
    if (answer instanceof JobAnswer.Finished(var result)) {
      injector.trace().finished(job, result);
    }
    return answer;
  }

  @Override
  public boolean forget(List<String> jobs) throws InterruptedException {
    return !process.isKilled() && machine.forget(jobs);
  }

  @Override
  public Way way(String host, int port) throws HostFailure, InterruptedException {
    requireAlive();
    if (injector.fails(injector.trace().request(Point.Type.CALL, NAME))) {
      throw new HostFailure.CannotRun(NAME, "Can't connect to " + host + ":" + port + ": injected failure", "");
    }
    return machine.way(host, port);
  }

  private void requireAlive() throws HostFailure {
    if (process.isKilled()) {
      throw new HostFailure.CannotRun(NAME, "upg was killed", "");
    }
  }

  /** The trials of a cluster share the machine. */
  @Override
  public void close() {}
}
