package dev.upg.tests.endtoend;

import dev.upg.Thorough;
import java.util.List;
import java.util.regex.Pattern;

/** The {@link Scenarios} for Pegasus. They strike while the secondaries are dropped, with repair suspended. */
@Thorough
final class PegasusScenariosTest extends Scenarios {
  private static final Pattern DRAINING = Pattern.compile("DOWNGRADE_TO_INACTIVE");
  private static final String FAILOVER = """
      playbook "Wait for a failover"
      use pegasus
      param dead: string
      param tools: path = ""
      inventory {
        group meta: pegasus.Server    { discover node -> pegasus.discover(node, "meta") }
        group replica: pegasus.Server { nodes 3.. }
      }
      let cluster = pegasus.cluster(meta, replica, tools)
      wait until replica.all(node -> node.name != dead or not cluster.alive(node) and cluster.primaries(node) == 0)
        every 5s timeout 5m
      """;

  PegasusScenariosTest() {
    super(new Database("pegasus", "replica-1", List.of("--limit", "replica-1"), "replica-4", "meta-1",
        DRAINING, DRAINING, FAILOVER));
  }
}
