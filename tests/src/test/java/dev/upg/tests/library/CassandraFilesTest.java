package dev.upg.tests.library;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Thorough;
import dev.upg.clusters.script.ScriptFiles;
import dev.upg.tests.check.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What module {@code cassandra} reads from a node's files, in a real shell. The server's process is a shell, and so is each Java. */
@Thorough
class CassandraFilesTest {
  private static final OnThisMachine MACHINE = new OnThisMachine("""
      playbook "Cassandra"
      use cassandra
      use service
      inventory {
        group host {
          nodes 1; home: path; jmx_port: int = 7199; nodetool: string = "sh nodetool"
          unit: string?; start_command: string = "sh start"; stop_command: string?; log: path?
        }
      }
      let node = host[0]
      let ring = host + host
      let release = service.Release(version: version("5.0.2"), archive: "${node.home}/new.tgz")
      %s
      """);
  private static final String UPGRADE = "cassandra.preflight(ring, service.Rollout(release, room: 1B)); say \"[]\"";
  private static final Path STRATEGIES = Programs.RESOURCES.resolve("stdlib/cassandra/strategies-4.1.7.txt");

  @TempDir
  private Path home;

  @BeforeEach
  void install() throws IOException {
    StandInServer.install(home, "4.1.7", "service.CassandraDaemon");
    Files.copy(Programs.RESOURCES.resolve("stdlib/cassandra/mixed-4.1.7.txt"), home.resolve("output"));
    Files.writeString(home.resolve("strategies"), Files.readString(STRATEGIES).replace("DateTiered", "TimeWindow"));
    Files.writeString(home.resolve("nodetool"),
        """
            echo "$3" >> calls
            case $3 in
              version) echo ReleaseVersion: 4.1.7 ;;
              statusbinary) cat cql 2>/dev/null || echo running ;;
              statusgossip) echo running ;;
              statusbackup) cat backup 2>/dev/null || echo not running ;;
              statushandoff) echo Hinted handoff is running ;;
              info) echo 'Native Transport active: true'; echo 'Rack : rack1'; echo 'Token : (invoke with -T/--tokens to see all 16 tokens)' ;;
              tpstats) echo 'ReadStage 0 0'; echo 'Message type' ;;
              describecluster) cat output ;;
              sjk) cat strategies ;;
            esac
            """);
    shell(
        """
            mkdir -p new/conf new/lib conf conf-5.0.2 lib
            touch new/conf/cassandra-rackdc.properties new/conf/logback.xml new/lib/guava-32.jar conf/cassandra.yaml conf-5.0.2/cassandra.yaml
            tar czf new.tgz new
            for major in 1.8 17; do
              mkdir -p jdk$major/bin
              printf '#!/bin/sh\\necho openjdk version \\\\"%s.0\\\\" >&2\\n' $major > jdk$major/bin/java
              chmod +x jdk$major/bin/java
            done
            """);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      touch conf/logback.xml conf/jvm8-server.options lib/guava-27.jar lib/json-simple-1.1.jar |             | []
      printf 'dc=dc1\\nrack=rack1\\n' > conf/cassandra-rackdc.properties                       |             | []
      printf 'dc=dc1\\nrack=b\\n' > conf/cassandra-rackdc.properties                           | loses-files | would lose conf/cassandra-rackdc.properties. Copy
      touch conf/.keystore conf/kept conf-5.0.2/kept                                           | loses-files | would lose conf/.keystore. Copy
      touch lib/cassandra-ldap-4.1.jar                                                         | loses-files | would remove lib/cassandra-ldap-4.1.jar. Add
      echo "# export JAVA_HOME=$PWD/jdk1.8" >> start                                           |             | []
      echo "export JAVA_HOME='$PWD/jdk1.8'" >> start                                           | wrong-java  | jdk1.8/bin/java`, which is Java 8
      echo "JAVA_HOME=$PWD/removed true" >> start                                              | wrong-java  | removed/bin/java`, which doesn't run
      echo '[ -z cassandra.in.sh ]; exit 0' >> nodetool; echo "JAVA_HOME=$PWD/jdk17" >> start  | wrong-java  | but nodetool uses
      """)
  void thePreflightFindsWhatAnUpgradeWouldBreak(String change, String code, String expected)
      throws IOException {
    shell(change);
    var login = "export JAVA_HOME=" + home.resolve(change.contains("nodetool") ? "jdk1.8" : "jdk17") + "\n";
    assertFinds(code, expected, MACHINE.said(home, login, "cassandra.process(node).start()\n" + UPGRADE).getLast());
  }

  /** Without a code, the preflight must pass. */
  private static void assertFinds(String code, String text, String said) {
    assertTrue(said.contains(text) && said.contains(code == null ? "[]" : "[" + code + "]"), said);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
      echo 'JVM_OPTS="$JVM_OPTS -Dpassword=x -Dcassandra.replace_address=192.0.2.9"' > conf/cassandra-env.sh | -Dcassandra.replace_address=192.0.2.9 from conf/cassandra-env.sh, which would
      echo '# JVM_OPTS="$JVM_OPTS -Dcassandra.replace_address=192.0.2.9"' > conf/cassandra-env.sh           | []
      echo -Dcassandra.replace_address_first_boot=192.0.2.9 > conf/jvm-server.options                       | []
      echo -Dcassandra.join_ring=true > conf/jvm-server.options                                             | []
      echo -Dcassandra.join_ring=false > conf/jvm.options                                                   | join_ring=false from conf/jvm.options
      echo -Dcassandra.join_ring=false > conf/jvm.options; touch conf/jvm-server.options                    | []
      echo -Dcassandra.replayList=a.b > conf/jvm11-server.options; touch conf/jvm-server.options            | replayList=a.b from conf/jvm11-server.options
      echo 'JVM_OPTS="$JVM_OPTS -Dcassandra.ignore_dc=$MOVE"' > conf/cassandra-env.sh                       | which may let the node change its datacenter
      echo 'export JVM_EXTRA_OPTS="-Dcassandra.write_survey=true"' >> start                                 | /start, which would keep the node out of the ring
      echo 'restore_point_in_time=2026:01:01 00:00:00' > conf/commitlog_archiving.properties                | would drop the commit log's writes
      printf 'restore_point_in_time=\\r\\nrestore_directories=\\n' > conf/commitlog_archiving.properties | []
      echo '-Dcassandra.start_native_transport=false' > conf/jvm.options                                    | would keep CQL clients out
      """)
  void anOptionThatWasLeftOnIsRefused(String change, String expected) throws IOException {
    shell("sh start; " + change);
    var said = MACHINE.said(home, "say \"${cassandra.findings(ring)}\"").getLast();
    assertTrue(said.contains(expected), said);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
      num_tokens: 16  # as before                  | true                                               |                  | []
      num_tokens: 256                              | true                                               | changed-identity | num_tokens 16, and doesn't start with 256
      cluster_name: 'Test #2'                      | true                                               | changed-identity | doesn't start with Test #2 from
      endpoint_snitch: GossipingPropertyFileSnitch | echo rack = b > conf/cassandra-rackdc.properties   | changed-identity | rack rack1, and doesn't start with b
      endpoint_snitch: SimpleSnitch                | echo rack = b > conf/cassandra-rackdc.properties   |                  | []
      incremental_backups: True                    | echo running > backup                              |                  | []
      max_hint_window_in_ms: 10800000              | echo running > backup                              | unsaved-setting  | change incremental_backups from true to false. Put
      hinted_handoff_enabled: false                | true                                               | unsaved-setting  | change hinted_handoff_enabled from true to false
      """)
  void theRunningNodeIsComparedWithItsFiles(String setting, String change, String code, String expected)
      throws IOException {
    Files.writeString(home.resolve("conf/cassandra.yaml"), "partitioner: Murmur3Partitioner\n" + setting + "\n");
    shell("sh start; " + change);
    assertFinds(code, expected, MACHINE.said(home, """
        cassandra.preflight(ring, service.Rollout(service.Release(version("4.1.7"), kind: "restart"), room: 1B))
        say "[]"
        """).getLast());
  }

  /** A slash in the YAML stands for a line break. */
  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
      storage_compatibility_mode: CASSANDRA_4                                     |                       | []
      storage_compatibility_mode: "NONE"  # latest                                | storage-compatibility | assumes that all nodes run 5.0
      storage_compatibility_mode: UPGRADING                                       |                       | writes files that 4.x can't read
      commitlog_sync_batch_window_in_ms: 2                                        | removed-option        | has removed commitlog_sync_batch
      client_encryption_options:/  enabled: true/  # keystore_password: x         | no-keystore-password  | has no keystore_password
      client_encryption_options:/  enabled: true/  keystore_password: x           |                       | []
      client_encryption_options:/  enabled: false/other:/  enabled: true          |                       | []
      server_encryption_options:/  internode_encryption: dc/b:/  keystore_password: x | no-keystore-password  | has no keystore_password
      """)
  void version5NeedsItsOwnSettings(String yaml, String code, String expected)
      throws IOException {
    Files.writeString(home.resolve("conf-5.0.2/cassandra.yaml"), yaml.replace('/', '\n') + "\n");
    assertFinds(code, expected, upgradeFindings());
  }

