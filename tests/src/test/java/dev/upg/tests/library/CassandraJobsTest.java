package dev.upg.tests.library;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Edit;
import dev.upg.Golden;
import dev.upg.Thorough;
import dev.upg.clusters.script.ScriptFiles;
import dev.upg.tests.check.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Cassandra's steps, rollback and discovery in a real shell. The server's process is a shell, and nodetool a script. */
@Thorough
class CassandraJobsTest {
  private static final OnThisMachine MACHINE = new OnThisMachine("""
      playbook "Cassandra"
      use cassandra
      use report
      use service
      inventory {
        group host: cassandra.Server {
          nodes 1; jmx_port: int = 7199; nodetool: string = "sh nodetool"; start_command: string = "sh start"
        }
      }
      let node = host[0]
      let servers = host + host
      remote node in node.home "sh start"
      %s
      """);

  @TempDir
  private Path home;

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      nothing | upgraded              | 4.1.7 5.0.2
      prepare | upgraded              | 4.1.7 5.0.2
      drain   | upgraded              | 4.1.7 5.0.2
      stop    | stop it first         | 4.1.7
      install | but not version 5.0.2 | 4.1.7 4.1.7
      start   | has exited            | 4.1.7
      ensure  | upgraded              | 4.1.7 5.0.2
      verify  | upgraded              | 4.1.7 5.0.2
      """)
  void aStepThatIsLeftOutIsMadeUpForOrRefused(String step, String outcome, String starts) throws IOException {
    install("");
    var said = upgradeWithout(step);
    assertTrue(said.contains(outcome), said);
    assertEquals(starts, StandInServer.starts(home));
    assertEquals(1, Files.readAllLines(home.resolve("drained")).size());
  }

  @ParameterizedTest
  @CsvSource({"nothing", "drain"})
  void nothingIsDrainedOrStoppedWhileTheRingChanges(String step) throws IOException {
    install("");
    shell("sed -i 's/Leaving: 0/Leaving: 1/' output");
    var said = upgradeWithout(step);
    assertTrue(said.contains("host-1 was not stopped: host-1 sees 1 of the nodes as leaving"), said);
    assertEquals(List.of(), Files.readAllLines(home.resolve("drained")));
  }

  @Test
  void aRestartStartsNodetoolOnlyAFewTimes() throws IOException {
    install("");
    shell("sed -i '1i echo $3 >> calls' nodetool");
    MACHINE.said(home, "cassandra.restart(servers, node, 10s)");
    assertEquals(
        List.of("info", "statusgossip", "describecluster", "drain", "statusbinary", "describecluster",
            "describecluster", "info"),
        Files.readAllLines(home.resolve("calls")).stream().filter(call -> !call.equals("version")).toList());
  }

  @Test
  void aRollbackStaysInItsSeriesAndNeedsTheOldFiles() throws IOException {
    install("");
    shell(
        "mkdir -p .packages/old-1/lib; touch .packages/old-1/lib/apache-cassandra-4.1.6.jar; echo old-1 > .packages/previous");
    assertEquals(List.of("", "", "host-1: the earlier version is 4.1.6",
        "host-1: 4.0.13 may not read the data files of 4.1.7", "host-1: runs 4.1.7, which is older than 4.1.8"),
        MACHINE.said(home,
            """
                foreach target in ["4.1.7", "4.1.6", "4.1.5", "4.0.13", "4.1.8"] {
                  say cassandra.version_findings(node, service.rollback(cassandra.processes(host), target)).join("; ").before(". ")
                }
                """));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      -javaagent:$PWD/bin/../lib/jamm-0.4.0.jar -Dcassandra.jmx.local.port=7299 | touch bin/nodetool | 7299 default
      -javaagent:lib/jamm-0.3.2.jar -Dcassandra.jmx.remote.port=7399            | true               | 7399 nodetool
      JMX.authenticate=true JMX.password.file=$PWD/logins                       | echo '# a' > logins; echo b c >> logins | default nodetool -u b -pwf HOME/logins
      JMX.authenticate=true JMX.password.file=$PWD/logins                       | echo b salt hash SHA3-512 > logins      | default nodetool
      JMX.authenticate=false JMX.password.file=$PWD/logins                      | echo b c > logins                       | default nodetool
      """)
  void theVariablesAreReadFromTheProcess(String options, String change, String expected) throws IOException {
    install(options.replace("JMX", "-Dcom.sun.management.jmxremote"));
    shell("mkdir bin; " + change);
    // The stand-in doesn't listen, so the inventory must not have a `jmx_port`.
    var machine = new OnThisMachine("""
        playbook "Cassandra"
        use cassandra
        inventory { group host { nodes 1; home: path } }
        %s
        """);
    assertEquals(List.of(home + " " + expected.replace("HOME", home.toString())), machine.said(home, """
        remote host[0] in host[0].home "sh start"
        let found = cassandra.discover(host[0])
        say "${found["home"] ?? ""} ${found["jmx_port"] ?? "default"} ${found["nodetool"] ?? "default"}"
        """));
  }

  /** Runs the loop's body of upgrade.upg without the step whose title starts like this, and returns the last message. */
  private String upgradeWithout(String step) throws IOException {
    var playbook = Golden.read(Programs.ROOT.resolve("playbooks/cassandra/upgrade.upg"));
    var steps = playbook.substring(playbook.indexOf("  step \"prepare\""), playbook.lastIndexOf("\n  }\n") + 1);
    return MACHINE
        .said(home,
            """
                let ring = servers
                let hooks = service.Hooks()
                let release = service.Release(version("5.0.2"), command: "echo $VERSION > installed")
                let rollout = service.Rollout(release, limit: 10s)
                let before = cassandra.settings(host)
                %s
                say "upgraded"
                """.formatted(
                step.equals("nothing") ? steps : Edit.first(steps, "step (\"|\\(rollout\\.)" + step + ".*", "")))
        .getLast();
  }

  private void install(String options) throws IOException {
    StandInServer.install(home, "4.1.7", "java " + options + " service.CassandraDaemon");
    Files.copy(Programs.RESOURCES.resolve("stdlib/cassandra/mixed-4.1.7.txt"), home.resolve("output"));
    Files.createFile(home.resolve("drained"));
    Files.writeString(home.resolve("nodetool"), """
        case $3 in
          version) echo "ReleaseVersion: $(tail -n 1 starts)" ;;
          drain) wc -l < starts >> drained ;;
          statusbinary) echo running ;;
          describecluster) cat output ;;
        esac
        """);
  }

  private void shell(String script) throws IOException {
    ScriptFiles.run("sh", "-ec", "cd \"$0\"\n" + script, home.toString());
  }
}
