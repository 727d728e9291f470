package dev.upg.tests.dolphindb;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.Executable;
import dev.upg.Thorough;
import dev.upg.cases.CaseFile;
import dev.upg.cases.CaseRun;
import dev.upg.clusters.dolphindb.wire.Node;
import dev.upg.clusters.dolphindb.wire.Session;
import dev.upg.practice.FreePorts;
import dev.upg.tests.library.OnThisMachine;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which process is which node, and the order in which they are stopped: real processes of this machine with a node's command line. */
class ProcessesTest {
  private static final String PLAYBOOK = """
      playbook "Processes"
      use dolphindb
      use dolphindb_server as server
      use dolphindb_upgrade as upgrade
      param password: secret
      inventory { group host { nodes 1..; home: path } }

      fun site(port: int, alias: string) -> dolphindb.Site {
        return dolphindb.Site(host: "127.0.0.1", port: port, alias: alias, node: host[0])
      }

      %s
      """;
  /** Ends when it is told to, and writes its name down. */
  private static final String NODE = """
      #!/bin/sh
      while [ "$1" != -localSite ]; do shift; done
      trap 'echo "${2##*:}" >> ended; exit' TERM
      echo up
      while :; do sleep 0.1; done
      """;

  @TempDir
  private Path home;
  private final List<Process> nodes = new ArrayList<>();
  private int port;

  @BeforeEach
  void install() throws IOException {
    port = FreePorts.next();
    Files.createDirectory(home.resolve("clusterDemo"));
    Files.writeString(home.resolve("dolphindb"), NODE);
    Executable.make(home.resolve("dolphindb"));
  }

  @AfterEach
  void end() {
    nodes.forEach(Process::destroyForcibly);
  }

  /** {@code -sites} lists all nodes in each command line, as the vendor's page on {@code share} shows it. */
  private long start(String mode, String alias) throws IOException {
    var process = new ProcessBuilder("./../dolphindb", "-console", "0", "-mode", mode, "-home", "data/" + alias,
        "-localSite", "127.0.0.1:" + port + ":" + alias, "-sites",
        "127.0.0.1:1:agent1:agent,127.0.0.1:2:node10:datanode,127.0.0.1:3:node1:datanode,127.0.0.1:4:node1")
        .directory(home.resolve("clusterDemo").toFile()).start();
    nodes.add(process);
    assertEquals('u', process.getInputStream().read());
    return process.pid();
  }

  private List<String> said(String statements) throws IOException {
    return new OnThisMachine(PLAYBOOK, Map.of("password", "unused")).said(home, statements);
  }

  @Test
  void aNodeIsToldByItsOwnSiteWhateverOthersItsCommandLineNames() throws IOException {
    var first = start("datanode", "node1");
    var tenth = start("datanode", "node10");
    assertEquals(List.of("[" + first + "]", "[" + tenth + "]", "[]", "2"), said("""
        say "${server.processes(host[0], "datanode", "node1")}"
        say "${server.processes(host[0], "datanode", "node10")}"
        say "${server.processes(host[0], "datanode", "node")}"
        say "${server.processes(host[0], "datanode").size()}"
        """));
  }

  @Test
  void aStandaloneNodeNeedsNoModeOnItsCommandLine() throws IOException {
    start("agent", "agent1");
    var single = new ProcessBuilder("./dolphindb", "-console", "0", "-localSite", "127.0.0.1:1:local8848")
        .directory(home.toFile()).start();
    nodes.add(single);
    assertEquals('u', single.getInputStream().read());
    assertEquals(List.of("[" + single.pid() + "]", "2"), said("""
        say "${server.processes(host[0], "single")}"
        say "${server.processes(host[0], "*").size()}"
        """));
  }

  @Test
  void theShellThatStartedANodeIsNotANode() throws IOException {
    var shell = new ProcessBuilder("sh", "-c", "../dolphindb -mode agent -localSite 127.0.0.1:1:agent1 ; :")
        .directory(home.resolve("clusterDemo").toFile()).start();
    nodes.add(shell);
    assertEquals('u', shell.getInputStream().read());
    var agent = shell.children().findFirst().orElseThrow();
    try {
      assertEquals(List.of("[" + agent.pid() + "]"), said("say \"${server.processes(host[0], \"agent\")}\""));
    } finally {
      agent.destroyForcibly();
    }
  }

  /** {@code test} is the exit status of the check for a link in the working directory. */
  @ParameterizedTest
  @CsvSource({"/opt/server/dolphindb, /opt/server/clusterDemo, , /opt/server",
      "/opt/server/dolphindb, /, , /opt/server",
      "/opt/server/dolphindb, /data, 1, /opt/server", "/opt/3.00/dolphindb, /opt/server, 0, /opt/server",
      "/opt/ddb-3.00, /data, 1, none"})
  void homeIsWhereTheProgramOrItsLinkIs(String program, String directory, Integer test, String expected)
      throws IOException {
    Files.writeString(home.resolve("preamble.txt"), """
        playbook "Home"
        use dolphindb
        inventory { group host { nodes 1 } }
        """);
    Files.writeString(home.resolve("hosts.ini"), "[host]\nhost-1\n");
    var file = Files.writeString(home.resolve("home.case"), """
        run dolphindb.discover(host[0])["home"] ?? "none"
        value %s
        on host-1: -mode controller
          out process 4711
          out program %s
          out directory %s
        on host-1: -mode agent
        %s
        """.formatted(expected, program, directory, test == null ? "" : "on host-1: test -f\n  exit " + test));
    assertEquals(List.of(), CaseRun.problems(CaseFile.read(file)));
  }

