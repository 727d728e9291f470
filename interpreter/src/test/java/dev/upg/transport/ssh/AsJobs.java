package dev.upg.transport.ssh;

import dev.upg.transport.host.Command;
import dev.upg.transport.host.CommandResult;
import dev.upg.transport.host.Host;
import dev.upg.transport.host.HostFailure;
import dev.upg.transport.host.JobAnswer;
import dev.upg.transport.host.OutputListener;
import dev.upg.transport.host.SudoLogin;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

/** Runs each command as a job, which is forgotten afterwards. */
record AsJobs(Host host) implements Host {
  @Override
  public CommandResult execute(Command command, OutputListener output) throws HostFailure, InterruptedException {
    var job = UUID.randomUUID().toString();
    try {
      return host.execute(command.asJob(job), output);
    } finally {
      host.forget(List.of(job));
    }
  }

  @Override
  public JobAnswer attach(String job, Duration timeout, SudoLogin sudo, OutputListener output)
      throws HostFailure, InterruptedException {
    return host.attach(job, timeout, sudo, output);
  }

  @Override
  public boolean forget(List<String> jobs) throws InterruptedException {
    return host.forget(jobs);
  }

  @Override
  public void close() {
    host.close();
  }
}
