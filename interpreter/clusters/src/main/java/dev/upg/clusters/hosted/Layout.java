package dev.upg.clusters.hosted;

import dev.upg.practice.PracticeCluster;
import java.util.List;

/** Which hosts and servers a simulated cluster has, and what they run. */
public interface Layout {
  /** As {@link PracticeCluster#description}. */
  String description();

  /** The names of the hosts. */
  List<String> hosts();
}