  /** The wait has eleven checks, and its failure asks once more for the process IDs. */
  @ParameterizedTest
  @CsvSource({"10, '', ''", "11, '', ''", "11, out 4712 1, fails run `kill -TERM 4712` there"})
  void aNodeIsCalledRunningOnlyIfItStillIs(int seen, String then, String expected) throws IOException {
    Files.writeString(home.resolve("preamble.txt"), """
        playbook "Exit"
        use dolphindb
        inventory { group host: dolphindb.Installation { nodes 1 } }
        """);
    Files.writeString(home.resolve("hosts.ini"), "[host]\nhost-1 home=/opt/dolphindb\n");
    var test = Files.writeString(home.resolve("exit.case"), """
        do dolphindb.install_plugins(host[0])
        %s
        on host-1: find the server's process
          times %d
          out 4711 1
        on host-1: find the server's process
          %s
        %s
        """.formatted(expected, seen, then, expected.isEmpty() ? "on host-1: put the plug-ins in place" : ""));
    assertEquals(List.of(), CaseRun.problems(CaseFile.read(test)));
  }

  /** A copy of a system library stands in for the plugin's. */
  @Test
  void onlyAPluginThatANodeHasMappedIsLoaded() throws IOException {
    var library = Files.readAllLines(Path.of("/proc/self/maps")).stream().filter(line -> line.contains("/libm."))
        .map(line -> Path.of(line.substring(line.indexOf('/')))).findFirst().orElseThrow();
    var folder = Files.createDirectory(home.resolve("my plugins"));
    Files.writeString(folder.resolve("PluginZip.txt"), "zip,libPluginZip.so\r\nunzip,unzip,system,1,3,0\r\n");
    Files.writeString(folder.resolve("PluginODBC.txt"), "odbc,libPluginODBC.so,2.00.9\n");
    Files.copy(library, folder.resolve("libPluginZip.so"));
    var node = new ProcessBuilder("./dolphindb", "-mode", "single", "-localSite", "127.0.0.1:1:local")
        .directory(home.toFile());
    node.environment().putAll(Map.of("LD_LIBRARY_PATH", folder.toString(), "LD_PRELOAD", "libPluginZip.so"));
    nodes.add(node.start());
    assertEquals('u', nodes.getLast().getInputStream().read());
    Files.writeString(home.resolve("dolphindb.cfg"), "localSite=127.0.0.1:" + port + ":local\n");
    var server = Session.listen(port, new OldServer());
    try (server) {
      assertEquals(List.of("[zip 2.00.7]"), said("""
          say "${dolphindb.single_plugins(host, dolphindb.Access("admin", password, "direct"))}"
          """));
    }
  }

  /** Too old to list its plugins, and preloads none. */
  private static final class OldServer implements Node {
    @Override
    public boolean knows(String user, String password) {
      return true;
    }

    @Override
    public Optional<Object> run(String script, Optional<String> user) {
      return script.equals("version()") ? Optional.of("2.00.7.4 2022.12.08") : Optional.empty();
    }
  }

  @Test
  void aRollBackStopsAComputeNodeThatHoldsItsPort() throws IOException {
    try (var listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = listener.getLocalPort();
      start("computenode", "compute1");
      nodes.getLast().onExit().thenRun(() -> assertDoesNotThrow(listener::close));
      assertEquals(List.of(),
          said(
              """
                  let hosted = dolphindb.Host(node: host[0], controllers: [], agents: [])
                  let part = upgrade.Part(host: hosted, workers: [site(%d, "compute1")], folders: [], needed: [], before: none, tasks: [])
                  upgrade.stop_agent_first(part, 20s)
                  """
                  .formatted(port)));
      assertEquals(List.of("compute1"), Files.readAllLines(home.resolve("clusterDemo/ended")));
    }
  }

  @Thorough
  @Test
  void aRollBackStopsTheAgentFirstAndComputeNodesToo() throws IOException {
    start("controller", "ctl1");
    start("datanode", "node1");
    start("computenode", "compute1");
    start("agent", "agent1");
    assertEquals(List.of(),
        said(
            """
                let hosted = dolphindb.Host(node: host[0], controllers: [site(%1$d, "ctl1")], agents: [site(%1$d, "agent1")])
                let part = upgrade.Part(host: hosted, workers: [site(%1$d, "node1"), site(%1$d, "compute1")], folders: [], needed: [], before: none, tasks: [])
                upgrade.stop_agent_first(part, 20s)
                """
                .formatted(port)));
    assertEquals(List.of("agent1", "node1", "compute1", "ctl1"),
        Files.readAllLines(home.resolve("clusterDemo/ended")));
  }
}
