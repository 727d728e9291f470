package dev.upg.tests.library;

import static dev.upg.tests.library.KafkaStandIns.assertContains;
import static dev.upg.tests.library.KafkaStandIns.recorded;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Golden;
import dev.upg.Thorough;
import dev.upg.clusters.script.ScriptFiles;
import dev.upg.tests.check.Programs;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What module {@code kafka} must not lose or change: settings, start options, files and the way back. */
class KafkaChangesTest {
  private static final String FINALIZE = "cluster.finalize(n1, version(\"4.1.0\"))";

  @TempDir
  private Path home;
  private KafkaStandIns kafka;

  @BeforeEach
  void install() throws IOException {
    kafka = new KafkaStandIns(home);
  }

  private String read(String file) throws IOException {
    return Files.readString(home.resolve(file));
  }

  /** Enabling eligible leader replicas stores a default of 1 unless there is one, and the default then applies to all. */
  private void brokersWithMinIsr(String values) throws IOException {
    kafka.file("features", recorded("features-4.1.0"));
    kafka.file("mapping", recorded("version-mapping-4.1.0"));
    kafka.tool("features",
        """
            case $* in
              *describe) cat features ;;
              *version-mapping*) cat mapping ;;
              *) echo "$@" > sent; sed -i s/3.9-IV0/4.1-IV1/ features; if grep -q eligible sent && [ ! -f default ]; then echo 1 > default; fi ;;
            esac""");
    kafka.tool("configs",
        """
            case $* in
              *--alter*--entity-default*) echo "$@" | sed 's/.*=//' > default ;;
              *) echo "  min.insync.replicas=$(cat default 2>/dev/null || echo %s | cut -d ' ' -f $(($8 - 3))) sensitive=false synonyms={}" ;;
            esac"""
            .formatted(values));
  }

  @Test
  void finalizingKeepsTheMinIsrOfTheBrokers() throws IOException {
    brokersWithMinIsr("2 2 2");
    assertContains("min.insync.replicas=2 is now a cluster-wide dynamic setting", kafka.run(FINALIZE));
    assertContains("eligible.leader.replicas.version=1", read("sent"));
    assertEquals("2\n", read("default"));
  }

  @Test
  void finalizingLeavesEligibleLeaderReplicasOffIfTheBrokersDisagree() throws IOException {
    brokersWithMinIsr("2 3 2");
    assertContains("one min.insync.replicas for all brokers: 2 on n4, n6 and 3 on n5", kafka.run(FINALIZE));
    assertContains("metadata.version=27", read("sent"));
    assertFalse(Files.exists(home.resolve("default")));
  }

  @Test
  void finalizingFailsIfTheMinIsrIsUnreadableOrHasChanged() throws IOException {
    brokersWithMinIsr("2 2 2");
    kafka.tool("configs", "echo ClusterAuthorizationException >&2; exit 1");
    assertContains("kafka-configs.sh failed on n4: ClusterAuthorizationException", kafka.run(FINALIZE));
    assertFalse(Files.exists(home.resolve("sent")));
    kafka.tool("configs", "echo \"  min.insync.replicas=$(cat default 2>/dev/null || echo 2) sensitive=false\"");
    assertContains("min.insync.replicas was 2 on n4, n5, n6, and is 1 on n4, n5, n6", kafka.run(FINALIZE));
  }

