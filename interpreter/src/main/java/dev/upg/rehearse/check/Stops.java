package dev.upg.rehearse.check;

import dev.upg.practice.ClusterControl;
import dev.upg.rehearse.Violation;
import dev.upg.rehearse.Violation.Invariant;
import dev.upg.rehearse.plan.SourceMap;
import dev.upg.run.journal.Entry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds out, just before each known stop or restart is sent, whether its server leads and whether another hangs. Thread-safe. */
public final class Stops {
  private final ClusterControl cluster;
  private final Monitor monitor;
  private final SourceMap sources;
  private final Set<Entry.Intent> ofLeaders = new HashSet<>();
  private final List<Violation> besideHung = new ArrayList<>();

  public Stops(ClusterControl cluster, Monitor monitor, SourceMap sources) {
    this.cluster = cluster;
    this.monitor = monitor;
    this.sources = sources;
  }

  public synchronized void before(Entry.Intent stop) throws IOException {
    var node = monitor.subject(stop);
    var hung = cluster.frozen();
    if (hung.isPresent()) {
      if (!hung.get().equals(node) && monitor.arePeers(node, hung.get())) {
        besideHung.add(violation(Invariant.AVAILABILITY, stop,
            node + " was taken down while " + hung.get() + " was not responding: 2 down at once, 1 allowed"));
      }
    } else if (cluster.features().contains(ClusterControl.Feature.ELECTIONS) && cluster.nodes().containsKey(node)
        && !monitor.isDown(node) && cluster.leads(node)) {
      ofLeaders.add(stop);
    }
  }

  public synchronized Optional<Violation> besideHungServer() {
    return besideHung.stream().findFirst();
  }

  /** The server must have gone down by that very change: a {@code @disrupts} action may begin with its hand-over. */
  public synchronized Optional<Violation> ofLeader() {
    return monitor.takedowns().stream().filter(takedown -> ofLeaders.contains(takedown.by())).findFirst()
        .map(takedown -> violation(Invariant.HAND_OVER, takedown.by(),
            takedown.node() + " was taken down while it was the leader"));
  }

  private Violation violation(Invariant invariant, Entry.Intent stop, String message) {
    return new Violation(invariant, "", message, sources.statement(stop.key()));
  }
}