  @Test
  void version5LacksDateTieredCompaction() throws IOException {
    Files.writeString(home.resolve("strategies"), Files.readString(STRATEGIES));
    assertFinds("removed-strategy", "the strategy of practice.ledger. Change", upgradeFindings());
  }

  @Test
  void aNewSeriesNeedsItsOwnConfiguration() throws IOException {
    shell("rm -r conf-5.0.2");
    assertFinds("missing-file", "conf-5.0.2/cassandra.yaml", upgradeFindings());
  }

  @ParameterizedTest
  @CsvSource({"4.1.7, assumes that all nodes run 5.0", "5.0.2, []"})
  void version5MustRunEverywhereBeforeARestartEndsCompatibility(String running, String expected) throws IOException {
    shell("echo 'storage_compatibility_mode: NONE' > conf/cassandra.yaml; sh start");
    shell("sed -i s/4.1.7/" + running + "/ nodetool");
    var said = MACHINE.said(home, "say \"${cassandra.findings(ring)}\"").getLast();
    assertTrue(said.contains(expected), said);
  }

  private String upgradeFindings() throws IOException {
    shell("sh start");
    return String.join("\n", MACHINE.said(home, "export JAVA_HOME=" + home.resolve("jdk17") + "\n", UPGRADE));
  }

