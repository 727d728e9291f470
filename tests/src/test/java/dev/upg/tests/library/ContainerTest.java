package dev.upg.tests.library;

import static dev.upg.tests.library.KafkaStandIns.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Module {@code service} with a stand-in for Docker, on a node where podman has no such container. */
class ContainerTest {
  private static final String PLAYBOOK = """
      playbook "Container"
      use report
      use service
      inventory { group host { nodes 1..; home: path } }
      let server = service.Service(node: host[0], name: "kv", home: host[0].home, programs: ["kv"], container: "kv")
      %s
      """;
  private static final String RUNNING = "State=running Main=4194304 Restarts=";
  private static final String EXITED = "State=exited Main=0 Restarts=0 Finished=\"2025-01-02T03:04:05Z\" Exit=";

  @TempDir
  private Path home;
  private StandInPrograms node;

  @BeforeEach
  void standIns() throws IOException {
    node = new StandInPrograms(home, PLAYBOOK);
    node.program("podman", "echo 'Error: no such container kv' >&2; exit 125");
    node.program("docker", """
        case $1 in
          container) [ ! -e broken ] || { cat broken >&2; exit 1; }; tr ' ' '\\n' < state ;;
          image) exit 1 ;;
          logs) echo "ERROR invalid setting, $2 $3" ;;
          exec) echo "$* $PASSWORD" ;;
          *) echo "$*" >> calls; cp "after-$1" state; [ ! -e breaks ] || mv breaks broken ;;
        esac""");
  }

  @ParameterizedTest
  @CsvSource({RUNNING + 1, "State=restarting Main=0 Restarts=0", EXITED + 1})
  void aServerThatExitsHasCrashedWhetherOrNotTheEngineRestartsIt(String crashed) throws IOException {
    node.file("state", EXITED + 0);
    node.file("after-start", crashed);
    var failure = node.run("server.start(); wait until server.alive() 2 times timeout 1h");
    assertContains("kv on host-1 exited after it was started", failure);
    assertContains("ERROR invalid setting, --since 2025-01-02T03:04:05Z", failure);
  }

  @Test
  void aKillFailsOnlyTheStopThatCausedIt() throws IOException {
    node.file("state", RUNNING + 0);
    node.file("after-stop", EXITED + 137);
    assertContains("didn't shut down within 2m, so docker killed it", node.run("server.stop(2m)"));
    assertEquals("", node.run("server.stop(2m)"));
    assertEquals(List.of("stop -t 120 -- kv", "stop -t 120 -- kv"), Files.readAllLines(home.resolve("calls")));
  }

  @Test
  void anEngineThatFailsIsNoStoppedServer() throws IOException {
    node.file("state", RUNNING + 0);
    node.file("after-stop", RUNNING + 0);
    node.file("breaks", "Cannot connect to the Docker daemon");
    assertContains("can't read the container kv on host-1: docker: Cannot connect", node.run("server.stop()"));
    assertContains("host-1: found no container kv (docker: Cannot connect",
        node.run("say server.control_findings()[0]"));
  }

  @ParameterizedTest
  @CsvSource({"failed to connect to the docker API at unix:///run/docker.sock: connect: no such file or directory",
      "error during connect: dial tcp: lookup docker: no such host", "permission denied", "''"})
  void norIsOneThatHasFailedFromTheStart(String error) throws IOException {
    node.file("broken", error);
    assertContains("can't read the container kv on host-1: docker: ", node.run("say \"${server.running()}\""));
  }

  @Test
  void aContainerThatIsRemovedIsNotRunning() throws IOException {
    node.file("broken", "Error response from daemon: No such container: kv");
    assertEquals("false", node.run("say \"${server.running()}\""));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      State=running Main=4194304 Temporary=true | temporary-container | stopping the container kv would delete it
      State=running Main=4194304 Manager=kv.service | unit-not-set | runs under systemd. Set its unit, kv.service,
      State=running Main=4194304 Task=kv-0 | orchestrated | belongs to Kubernetes or Swarm
      State=paused | not-running | is paused
      State=running Main=4194304 | cannot-recreate | Docker doesn't record how it was created
      """)
  void thePreflightRefuses(String state, String code, String expected) throws IOException {
    node.file("state", state);
    var said = node.run("""
        let first = service.check_servers([server], service.Release(version: version("2"), image: "kv:2"))[0]
        say "${first.code} ${first.acceptable} ${report.texts([first])}"
        """);
    assertContains(code + " false", said);
    assertContains(expected, said);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      10   | podman rm -v -f -i --cidfile=/run/kv.cid | [short-stop-timeout]
      600  | podman rm -v -f -i --cidfile=/run/kv.cid | []
      600  | podman stop --ignore -t 10 kv            | [short-stop-timeout]
      10   | podman stop -t 600 kv ; argv[]=podman rm kv | []
      null | docker stop kv                           | [short-stop-timeout]
      -1   | docker stop kv                           | []
      10   | kvctl shutdown                           | []
      """)
  void aUnitMustGiveItsContainerTimeToStop(String timeout, String stop, String codes) throws IOException {
    node.file("state", RUNNING + "0 Signal={\"StopSignal\":15,\"StopTimeout\":" + timeout + "}");
    node.program("sudo", "echo ' (ALL) NOPASSWD: ALL'");
    node.program("systemctl",
        "echo LoadState=loaded; echo MainPID=7; echo 'ExecStop={ argv[]=/usr/bin/" + stop + " ; }'");
    assertEquals(codes, node.run("say \"${server.with(unit: \"kv\").check_control().map(one -> one.code)}\""));
  }

  @Test
  void anAdminCommandGetsItsPasswordFromTheEnvironment() throws IOException {
    assertEquals("exec -i -e PASSWORD -- kv kvctl a b sesame", node.run("""
        let inside = server.inside(["PASSWORD", "UNSET"])
        say (probe host[0] env { PASSWORD: "sesame" } "${inside} kvctl a b").stdout.trim()
        """));
  }
}
