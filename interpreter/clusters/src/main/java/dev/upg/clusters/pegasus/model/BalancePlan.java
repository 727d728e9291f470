package dev.upg.clusters.pegasus.model;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;

/** What the balancer would do: move primaries, and then copy secondaries. It never copies a primary. */
public final class BalancePlan {
  /** A primary to one of its secondaries, or a secondary to a server that lacks the partition. */
  public record Move(BalanceType type, Gpid partition, Address from, Address to, Address primary) {}

  private BalancePlan() {}

  /** Secondaries are copied only once no primary is left to move. */
  static List<Move> of(List<Partition> partitions, List<Address> servers, boolean copiesSecondaries) {
    var moves = ofPrimaries(partitions, servers);
    return moves.isEmpty() && copiesSecondaries ? nextCopy(partitions, servers).stream().toList() : moves;
  }

  /** One secondary for the server with the fewest replicas, from one that has at least two more. */
  private static Optional<Move> nextCopy(List<Partition> partitions, List<Address> servers) {
    ToLongFunction<Address> replicas = server -> partitions.stream().filter(partition -> partition.has(server)).count();
    var to = servers.stream().min(Comparator.comparingLong(replicas)).orElseThrow();
    long fewest = replicas.applyAsLong(to);
    var sources = servers.stream().filter(server -> replicas.applyAsLong(server) > fewest + 1).toList();
    return partitions.stream().filter(partition -> !partition.has(to))
        .flatMap(partition -> partition.secondaries().stream().filter(sources::contains)
            .map(from -> new Move(BalanceType.COPY_SEC, partition.id(), from, to, partition.primary().orElseThrow())))
        .findFirst();
  }

  /** Moves primaries from the server with most to the one with fewest until they differ by one at most, or no secondary fits. */
  private static List<Move> ofPrimaries(List<Partition> partitions, List<Address> servers) {
    var primaries = new HashMap<Address, Integer>();
    servers.forEach(server -> primaries.put(server, 0));
    for (var partition : partitions) {
      partition.primary().ifPresent(primary -> primaries.merge(primary, 1, Integer::sum));
    }
    var moves = new ArrayList<Move>();
    var moved = new HashSet<Gpid>();
    for (var move = next(partitions, primaries, moved); move != null; move = next(partitions, primaries, moved)) {
      moves.add(move);
      moved.add(move.partition());
      primaries.merge(move.from(), -1, Integer::sum);
      primaries.merge(move.to(), 1, Integer::sum);
    }
    return List.copyOf(moves);
  }

  private static Move next(List<Partition> partitions, Map<Address, Integer> primaries, Set<Gpid> moved) {
    Move best = null;
    var bestGain = 1;
    for (var partition : partitions) {
      var from = partition.primary().filter(primaries::containsKey);
      if (from.isEmpty() || moved.contains(partition.id())) {
        continue;
      }
      var to = partition.secondaries().stream().filter(primaries::containsKey)
          .min(Comparator.comparing(primaries::get));
      if (to.isPresent() && primaries.get(from.get()) - primaries.get(to.get()) > bestGain) {
        bestGain = primaries.get(from.get()) - primaries.get(to.get());
        best = new Move(BalanceType.MOVE_PRI, partition.id(), from.get(), to.get(), from.get());
      }
    }
    return best;
  }
}
