package dev.upg.run.session;

import dev.upg.run.effect.Hosts;
import dev.upg.transport.host.Command;
import dev.upg.transport.host.CommandResult;
import dev.upg.transport.host.Connector;
import dev.upg.transport.host.Endpoint;
import dev.upg.transport.host.Host;
import dev.upg.transport.host.HostAddress;
import dev.upg.transport.host.HostFailure;
import dev.upg.transport.host.JobAnswer;
import dev.upg.transport.host.MachineIdentity;
import dev.upg.transport.host.OutputListener;
import dev.upg.transport.host.SudoLogin;
import dev.upg.transport.host.Way;
import dev.upg.transport.local.LocalHost;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** The host of {@code this_machine()}. It starts no process until it is used. Thread-safe. */
public final class ThisMachine implements Host {
  private final Host local = new LocalHost();
  private final Optional<Path> directory;

  /** @param directory where its commands run; empty to refuse all requests, as on a practice cluster */
  public ThisMachine(Optional<Path> directory) {
    this.directory = directory.map(path -> path.toAbsolutePath().normalize());
  }

  /** Adds this machine to a connector. Both are closed with the result. */
  public Connector beside(Connector nodes, UnaryOperator<Host> wrapper) {
    var machine = wrapper.apply(this);
    return new Connector() {
      @Override
      public Optional<Path> localDirectory() {
        return directory;
      }

      @Override
      public Endpoint endpoint(HostAddress address) throws InterruptedException {
        return nodes.endpoint(address);
      }

      @Override
      public Host host(HostAddress address) {
        return address.equals(Hosts.THIS_MACHINE) ? machine : nodes.host(address);
      }

      @Override
      public void close() {
        nodes.close();
        machine.close();
      }
    };
  }

  private Host permitted() throws HostFailure {
    if (directory.isEmpty()) {
      throw new HostFailure.OutsidePractice(Hosts.THIS_MACHINE.host());
    }
    return local;
  }

  @Override
  public CommandResult execute(Command command, OutputListener output) throws HostFailure, InterruptedException {
    var host = permitted();
    var given = command.directory().orElse("");
    return host.execute(given.startsWith("/") ? command : command.withDirectory(directory.orElseThrow() + "/" + given),
        output);
  }

  @Override
  public String job(String id) throws HostFailure, InterruptedException {
    return permitted().job(id);
  }

  /** Includes the host name, because containers of one image have the same machine ID, or none. */
  @Override
  public MachineIdentity identity() throws HostFailure, InterruptedException {
    return new MachineIdentity("", permitted().identity().machineId() + " " + ThisProcess.machine());
  }

  @Override
  public JobAnswer attach(String job, Duration timeout, SudoLogin sudo, OutputListener output)
      throws HostFailure, InterruptedException {
    return permitted().attach(job, timeout, sudo, output);
  }

  @Override
  public boolean forget(List<String> jobs) throws InterruptedException {
    return directory.isEmpty() || local.forget(jobs);
  }

  @Override
  public Way way(String host, int port) throws HostFailure, InterruptedException {
    return permitted().way(host, port);
  }

  @Override
  public void close() {
    local.close();
  }
}
