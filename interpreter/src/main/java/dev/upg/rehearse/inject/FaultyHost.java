package dev.upg.rehearse.inject;

import dev.upg.practice.DirectHost;
import dev.upg.rehearse.plan.Point;
import dev.upg.rehearse.plan.Strike;
import dev.upg.transport.host.Command;
import dev.upg.transport.host.CommandResult;
import dev.upg.transport.host.Host;
import dev.upg.transport.host.HostFailure;
import dev.upg.transport.host.JobAnswer;
import dev.upg.transport.host.OutputListener;
import dev.upg.transport.host.SudoLogin;
import dev.upg.transport.host.Way;
import dev.upg.transport.local.LocalHost;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;

/**
 * A host as one process of a trial sees it.
 *
 * @param target empty for the control machine, which only opens connections
 */
record FaultyHost(Optional<DirectHost> target, Injector injector, KillSwitch process, HeldJobs held,
    SkippingClock clock,
    Injector.Observer observer) implements Host {
  /** A playbook may accept a common exit status as an answer, and a wrong answer is not a failure. */
  static final String FAILURE = "echo 'upg rehearse: injected failure' >&2; exit 113";
  /** A busy machine must not cause timeouts that nobody planned. */
  private static final Duration MIN_TIMEOUT = Duration.ofMinutes(1);
  private static final Pattern LOOPBACK = Pattern.compile("localhost|127(\\.\\d{1,3}){3}|\\[?::1]?");

  @FunctionalInterface
  private interface Call<T> { T on(DirectHost.Connection link) throws HostFailure, InterruptedException; }

  @Override
  public CommandResult execute(Command given, OutputListener output) throws HostFailure, InterruptedException {
    requireAlive();
    // A probe of a server that hangs is meant to time out.
    var timeout = observer.hasHungServer() && given.job().isEmpty() ? given.timeout() : generous(given.timeout());
    // The hosts are directories of this machine, so `as USER` must not lead to sudo.
    var command = new Command(given.text(), Optional.empty(), given.directory(), given.environment(), given.stdin(),
        given.upload(), timeout, given.job(), given.repl(), given.restores());
    var point = command.job().isPresent()
        ? injector.trace().change(Point.Type.CHANGE, name(), command)
        : injector.trace().request(Point.Type.PROBE, name());
    Call<CommandResult> call = link -> {
      var result = point.type() == Point.Type.PROBE ? link.probe(command, output) : link.execute(command, output);
      command.job().ifPresent(job -> injector.trace().finished(job, result));
      return result;
    };
    var strike = injector.strike(point);
    if (strike.isEmpty()) {
      return send(call);
    }
    return switch (strike.get()) {
      case KILL_DURING, DROP_DURING, REBOOT -> strikeDuring(command, output, strike.get(), point);
      case FAIL -> {
        observer.struck(Strike.FAIL.at(point));
        var failing = Command.of(FAILURE, MIN_TIMEOUT);
        yield send(link -> link.runner().execute(command.job().map(failing::asJob).orElse(failing), output));
      }
      case HANG -> {
        observer.struck(Strike.HANG.at(point));
        clock.skip(given.timeout());
        throw new HostFailure.TimedOut(name(), given.timeout(), true);
      }
      case DIE -> {
        observer.struck(Strike.DIE.at(point));
        target.ifPresent(observer::destroy);
        yield send(call);
      }
      default -> throw drop(strike.get(), point, call);
    };
  }

  private CommandResult strikeDuring(Command command, OutputListener output, Strike strike, Point point)
      throws HostFailure, InterruptedException {
    var ended = new AtomicBoolean();
    var striking = CompletableFuture.runAsync(() -> {
      if (held.awaitHeld(command.job().orElseThrow(), ended::get)) {
        observer.struck(strike.at(point));
        switch (strike) {
          case KILL_DURING -> process.kill();
          case REBOOT -> observer.reboot(target.orElseThrow());
          default -> target.orElseThrow().connection().cut();
        }
      }
    }, Thread.ofPlatform().daemon().name("rehearsal-strike")::start);
    try {
      return send(link -> link.runner().execute(held.held(command), output));
    } finally {
      ended.set(true);
      striking.join();
    }
  }

  private HostFailure drop(Strike strike, Point point, Call<?> call) throws HostFailure, InterruptedException {
    if (strike == Strike.DROP_AFTER) {
      send(call);
    }
    observer.struck(strike.at(point));
    return new HostFailure.ConnectionLost(name(), point.type() == Point.Type.CHANGE,
        "The connection to `" + name() + "` was lost", null);
  }

  @Override
  public JobAnswer attach(String job, Duration timeout, SudoLogin sudo, OutputListener output)
      throws HostFailure, InterruptedException {
    var answer = sendInternal("a job status request",
        link -> link.runner().attach(job, generous(timeout), SudoLogin.NONE, held.releasing(job, output)));
    if (answer instanceof JobAnswer.Finished(var result)) {
      injector.trace().finished(job, result);
    }
    return answer;
  }

  @Override
  public boolean forget(List<String> jobs) throws InterruptedException {
    try {
      return sendInternal("the job cleanup", link -> link.runner().forget(jobs));
    } catch (HostFailure e) {
      return false;
    }
  }

  private <T> T sendInternal(String what, Call<T> call) throws HostFailure, InterruptedException {
    requireAlive();
    var point = injector.trace().internal(what + " on " + name());
    var strike = injector.strike(point);
    if (strike.isPresent()) {
      throw drop(strike.get(), point, call);
    }
    return send(call);
  }

  private <T> T send(Call<T> call) throws HostFailure, InterruptedException {
    requireAlive();
    var connection = target.orElseThrow(() -> outside("run commands outside the practice hosts")).connection();
    Runnable cut = connection::cut;
    if (!process.register(cut)) {
      throw killed();
    }
    try {
      return call.on(connection);
    } finally {
      process.unregister(cut);
    }
  }

  @Override
  public Way way(String host, int port) throws HostFailure {
    requireAlive();
    if (!LOOPBACK.matcher(host).matches()) {
      throw outside("connect to " + host);
    }
    var point = injector.trace().request(Point.Type.CALL, name());
    if (injector.fails(point)) {
      throw new HostFailure.Unreachable(name(), "nc " + host + " " + port,
          "Can't connect to " + host + ":" + port + ": injected failure", null);
    }
    var way = new LocalHost().way(host, target.map(direct -> direct.actualPort(port)).orElse(port));
    if (!process.register(way::close)) {
      way.close();
      throw killed();
    }
    return way;
  }

  private void requireAlive() throws HostFailure {
    if (process.isKilled()) {
      throw killed();
    }
    if (target.filter(observer::isDead).isPresent()) {
      throw new HostFailure.Unreachable(name(), "ssh " + name(), "Can't connect to `" + name() + "`: no route to host",
          null);
    }
  }

  private HostFailure killed() {
    return new HostFailure.CannotRun(name(), "upg was killed", "");
  }

  private HostFailure outside(String what) {
    return new HostFailure.CannotRun(name(), "A rehearsal doesn't " + what,
        "Use a host of the practice cluster, or skip this step with a parameter.");
  }

  private String name() {
    return target.map(DirectHost::name).orElse("this machine");
  }

  /** Zero ends a job at once, so it stays. */
  private static Duration generous(Duration timeout) {
    return timeout.isZero() || timeout.compareTo(MIN_TIMEOUT) > 0 ? timeout : MIN_TIMEOUT;
  }

  @Override
  public void close() {}
}