  /** A change that gets past the check fails at the next one, because the topics are hidden. */
  @Thorough
  @ParameterizedTest(name = "{0} against {1}")
  @CsvSource(delimiter = '|', textBlock = """
      min.insync.replicas = 3 | DYNAMIC_DEFAULT_BROKER_CONFIG:min.insync.replicas=2, DEFAULT_CONFIG:min.insync.replicas=3 | file: min.insync.replicas.
      log.retention.hours=1   | DYNAMIC_BROKER_CONFIG:log.retention.ms=5                                                  | file: log.retention.ms.
      max.connections=9       | DYNAMIC_BROKER_CONFIG:listener.name.client.max.connections=5                              | file: listener.name.client.max
      num.io.threads=3        | DYNAMIC_BROKER_CONFIG:num.io.threads=2, DYNAMIC_DEFAULT_BROKER_CONFIG:num.io.threads=3    | file: num.io.threads.
      log.cleanup.policy=a,b  | DYNAMIC_BROKER_CONFIG:log.cleanup.policy=a,b, DEFAULT_CONFIG:log.cleanup.policy=delete    | n4 was not stopped
      num.io.threads=3        | DYNAMIC_BROKER_CONFIG:min.insync.replicas=2                                               | n4 was not stopped
      """)
  void aChangeThatADynamicSettingOverridesIsRefused(String change, String synonyms, String outcome) throws IOException {
    kafka.prints("topics", "");
    kafka.prints("configs", "All configs for broker 4 are:\n  key=value sensitive=false synonyms={" + synonyms + "}\n");
    assertContains(outcome, kafka.run("cluster.reconfigure(n4, \"" + kafka.file("changes", change) + "\", 1s)"));
    assertEquals(outcome.contains("not stopped"), read("config/server.properties").contains(change));
  }

  @Thorough
  @ParameterizedTest(name = "{0}")
  @CsvSource(delimiter = '|', textBlock = """
      start_command=JAVA_HOME=@/17 bin/kafka-server-start.sh             | 11 |
      start_command=JAVA_HOME=@/11 bin/kafka-server-start.sh             | 17 | 11
      start_command=PATH=@/11/bin:$PATH bin/kafka-server-start.sh        |    | 11
      start_command=bin/kafka-server-start.sh                            | 17 |
      start_command=sh wrapper                                           | 17 | 11
      unit=Environment=A=b JAVA_HOME=@/17                                | 11 |
      unit=EnvironmentFiles=@/defaults (ignore_errors=no)                | 17 | 11
      unit=ExecStart={ path=@/wrapper ; argv[]=@/wrapper }               | 17 | 11
      log=none                                                           | 11 | 11
      """)
  void javaIsThatOfTheNextStart(String variable, String login, String refused) throws IOException {
    for (var major : new String[]{"11", "17"}) {
      kafka.script(major + "/bin/java", "echo 'openjdk version \"" + major + ".0.2\"' >&2");
    }
    kafka.file("defaults", "#JAVA_HOME=/old\nJAVA_HOME=\"" + home + "/11\"\n");
    kafka.file("wrapper", ". " + home + "/defaults\nexec bin/kafka-server-start.sh\n");
    // The unit's name is what `systemctl show` prints about it.
    kafka.script("path/systemctl",
        "[ \"$1\" = show ] && case $5 in \"$3\"=*) echo \"$5\" ;; *) echo ActiveState=active ;; esac; true");
    kafka.profile("export JAVA_HOME=" + (login == null ? "" : home + "/" + login) + " PATH=" + home + "/path:$PATH");
    kafka.inventory("port=0\n" + variable.replace("@", home.toString()));
    var found = kafka.findings("kafka.java_findings(n4, version(\"4.1.0\"), kafka.cluster([n4]).members[0].java_home)");
    assertEquals(refused == null ? "" : "n4: Kafka 4.1.0 requires Java 17, found " + refused,
        found.replaceAll("( in /|\\. Install).*", ""));
  }

  @Thorough
  @Test
  void behindASupervisorJavaIsThatOfTheRunningProcess() throws IOException {
    kafka.script("11/bin/java", "echo 'openjdk version \"11.0.2\"' >&2");
    try (var port = start("JAVA_HOME=" + home + "/11", "")) {
      kafka.inventory("port=" + port.getLocalPort() + "\nstart_command=supervisorctl start kafka");
      assertContains("n4: Kafka 4.1.0 requires Java 17, found 11 in",
          kafka.findings(
              "kafka.Cluster(members.map(one -> one.with(java_home: kafka.cluster([n4]).members[0].java_home)), true)"
                  + ".upgrade_findings(" + release("4.1.0") + ", 1B)"));
    }
  }

