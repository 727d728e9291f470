package dev.upg.run.execute;

import dev.upg.language.meaning.Availability;
import dev.upg.run.effect.RunServices;
import dev.upg.run.history.Outage;
import dev.upg.run.journal.Moment;
import dev.upg.run.journal.Place;
import java.util.List;
import java.util.Optional;

/**
 * The servers whose turn has failed before its health check, and that lack nothing else to be up. The check at the end of the run can make up for it.
 *
 * @param probes must pass too, because the library adds its own checks to a module's gate
 */
record FinalRecoveries(List<Outage> outages, List<StatusProbe> probes) {
  static final FinalRecoveries NONE = new FinalRecoveries(List.of(), List.of());

  static FinalRecoveries of(RunServices run, HealthGates gates) {
    var state = run.ledger().state();
    // A command without a result may yet stop a server, and a scope may keep one out of service.
    if (!state.open(Place.ROOT).isEmpty() || !state.scopes().isEmpty()) {
      return NONE;
    }
    var outages = state.outages().stream()
        .filter(outage -> outage.state() == Availability.IN_DOUBT
            || (outage.state() == Availability.STARTED && !state.isUnchecked(outage.since())))
        .filter(outage -> !gates.hasRejected(outage.node()) && gates.downProbes().status(outage.node()).isPresent())
        .toList();
    return new FinalRecoveries(outages,
        outages.stream().flatMap(outage -> gates.downProbes().status(outage.node()).stream()).distinct().toList());
  }

  /** Call it once the probes and all other checks have passed. */
  void write(RunServices run) {
    if (probes.stream().anyMatch(probe -> probe.versions().containsValue(""))) {
      return;
    }
    for (var outage : outages) {
      var items = Optional.of(outage.items().stream().sorted().toList());
      run.ledger().write(now -> new Moment.Up(now, outage.node(), items));
    }
  }
}
