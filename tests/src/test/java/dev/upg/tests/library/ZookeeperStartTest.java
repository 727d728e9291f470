package dev.upg.tests.library;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Thorough;
import dev.upg.clusters.script.ScriptFiles;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A ZooKeeper server comes back with its configuration. The server's process is a shell, and the test responds to {@code srvr}. */
@Thorough
class ZookeeperStartTest {
  @TempDir
  private Path home;

  private static OnThisMachine machine(int port, String config, String startCommand) {
    return new OnThisMachine("""
        playbook "ZooKeeper"
        use service
        use zookeeper
        inventory {
          group host {
            nodes 1; home: path; port: int = %d; address: string = "127.0.0.1"; config: path = "%s"
            unit: string?; start_command: %s; stop_command: string?; log: path?
          }
        }
        %%s
        """.formatted(port, config, startCommand));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
      zoo.cfg              | HOME/zoo.cfg
      /etc/it's zk/zoo.cfg | /etc/it's zk/zoo.cfg
      """)
  void theDefaultStartPassesTheConfiguration(String config, String passed) throws IOException {
    ScriptFiles.run("sh", "-ec",
        "cd \"$0\"; mkdir bin; echo 'printf %s \"$2\" > passed' > bin/zkServer.sh; chmod +x bin/*", home.toString());
    assertEquals(List.of(), machine(1, config, "string?").said(home, "zookeeper.server(host[0]).start()"));
    assertEquals(passed.replace("HOME", home.toString()), Files.readString(home.resolve("passed")));
  }

  @Test
  void anArchiveMustNotReplaceTheConfiguration() throws IOException {
    ScriptFiles.run("sh", "-ec",
        "cd \"$0\"; mkdir -p zk/bin bin; touch zk/bin/zkServer.sh bin/zoo.cfg; tar czf zk.tgz zk", home.toString());
    var said = upgrade("bin/zoo.cfg", "archive: \"" + home + "/zk.tgz\"", "");
    assertTrue(said.contains("host-1: the archive would replace bin/zoo.cfg. Add it to `carry` [file-replaced]"), said);
    assertEquals("3.8.4", StandInServer.starts(home));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      echo forceSync = no >> zoo.cfg |           | forceSync was yes, is no
      echo forceSync = no >> zoo.cfg | forceSync | upgraded
      echo dataDir:/tmp >> zoo.cfg   |           | dataDir was data, is /tmp
      rm zoo.cfg                     |           | zoo.cfg doesn't exist
      """)
  void aChangedSettingIsReported(String edit, String expected, String outcome) throws IOException {
    Files.writeString(home.resolve("zoo.cfg"), "dataDir=data\r\n#forceSync=no\r\n");
    var said = upgrade("zoo.cfg", "command: \"echo $VERSION > installed; " + edit + "\"", String.valueOf(expected));
    assertTrue(said.contains(outcome), said);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
      true                                                                       | upgraded
      echo 'snapshot.trust.empty : True' >> zoo.cfg                              | gets snapshot.trust.empty=true from zoo.cfg
      echo '#snapshot.trust.empty=true' >> zoo.cfg                               | upgraded
      echo 'JVMFLAGS=-Dzookeeper.snapshot.trust.empty=true' > java.env           | gets snapshot.trust.empty=true from java.env
      echo 'JVMFLAGS=-Dzookeeper.snapshot.trust.empty=true' > java.env; echo snapshot.trust.empty=false >> zoo.cfg | upgraded
      touch data/initialize                                                      | data/initialize would let it vote
      echo dataLogDir=$PWD/moved >> zoo.cfg                                      | it would start without its data
      """)
  void aLeftoverIsRefusedBeforeTheStop(String leftover, String outcome) throws IOException {
    ScriptFiles.run("sh", "-ec", "cd \"$0\"; mkdir -p data/version-2; echo dataDir=$PWD/data > zoo.cfg; " + leftover,
        home.toString());
    var said = upgrade("zoo.cfg", "command: \"echo $VERSION > installed\"", "");
    assertTrue(said.contains(outcome), said);
    assertEquals(outcome.equals("upgraded") ? "3.8.4 3.9.3" : "3.8.4", StandInServer.starts(home));
  }

  /** Each {@code ~} is a line break. */
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      clientPort = 2182~clientPortAddress=0.0.0.0                             | 2182 none none
      clientPort=2182~secureClientPort=2281                                   | 2182 none none
      secureClientPort=2281~secureClientPortAddress=10.0.0.1                  | 2281 10.0.0.1 zoo.cfg
      server.1=a:2888:3888;[::1]:2183~server.2=b:2888:3888;2184               | 2183 ::1 none
      server.1=a:2888:3888:participant;[::]:2183                              | 2183 none none
      """)
  void theClientPortIsDiscovered(String lines, String expected) throws IOException {
    Files.writeString(home.resolve("myid"), "1\n");
    Files.writeString(home.resolve("zoo.cfg"), "dataDir=" + home + "\n" + lines.replace('~', '\n') + "\n");
    StandInServer.install(home, "3.8.4", "zookeeper.QuorumPeerMain zoo.cfg");
    ScriptFiles.run("sh", "-ec", "cd \"$0\"; sh start", home.toString());
    assertEquals(List.of(expected), new OnThisMachine("""
        playbook "ZooKeeper"
        use zookeeper
        inventory { group host { nodes 1; home: path } }
        %s
        """).said(home, """
        let found = zookeeper.discover(host[0])
        say ["port", "address", "tls_config"].map(name -> found[name]?.file_name() ?? "none").join(" ")
        """));
  }

