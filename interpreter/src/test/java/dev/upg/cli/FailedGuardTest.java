package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.upg.cli.terminal.Exit;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The prompt for a failed guard comes after the scopes around it are left. */
final class FailedGuardTest extends ServersInFolders {
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      with quiet(db[0]) { GUARD }                                        | quiet stop loud quiet loud
      with quiet(db[0]) { foreach node in [db[0]] { with quiet(node) { GUARD } } } | quiet quiet stop loud loud quiet quiet loud loud
      action work() { with quiet(db[0]) { step "stop" { GUARD } } }; work() | quiet stop loud quiet loud
      GUARD                                                              | stop
      """)
  void aRetryEntersThemAgain(String playbook, String expected) throws IOException {
    write("a.upg",
        HEAD + """
            # False once, directly after the stop.
            probe is_safe() -> bool {
              return (probe db[0] in db[0].home accept [0, 1] "test -e up || test -e seen || { touch seen; false; }").code == 0
            }
            """
            + playbook.replace("GUARD", "guard is_safe() every 1h { remote db[0] in db[0].home \"./db stop\" }"));
    var result = new Session(folder).answering("retry").run("run", "a.upg", "-i", "hosts.ini");
    assertEquals(Exit.FINE, result.code(), result.toString());
    assertEquals(expected, log("a"));
    assertFalse(result.toString().contains("Still set"), result.toString());
  }
}