  @Test
  void theConfigurationThatTheRunInstallsCounts() throws IOException {
    shell("""
        echo -Dcassandra.join_ring=false > conf/jvm.options
        echo -Dcassandra.load_ring_state=false > conf-5.0.2/jvm-server.options
        echo -ea > cured
        sh start
        """);
    var said = MACHINE.said(home, "export JAVA_HOME=" + home.resolve("jdk17") + "\n", """
        say "${cassandra.upgrade_findings(ring, release, 1B, [])}"
        let cure = service.Release(version("4.1.7"), kind: "restart", files: ["${node.home}/cured=conf/jvm.options"])
        say "${cassandra.upgrade_findings(ring, cure, 1B)}"
        """);
    assertEquals(List.of(
        "[host-1: the next start of Cassandra gets -Dcassandra.load_ring_state=false from conf-5.0.2/jvm-server.options, "
            + "which would make the node forget the ring. Remove it there]",
        "[]"), said.stream().filter(line -> !line.startsWith("point of no return")).toList());
  }

  @Test
  void aFileIsRefusedBesideTheNewConfigurationDirectory() throws IOException {
    shell("sh start");
    var said = MACHINE.said(home, "export JAVA_HOME=" + home.resolve("jdk17") + "\n", """
        let both = release.with(files: ["${node.home}/start=conf/logback.xml"])
        cassandra.preflight(ring, service.Rollout(both, room: 1B))
        """);
    assertFinds("bad-target", "gets its configuration from conf-5.0.2, and `files` has", said.getLast());
  }

