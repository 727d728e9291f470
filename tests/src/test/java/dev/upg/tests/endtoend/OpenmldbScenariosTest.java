package dev.upg.tests.endtoend;

import dev.upg.Thorough;
import java.util.List;
import java.util.regex.Pattern;

/** The {@link Scenarios} for OpenMLDB. They strike at the first leader change, under a fence and with {@code auto_failover} off. */
@Thorough
final class OpenmldbScenariosTest extends Scenarios {
  private static final String FAILOVER = """
      playbook "Wait for a failover"
      use openmldb
      param dead: string
      inventory {
        group nameserver: openmldb.Server { nodes 1.. }
        group tablet: openmldb.Server { nodes 1.. }
      }
      let cluster = openmldb.cluster(nameserver, tablet, [], [], "tunnel")
      let gone = tablet.where(node -> node.name == dead).map(node -> node.endpoint)
      wait until cluster.partitions()?.all(one -> one.replicas.all(copy -> copy.endpoint not in gone or not copy.alive)) == true
        every 5s timeout 5m
      """;

  /**
   * With {@code components}, the nameserver that dies is no member of the run. It dies after the leader changes: within one, it is a race
   * whether its successor lifts the fence too early, which {@link OpenmldbLostWritesTest} covers.
   */
  OpenmldbScenariosTest() {
    super(new Database("openmldb", "tablet-2", List.of("--limit", "tablet-2", "--set", "components=tablet"),
        "tablet-3", "nameserver-1", Pattern.compile("/ChangeLeader "), Pattern.compile("step started: stop"),
        FAILOVER));
  }
}