  private String release(String version) throws IOException {
    for (var file : new String[]{"bin/kafka-topics.sh", "bin/kafka-configs.sh", "bin/kafka-features.sh",
        "bin/kafka-log-dirs.sh", "bin/kafka-metadata-quorum.sh", "bin/kafka-storage.sh", "config/server.properties",
        "libs/kafka_2.13-" + version + ".jar",
        "libs/zstd-jni-1.5.6-10.jar"}) {
      kafka.file("new/" + file, "");
    }
    ScriptFiles.run("tar", "-cf", home + "/kafka.tar", "-C", home.toString(), "new");
    return "service.Release(version: version(\"" + version + "\"), archive: \"" + home + "/kafka.tar\")";
  }

  /** The server has no start script, so each restore ends with a failed start. */
  @ParameterizedTest(name = "edited since: {0}")
  @CsvSource({"false, a=1", "true, a=2 b=3"})
  void aRestoreUndoesOnlyItsOwnEdit(boolean isEdited, String expected) throws IOException {
    var file = kafka.file("etc/kafka.properties", "a=1\n");
    var link = home.resolve("config/server.properties");
    Files.delete(link);
    Files.createSymbolicLink(link, file);
    var other = kafka.file("other", "kept");
    Files.createSymbolicLink(home.resolve("etc/kafka.properties.part"), other);
    var changes = "\"" + kafka.file("changes", "a=2\n") + "\"";
    kafka.run("cluster.edit_config(n4, repair([]), " + changes + ")");
    assertEquals("a=2\n", Files.readString(file));
    if (isEdited) {
      Files.writeString(file, "a=2\nb=3\n");
    }
    kafka.run("cluster.restore_config(n4, repair([]), " + changes + ")");
    assertEquals(expected, String.join(" ", Files.readAllLines(file)));
    assertTrue(Files.isSymbolicLink(link));
    assertEquals("kept", Files.readString(other));
  }

  @Test
  void anArchiveDoesNotRemoveOwnFiles() throws IOException {
    for (var file : ("libs/kafka_2.13-3.9.1.jar libs/kafka-raft-3.9.1.jar libs/zookeeper-3.8.4.jar libs/zstd-jni-1.5.6-4.jar libs/kept-1.0.jar"
        + " libs/kafka-oauth-0.15.0.jar libs/agent/jmx.yml bin/zookeeper-shell.sh bin/kafka-topics.sh.bak bin/start.sh")
        .split(" ", -1)) {
      kafka.file(file, "");
    }
    var carry = "[\"libs/kept-1.0.jar\", \"bin/kafka-configs.sh\", \"bin/kafka-log-dirs.sh\", \"bin/kafka-metadata-quorum.sh\"]";
    assertContains(
        "n4: the archive would remove bin/start.sh, config/server.properties, libs/agent/jmx.yml, "
            + "libs/kafka-oauth-0.15.0.jar. Add to `carry` what you need, and accept this finding for the rest "
            + "[loses-files]",
        kafka.run("cluster.upgrade(n4, " + release("4.1.0") + ", " + carry + ")"));
  }

  /** Starts one process that stands for all servers. The caller owns its port. */
  private ServerSocket start(String environment, String options) throws IOException {
    return start("4.1.0", environment, options);
  }

  private ServerSocket start(String version, String environment, String options) throws IOException {
    // The preflight compares the file with what the recorded brokers report.
    kafka.file("config/server.properties",
        "log.dirs=/var/lib/kafka\nmin.insync.replicas=2\n" + read("config/server.properties"));
    StandInServer.install(home, version,
        options + " libs/kafka_2.13-" + version + ".jar kafka.Kafka config/server.properties");
    var port = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    kafka.inventory("port=" + port.getLocalPort());
    ScriptFiles.run("sh", "-c", "cd \"$0\" && " + environment + " sh start", home.toString());
    return port;
  }

