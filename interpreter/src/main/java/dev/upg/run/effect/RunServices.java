package dev.upg.run.effect;

import dev.upg.run.clock.Clock;
import dev.upg.run.event.EventListener;
import dev.upg.run.event.Reporter;
import dev.upg.run.history.History;
import dev.upg.run.journal.Journal;
import dev.upg.run.state.Ledger;
import dev.upg.run.state.Recording;

/** What the threads of a run share: its machines and clock, reporting, the journal's state and stopping. None of them knows the evaluator. */
public record RunServices(Hosts hosts, Clock clock, Reporter reporter, Ledger ledger, Stopping stopping,
    RecentAnswers recent) {
  public static RunServices of(Hosts hosts, Clock clock, Reporter reporter, Recording recording) {
    hosts.sudo().maskWith(reporter::keepPassword);
    return of(hosts, clock, reporter, recording, false);
  }

  private static RunServices of(Hosts hosts, Clock clock, Reporter reporter, Recording recording, boolean isAhead) {
    var ledger = new Ledger(recording, hosts.connector(), reporter, clock);
    return new RunServices(hosts, clock, reporter, ledger, new Stopping(clock, isAhead), new RecentAnswers(clock));
  }

  /** For a thread that probes ahead: nothing is journaled, and only its commands are reported. */
  public RunServices ahead() {
    var ahead = of(hosts, clock, reporter.commandsOnly(), Recording.none(), true);
    ahead.ledger.follow(ledger);
    return new RunServices(hosts, clock, ahead.reporter, ahead.ledger, ahead.stopping, recent);
  }

  /** For a check after the run: nothing is journaled, and what stopped the run doesn't stop it. One that {@code follows} the run has its notes, and knows who was given up. */
  public RunServices afterwards(EventListener listener, boolean follows) {
    var later = of(hosts, clock, reporter.to(listener), Recording.none(), false);
    if (follows) {
      later.ledger.follow(ledger);
    }
    return later;
  }

  /** For retracing what the journal has: nothing is written or reported. */
  public RunServices retracing(History history) {
    var services = of(hosts, clock, reporter.to(event -> {}), new Recording(Journal.none(), history, "", false), true);
    services.ledger.results().unlock(ledger.results().key());
    return services;
  }
}
