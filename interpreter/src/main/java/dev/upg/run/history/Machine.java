package dev.upg.run.history;

import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Moment;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * The machine that got a node's changes. A part is empty if it isn't known.
 *
 * @param address as the inventory gives it
 */
public record Machine(String node, String address, String hostKey, String machineId) {
  static Machine of(Moment.MachineSeen seen) {
    return new Machine(seen.node(), seen.address(), seen.hostKey(), seen.machineId());
  }

  public Entry moment(Instant now) {
    return new Moment.MachineSeen(now, node, address, hostKey, machineId);
  }

  public String replacedBy(Machine now) {
    return "`" + node + "` may be another machine now: " + String.join("; ", differences(now));
  }

  /** What says that it is another machine now; empty if nothing does. */
  public List<String> differences(Machine now) {
    return Stream.of(List.of("address", address, now.address), List.of("host key", hostKey, now.hostKey),
        List.of("machine ID", machineId, now.machineId))
        .filter(part -> !part.contains("") && !part.get(1).equals(part.get(2)))
        .map(part -> "its " + part.get(0) + " was " + part.get(1) + ", and is now " + part.get(2)).toList();
  }
}
