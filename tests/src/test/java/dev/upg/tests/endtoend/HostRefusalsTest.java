package dev.upg.tests.endtoend;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Gate;
import dev.upg.clusters.openmldb.OpenmldbLayout;
import dev.upg.clusters.openmldb.OpenmldbPractice;
import dev.upg.clusters.pegasus.PegasusLayout;
import dev.upg.clusters.pegasus.PegasusPractice;
import dev.upg.practice.PracticeCluster;
import dev.upg.practice.PracticeOptions;
import dev.upg.practice.PracticeShape;
import dev.upg.run.clock.Clock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code hosts/patch} refuses on the models of Pegasus and OpenMLDB. */
@Gate
final class HostRefusalsTest {
  private static final String PEGASUS = """
      param options from pegasus.Options
      inventory {
        group meta: pegasus.Server { nodes 1..; port: int = 34601 }
        group replica: pegasus.Server { nodes 1..; port: int = 34801 }
      }
      say pegasus.cluster_on_hosts(meta, [replica[0], replica[1]], [], options).on_hosts("Pegasus", 0).findings.map(one -> one.code).join(" ")
      let cluster = pegasus.cluster_on_hosts(meta, replica, [], options)
      cluster.preflight_on_hosts(on_one_host(cluster.on_hosts("Pegasus", 0)))
      """;

  private static final String OPENMLDB = """
      inventory {
        group nameserver: openmldb.Server { nodes 1.. }
        group tablet: openmldb.Server { nodes 1.. }
        group taskmanager: openmldb.Server { nodes 1 }
      }
      let small = openmldb.cluster_on_hosts(nameserver, [tablet[0]], [], [], openmldb.Access())
      say small.on_hosts("OpenMLDB", 0).findings.map(one -> one.code).join(" ")
      let found = openmldb.cluster_on_hosts(nameserver, tablet, [], taskmanager, openmldb.Access())
      let old = found.with(change: found.change.with(members: found.change.members.map(one -> one.with(wanted: version("0.8.4")))))
      old.preflight_on_hosts(on_one_host(found.on_hosts("OpenMLDB", 0)), with_zookeeper: true)
      """;

  private static final String ON_ONE_HOST = """
      fun on_one_host(cluster: host.Cluster) -> host.Job {
        let only = host.Host(cluster.members[0].node, cluster.members.map(member -> member.node.name), cluster.members, none, [])
        return host.Job([only], [cluster], host.Options("none", "always"), service.Pace())
      }
      """;

  private final Clock clock = Clock.leaping();
  private final PracticeOptions options = new PracticeOptions(clock, List.of(), PracticeShape.USUAL);

  @TempDir
  Path folder;

  @Test
  void pegasusNeedsThreeReplicaServersAndAShellOnAnotherHost() throws IOException {
    try (var cluster = new PegasusPractice(PegasusLayout.of(PracticeShape.USUAL), options)) {
      var run = run(cluster, "pegasus", PEGASUS, Map.of("tools", cluster.parameters().get("tools")));
      assertTrue(run.said().stream().anyMatch(text -> text.contains("too-few-members")), run::toString);
      assertTrue(run.failure().toString().contains("one-admin-shell"), run::toString);
    }
  }

  @Test
  void openmldbNeedsTwoTabletsAndATaskmanagerThatSurvivesZooKeeper() throws Exception {
    try (var cluster = new OpenmldbPractice(OpenmldbLayout.of(PracticeShape.USUAL), options)) {
      var run = run(cluster, "openmldb", OPENMLDB, Map.of());
      assertTrue(run.said().stream().anyMatch(text -> text.contains("too-few-members")), run::toString);
      assertTrue(run.failure().toString().contains("old-taskmanager"), run::toString);
    }
  }

  private Upgrade.Result run(PracticeCluster cluster, String module, String steps, Map<String, Object> settings)
      throws IOException {
    var text = "playbook \"Refusals\"\nuse host\nuse service\nuse " + module + "\n" + steps + ON_ONE_HOST;
    return Upgrade.run(cluster, clock, Files.writeString(folder.resolve("refusals.upg"), text), settings, _ -> false);
  }
}
