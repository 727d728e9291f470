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
 * @param started by node, the probes that show whether its started servers at least respond
 * @param probes must pass too, because the library adds its own checks to a module's gate
 */
record FinalRecoveries(List<Outage> outages, Map<String, List<StatusProbe>> started, List<StatusProbe> probes) {
  static final FinalRecoveries NONE = new FinalRecoveries(List.of(), Map.of(), List.of());

  static FinalRecoveries of(RunServices run, HealthGates gates) {
    var state = run.ledger().state();
    // A command without a result may yet stop a server, and a scope may keep one out of service.
    if (!state.open(Place.ROOT).isEmpty() || !state.scopes().isEmpty()) {
      return NONE;
    }
    Predicate<Outage> hasStarted = outage -> outage.state() == Availability.STARTED
        && !state.isUnchecked(outage.since());
    var downProbes = gates.downProbes();
    var started = new LinkedHashMap<String, List<StatusProbe>>();
    state.down(hasStarted).forEach(node -> started.put(node, state.outages().stream()
        .filter(outage -> outage.node().equals(node)).flatMap(outage -> downProbes.status(outage).stream()).toList()));
    state.down(outage -> !hasStarted.test(outage) || downProbes.status(outage).isEmpty()).forEach(started::remove);
    var outages = state.outages().stream()
        .filter(outage -> outage.state() == Availability.IN_DOUBT || hasStarted.test(outage))
        .filter(outage -> !gates.hasRejected(outage.node()) && downProbes.status(outage).isPresent())
        .toList();
    var probes = outages.stream().flatMap(outage -> downProbes.status(outage).stream());
    return new FinalRecoveries(outages, started,
        Stream.concat(probes, started.values().stream().flatMap(List::stream)).distinct().toList());
  }

  /** Call it once the probes were asked, whether or not they have passed. */
  void writeResponding(RunServices run) {
    started.forEach((node, own) -> {
      if (own.stream().allMatch(probe -> probe.foundResponding(node))) {
        run.ledger().write(now -> new Moment.FoundResponding(now, node, Optional.empty()));
      }
    });
  }

  /** Call it once the probes and all other checks have passed. */
  void write(RunServices run) {
    if (probes.stream().anyMatch(probe -> probe.versions().containsValue(""))) {
      return;
    }
    outages.forEach(outage -> run.ledger().write(outage::ended));
  }
}