  @Test
  void aConfigurationThatTheArchiveKeepsIsBackedUp() throws IOException {
    shell("""
        rm -r conf && mkdir -p shared release/tools && ln -s shared conf
        echo old > shared/cassandra.yaml && echo new > conf-5.0.2/cassandra.yaml
        touch release/tools/a && tar -czf new.tgz release
        """);
    var said = MACHINE.said(home, "cassandra.install(ring, node, service.Rollout(release))");
    assertEquals("new\n", Files.readString(home.resolve("conf/cassandra.yaml")), said::toString);
    assertEquals("old\n", Files.readString(home.resolve("conf.before-5.0.2/cassandra.yaml")));
  }

  @Test
  void aNodeThatIsDownIsNotStartedWithoutCql() throws IOException {
    shell("echo 'start_native_transport: false' > conf/cassandra.yaml");
    var said = MACHINE.said(home, "cassandra.stop(ring, node, 1s)").getLast();
    assertTrue(said.contains("`start_native_transport: false` from conf/cassandra.yaml"), said);
  }

  @Test
  void settingsAreReadFromBlockAndFlowStyleYaml() throws IOException {
    Files.writeString(home.resolve("conf/cassandra.yaml"), """
        authenticator:
          class_name: org.apache.cassandra.auth.PasswordAuthenticator
        data_file_directories:
        - /a  # first
        # - /unused
        - "/b"
        commitlog_sync: 'batch'
        server_encryption_options:
          internode_encryption: all
          keystore_password: hunter2
        """);
    var print = """
        cassandra.process(node).start()
        say cassandra.settings(host).where(it -> it.name matches "^authent|^data_|_sync$|internode").map(it -> it.value).join(";")
        """;
    assertEquals(List.of("batch;/a /b;PasswordAuthenticator;all"), MACHINE.said(home, print));
    Files.writeString(home.resolve("conf/cassandra.yaml"), "data_file_directories: [/a, /b]\r\n");
    assertEquals(List.of("periodic;/a /b;AllowAllAuthenticator;none"), MACHINE.said(home, print));
  }

  @Test
  void aRestartReportsAnEditThatTheNodeHadNotLoaded() throws IOException {
    shell("""
        echo 'INFO Node configuration:[auto_snapshot=true; commitlog_sync=batch; x=y]' > system.log
        echo 'commitlog_sync: periodic' > conf/cassandra.yaml
        sed -i 's,2>&1,2>> system.log,' start
        """);
    var said = MACHINE.said(home, """
        cassandra.process(node).start()
        remote node in node.home "mv system.log system.log.1 && mkdir old && mv system.log.1 old/system.log"
        cassandra.restart(ring, node, 1m)
        """).getLast();
    assertTrue(said.contains("commitlog_sync was batch, is periodic"), said);
  }

  @Test
  void cqlIsEnabledAgainOnANodeThatStartsWithoutIt() throws IOException {
    shell(
        "echo 'start_native_transport: false' > conf/cassandra.yaml; echo 'not running' > cql; mkdir -p data/commitlog");
    assertEquals(List.of(), MACHINE.said(home, "cassandra.process(node).start()\ncassandra.restart(ring, node, 1m)"));
    assertTrue(Files.readAllLines(home.resolve("calls")).contains("enablebinary"));
  }

  @Test
  void aNodeIsNotStartedAfterTheGracePeriod() throws IOException {
    shell("mkdir -p data/commitlog; touch -d '11 days ago' data/commitlog/CommitLog-7-1.log data/commitlog");
    var said = MACHINE.said(home, "cassandra.start(node, 1m)").getLast();
    assertTrue(said.contains("down for more than 10 days"), said);
    assertFalse(Files.exists(home.resolve("starts")));
  }

  @Test
  void theSnapshotOfANodeThatIsDownLinksItsFiles() throws IOException {
    shell("mkdir -p data/data/shop/orders-1; touch data/data/shop/orders-1/nb-1-big-Data.db");
    assertEquals(List.of(), MACHINE.said(home, "cassandra.snapshot(node, \"before\", down: true)"));
    assertEquals(2, Files.getAttribute(home.resolve("data/data/shop/orders-1/nb-1-big-Data.db"), "unix:nlink"));
  }

  private void shell(String script) throws IOException {
    ScriptFiles.run("sh", "-ec", "cd \"$0\"\n" + script, home.toString());
  }
}
