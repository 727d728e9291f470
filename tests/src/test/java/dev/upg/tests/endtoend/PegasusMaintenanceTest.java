package dev.upg.tests.endtoend;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Edit;
import dev.upg.Thorough;
import dev.upg.clusters.pegasus.model.PegasusSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The Pegasus playbooks besides the four jobs, and what a run needs from the operator. */
@Thorough
@Execution(ExecutionMode.CONCURRENT)
final class PegasusMaintenanceTest extends PegasusAdvice {
  @Test
  void aRebalanceOfThePrimariesCopiesNothingAndAFullOneDoes() throws IOException {
    cluster = new Upgrade();
    succeeds(statements("""
        let leaving = [pegasus.endpoint(replica[1])]
        with cluster.no_secondaries_on(leaving) { cluster.decommission(replica[1], leaving) }
        """));
    var before = replicas();
    succeeds(run("pegasus/rebalance"));
    assertEquals(before, replicas());
    assertEquals(cluster.before().leader(), cluster.now().leader());

    succeeds(run("pegasus/rebalance", "--set", "what=full"));
    assertNotEquals(before, replicas());
    assertEquals(cluster.before().leader(), cluster.now().leader());
  }

  @Test
  void theClusterBalancerRefusesARebalanceOfThePrimaries() throws IOException {
    cluster = new Upgrade();
    Files.writeString(config("meta-2"), "balance_cluster = true\n", StandardOpenOption.APPEND);
    fails(run("simplified.upg", "--set", "rebalance=primaries"), "nothing was changed(?s:.*)cluster-balancer");
    var failed = fails(run("pegasus/rebalance"), "meta-2: has `balance_cluster`");
    succeeds(run("pegasus/rebalance", "--set", "what=" + quoted(failed, "or choose")));
  }

  /** The practice hosts share a machine, so only `home` tells their servers apart. */
  @ParameterizedTest
  @CsvSource({"compact, tables=temp", "rebalance, what=primaries", "settings, shell_on=",
      "restart-meta-servers, shell_on=", "scale-in, names=replica-5", "configuration, config=FILE"})
  void thePortsAndToolsAreFound(String job, String setting) throws IOException {
    cluster = new Upgrade();
    var command = cluster.command(Upgrade.playbook(job + ".upg"), "--set", "tools=", "--set",
        setting.replace("FILE", config(NODE).toString()), "--limit", "replica-5,meta-2");
    var inventory = Path.of(command[3]);
    Files.writeString(inventory, Edit.all(Files.readString(inventory), " port=\\d+", ""));
    succeeds(cluster.session(folder).run(command));
  }

  @Test
  void aConfigurationChangeNeedsAFileForEachSelectedNodeOnly() throws IOException {
    cluster = new Upgrade();
    var changed = Files.readString(config(NODE)) + "# new\n";
    Files.writeString(folder.resolve(NODE + ".ini"), changed);
    var command = cluster.command(Upgrade.playbook("configuration.upg"), "--limit", NODE);
    fails(cluster.session(folder).run(command), "no new config.ini for " + NODE);
    var inventory = Path.of(command[3]);
    Files.writeString(inventory,
        Edit.first(Files.readString(inventory), NODE + " ", NODE + " config=" + folder + "/{name}.ini "));
    succeeds(cluster.session(folder).run(command));
    assertEquals(changed, Files.readString(config(NODE)));
  }

  @ParameterizedTest
  @CsvSource({"files=FOLDER/{name}.ini=bin/config.ini", "config=FOLDER/{name}.ini"})
  void aLimitNeedsOnlyTheFilesOfItsNodes(String setting) throws IOException {
    cluster = new Upgrade();
    var given = setting.replace("FOLDER", folder.toString());
    var nodes = List.of(NODE, "meta-2");
    for (var node : nodes) {
      Files.writeString(folder.resolve(node + ".ini"), Files.readString(config(node)) + "# new\n");
    }
    fails(run("upgrade.upg", "--set", given, "--limit", "replica-3"), "replica-3.ini");
    succeeds(cluster.session(folder).run("abort"));
    succeeds(run("upgrade.upg", "--set", given, "--limit", String.join(",", nodes)));
    for (var node : nodes) {
      assertTrue(Files.readString(config(node)).endsWith("# new\n"), node);
    }
  }

  @Test
  void theSharedModulesNameAPlaybookAsItIsTyped() throws IOException {
    cluster = new Upgrade();
    fails(run("pegasus/upgrade", "--set", "version=2.3.0", "--set", "archive=", "--set", "install_command=true"),
        "newer than 2.3.0. Use pegasus/rollback");
  }

  private List<Integer> replicas() {
    return cluster.now().nodes().stream().map(PegasusSnapshot.NodeState::replicas).toList();
  }
}