  @Test
  void theParserGetsACopyThatIsRemoved() throws IOException {
    var config = Files.writeString(home.resolve("zoo.cfg"), "electionAlg=1");
    var said = tryWithJava("""
        for last; do :; done
        case $last in *.cfg) printf %s "$last" > parsed; echo "rejected $(cat "$last")" ;; esac
        """);
    assertTrue(said.contains("ZooKeeper rejects zoo.cfg: electionAlg=1. Correct that [rejected-configuration]"), said);
    assertFalse(Files.exists(Path.of(Files.readString(home.resolve("parsed"))).getParent()));
    assertTrue(Files.exists(config));
  }

  @Test
  void jarsThatDoNotRunAreRefused() throws IOException {
    Files.writeString(home.resolve("zoo.cfg"), "tickTime=2000");
    var said = tryWithJava("echo UnsupportedClassVersionError >&2; exit 1");
    assertTrue(said.contains("doesn't run: UnsupportedClassVersionError") && said.contains("[program-fails]"), said);
  }

  private String tryWithJava(String script) throws IOException {
    Files.writeString(Files.createDirectories(home.resolve("jdk/bin")).resolve("java"), "#!/bin/sh\n" + script);
    StandInServer.install(home, "3.8.4", "-cp lib zookeeper.QuorumPeerMain zoo.cfg");
    ScriptFiles.run("sh", "-ec", "cd \"$0\"; chmod +x jdk/bin/java; JAVA_HOME=$PWD/jdk sh start", home.toString());
    return machine(0, "zoo.cfg", "string = \"sh start\"").said(home,
        "zookeeper.try_release(host, service.Rollout(service.Release(version(\"3.8.4\"), kind: \"restart\")))")
        .getLast();
  }

  private String upgrade(String config, String source, String expected) throws IOException {
    StandInServer.install(home, "3.8.4", "zookeeper.QuorumPeerMain " + config);
    Files.writeString(home.resolve(config), "server.1=a:2888:3888\n", StandardOpenOption.APPEND);
    try (var port = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      Thread.ofPlatform().daemon().start(() -> respond(port));
      return machine(port.getLocalPort(), config, "string = \"sh start\"").said(home,
          """
              zookeeper.server(host[0]).start()
              zookeeper.upgrade(host, host[0], service.Release(version: version("3.9.3"), %s), limit: 1m, expected_changes: ["%s"])
              say "upgraded"
              """
              .formatted(source, expected))
          .getLast();
    }
  }

  private void respond(ServerSocket port) {
    while (true) {
      try (var client = port.accept()) {
        client.getInputStream().readNBytes("srvr".length());
        var response = "Zookeeper version: " + Files.readAllLines(home.resolve("starts")).getLast()
            + "\nMode: leader\n";
        client.getOutputStream().write(response.getBytes(StandardCharsets.UTF_8));
      } catch (IOException closed) {
        return;
      }
    }
  }
}