  @Thorough
  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource(delimiter = '|', textBlock = """
      KAFKA_HEAP_OPTS='-Xmx1G -Xms1G' KAFKA_LOG4J_OPTS=y | -Dlog4j.configuration=file:/opt/kafka/bin/../config/log4j.properties |
      KAFKA_LOG4J_OPTS=custom                            | -Dlog4j.configuration=file:/etc/log4j.properties | with KAFKA_LOG4J_OPTS
      KAFKA_HEAP_OPTS=-Xmx24G                            | -Xmx24G                                          | with KAFKA_HEAP_OPTS
      A=b                                                | --override broker.rack=a                         | with --override
      """)
  void theDefaultStartDoesNotLoseOptions(String environment, String options, String refusal) throws IOException {
    try (var port = start(environment, options)) {
      var found = kafka.run(preflight("edits: false"));
      assertTrue(found.matches(
          refusal == null ? "passed" : "(?s).*Kafka was started " + refusal + ", which [^\n]*\\[loses-environment].*"),
          found + " at " + port);
    }
  }

  @Thorough
  @ParameterizedTest(name = "{1}")
  @CsvSource(delimiter = '|', textBlock = """
      Epoch                                      | Epoch                                      |
      3.9-IV0                                    | 4.0-IV3                                    | metadata.version is finalized at 4.0-IV3. Stay on 4.0 or later
      2\\tFinalizedVersionLevel: 0               | '2 FinalizedVersionLevel: 2'               | transaction.version is finalized at 2. If no client uses it, run `kafka-features.sh disable --feature transaction.version` first
      """)
  void aDowngradeIsPossibleUntilAFeatureIsFinalized(String pattern, String replacement, String refusal)
      throws IOException {
    kafka.file("features", recorded("features-4.1.0").replaceAll(pattern, replacement));
    kafka.file("mapping", recorded("version-mapping-3.9-on-4.1.0"));
    kafka.tool("features", "case $* in *describe) cat features ;; *'--release-version 3.9') cat mapping ;; esac");
    var rollback = release("3.9.1").replace(".tar\")", ".tar\", kind: \"rollback\")");
    try (var port = start("", "")) {
      assertEquals(refusal == null ? "" : "can't downgrade from 4.1.0 to 3.9.1: " + refusal,
          kafka.findings("cluster.upgrade_findings(" + rollback + ", 1B)"), port::toString);
    }
  }

  @Thorough
  @ParameterizedTest(name = "{0} to {1} at {2}")
  @CsvSource(delimiter = '|', textBlock = """
      3.9.1 | 4.1.0 | 3.3-IV3   |
      3.9.1 | 4.1.0 | 3.3-IV2   | 3.3-IV3 or later, found 3.3-IV2. Finalize the running version first, with `kafka-features.sh upgrade --metadata 3.9`
      3.9.1 | 4.1.0 | 3.0-IV1   | 3.3-IV3 or later, found 3.0-IV1
      3.9.1 | 4.1.0 | UNKNOWN 0 | reports no metadata.version
      4.2.1 | 4.1.0 | 4.2-IV1   | Lower it first, with `kafka-features.sh downgrade --metadata 4.1`
      4.3.0 | 4.2.1 | 4.3-IV0   | Stay on 4.3 or later
      4.1.0 | 4.2.0 | 4.1-IV1   | Upgrade to 4.2.1 or later instead
      4.1.0 | 4.2.1 | 4.1-IV1   |
      """)
  void theTargetMustSuitTheMetadataVersion(String running, String target, String level, String refusal)
      throws IOException {
    kafka.prints("features", recorded("features-4.1.0").replace("3.9-IV0", level));
    try (var port = start(running, "", "")) {
      var found = kafka.findings("cluster.upgrade_findings(" + release(target) + ", 1B)");
      assertTrue(refusal == null ? found.matches("point of no return: .*\n") : found.contains(refusal),
          found + " at " + port);
    }
  }

