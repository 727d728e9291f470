package dev.upg.tests.library;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Units that stop with the server's. The stand-in for systemctl propagates a stop and not a start, as systemd 252 does. */
final class DependentsTest {
  private static final String PLAYBOOK = """
      playbook "Dependents"
      use report
      use service
      inventory { group host { nodes 1..; home: path } }
      let server = service.Service(node: host[0], name: "kv", home: host[0].home, programs: ["kv"], unit: "kv.service")
      %s
      """;
  private static final String RESTART = "server.stop(); server.start(); wait until server.alive() timeout 1m; ";

  @TempDir
  private Path home;
  private StandInPrograms node;

  @BeforeEach
  void units() throws IOException {
    node = new StandInPrograms(home, PLAYBOOK);
    node.program("id", "echo 0");
    node.program("journalctl", "echo 'ERROR no coordinator'");
    node.program("systemctl",
        """
            for unit; do :; done
            stop() { rm -f "$1.active"; for other in $(cut -d = -f 2 "$1" 2>/dev/null); do [ ! -e "$other.active" ] || stop "$other"; done; }
            case $1 in
              show)
                echo LoadState=loaded; echo NRestarts=0
                # A unit that has stopped is unloaded, and no longer listed.
                [ ! -e broker.service.active ] || cat "$unit" 2>/dev/null
                if [ -e "$unit.active" ]; then printf '%s\\n' ActiveState=active MainPID=72; else printf '%s\\n' ActiveState=inactive MainPID=0; fi ;;
              stop) stop "$unit" ;;
              start) [ ! -e "$unit.fails" ] && { [ -e "$unit.exits" ] || touch "$unit.active"; } ;;
            esac""");
    node.file("kv.service", "RequiredBy=broker.service idle.service\nConsistsOf=stack.target");
    node.file("stack.target", "BoundBy=proxy.service kv.service");
    for (var unit : List.of("kv.service", "broker.service", "stack.target", "proxy.service")) {
      node.file(unit + ".active", "");
    }
  }

  @Test
  void thePreflightNamesEveryActiveServiceThatIsNotAccepted() throws IOException {
    var check = "say report.texts(server.check_control(dependents: %s)).join(\";\").before(\" to restart\")";
    assertEquals("host-1: stopping kv.service also stops broker.service, proxy.service, which may belong to another "
        + "cluster. Set `restart_dependents=broker.service,proxy.service`", node.run(check.formatted("[]")));
    assertTrue(node.run(check.formatted("[\"broker\"]")).endsWith("`restart_dependents=broker,proxy.service`"));
    assertEquals("", node.run(check.formatted("[\"broker\", \"proxy.service\"]")));
  }

  @Test
  void onlyThoseThatWereActiveAreStartedAgain() throws IOException {
    assertEquals("active again: broker.service, stack.target, proxy.service",
        node.run(RESTART + "server.restore_dependents(1m)"));
    assertTrue(isActive("broker.service") && isActive("proxy.service"));
    assertFalse(isActive("idle.service"));
  }

  @Test
  void aLaterRunStartsThemAfterAFailedStart() throws IOException {
    node.file("kv.service.fails", "");
    assertContains("Down with it: broker.service, stack.target, proxy.service. ", node.run(RESTART));
    Files.delete(home.resolve("kv.service.fails"));
    assertEquals("", node.run(RESTART));
    assertTrue(isActive("broker.service"));
  }

  @Test
  void oneThatTheOperatorHasStoppedSinceStaysStopped() throws IOException {
    assertEquals("", node.run(RESTART));
    Files.delete(home.resolve("broker.service.active"));
    assertEquals("", node.run(RESTART));
    assertFalse(isActive("broker.service"));
  }

  @ParameterizedTest
  @CsvSource({"fails, didn't start", "exits, has exited since its start"})
  void oneThatDoesNotComeBackFailsTheRun(String fault, String message) throws IOException {
    node.file("broker.service." + fault, "");
    assertContains("broker.service on host-1 was stopped with kv, and " + message,
        node.run(RESTART + "server.restore_dependents(1m)"));
  }

  @Test
  void oneThatDiesLaterFailsTheNextCheck() throws IOException {
    assertContains("broker.service on host-1 is down again", node.run(RESTART + """
        server.restore_dependents(1m)
        server.watch()
        remote host[0] "systemctl stop broker.service"
        service.require_same_processes([server])"""));
  }

  private boolean isActive(String unit) {
    return Files.exists(home.resolve(unit + ".active"));
  }

  private static void assertContains(String part, String text) {
    assertTrue(text.contains(part), text);
  }
}
