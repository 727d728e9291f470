package dev.upg.run.execute;

import dev.upg.language.meaning.Availability.Proof;
import dev.upg.run.eval.Frame;
import dev.upg.run.history.Outage;
import dev.upg.run.journal.Place;
import java.util.Optional;
import java.util.Set;

/**
 * Records the servers that a check has found up again. The check must be strong enough for the server's state, follow its start, and cover it.
 *
 * @param checked the nodes that it has probed, or that its mark names
 * @param isOfItem whether it also counts for the loop's item, wherever it has probed
 * @param servers those of a node that it is about
 */
record Recoveries(Frame frame, Proof proof, Set<String> checked, boolean isOfItem, CheckedServers servers) {
  void write() {
    for (var outage : frame.ledger().state().outages()) {
      if (outage.state().isUpAfter(proof) && follows(outage) && covers(outage) && servers.includes(outage)) {
        frame.ledger().write(outage::ended);
      }
    }
  }

  /** A resume passes earlier checks again, so the order in the program counts, not that in time. */
  private boolean follows(Outage outage) {
    if (proof == Proof.LIBRARY_GATE) {
      return follows(outage.cause()) || follows(outage.since());
    }
    // The checks of a scope are about its setting, unless it has started the server.
    boolean isOfSetting = frame.place().isOfScope() && !outage.since().isOfScope() && proof != Proof.GATE;
    return !isOfSetting && follows(outage.since());
  }

  private boolean follows(Place change) {
    var check = frame.place();
    return change.isBefore(check) || change.isUnder(check) || change.isInEarlierPartThan(check)
        || (!check.isBefore(change) && isFinished(change) && !isFinished(check));
  }

  private boolean covers(Outage outage) {
    var place = frame.place();
    boolean isChecked = checked.contains(outage.node());
    if (frame.node().equals(Optional.of(outage.node()))) {
      return (isOfItem || isChecked) && (proof == Proof.LIBRARY_GATE || outage.concerns(place));
    }
    if (frame.node().isEmpty()) {
      boolean isSameItem = outage.since().branch().isItem() && place.isUnder(outage.since().branch());
      return (isOfItem && isSameItem) || (isChecked && (proof.isAtLeast(Proof.GATE) || outage.concerns(place)));
    }
    // The library's gates leave out the other servers that the run has taken out of service.
    boolean isOfThisWork = outage.cause().itemNames().anyMatch(frame.node().get()::equals);
    return isChecked && (isOfThisWork || (proof != Proof.LIBRARY_GATE && isFinished(outage.since())));
  }

  private boolean isFinished(Place place) {
    var state = frame.ledger().state();
    return !place.branch().isItem() || state.isFinished(place.branch());
  }
}
