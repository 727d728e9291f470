package dev.upg.tests.library;

import static dev.upg.tests.library.KafkaStandIns.assertContains;
import static dev.upg.tests.library.KafkaStandIns.recorded;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The health checks of module {@code kafka}, and the election. Edited recordings follow the formats in Kafka's source. */
class KafkaHealthTest {
  private static final String UNREADY = "cluster.unready(n4)";
  private static final String HEALTHY = recorded("topics-3.9.1");

  @TempDir
  private Path home;
  private KafkaStandIns kafka;

  @BeforeEach
  void install() throws IOException {
    kafka = new KafkaStandIns(home);
  }

  private void stopBroker6() throws IOException {
    kafka.prints("topics", recorded("topics-one-down-3.9.1"));
    kafka.prints("log-dirs", recorded("log-dirs-one-down-3.9.1"));
    kafka.prints("metadata-quorum", recorded("quorum-broker-down-3.9.1"));
  }

  @Test
  void aTopicIsExemptedByName() throws IOException {
    assertEquals(
        "partition scratch-0 is at or below min.insync.replicas with a single replica, so a restart would block reads and writes: "
            + "add replicas, or accept the outage by adding scratch to `exempt_topics`",
        kafka.findings("strict.unready(n4)"));
    assertEquals("", kafka.findings(UNREADY));
    kafka.prints("topics", HEALTHY.replace("replicas=2,retention", "replicas=3,retention"));
    assertContains("partition pay-2.x-0 is at or below min.insync.replicas, so", kafka.findings(UNREADY));
    assertEquals("", kafka.findings("kafka.Cluster(members: members, allow_min_isr: true).unready(n4)"));
  }

  @Test
  void hiddenPartitionsAreNotHealthy() throws IOException {
    kafka.prints("topics", recorded("topics-some-3.9.1"));
    assertContains("n4 was not stopped: partition pay-2.x-0 is on the brokers, but hidden",
        kafka.run("cluster.stop(n4, 1s)"));
    assertContains("partition pay-2.x-0 is on the brokers, but hidden", kafka.run("cluster.await_ready(n4, 1s)"));
    kafka.prints("topics", "");
    assertContains("partition pay-2.x-0 and 3 more are on the brokers, but hidden", kafka.findings(UNREADY));
    kafka.prints("log-dirs", recorded("log-dirs-empty-3.9.1"));
    assertEquals("", kafka.findings(UNREADY));
  }

  @Test
  void incompleteOutputIsNotHealthy() throws IOException {
    kafka.prints("topics", HEALTHY.substring(0, HEALTHY.indexOf("Replicas: 6,4,5")));
    assertContains("partition orders-2 is on the brokers, but hidden", kafka.findings(UNREADY));
    for (var output : new String[]{"", "unknown\n", recorded("log-dirs-3.9.1").substring(0, 200)}) {
      kafka.prints("log-dirs", output);
      assertContains("kafka-log-dirs.sh printed no complete report on n4", kafka.findings(UNREADY));
    }
    kafka.tool("log-dirs", "echo ClusterAuthorizationException >&2; exit 1");
    assertContains("kafka-log-dirs.sh failed on n4: ClusterAuthorizationException: grant",
        kafka.findings("cluster.unready(n1)"));
  }

  @Test
  void aReassignmentBlocksARestartUnlessItWaitsForABrokerThatIsDown() throws IOException {
    kafka.prints("topics", HEALTHY.replace("Isr: 4,5,6", "Isr: 4,5\tAdding Replicas: 6\tRemoving Replicas: "));
    assertContains("partition orders-0 is being reassigned", kafka.findings(UNREADY));
    assertEquals("", kafka.findings("cluster.unready(n4, [n6])"));
  }

  @Test
  void aStopWaitsOutAFailedCheck() throws IOException {
    kafka.tool("topics", "if mkdir asked; then echo 'Error while executing topic command'; exit 1; fi; cat topics.out");
    assertEquals("stopped", kafka.run("cluster.stop(n4, 1m); say \"stopped\""));
  }

  @Test
  void onlyTheBrokerThatIsDownMayRestart() throws IOException {
    stopBroker6();
    assertEquals("stopped", kafka.run("cluster.stop(n6, 1s); say \"stopped\""));
    assertContains("n5 was not stopped: partition pay-2.x-0 and 3 more are under-replicated (out of sync: broker 6); "
        + "partition scratch-0 is offline: start the brokers that have its replicas; n6 is fenced or not registered",
        kafka.run("cluster.stop(n5, 1s)"));
    assertContains("out of sync: broker 6", kafka.run("cluster.await_ready(n6, 1s, [n6])"));
  }

  @Test
  void aServerThatTheInventoryLacksIsALineToPaste() throws IOException {
    kafka.file("config/server.properties", "controller.quorum.voters=11@c11:9093,1@c1.example:9093\n");
    kafka.prints("broker-api-versions", "b4:9092 (id: 4 rack: null) -> (\n)\nb6:9092 (id: 6 rack: a) -> (\n)\n");
    assertEquals("Kafka also has node.id 1, 6. Add to the inventory:\nc1.example\nb6",
        kafka.findings("kafka.Cluster(members.where(one -> one.node not in [n1, n6]), true).unready(n4)"));
  }

