package dev.upg.run.execute;

import dev.upg.language.meaning.Availability;
import dev.upg.run.effect.RunServices;
import dev.upg.run.history.Outage;
import dev.upg.run.journal.Moment;
import dev.upg.run.journal.Place;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The servers whose turn has failed before its health check, and that lack nothing else to be up. The check at the end of the run can make up for it.
 *
 * @param started by node, the probe that shows whether a started server at least responds
 * @param probes must pass too, because the library adds its own checks to a module's gate
 */
record FinalRecoveries(List<Outage> outages, Map<String, StatusProbe> started, List<StatusProbe> probes) {
  static final FinalRecoveries NONE = new FinalRecoveries(List.of(), Map.of(), List.of());

  static FinalRecoveries of(RunServices run, HealthGates gates) {
    var state = run.ledger().state();
    // A command without a result may yet stop a server, and a scope may keep one out of service.
    if (!state.open(Place.ROOT).isEmpty() || !state.scopes().isEmpty()) {
      return NONE;
    }
    Predicate<Outage> hasStarted = outage -> outage.state() == Availability.STARTED
        && !state.isUnchecked(outage.since());
    var started = new LinkedHashMap<String, StatusProbe>();
    state.down(hasStarted)
        .forEach(node -> gates.downProbes().status(node).ifPresent(probe -> started.put(node, probe)));
    state.down(hasStarted.negate()).forEach(started::remove);
    var outages = state.outages().stream()
        .filter(outage -> outage.state() == Availability.IN_DOUBT || hasStarted.test(outage))
        .filter(outage -> !gates.hasRejected(outage.node()) && gates.downProbes().status(outage.node()).isPresent())
        .toList();
    var probes = outages.stream().flatMap(outage -> gates.downProbes().status(outage.node()).stream());
    return new FinalRecoveries(outages, started, Stream.concat(probes, started.values().stream()).distinct().toList());
  }

  /** Call it once the probes were asked, whether or not they have passed. */
  void writeResponding(RunServices run) {
    started.forEach((node, probe) -> {
      if (!probe.versions().getOrDefault(node, "").isEmpty()) {
        run.ledger().write(now -> new Moment.FoundResponding(now, node));
      }
    });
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
