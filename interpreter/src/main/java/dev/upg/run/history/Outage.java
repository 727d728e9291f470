package dev.upg.run.history;

import dev.upg.language.meaning.Availability;
import dev.upg.run.journal.Moment;
import dev.upg.run.journal.Place;
import dev.upg.run.journal.ServerId;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/**
 * A server that isn't known to be up.
 *
 * @param server which of the node's it is, if its changes have named it
 * @param items the loop items inside the node's turn, which distinguish several servers on one node
 * @param cause the change that took it down, or may have
 * @param since the change that a check must follow in order to count
 * @param mayServe whether the playbook has treated it as up since. Stopping it again may then take a running server down
 */
public record Outage(String node, ServerId server, Set<String> items, Availability state, Place cause, Place since,
    boolean mayServe) {
  /** The advice for one that {@link #lacksOnlyStart}. */
  public static final String MARK_THE_START = "If a function has started the server, mark it `@starts`";

  /** Whether a check has passed, which would count if upg knew of a start before it. */
  public boolean lacksOnlyStart() {
    return mayServe && state.lacksStart();
  }

  /** The entry that ends it. */
  public Moment.Up ended(Instant at) {
    return new Moment.Up(at, node, Optional.of(items.stream().sorted().toList()), Optional.of(server));
  }

  /** Whether a statement there can be about this server, and isn't about another of its node. */
  public boolean concerns(Place place) {
    return Outages.overlap(items, Outages.items(place, node));
  }
}