  @Thorough
  @Test
  void aServerThatIsOutOfSyncMayStillBeNeeded() throws IOException {
    stopBroker6();
    assertContains("are without a spare replica while broker 6 is out of sync",
        kafka.run("cluster.stop(n5, rollout: repair([n5, n6]))"));
    kafka.prints("metadata-quorum",
        recorded("quorum-broker-down-3.9.1").replaceFirst("1798357210572( +\tFollower)", "1798357110572$1"));
    assertContains("only 1 of 3 controllers would be up", kafka.run("cluster.stop(n1, rollout: repair([n1, n2, n6]))"));
    assertEquals("stopped", kafka.run("cluster.stop(n2, rollout: repair([n2, n6])); say \"stopped\""));
  }

  @Thorough
  @Test
  void aStaleReplicaDoesNotStartBeforeTheLastCompleteOneIfItCouldBeElected() throws IOException {
    kafka.prints("log-dirs", recorded("log-dirs-empty-3.9.1"));
    kafka.prints("topics", """
        Topic: logs\tPartitionCount: 1\tReplicationFactor: 2\tConfigs: unclean.leader.election.enable=true
        \tTopic: logs\tPartition: 0\tLeader: none\tReplicas: 5,6\tIsr: 6\tElr: N/A\tLastKnownElr: N/A
        """);
    assertContains("could lose data if this server started first: start broker 6 before it",
        kafka.run("cluster.stop(n5, rollout: repair([n5, n6]))"));
    assertEquals("stopped", kafka.run("cluster.stop(n6, rollout: repair([n5, n6])); say \"stopped\""));
  }

  @Test
  void theToolsGetTheLoginOptionsButNotTheServersPortsOrHeap() throws IOException {
    kafka.profile("export JMX_PORT=9999 KAFKA_HEAP_OPTS=-Xms24G KAFKA_OPTS='-javaagent:a.jar=7071 -Djaas=* -Xms24G'"
        + " KAFKA_JMX_OPTS=-Dcom.sun.management.jmxremote.port=9999 JAVA_TOOL_OPTIONS='-Dkrb5 -agentlib:jdwp=address=5005'");
    kafka.tool("topics",
        "set -f; echo $JMX_PORT $KAFKA_HEAP_OPTS $KAFKA_OPTS $KAFKA_JMX_OPTS $JAVA_TOOL_OPTIONS >&2; exit 1");
    assertEquals("kafka-topics.sh failed on n4: -Xmx2g -Djaas=* -Dkrb5", kafka.findings(UNREADY));
  }

  @Thorough
  @Test
  void aHundredThousandPartitionsAreSummarizedOnTheNode() throws IOException {
    kafka.tool("log-dirs",
        """
            awk 'BEGIN { printf "{\\"brokers\\":["; for (b = 4; b <= 6; b++) { printf "{\\"broker\\":%d,\\"logDirs\\":[{\\"partitions\\":[", b
              for (p = 0; p <= 100000; p++) printf "{\\"partition\\":\\"events-%d\\",\\"size\\":0,\\"offsetLag\\":0},", p; printf "]}]}," } print "]}" }'""");
    kafka.tool("topics",
        """
            seq 0 99999 | sed 's/.*/\tTopic: events\tPartition: &\tLeader: 4\tReplicas: 4,5,6\tIsr: 4,5\tElr: N\\/A\tLastKnownElr: N\\/A/'""");
    assertContains(
        "partition events-0 and 99999 more are under-replicated (out of sync: broker 6); partition events-100000 is on the brokers",
        kafka.findings(UNREADY));
  }

  @Thorough
  @Test
  void theElectionReportsAPartitionThatCannotMove() throws IOException {
    kafka.prints("topics", HEALTHY.replace("Leader: 4", "Leader: 5"));
    kafka.tool("leader-election",
        "echo 'Error completing leader election (PREFERRED) for partition: orders-0: not available'; exit 1");
    assertEquals("partitions that prefer n4, and kept their leader: 1", kafka.run("cluster.elect_preferred(n1)"));
  }

  @Test
  void anElectionThatIsTooLargeIsSplit() throws IOException {
    kafka.tool("topics",
        "[ -f batches ] || seq 0 12000 | sed 's/.*/\tTopic: events\tPartition: &\tLeader: 44\tReplicas: 4,44\tIsr: 4,44/'; cat topics.out");
    kafka.tool("leader-election", """
        grep -x '{"partitions":\\[{.*}]}' "$6" | tr '{' '\\n' | grep -c '^"topic"' >> batches""");
    assertEquals("", kafka.run("cluster.return_leadership(n4)"));
    assertEquals("5000\n5000\n2001\n", Files.readString(home.resolve("batches")));
  }

  @Test
  void anElectionRemovesOnlyItsOwnDirectory() throws IOException {
    var data = kafka.file("data/batch-0", "rows");
    kafka.tool("topics",
        "[ -f elected ] || echo '\tTopic: events\tPartition: 0\tLeader: 44\tReplicas: 4,44\tIsr: 4,44'; cat topics.out");
    kafka.tool("leader-election", "dirname \"$6\" > elected; ln -s \"$PWD/data\" \"$(cat elected)/link\"");
    kafka.profile("mktemp() { echo \"$PWD/data\"; echo 'mktemp: no space' >&2; return 1; }");
    assertContains("mktemp: no space", kafka.run("cluster.return_leadership(n4)"));
    kafka.profile("export TMPDIR=$PWD/data");
    assertEquals("", kafka.run("cluster.return_leadership(n4)"));
    assertEquals(data.getParent(), Path.of(Files.readString(home.resolve("elected")).strip()).getParent());
    assertEquals("batch-0", String.join(" ", data.getParent().toFile().list()));
    assertEquals("rows", Files.readString(data));
  }
}