  @Thorough
  @ParameterizedTest(name = "{0} {1}")
  @CsvSource(delimiter = '|', textBlock = """
      unclean.leader.election.enable = true                                    |                                                 | n3: the next start of Kafka gets unclean.leader.election.enable=true from config/server.properties
      unclean.leader.election.enable=true;unclean.leader.election.enable:false |                                                 |
      unclean.leader.election.enable=true                                      | --override unclean.leader.election.enable=false |
      a=b                                                                      | --override unclean.leader.election.enable=true  | from its start command
      controller.quorum.auto.join.enable=true                                  |                                                 |
      """)
  void aRecoverySettingThatWasLeftOnIsRefused(String properties, String options, String refusal) throws IOException {
    kafka.file("config/server.properties", properties.replace(";", "\r\n"));
    try (var port = start("", "")) {
      kafka.inventory("port=" + port.getLocalPort() + "\nstart_command=sh start " + (options == null ? "" : options));
      var found = kafka.findings("cluster.findings()");
      assertTrue(refusal == null ? found.isEmpty() : found.contains(refusal), found);
      assertFalse(found.contains("n4: the next start"), found);
    }
  }

  @Thorough
  @ParameterizedTest(name = "{0} with {1}")
  @CsvSource(delimiter = '|', textBlock = """
      true  | unclean.leader.election.enable=false | passed
      true  | a=b                                  | unclean.leader.election.enable=true from config/server.properties
      false | unclean.leader.election.enable=true  | unclean.leader.election.enable=true from `changes`
      """)
  void thePreflightOfAnEditSeesTheChanges(String present, String change, String outcome) throws IOException {
    kafka.file("config/server.properties", "unclean.leader.election.enable=" + present + "\n");
    var changes = kafka.file("changes.properties", change + "\n");
    try (var port = start("", "")) {
      assertContains(outcome, kafka.run(preflight("edits: true, changes: \"" + changes + "\"")) + " at " + port);
    }
  }

  @Thorough
  @ParameterizedTest(name = "{1}")
  @CsvSource(delimiter = '|', textBlock = """
      Error completing leader election (PREFERRED) for partition: upg/check-0: org.apache.kafka.common.errors.UnknownTopicOrPartitionException: No such topic as upg/check | passed
      Not authorized to perform leader election | Grant it Alter on the cluster, or set `elect_leaders=false` [cannot-elect]
      Timeout waiting for election results      | kafka-leader-election.sh failed on n4: Timeout
      """)
  void theElectionIsCheckedBeforehand(String output, String outcome) throws IOException {
    kafka.tool("leader-election", "echo '" + output + "'; exit 1");
    try (var port = start("", "")) {
      assertContains(outcome, kafka.run(preflight("elect_leaders: true")) + " at " + port);
    }
  }

