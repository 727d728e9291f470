package dev.upg.tests.dolphindb;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Executable;
import dev.upg.tests.library.OnThisMachine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Scripts of module {@code dolphindb_server} in a real shell on this machine. */
class HostScriptsTest {
  private static final String PLAYBOOK = """
      playbook "Script"
      use dolphindb_server as server
      use dolphindb_upgrade as upgrade
      inventory { group host { nodes 1..; home: path } }
      foreach node in host { say "[${%s}]" }
      """;

  @TempDir
  private Path home;

  private String said(String expression) throws IOException {
    return String.join("\n", new OnThisMachine(PLAYBOOK).said(home, expression));
  }

  /** A `systemctl` that knows one unit; what it prints is that of systemd 252. */
  private String unit(String facts) throws IOException {
    var systemctl = home.resolve("systemctl");
    Files.writeString(systemctl, """
        #!/bin/sh
        case "$1 $*" in
        *' 4711') echo '● dolphindb-controller.service - DolphinDB'; echo '     Loaded: loaded' ;;
        status*) echo "Failed to get unit for PID: PID does not belong to any loaded unit." >&2; exit 1 ;;
        show*dolphindb-controller.service) printf '%%s\\n' %s ;;
        *) exit 4 ;;
        esac
        """.formatted(facts));
    Executable.make(systemctl);
    return said("server.restarting_unit(node, [\"4710\", \"4711\"], systemctl: \"" + systemctl + "\")");
  }

  @Test
  void aUnitThatStartsAnEndedNodeAgainIsFound() throws IOException {
    assertEquals("[dolphindb-controller.service Restart=always]", unit("Restart=always MainPID=4711"));
    assertEquals("[dolphindb-controller.service Restart=on-success]",
        unit("MainPID=1 Restart=on-success WorkingDirectory=" + home + "/clusterDemo"));
  }

  @Test
  void aUnitThatDoesNotOrThatOnlyHasItAmongItsProcessesIsNone() throws IOException {
    assertEquals("[]", unit("Restart=on-failure MainPID=4711"));
    assertEquals("[]", unit("Restart=always MainPID=1 WorkingDirectory=/srv/runner"));
  }

  /** The stand-in saves what is typed into the editor as a drop-in, which overrides the unit's own setting. */
  @Test
  void theAdvisedDropInLiftsTheFinding() throws Exception {
    var prelude = """
        systemctl() {
          case "$*" in
          status*) echo '● ddb.service - DolphinDB' ;;
          'edit --runtime ddb.service') cat > '%1$s' ;;
          show*) echo MainPID=4711; sed -n '/^.Service.$/,$p' '%1$s' 2>/dev/null | grep '^Restart=' || echo Restart=always ;;
          *) return 4 ;;
          esac
        }
        """
        .formatted(home.resolve("override.conf"));
    var machine = new OnThisMachine(PLAYBOOK);
    var findings = "upgrade.unit_findings(node, \"node1\", [\"4711\"]).join(\"\")";
    var finding = machine.said(home, prelude, findings).getFirst();
    var advice = Pattern.compile("run `(.+?)` there and add the lines `(.+?)` and `(.+?)`").matcher(finding);
    assertTrue(advice.find(), finding);
    assertEquals(0, new ProcessBuilder("sh", "-c", prelude + "printf '%s\\n' \"$@\" | " + advice.group(1), "sh",
        advice.group(2), advice.group(3)).start().waitFor());
    assertEquals(List.of("[]"), machine.said(home, prelude, findings));
  }

  @Test
  void withoutSystemdThereIsNone() throws IOException {
    assertEquals("[]", said("server.restarting_unit(node, [\"4711\"], systemctl: \"/no/such/systemctl\")"));
  }
}
