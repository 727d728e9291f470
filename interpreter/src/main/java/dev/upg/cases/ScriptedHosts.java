package dev.upg.cases;

import dev.upg.run.clock.Clock;
import dev.upg.transport.host.Command;
import dev.upg.transport.host.CommandResult;
import dev.upg.transport.host.Connector;
import dev.upg.transport.host.Host;
import dev.upg.transport.host.HostAddress;
import dev.upg.transport.host.HostFailure;
import dev.upg.transport.host.JobAnswer;
import dev.upg.transport.host.OutputListener;
import dev.upg.transport.host.SudoLogin;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Hosts that only give prepared responses. They start no process and open no connection. The host of an address is the node's name. */
public record ScriptedHosts(Responder responder, Clock clock) implements Connector {
  /** Called from any thread. */
  @FunctionalInterface
  public interface Responder { Response respond(Request request) throws InterruptedException; }

  private Response respond(Request request, Duration timeout) throws HostFailure, InterruptedException {
    var response = responder.respond(request);
    boolean isLate = response.failure().isEmpty() && response.took().compareTo(timeout) > 0;
    if (response.took().isPositive()) {
      clock.sleepAtWork(isLate ? timeout : response.took());
    }
    if (isLate) {
      throw new HostFailure.TimedOut(request.node(), timeout, true);
    }
    response.throwIfFailure(request.node(), timeout);
    return response;
  }

  @Override
  public Optional<Connector.Reply> scripted(String node, String request, boolean changes, Duration timeout)
      throws HostFailure, InterruptedException {
    var response = respond(new Request(node, request, "", false, changes), timeout);
    return Optional.of(new Connector.Reply(response.code().orElse(200), response.stdout().replaceFirst("\n\\z", "")));
  }

  @Override
  public Host host(HostAddress address) {
    return new Host() {
      @Override
      public CommandResult execute(Command command, OutputListener output) throws HostFailure, InterruptedException {
        var text = command.upload().map(upload -> upload.shownWith(command.text())).orElse(command.text());
        var response = respond(
            new Request(address.host(), text, command.stdin().orElse(""), true, command.job().isPresent()),
            command.timeout());
        response.stdout().lines().forEach(line -> output.line(OutputListener.Stream.STDOUT, line));
        response.stderr().lines().forEach(line -> output.line(OutputListener.Stream.STDERR, line));
        return new CommandResult(response.code().orElse(0), response.stdout(), response.stderr(), response.cut(),
            response.took());
      }

      // A connection that is lost during a change stays lost.
      @Override
      public JobAnswer attach(String job, Duration timeout, SudoLogin sudo, OutputListener output) throws HostFailure {
        throw Response.lost(address.host());
      }

      @Override
      public boolean forget(List<String> jobs) {
        return true;
      }

      @Override
      public void close() {}
    };
  }

  @Override
  public void close() {}
}
