package dev.upg.run.effect;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.upg.language.meaning.ChangeMeaning;
import dev.upg.run.clock.Clock;
import dev.upg.run.event.Reporter;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Place;
import dev.upg.run.state.Recording;
import dev.upg.transport.host.Command;
import dev.upg.transport.host.CommandResult;
import dev.upg.transport.host.Connector;
import dev.upg.transport.host.Host;
import dev.upg.transport.host.HostAddress;
import dev.upg.transport.host.HostFailure;
import dev.upg.transport.host.JobAnswer;
import dev.upg.transport.host.OutputListener;
import dev.upg.transport.host.SudoLogin;
import dev.upg.transport.host.SudoPasswords;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A job of another login can't be followed, only seen in the process table. */
final class OtherLoginTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  private final Clock clock = Clock.virtual(Instant.EPOCH);

  private JobAnswer attach(Duration runs) throws HostFailure, InterruptedException {
    var host = new Host() {
      @Override
      public JobAnswer attach(String job, Duration timeout, SudoLogin sudo, OutputListener output) throws HostFailure {
        if (clock.since(Instant.EPOCH).compareTo(runs) < 0) {
          throw new HostFailure.OtherLoginBusy("n1", "It was sent under another login.");
        }
        return new JobAnswer.Unknown("over");
      }

      @Override
      public CommandResult execute(Command command, OutputListener output) {
        throw new AssertionError(command);
      }

      @Override
      public boolean forget(List<String> jobs) {
        return false;
      }

      @Override
      public void close() {}
    };
    var connector = new Connector() {
      @Override
      public Host host(HostAddress address) {
        return host;
      }

      @Override
      public void close() {}
    };
    var address = new HostAddress("n1", Optional.empty(), Optional.empty(), Optional.empty(), false);
    var run = RunServices.of(new Hosts(connector, Map.of("n1", address), new SudoPasswords(Map.of()), true), clock,
        new Reporter(event -> {}, clock), Recording.none());
    run.stopping().entered(Thread.currentThread(), false);
    return new Reconnection(run, "n1", run.stopping()::sleep).attach(
        new Entry.Intent(Instant.EPOCH, Place.parse("0#0"), Optional.of("n1"), "stop", "a.upg:1",
            Optional.of("/home/alice/.upg/jobs/1"), List.of("0"), TIMEOUT.toMillis(), "ask", Optional.empty(),
            Optional.empty(), Optional.empty(), ChangeMeaning.UNKNOWN, Optional.empty()),
        OutputListener.NONE);
  }

  @Test
  void itsEndIsAwaited() throws Exception {
    assertEquals(new JobAnswer.Unknown("over"), attach(Duration.ofMinutes(3)));
    assertEquals(Duration.ofMinutes(3), clock.since(Instant.EPOCH));
  }

  @Test
  void notLongerThanItsTimeout() {
    assertThrows(HostFailure.OtherLoginBusy.class, () -> attach(Duration.ofDays(1)));
    assertEquals(TIMEOUT, clock.since(Instant.EPOCH));
  }
}