  /** The stand-in for kafka-storage.sh prints the last value of {@code error}, and fails if there is one. */
  @Thorough
  @ParameterizedTest(name = "{0} {1}")
  @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
      error=ConfigException: Invalid value 1            |                      | a=b    | rejects its configuration: Invalid value 1. Correct that [rejected-configuration]
      error=ConfigException: Invalid value 1            |                      | error= | passed
      error=ConfigException: Invalid value 1            | --override error=    | a=b    | passed
      error=Found problem:  /data is not formatted.     |                      | a=b    | can't use its log directories: /data is not
      error=Unrecognized VM option UseConcMarkSweepGC   |                      | a=b    | doesn't run: Unrecognized VM option UseConcMarkSweepGC. Check its jars, its Java and the options for that [program-fails]
      node.id=5                                         |                      | a=b    | node.id=5, but its data is that of node.id=4
      listeners=SSL://:1;ssl.keystore.location=/gone    |                      | a=b    | needs /gone, which is missing
      listeners=PLAINTEXT://:1;ssl.keystore.location=/a |                      | a=b    | passed
      """)
  void theNextConfigurationIsTriedBeforeTheFirstStop(String properties, String options, String change, String outcome)
      throws IOException {
    kafka.file("config/server.properties", properties.replace(";", "\n"));
    kafka.tool("storage", "echo 'Found metadata: {node.id=4}'; ! sed -n s/^error=//p \"$3\" | tail -n 1 | grep .");
    var changes = kafka.file("changes.properties", change);
    try (var port = start("", options == null ? "" : options)) {
      assertContains(outcome, kafka.run("""
          let rollout = service.Rollout(service.Release(version("4.1.0"), kind: "restart"))
          kafka.Cluster([members[3]]).try_release(rollout, "%s"); say "passed"
          """.formatted(changes)) + " at " + port);
    }
  }

  private static String preflight(String arguments) {
    return "let rollout = cluster.for_restart(service.Restart(), service.Pace(1s))\n"
        + "cluster.preflight(rollout.with(room: 1B), " + arguments + "); say \"passed\"";
  }

  @Thorough
  @Test
  void aRemovedControllerDoesNotJoinAgain() throws IOException {
    kafka.file("config/server.properties", "controller.quorum.auto.join.enable=true\n");
    kafka.prints("metadata-quorum", recorded("quorum-dedicated-3.9.1").replace("Follower", "Observer"));
    assertContains("makes a removed controller a voter again",
        kafka.run("cluster.stop(all.where(one -> not cluster.leads(one))[0], 1s)"));
  }

  @Thorough
  @Test
  void aBrokerMustBeAbleToHandOver() throws IOException {
    kafka.prints("configs", recorded("configs-excerpt-3.9.1").replace("broker 5 are:\n",
        "broker 5 are:\n  controlled.shutdown.enable=false sensitive=false synonyms={}\n"));
    try (var port = start("", "")) {
      assertEquals("n5: runs with controlled.shutdown.enable=false",
          kafka.findings("cluster.findings()").replaceAll(", so .*", ""), port::toString);
    }
  }

  /** Runs the loop of the shipped playbook for one server. The next server's stop has its own health check. */
  @Thorough
  @ParameterizedTest(name = "without {0}")
  @CsvSource(delimiter = '|', textBlock = """
      prepare   | 4.1.0 4.1.1 | done
      shut down | 4.1.0       | is running, so nothing was installed
      update    | 4.1.0 4.1.0 | but not version 4.1.1
      restart   | 4.1.0       | Kafka on n4 has exited
      catch up  | 4.1.0 4.1.1 | done
      verify    | 4.1.0 4.1.1 | done
      """)
  void aStepThatIsLeftOutIsRefusedOrMadeUpFor(String step, String starts, String outcome) throws IOException {
    var loop = Golden.read(Programs.ROOT.resolve("playbooks/kafka/upgrade.upg"))
        .replaceAll("(?s).*\\n(    step \"prepare\".*?)\\n  }\\n.*", "$1")
        .replace("(install_title(rollout.release))", "\"update\"");
    var steps = loop.lines().filter(one -> one.contains("step \"") && !one.contains("step \"" + step)).toList();
    assertEquals(6, steps.size(), loop);
    kafka.tool("configs", "case $* in *--entity-name*) sed '/broker 5/q' ;; *) cat ;; esac < configs.out");
    try (var port = start("", "libs/kafka_2.13-$(cat installed).jar")) {
      kafka.file("start", read("start").replace(" libs/kafka_2.13-4.1.0.jar", ""));
      kafka.inventory("port=" + port.getLocalPort() + "\nstart_command=sh start");
      assertContains(outcome, kafka.run("""
          let node = n4; let elects = true; let before = cluster.settings()
          let release = service.Release(version("4.1.1"), command: "echo $VERSION > installed")
          let rollout = service.Rollout(release)
          """ + String.join("\n", steps) + "\nsay \"done\""));
    }
    assertEquals(starts, StandInServer.starts(home));
  }

  @Thorough
  @Test
  void aRestartDoesNotRequireAKnownVersion() throws IOException {
    try (var port = start("", "")) {
      kafka.file("start", read("start").replace("kafka_2.13-4.1.0.jar", "other.jar"));
      kafka.inventory("port=" + port.getLocalPort() + "\nstart_command=sh start");
      assertEquals("n4 of unknown version", kafka.run("cluster.restart(n4); say cluster.describe(n4)"));
    }
  }

  @Thorough
  @Test
  void anOlderVersionNeedsItsFiles() throws IOException {
    kafka.prints("features", recorded("features-4.1.0"));
    try (var port = start("", "")) {
      assertEquals("", kafka.findings("cluster.upgrade_findings(" + release("3.9.1") + ", 1B)"), port::toString);
      var rollback = "cluster.preflight(service.Rollout(service.rollback(cluster.processes(), \"3.9.1\"))); say \"passed\"";
      assertContains("n6: has no earlier version in", kafka.run(rollback));
      kafka.file(".packages/previous", "old-1\n");
      kafka.file(".packages/old-1/libs/kafka_2.13-3.9.1.jar", "");
      assertEquals("passed", kafka.run(rollback));
      assertContains("nothing was finalized: upgrade n1, n2", kafka.run("cluster.finalize(n1, version(\"4.2.0\"))"));
    }
  }

  @Thorough
  @Test
  void theArchivesNameMustHaveTheVersion() throws IOException {
    var release = release("4.1.1").replace("kafka.tar", "kafka_2.13-4.1.2.tgz");
    ScriptFiles.run("tar", "-czf", home + "/kafka_2.13-4.1.2.tgz", "-C", home.toString(), "new");
    try (var port = start("", "")) {
      assertContains("`archive` is Kafka 4.1.2, but `version` is 4.1.1. Correct one of them [wrong-archive]",
          kafka.run("cluster.preflight(service.Rollout(" + release + ", room: 1B))") + " at " + port);
    }
  }

  @Thorough
  @Test
  void aMigrationMustEndBeforeKafka4() throws IOException {
    kafka.file("config/server.properties", "zookeeper.metadata.migration.enable = true\n");
    try (var port = start("", "")) {
      assertContains("Finalize the migration from ZooKeeper before upgrading to 4.1.0",
          kafka.findings("cluster.upgrade_findings(" + release("4.1.0") + ", 1B)") + port);
    }
  }

  @Thorough
  @Test
  void aRestartThatChangesASettingOrAnOptionFails() throws IOException {
    kafka.tool("configs",
        "sed -n '1,/broker 5/p' configs.out | if [ $(wc -l < starts) = 2 ]; then sed s/replicas=2/replicas=1/; else cat; fi");
    try (var port = start("HEAP=-Xmx2g", "$HEAP -Xlog:gc:file=$$ -Dkafka.logs.dir=$$")) {
      kafka.inventory("port=" + port.getLocalPort() + "\nstart_command=HEAP=-Xmx1g sh start");
      assertContains("settings have changed: n4: min.insync.replicas was 2, is 1; -Xmx was 2048m, is 1024m.",
          kafka.run("cluster.restart(n4)"));
      assertEquals("changed: n4: min.insync.replicas was 1, is 2",
          kafka.run("cluster.restart(n4, 1m, [\"min.insync.replicas\"])"));
    }
  }

  @Thorough
  @Test
  void brokersReportTheirOwnSettingsAndControllersThoseInTheirFile() throws IOException {
    kafka.prints("configs",
        recorded("configs-excerpt-3.9.1").replaceFirst("replicas=2", "replicas=3") + "  min.insync.replicas=9\n");
    try (var port = start("", "")) {
      kafka.file("config/server.properties", "min.insync.replicas : 7\nssl.key.password=x\n");
      assertEquals("n4=3; n5=2; n6=2; n1=7; n2=7; n3=7",
          kafka.findings(
              "cluster.settings().where(one -> one.name matches \"insync|password|jaas\").map(one -> \"${one.owner}=${one.value}\")"),
          port::toString);
    }
  }
}
