package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.cli.terminal.Exit;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** The plan of a user's own playbook. */
final class PlanScreenTest extends CommandsInFolder {
  @Test
  void fiftyServersFitAScreen() throws IOException {
    var plan = plan("web-[1:50]", """
        foreach node in web batch 2 {
          if node.name == "web-7" { remote node "./move-leader" }
          remote node "./restart ${node.name}"
          remote node "./announce ${node.name.after("-")}"
        }
        """);
    assertTrue(plan.lines().count() <= 30, plan);
    assertHas(plan, "1-25  web-1, web-2, web-3 and 47 more\n", "up to 2 at a time\n",
        "→ (only web-7) web-7  ./move-leader\n  → <server>  ./restart <server>\n",
        "this differs for 49 more servers");
  }

  @Test
  void theOrderIsThatOfTheRestarts() throws IOException {
    var plan = plan("web-[1:3]", """
        foreach node in web { remote node "./copy" }
        foreach node in web order by node.name == "web-1" {
          report.version(node, from: version("1.2"))
          remote node "systemctl restart web"
        }
        """);
    assertHas(plan, "turn  server  now\n1     web-2   1.2\n2     web-3   1.2\n3     web-1   1.2\n");
  }

  @Test
  void aHookIsOneUncutLine() throws IOException {
    var command = "echo drain $NODE" + " --wait-for-connections".repeat(8);
    var playbook = """
        let hooks = service.Hooks(before_each_local: "%s", after_each: "echo enable")
        foreach node in web {
          with hooks.around(node, service.Release(version("2"))) { remote node "./restart" }
        }
        """.formatted(command);
    assertHas(plan("web-[1:2]", playbook), "  → hook before_each_local on this machine  " + command
        + "\n  → <server>  ./restart\n  → hook after_each on <server>  echo enable\n");
    var json = run("plan", "a.upg", "-i", "hosts.ini", "--format", "json").out();
    assertFalse(json.contains("\"kind\":\"hook\""), json);
  }

  private String plan(String hosts, String statements) throws IOException {
    write("hosts.ini", "[web]\n" + hosts + " ansible_connection=local\n");
    write("a.upg",
        "playbook \"Restart\"\nuse report\nuse service\ninventory { group web { nodes 1.. } }\n" + statements);
    var plan = run("plan", "a.upg", "-i", "hosts.ini");
    assertEnds(plan, Exit.FINE);
    return plan.out();
  }

  private static void assertHas(String plan, String... parts) {
    for (var part : parts) {
      assertTrue(plan.contains(part), () -> part + "\nis not in:\n" + plan);
    }
  }
}
